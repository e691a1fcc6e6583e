#include "handlers/tracing/sparerunner.h"

#include "handlers/sandbox/sandboxlaunch.h"

#include <utility>

namespace retrylab {

Result<std::unique_ptr<BoundProcess>> startProcessOf(const TracedCommand &command)
{
    auto process = std::make_unique<BoundProcess>();
    process->setProcessLimit(kMaxProgramProcesses);
    if (const auto launched = launchIn(command.sandbox, *process, command.argv, command.environment); !launched)
        return launched.error();
    return process;
}

Result<std::unique_ptr<BoundProcess>> SpareRunner::take(const TracedCommand &command)
{
    if (std::this_thread::get_id() != m_owner) // A process ends with the thread that started it.
        return startProcessOf(command);
    std::unique_ptr<BoundProcess> spare = std::move(m_process);
    const bool fits = spare && m_argv == command.argv && m_environment == command.environment && !spare->waitForFinished(0);
    auto process = fits ? std::move(spare) : startProcessOf(command);
    if (!process)
        return process;
    if (auto next = startProcessOf(command)) // The next run reports a failure that lasts.
        m_process = std::move(*next);
    m_argv = command.argv;
    m_environment = command.environment;
    return process;
}

} // namespace retrylab
