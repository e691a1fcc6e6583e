#pragma once

#include "handlers/checks/stepcache.h"

namespace retrylab {

/// Runs histories on a program and compares every step with the Specification.
class HistoryRunner
{
public:
    /// `empty` holds the new database. `canWait`: the program reads the shifted clock.
    HistoryRunner(ProgramWorkspace &workspace, StepCache &cache, FolderState empty, bool canWait);

    /// A history that was interrupted through the stop token has no violation.
    Result<HistoryResult> run(const ProgramHistory &history);
    /// Runs a step on the empty database, and does not judge it.
    Result<StepResult> runUnchecked(const ProgramStep &step);
    /// Observes the request of a step that follows `prefix`, to find where faults can be injected.
    Result<std::shared_ptr<const Observation>> observeAfter(const ProgramHistory &prefix, const ProgramStep &step);

private:
    ProgramWorkspace &m_workspace;
    StepCache &m_cache;
    FolderState m_empty;
    bool m_canWait;
};

} // namespace retrylab
