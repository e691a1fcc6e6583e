#include "platform/termination.h"

#include <QSemaphore>

#include <memory>
#include <mutex>
#include <utility>

namespace retrylab {

namespace {

struct Termination
{
    std::mutex mutex;
    TerminationHandler handler;
};

/// Never destroyed, because the thread that waits for signals may outlive main().
Termination &termination()
{
    static auto *state = new Termination;
    return *state;
}

} // namespace

void setTerminationHandler(TerminationHandler handler)
{
    const std::lock_guard lock(termination().mutex);
    termination().handler = std::move(handler);
}

void runTerminationHandler()
{
    const auto finished = std::make_shared<QSemaphore>();
    {
        const std::lock_guard lock(termination().mutex);
        if (!termination().handler)
            return;
        termination().handler([finished] { finished->release(); });
    }
    finished->tryAcquire(1, int(std::chrono::milliseconds(terminationGrace).count()));
}

} // namespace retrylab
