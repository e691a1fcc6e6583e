#pragma once

#include "program/programworkspace.h"

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace retrylab {

/// Tries the orders of two that come at the same time, several side by side, while its owner does something else.
class RaceThreadPool
{
public:
    using Work = std::function<Result<RaceResult>(const ProgramWorkspace &, int order)>;

    RaceThreadPool() = default;
    ~RaceThreadPool(); ///< Begins no more, and waits for those that are under way.
    RaceThreadPool(const RaceThreadPool &) = delete;
    RaceThreadPool &operator=(const RaceThreadPool &) = delete;

    /// A thread for each of these grounds.
    void start(const Work &work, int orders, const std::vector<ProgramWorkspace> &grounds);
    bool hasStarted() const { return bool(m_work); }
    bool isBusy();
    /// One order after the other, from 0. Does it here if nobody has begun with it.
    Result<RaceResult> take(int order, const ProgramWorkspace &ground);
    /// With nothing else going on at the same time.
    void alone(const std::function<void()> &action);

private:
    void workOn(const ProgramWorkspace &ground);

    std::mutex m_mutex;
    std::condition_variable m_changed;
    Work m_work;
    std::vector<std::optional<Result<RaceResult>>> m_done;
    std::size_t m_next = 0;
    int m_atWork = 0;
    bool m_isPaused = false;
    bool m_isOver = false;
    std::vector<std::jthread> m_threads;
};

} // namespace retrylab
