#pragma once

#include "handlers/interactive/interactiverun.h"
#include "storage/labfile/scratchfolder.h"

namespace retrylab {

/// Builds an InteractiveRun from the status of its processes, and checks it against the specification. Its functions block.
class InteractiveLog
{
public:
    /// `files` has the empty database.
    InteractiveLog(const FolderState &files, const Assignment &assignment);

    const InteractiveRun &run() const { return m_run; }
    /// Returns the index of the attempt, which becomes the active one.
    qsizetype begin(InteractiveRun::Attempt attempt);
    void activate(qsizetype attempt) { m_run.active = attempt; }
    void update(qsizetype index, const SteppedProcess::Status &status);
    /// `files` must have been copied while no process was running.
    void check(const FolderState &files);

private:
    bool readTables(const FolderState &files, qsizetype attempt);
    void add(InteractiveRun::LogEntry::Kind kind, qsizetype attempt, quint64 order = 0);

    ScratchFolder m_copy;
    FolderState m_files; ///< Those that were read last.
    requestfile::Contents m_contents;
    Specification m_settled, m_latest; ///< Without and with the current attempts.
    InteractiveRun m_run;
};

} // namespace retrylab
