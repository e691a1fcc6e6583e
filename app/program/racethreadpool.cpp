#include "program/racethreadpool.h"

namespace retrylab {

RaceThreadPool::~RaceThreadPool()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isStopping = true;
    }
    m_changed.notify_all();
    m_threads.clear();
}

void RaceThreadPool::start(const Work &work, int count, const std::vector<ProgramWorkspace> &workspaces)
{
    m_work = work;
    m_results.resize(std::size_t(count));
    for (const ProgramWorkspace &workspace : workspaces)
        m_threads.emplace_back([this, workspace] { runTasks(workspace); });
}

void RaceThreadPool::runTasks(const ProgramWorkspace &workspace)
{
    std::unique_lock lock(m_mutex);
    while (true) {
        m_changed.wait(lock, [this] { return m_isStopping || !m_isPaused; });
        if (m_isStopping || m_next == m_results.size())
            return;
        const std::size_t index = m_next++;
        ++m_activeTasks;
        lock.unlock();
        auto result = m_work(workspace, int(index));
        lock.lock();
        m_results[index] = std::move(result);
        --m_activeTasks;
        m_changed.notify_all();
    }
}

bool RaceThreadPool::isBusy()
{
    const std::lock_guard lock(m_mutex);
    return m_activeTasks > 0 || (!m_threads.empty() && m_next < m_results.size());
}

Result<RaceResult> RaceThreadPool::resultOf(int index, const ProgramWorkspace &workspace)
{
    std::unique_lock lock(m_mutex);
    if (m_next == std::size_t(index)) {
        ++m_next;
        lock.unlock();
        return m_work(workspace, index);
    }
    m_changed.wait(lock, [&] { return m_results[std::size_t(index)].has_value(); });
    return *m_results[std::size_t(index)];
}

void RaceThreadPool::runExclusively(const std::function<void()> &action)
{
    {
        std::unique_lock lock(m_mutex);
        m_isPaused = true;
        m_changed.wait(lock, [this] { return m_activeTasks == 0; });
    }
    action();
    {
        const std::lock_guard lock(m_mutex);
        m_isPaused = false;
    }
    m_changed.notify_all();
}

} // namespace retrylab
