#pragma once

#include "handlers/tracing/folderstate.h"
#include "handlers/tracing/tracedcommand.h"
#include "storage/labfile/fileop.h"

#include <vector>

namespace retrylab {

/// A crash state: the files as a kill would leave them.
struct FolderSnapshot
{
    FolderState files;
    std::optional<InterceptedSyscall> next = {}; ///< The last call intercepted in this state, which ends it. None after the exit.
    int calls = 0;                               ///< Calls intercepted in this state.
    qsizetype outputSize = 0;                    ///< Bytes of standard output by then.
};

/// An intercepted system call and the index of the snapshot taken just before it.
struct ProgramCall
{
    InterceptedSyscall call;
    std::size_t snapshot = 0;
};

/// The operation of a Write or Sync on one of SQLite's files.
std::optional<FileOp> fileOpOf(const InterceptedSyscall &call);

/// Records a snapshot of a folder each time a traced program changes it.
class ObservedRun
{
public:
    explicit ObservedRun(QString folder);
    /// Returns false once the run has exceeded the limit on snapshot data.
    bool record(const InterceptedSyscall &call);
    void finish(const ProgramEnd &end);

    const std::vector<FolderSnapshot> &snapshots() const { return m_snapshots; }
    const std::vector<ProgramCall> &calls() const { return m_calls; }
    /// The file operation that ends a snapshot, inferred from the system call or by comparison with the next snapshot.
    std::optional<FileOp> nextOperation(std::size_t snapshot) const;
    /// For the Python runner: a file that changed although no call announced it. Empty if there is none.
    QString unannouncedChange() const;

private:
    FolderSnapshot &takeSnapshot();

    QString m_folder;
    std::vector<FolderSnapshot> m_snapshots;
    std::vector<ProgramCall> m_calls;
    qint64 m_bytesRead = 0;
};

} // namespace retrylab
