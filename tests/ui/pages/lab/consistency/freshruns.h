#pragma once

#include "simulation/engine/runexecutor.h"

#include <QTemporaryDir>

namespace retrylab::consistency {

/// Runs experiments on empty files, away from the window, and remembers the most recent results.
class FreshRuns
{
public:
    FreshRuns();

    /// With a counted clock, and without the actions of a scenario.
    Recording run(Experiment experiment);
    /// One run for each outcome of the experiment's power cut, or a single run if it has none.
    QList<Recording> runOutcomes(Experiment experiment);

private:
    QTemporaryDir m_folder;
    WorkerPool m_pool;
    RunExecutor m_executor;
    QList<std::pair<Experiment, Recording>> m_cache;
};

} // namespace retrylab::consistency
