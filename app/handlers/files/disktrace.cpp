#include "handlers/files/disktrace.h"

#include "handlers/files/requestfile.h"

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

constexpr qint64 kSector = 512;

const std::array<QString, kFileRoles> &tracedFileNames()
{
    static const std::array<QString, kFileRoles> all{requestfile::name, requestfile::journalName, requestfile::walName};
    return all;
}

/// Builds a Trace while replaying it on a shadow copy of the files. Any other difference from a snapshot becomes an operation.
class DiskTraceBuilder
{
public:
    explicit DiskTraceBuilder(const FolderState &files)
    {
        for (std::size_t role = 0; role < tracedFileNames().size(); ++role) {
            m_shadow[role] = files.file(tracedFileNames()[role]);
            if (!m_shadow[role].isNull())
                m_trace.initial.append({m_ids[role] = m_nextId++, FileRole(role), m_shadow[role]});
        }
    }

    void record(const InterceptedSyscall &call, const FolderState &after)
    {
        const auto named = std::find(tracedFileNames().begin(), tracedFileNames().end(), call.file);
        const auto role = std::size_t(named - tracedFileNames().begin());
        if (call.kind == InterceptedSyscall::Kind::SyncAll) {
            for (std::size_t one = 0; one < tracedFileNames().size(); ++one)
                sync(one);
            add(FileOpKind::SyncDirectory, 0);
        } else if (call.kind == InterceptedSyscall::Kind::Sync && call.file.isEmpty()) {
            add(FileOpKind::SyncDirectory, 0);
        } else if (call.kind == InterceptedSyscall::Kind::Sync && named != tracedFileNames().end()) {
            sync(role);
        } else if (call.kind == InterceptedSyscall::Kind::Write && named != tracedFileNames().end() && !m_shadow[role].isNull()) {
            // Record even a write that changes nothing: it can matter if an earlier unsynced write is lost.
            const QByteArray data = after.file(call.file).mid(call.offset, call.bytes);
            if (data.size() == call.bytes && call.bytes > 0)
                write(role, call.offset, data);
        }
        for (std::size_t one = 0; one < tracedFileNames().size(); ++one)
            recordDifferences(one, after.file(tracedFileNames()[one]));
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
        if (!m_shadow[role].isNull())
            add(FileOpKind::Sync, role);
    }
    void write(std::size_t role, qint64 offset, const QByteArray &data)
    {
        FileOp &op = add(FileOpKind::Write, role);
        op.offset = offset;
        op.bytes = data.size();
        op.data = data;
        QByteArray &shadow = m_shadow[role];
        if (shadow.size() < offset + data.size())
            shadow.append(offset + data.size() - shadow.size(), '\0');
        std::copy(data.begin(), data.end(), shadow.begin() + offset);
    }
    void resize(std::size_t role, qint64 size)
    {
        add(FileOpKind::Truncate, role).offset = size;
        QByteArray &shadow = m_shadow[role];
        if (size < shadow.size())
            shadow.truncate(size);
        else
            shadow.append(size - shadow.size(), '\0');
    }
    void recordDifferences(std::size_t role, const QByteArray &after)
    {
        QByteArray &shadow = m_shadow[role];
        if (shadow.isNull() && after.isNull())
            return;
        if (after.isNull()) {
            add(FileOpKind::Delete, role);
            add(FileOpKind::SyncDirectory, role);
            shadow = {};
            return;
        }
        if (shadow.isNull()) {
            m_ids[role] = m_nextId++;
            add(FileOpKind::Create, role);
            shadow = QByteArray("");
        }
        if (shadow.size() != after.size())
            resize(role, after.size());
        for (qint64 begin = 0; begin < after.size(); begin += kSector) {
            if (isSameSector(shadow, after, begin))
                continue;
            qint64 end = begin + kSector;
            while (end < after.size() && !isSameSector(shadow, after, end))
                end += kSector;
            write(role, begin, after.mid(begin, end - begin));
            begin = end;
        }
    }
    static bool isSameSector(const QByteArray &a, const QByteArray &b, qint64 sector)
    {
        return QByteArrayView(a).sliced(sector, std::min(kSector, a.size() - sector)) ==
               QByteArrayView(b).sliced(sector, std::min(kSector, b.size() - sector));
    }

    std::array<QByteArray, kFileRoles> m_shadow; ///< The shadow copy; null if the file does not exist.
    std::array<int, kFileRoles> m_ids{-1, -1, -1};
    int m_nextId = 0;
    Trace m_trace;
};

} // namespace

Trace diskTraceOf(const ObservedRun &run, std::optional<qsizetype> replyEnd, const Counts &end, QList<int> *callOfOperation)
{
    const auto &snapshots = run.snapshots();
    const auto &calls = run.calls();
    DiskTraceBuilder builder(snapshots.front().files);
    std::optional<int> opsBeforeReply;
    for (std::size_t i = 0; i < calls.size(); ++i) {
        if (!opsBeforeReply && replyEnd && calls[i].call.outputSize >= *replyEnd)
            opsBeforeReply = int(builder.trace().ops.size());
        builder.record(calls[i].call, i + 1 < calls.size() ? snapshots[calls[i + 1].snapshot].files : snapshots.back().files);
        if (callOfOperation)
            callOfOperation->resize(builder.trace().ops.size(), int(i));
    }
    Trace trace = std::move(builder.trace());
    if (replyEnd)
        trace.commits.append({0, opsBeforeReply.value_or(int(trace.ops.size())), end});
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
