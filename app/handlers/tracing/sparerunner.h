#pragma once

#include "handlers/tracing/tracedcommand.h"
#include "support/platform/boundprocess.h"

#include <memory>
#include <thread>

namespace retrylab {

/// Starts a command's process in its sandbox.
Result<std::unique_ptr<BoundProcess>> startProcessOf(const TracedCommand &command);

/// A Python runner that starts while the previous run is under way, because starting takes most of a run's time. It loads none of
/// the program until it gets its request, and it serves one run. All commands must have the same sandbox.
class SpareRunner
{
public:
    /// The spare if it fits the command, or else a new process. Starts the next spare.
    Result<std::unique_ptr<BoundProcess>> take(const TracedCommand &command);

private:
    const std::thread::id m_owner = std::this_thread::get_id();
    QStringList m_argv, m_environment;
    std::unique_ptr<BoundProcess> m_process;
};

} // namespace retrylab
