#pragma once

#include "storage/durability/syncedimages.h"
#include "storage/durability/trace.h"

namespace retrylab {

/// Merges the file operations of several processes into one Trace. Only one process can write at a time, so the order of the
/// calls to append() is the real order.
class TraceBuilder
{
public:
    /// Older operations are treated as written back, which bounds the memory and the number of disk states.
    static constexpr qsizetype maxOperations = 400;

    /// The initial files are assumed to be durable.
    TraceBuilder(const DiskState &initial, const FileSettings &settings);

    /// Writes must have their data. File numbers are reassigned, because each process has its own.
    void append(FileOp op);
    /// Appends the operations that lead to these files. For a process that was killed before it could report its own.
    void catchUpWith(const DiskState &files);
    /// What a power cut leaves if nothing unsynced survives. Unlike trace(), it covers every operation since the start.
    DiskState syncedState() const { return m_images.synced(); }
    const Trace &trace() const { return m_trace; }
    /// Some operations were dropped from the trace, so it may allow fewer states than the full one.
    bool isTruncated() const { return m_isTruncated; }

private:
    void setInitial(const DiskState &state, const std::array<int, kFileRoles> &files);
    void dropOldest(qsizetype count);

    Trace m_trace;
    SyncedImages m_images;
    std::array<int, kFileRoles> m_current{-1, -1, -1}; ///< The file under each name, or -1.
    int m_nextFile = 0;
    bool m_isTruncated = false;
};

} // namespace retrylab
