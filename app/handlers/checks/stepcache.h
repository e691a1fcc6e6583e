#pragma once

#include "handlers/checks/programworkspace.h"

#include <QHash>
#include <QSet>

#include <condition_variable>
#include <mutex>

namespace retrylab {

/// Memoises steps by the state that they start from. Histories with a common prefix share its runs, and so do faults that leave
/// the same files. Thread-safe.
class StepCache
{
public:
    using Patience = ProgramWorkspace::Patience;

    Result<std::shared_ptr<const Observation>> observe(ProgramWorkspace &workspace, const ProgramState &state,
                                                       const ProgramStep &step, Patience patience);
    /// For every kind of step that runs the program.
    Result<StepResult> execute(ProgramWorkspace &workspace, const ProgramState &state, const ProgramStep &step,
                               Patience patience);
    void clear();
    int runs() const; ///< The runs of the program whose results it holds.

private:
    class Claim;

    mutable std::mutex m_mutex;
    std::condition_variable m_released;
    QSet<QByteArray> m_claimed;
    QHash<QByteArray, std::shared_ptr<const Observation>> m_observations;
    QHash<QByteArray, StepResult> m_results;
};

} // namespace retrylab
