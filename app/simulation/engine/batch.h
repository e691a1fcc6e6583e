#pragma once

#include "simulation/engine/runexecutor.h"

namespace retrylab {

using CaseEnded = std::function<void(int index, const RunResult &)>;

/// Each case runs on <case id>.sqlite in the executor's folder. The file must not exist, and is kept.
void submitBatch(RunExecutor &executor, const QList<Case> &cases, const CaseEnded &ended);
/// The same in a local event loop. If a run is aborted, the result is its error. `progress` gets the number that have ended.
Result<QList<RunResult>> runBatch(const QList<Case> &cases, const QString &folder, WorkerPool &pool,
                                  const std::function<void(int)> &progress = {});

} // namespace retrylab
