#include "support/platform/termination.h"

#include <QSemaphore>

#include <map>
#include <memory>
#include <mutex>
#include <utility>

namespace retrylab {

namespace {

struct Termination
{
    std::mutex mutex;
    std::map<const TerminationHook *, TerminationHandler> handlers; ///< The key of the main handler is null.
    std::function<void()> report;
};

/// Never destroyed, because the thread that waits for signals may outlive main().
Termination &termination()
{
    static auto *state = new Termination;
    return *state;
}

void setHandlerOf(const TerminationHook *hook, TerminationHandler handler)
{
    const std::lock_guard lock(termination().mutex);
    if (handler)
        termination().handlers[hook] = std::move(handler);
    else
        termination().handlers.erase(hook);
}

} // namespace

void setTerminationHandler(TerminationHandler handler)
{
    setHandlerOf(nullptr, std::move(handler));
}

TerminationHook::TerminationHook(TerminationHandler handler)
{
    setHandlerOf(this, std::move(handler));
}

TerminationHook::~TerminationHook()
{
    setHandlerOf(this, {});
}

void runTerminationHandler()
{
    const auto finished = std::make_shared<QSemaphore>();
    int started = 0;
    {
        const std::lock_guard lock(termination().mutex);
        for (const auto &entry : termination().handlers) {
            entry.second([finished] { finished->release(); });
            ++started;
        }
    }
    finished->tryAcquire(started, int(std::chrono::milliseconds(terminationGrace).count()));
}

void setInterruptReport(std::function<void()> report)
{
    const std::lock_guard lock(termination().mutex);
    termination().report = std::move(report);
}

void runInterruptReport()
{
    const std::lock_guard lock(termination().mutex);
    if (termination().report)
        termination().report();
}

} // namespace retrylab
