#include "handlers/files/observedrun.h"

#include "handlers/files/requestfile.h"

#include <utility>

namespace retrylab {

namespace {

constexpr qint64 kMaxSnapshotBytes = qint64(2) << 30; ///< For all snapshots of a run; takes a second or two to read.
constexpr qint64 kBytesPerFileOpen = 4096;            ///< The cost of opening a file, charged against that limit.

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

bool explainsChange(const InterceptedSyscall &call, const QString &file, const QByteArray &contents)
{
    using Kind = InterceptedSyscall::Kind;
    if (call.kind == Kind::PathChange)
        return call.operation != u"open" || (file == call.file && contents.isEmpty());
    return (call.kind == Kind::Write || call.kind == Kind::Resize) && file == call.file;
}

} // namespace

std::optional<FileOp> fileOpOf(const InterceptedSyscall &call)
{
    if (call.kind == InterceptedSyscall::Kind::Sync && call.file.isEmpty())
        return opOn(FileRole::Database, FileOpKind::SyncDirectory);
    const auto role = roleOf(call.file);
    if (role && call.kind == InterceptedSyscall::Kind::Write)
        return opOn(*role, FileOpKind::Write, call.offset, call.bytes);
    return role && call.kind == InterceptedSyscall::Kind::Sync ? std::optional(opOn(*role, FileOpKind::Sync)) : std::nullopt;
}

ObservedRun::ObservedRun(QString folder) : m_folder(std::move(folder))
{
    m_snapshots.push_back({FolderState::read(m_folder)});
}

FolderSnapshot &ObservedRun::takeSnapshot()
{
    FolderState files = FolderState::read(m_folder, m_snapshots.back().files);
    m_bytesRead += files.bytes() + kBytesPerFileOpen * files.files().size();
    if (files != m_snapshots.back().files)
        m_snapshots.push_back({std::move(files)});
    return m_snapshots.back();
}

bool ObservedRun::record(const InterceptedSyscall &call)
{
    FolderSnapshot &snapshot = takeSnapshot();
    snapshot.next = call;
    snapshot.outputSize = call.outputSize;
    ++snapshot.calls;
    m_calls.push_back({call, m_snapshots.size() - 1});
    return m_bytesRead <= kMaxSnapshotBytes;
}

void ObservedRun::finish(const ProgramEnd &end)
{
    FolderSnapshot last = takeSnapshot();
    last.next.reset();
    last.outputSize = end.output.size();
    if (m_snapshots.back().calls > 0) // A kill can still occur between the last system call and the exit.
        m_snapshots.push_back(last);
    else
        m_snapshots.back() = last;
}

QString ObservedRun::unannouncedChange() const
{
    for (std::size_t i = 0; i + 1 < m_snapshots.size(); ++i) {
        const FolderState &before = m_snapshots[i].files, &after = m_snapshots[i + 1].files;
        const InterceptedSyscall call = m_snapshots[i].next.value_or(InterceptedSyscall());
        for (const QString &file : before.files().keys() + after.files().keys()) {
            const QByteArray was = before.file(file), is = after.file(file);
            if ((was != is || was.isNull() != is.isNull()) && !explainsChange(call, file, is))
                return file;
        }
    }
    return {};
}

std::optional<FileOp> ObservedRun::nextOperation(std::size_t snapshot) const
{
    const FolderSnapshot &current = m_snapshots[snapshot];
    if (!current.next || snapshot + 1 == m_snapshots.size())
        return std::nullopt;
    if (current.next->kind == InterceptedSyscall::Kind::Write)
        return fileOpOf(*current.next);
    const FolderState &following = m_snapshots[snapshot + 1].files;
    for (const QString &file : {requestfile::journalName, requestfile::walName, requestfile::name}) {
        const QByteArray before = current.files.file(file), after = following.file(file);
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
