#pragma once

#include "session/backgroundtask.h"
#include "support/base/error.h"

#include <memory>

namespace retrylab {

class WorkerPool;

/// Runs experiments on temporary files in a background thread, with a worker pool of its own.
class ScratchRunner
{
public:
    /// Called in the background thread. It starts the work and returns the object that does it, which is kept until the next
    /// start() or stop().
    using Job = std::function<std::shared_ptr<void>(const QString &folder, WorkerPool &pool, const BackgroundTask::Context &)>;

    /// onError is called in the GUI thread if there is no temporary folder.
    ScratchRunner(const QString &workerProgram, std::function<void(const Error &)> onError);

    /// Replaces the current job, and discards its undelivered results.
    void start(Job job);
    /// Also ends the workers and removes the files.
    void stop();

private:
    class Resources;

    std::function<void(const Error &)> m_onError;
    Resources *m_resources; ///< Owned by m_task, and used only in its thread.
    BackgroundTask m_task;
    bool m_isActive = false;
};

} // namespace retrylab
