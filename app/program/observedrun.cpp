#include "program/observedrun.h"

#include "program/requestfile.h"

#include <utility>

namespace retrylab {

namespace {

constexpr qint64 kMostRead = qint64(2) << 30; ///< Bytes: a second or two.
constexpr qint64 kPerFile = 4096;             ///< What it costs to look at one, as bytes.

std::optional<FileRole> roleOf(const QString &file)
{
    if (file == requestfile::name)
        return FileRole::Database;
    if (file == requestfile::journalName)
        return FileRole::Journal;
    return file == requestfile::walName ? std::optional(FileRole::Wal) : std::nullopt;
}

FileOp opOn(FileRole role, FileOpKind kind, qint64 offset = 0, qint64 bytes = 0)
{
    FileOp op;
    op.kind = kind;
    op.role = role;
    op.offset = offset;
    op.bytes = bytes;
    return op;
}

} // namespace

ObservedRun::ObservedRun(QString folder) : m_folder(std::move(folder))
{
    m_moments.push_back({FolderState::read(m_folder)});
}

ProgramMoment &ObservedRun::now()
{
    FolderState files = FolderState::read(m_folder, m_moments.back().files);
    m_read += files.bytes() + kPerFile * files.files().size();
    if (files != m_moments.back().files)
        m_moments.push_back({std::move(files)});
    return m_moments.back();
}

bool ObservedRun::see(const InterceptedSyscall &call)
{
    ProgramMoment &moment = now();
    moment.next = call;
    moment.said = call.said;
    ++moment.calls;
    m_calls.push_back({call, m_moments.size() - 1});
    return m_read <= kMostRead;
}

void ObservedRun::ended(const ProgramEnd &end)
{
    ProgramMoment last = now();
    last.next.reset();
    last.said = end.said.size();
    if (m_moments.back().calls > 0) // Something may still come between its last call and its end.
        m_moments.push_back(last);
    else
        m_moments.back() = last;
}

std::optional<FileOp> ObservedRun::change(std::size_t moment) const
{
    const ProgramMoment &now = m_moments[moment];
    if (!now.next || moment + 1 == m_moments.size())
        return std::nullopt;
    if (now.next->kind == InterceptedSyscall::Kind::Write) {
        const auto role = roleOf(now.next->file);
        return role ? std::optional(opOn(*role, FileOpKind::Write, now.next->offset, now.next->bytes)) : std::nullopt;
    }
    const FolderState &then = m_moments[moment + 1].files;
    for (const QString &file : {requestfile::journalName, requestfile::walName, requestfile::name}) {
        const QByteArray before = now.files.file(file), after = then.file(file);
        const FileRole role = *roleOf(file);
        if (before.isNull() && !after.isNull())
            return opOn(role, FileOpKind::Create);
        if (!before.isNull() && after.isNull())
            return opOn(role, FileOpKind::Delete);
        if (before.size() != after.size())
            return opOn(role, FileOpKind::Truncate, after.size());
    }
    return std::nullopt;
}

} // namespace retrylab
