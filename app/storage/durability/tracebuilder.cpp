#include "storage/durability/tracebuilder.h"

namespace retrylab {

TraceBuilder::TraceBuilder(const DiskState &initial, const FileSettings &settings)
{
    m_trace.settings = settings;
    for (std::size_t role = 0; role < m_current.size(); ++role)
        m_current[role] = initial.files[role] ? m_nextFile++ : -1;
    setInitial(initial, m_current);
    for (const FileImage &image : std::as_const(m_trace.initial))
        m_images.addFile(image.file, image.role, image.bytes);
}

void TraceBuilder::setInitial(const DiskState &state, const std::array<int, kFileRoles> &files)
{
    m_trace.initial.clear();
    for (std::size_t role = 0; role < files.size(); ++role) {
        if (const auto &bytes = state.files[role])
            m_trace.initial.append({files[role], FileRole(role), *bytes});
    }
}

void TraceBuilder::append(FileOp op)
{
    int &file = m_current[std::size_t(op.role)];
    // A process cannot always tell whether it has created a file: SQLite reports an empty one as missing.
    if (op.kind != FileOpKind::SyncDirectory && op.kind != FileOpKind::Delete && file < 0) {
        file = m_nextFile++;
        m_trace.ops.append({.kind = FileOpKind::Create, .role = op.role, .file = file, .data = {}});
        m_images.apply(m_trace.ops.constLast());
    }
    if (op.kind == FileOpKind::Create || (op.kind == FileOpKind::Delete && file < 0))
        return;
    op.file = file;
    if (op.kind == FileOpKind::Delete)
        file = -1;
    m_images.apply(op);
    m_trace.ops.append(std::move(op));
    if (m_trace.ops.size() > maxOperations)
        dropOldest(maxOperations / 2);
}

/// The syncs of that process are unknown. This assumes those that a complete commit or checkpoint would have made, because
/// without them the trace would allow corruption that the synchronous level rules out.
void TraceBuilder::catchUpWith(const DiskState &files)
{
    constexpr qsizetype blockBytes = 4096, walHeaderBytes = 32;
    const DiskState known = m_images.current();
    const auto walHeaderOf = [](const DiskState &state) {
        return state[FileRole::Wal].value_or(QByteArray()).left(walHeaderBytes);
    };
    const bool onlyAppendsToWal = m_trace.settings.journal == Journal::Wal &&
                                  files[FileRole::Database] == known[FileRole::Database] &&
                                  walHeaderOf(files) == walHeaderOf(known);
    const bool syncs = m_trace.settings.synchronous >= (onlyAppendsToWal ? Synchronous::Full : Synchronous::Normal);
    for (const FileRole role : {FileRole::Journal, FileRole::Wal, FileRole::Database}) {
        const std::optional<QByteArray> &actual = files[role];
        if (actual == known[role])
            continue;
        if (!actual) {
            append({.kind = FileOpKind::Delete, .role = role, .data = {}});
            continue;
        }
        const QByteArray before = known[role].value_or(QByteArray());
        if (!known[role] || actual->size() < before.size())
            append({.kind = FileOpKind::Truncate, .role = role, .offset = known[role] ? actual->size() : 0, .data = {}});
        for (qsizetype offset = 0; offset < actual->size(); offset += blockBytes) {
            if (const QByteArray block = actual->mid(offset, blockBytes); block != before.mid(offset, blockBytes))
                append({.kind = FileOpKind::Write, .role = role, .offset = offset, .bytes = block.size(), .data = block});
        }
        if (syncs)
            append({.kind = FileOpKind::Sync, .role = role, .data = {}});
    }
    if (syncs && files != known)
        append({.kind = FileOpKind::SyncDirectory, .data = {}});
}

void TraceBuilder::dropOldest(qsizetype count)
{
    std::array<int, kFileRoles> files{-1, -1, -1};
    for (const FileImage &image : std::as_const(m_trace.initial))
        files[std::size_t(image.role)] = image.file;
    for (const FileOp &op : m_trace.ops.first(count)) {
        if (op.kind == FileOpKind::Create)
            files[std::size_t(op.role)] = op.file;
    }
    setInitial(replay(m_trace, int(count)), files);
    m_trace.ops.remove(0, count);
    m_isTruncated = true;
}

} // namespace retrylab
