#pragma once

#include "handlers/checks/historyplanner.h"
#include "handlers/checks/programreport.h"

#include <deque>

namespace retrylab {

/// Runs the histories of a check on several threads, then shrinks and explains the failures.
class CheckRunner
{
public:
    struct Setup
    {
        FolderState empty; ///< The new database.
        bool canWait = false;
        bool usesOneWorkspace = false; ///< The program's files are valid only in the folder where they were written.
        bool keepsHistories = false;
        std::stop_token stop = {};
    };
    /// One thread runs in each workspace.
    CheckRunner(std::deque<ProgramWorkspace> &workspaces, StepCache &cache, Setup setup);

    Result<CheckResult> run(ProgramCheck check, const QList<PlannedHistory> &histories);
    /// The number of checks in which the program has exceeded a limit in real time.
    int hangCount() const { return m_hangCount; }

private:
    HistoryRunner runnerIn(ProgramWorkspace &workspace, StepCache &cache) const;
    Result<std::vector<HistoryResult>> runAll(const QList<PlannedHistory> &histories);
    Result<bool> isReproducible(const ProgramHistory &history);
    Result<HistoryResult> shrink(ProgramCheck check, ProgramHistory history, HistoryResult result);

    std::deque<ProgramWorkspace> &m_workspaces;
    StepCache &m_cache;
    Setup m_setup;
    std::size_t m_threads;
    int m_hangCount = 0;
};

} // namespace retrylab
