#pragma once

#include "narration/retentionresult.h"
#include "support/base/error.h"

#include <functional>
#include <memory>

namespace retrylab {

class RunExecutor;
class WorkerPool;

/// Runs each of the settings' retriesToTest() on a temporary lab file, and then calls `done` once. Destroying the executor
/// cancels the runs.
std::shared_ptr<RunExecutor> runRetries(const RetentionSettings &settings, const QString &folder, WorkerPool &pool,
                                        const std::function<void(const Result<RetentionResult> &)> &done);

} // namespace retrylab
