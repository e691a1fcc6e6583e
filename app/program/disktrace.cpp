#include "program/disktrace.h"

#include "program/requestfile.h"

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

constexpr qint64 kSector = 512;

const std::array<QString, kFileRoles> &names()
{
    static const std::array<QString, kFileRoles> all{requestfile::name, requestfile::journalName, requestfile::walName};
    return all;
}

/// The files as far as the operations explain them; what they do not explain becomes an operation.
class Recorder
{
public:
    explicit Recorder(const FolderState &files)
    {
        for (std::size_t role = 0; role < names().size(); ++role) {
            m_now[role] = files.file(names()[role]);
            if (!m_now[role].isNull())
                m_trace.initial.append({m_ids[role] = m_nextId++, FileRole(role), m_now[role]});
        }
    }

    void see(const InterceptedSyscall &call, const FolderState &after)
    {
        const auto named = std::find(names().begin(), names().end(), call.file);
        const auto role = std::size_t(named - names().begin());
        if (call.kind == InterceptedSyscall::Kind::SyncAll) {
            for (std::size_t one = 0; one < names().size(); ++one)
                sync(one);
            add(FileOpKind::SyncDirectory, 0);
        } else if (call.kind == InterceptedSyscall::Kind::Sync && call.file.isEmpty()) {
            add(FileOpKind::SyncDirectory, 0);
        } else if (call.kind == InterceptedSyscall::Kind::Sync && named != names().end()) {
            sync(role);
        } else if (call.kind == InterceptedSyscall::Kind::Write && named != names().end() && !m_now[role].isNull()) {
            // Also where it changes nothing: together with what is not on disk yet it may.
            const QByteArray data = after.file(call.file).mid(call.offset, call.bytes);
            if (data.size() == call.bytes && call.bytes > 0)
                write(role, call.offset, data);
        }
        for (std::size_t one = 0; one < names().size(); ++one)
            catchUp(one, after.file(names()[one]));
    }

    Trace &trace() { return m_trace; }

private:
    FileOp &add(FileOpKind kind, std::size_t role)
    {
        FileOp op;
        op.kind = kind;
        op.role = FileRole(role);
        op.file = m_ids[role];
        m_trace.ops.append(op);
        return m_trace.ops.last();
    }
    void sync(std::size_t role)
    {
        if (!m_now[role].isNull())
            add(FileOpKind::Sync, role);
    }
    void write(std::size_t role, qint64 offset, const QByteArray &data)
    {
        FileOp &op = add(FileOpKind::Write, role);
        op.offset = offset;
        op.bytes = data.size();
        op.data = data;
        QByteArray &now = m_now[role];
        if (now.size() < offset + data.size())
            now.append(offset + data.size() - now.size(), '\0');
        std::copy(data.begin(), data.end(), now.begin() + offset);
    }
    void resize(std::size_t role, qint64 size)
    {
        add(FileOpKind::Truncate, role).offset = size;
        QByteArray &now = m_now[role];
        if (size < now.size())
            now.truncate(size);
        else
            now.append(size - now.size(), '\0');
    }
    void catchUp(std::size_t role, const QByteArray &after)
    {
        QByteArray &now = m_now[role];
        if (now.isNull() && after.isNull())
            return;
        if (after.isNull()) {
            add(FileOpKind::Delete, role);
            add(FileOpKind::SyncDirectory, role);
            now = {};
            return;
        }
        if (now.isNull()) {
            m_ids[role] = m_nextId++;
            add(FileOpKind::Create, role);
            now = QByteArray("");
        }
        if (now.size() != after.size())
            resize(role, after.size());
        for (qint64 begin = 0; begin < after.size(); begin += kSector) {
            if (isAlike(now, after, begin))
                continue;
            qint64 end = begin + kSector;
            while (end < after.size() && !isAlike(now, after, end))
                end += kSector;
            write(role, begin, after.mid(begin, end - begin));
            begin = end;
        }
    }
    static bool isAlike(const QByteArray &a, const QByteArray &b, qint64 sector)
    {
        return QByteArrayView(a).sliced(sector, std::min(kSector, a.size() - sector)) ==
               QByteArrayView(b).sliced(sector, std::min(kSector, b.size() - sector));
    }

    std::array<QByteArray, kFileRoles> m_now; ///< Null: no such file.
    std::array<int, kFileRoles> m_ids{-1, -1, -1};
    int m_nextId = 0;
    Trace m_trace;
};

} // namespace

Trace diskTraceOf(const ObservedRun &run, std::optional<qsizetype> answered, const Counts &end)
{
    const auto &moments = run.moments();
    const auto &calls = run.calls();
    Recorder recorder(moments.front().files);
    std::optional<int> told;
    for (std::size_t i = 0; i < calls.size(); ++i) {
        if (!told && answered && calls[i].call.said >= *answered)
            told = int(recorder.trace().ops.size());
        recorder.see(calls[i].call, i + 1 < calls.size() ? moments[calls[i + 1].moment].files : moments.back().files);
    }
    Trace trace = std::move(recorder.trace());
    if (answered)
        trace.commits.append({0, told.value_or(int(trace.ops.size())), end});
    return trace;
}

Trace withUnsafeDeletions(const Trace &trace)
{
    Trace unsafe = trace;
    for (qsizetype i = 1; i < unsafe.ops.size(); ++i)
        unsafe.ops[i].dropped = unsafe.ops[i - 1].kind == FileOpKind::Delete && unsafe.ops[i].kind == FileOpKind::SyncDirectory;
    return unsafe;
}

} // namespace retrylab
