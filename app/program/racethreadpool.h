#pragma once

#include "program/programworkspace.h"

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace retrylab {

/// Runs the interleavings of a race on background threads while the owner runs other tests.
class RaceThreadPool
{
public:
    using Work = std::function<Result<RaceResult>(const ProgramWorkspace &, int index)>;

    RaceThreadPool() = default;
    ~RaceThreadPool(); ///< Waits for running tasks and discards the rest.
    RaceThreadPool(const RaceThreadPool &) = delete;
    RaceThreadPool &operator=(const RaceThreadPool &) = delete;

    /// Starts one thread per workspace.
    void start(const Work &work, int count, const std::vector<ProgramWorkspace> &workspaces);
    bool hasStarted() const { return bool(m_work); }
    bool isBusy();
    /// Call with ascending indices from 0. Runs the task on the calling thread if no other thread has started it.
    Result<RaceResult> resultOf(int index, const ProgramWorkspace &workspace);
    /// Pauses the pool, waits for running tasks, and then runs the action.
    void runExclusively(const std::function<void()> &action);

private:
    void runTasks(const ProgramWorkspace &workspace);

    std::mutex m_mutex;
    std::condition_variable m_changed;
    Work m_work;
    std::vector<std::optional<Result<RaceResult>>> m_results;
    std::size_t m_next = 0;
    int m_activeTasks = 0;
    bool m_isPaused = false;
    bool m_isStopping = false;
    std::vector<std::jthread> m_threads;
};

} // namespace retrylab
