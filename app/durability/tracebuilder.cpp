#include "durability/tracebuilder.h"

namespace retrylab {

TraceBuilder::TraceBuilder(const DiskState &initial, const FileSettings &settings)
{
    m_trace.settings = settings;
    for (std::size_t role = 0; role < m_current.size(); ++role)
        m_current[role] = initial.files[role] ? m_nextFile++ : -1;
    setInitial(initial, m_current);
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
    }
    if (op.kind == FileOpKind::Create || (op.kind == FileOpKind::Delete && file < 0))
        return;
    op.file = file;
    if (op.kind == FileOpKind::Delete)
        file = -1;
    m_trace.ops.append(std::move(op));
    if (m_trace.ops.size() > maxOperations)
        dropOldest(maxOperations / 2);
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
