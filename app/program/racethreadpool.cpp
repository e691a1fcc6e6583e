#include "program/racethreadpool.h"

namespace retrylab {

RaceThreadPool::~RaceThreadPool()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isOver = true;
    }
    m_changed.notify_all();
    m_threads.clear();
}

void RaceThreadPool::start(const Work &work, int orders, const std::vector<ProgramWorkspace> &grounds)
{
    m_work = work;
    m_done.resize(std::size_t(orders));
    for (const ProgramWorkspace &ground : grounds)
        m_threads.emplace_back([this, ground] { workOn(ground); });
}

void RaceThreadPool::workOn(const ProgramWorkspace &ground)
{
    std::unique_lock lock(m_mutex);
    while (true) {
        m_changed.wait(lock, [this] { return m_isOver || !m_isPaused; });
        if (m_isOver || m_next == m_done.size())
            return;
        const std::size_t order = m_next++;
        ++m_atWork;
        lock.unlock();
        auto done = m_work(ground, int(order));
        lock.lock();
        m_done[order] = std::move(done);
        --m_atWork;
        m_changed.notify_all();
    }
}

bool RaceThreadPool::isBusy()
{
    const std::lock_guard lock(m_mutex);
    return m_atWork > 0 || (!m_threads.empty() && m_next < m_done.size());
}

Result<RaceResult> RaceThreadPool::take(int order, const ProgramWorkspace &ground)
{
    std::unique_lock lock(m_mutex);
    if (m_next == std::size_t(order)) {
        ++m_next;
        lock.unlock();
        return m_work(ground, order);
    }
    m_changed.wait(lock, [&] { return m_done[std::size_t(order)].has_value(); });
    return *m_done[std::size_t(order)];
}

void RaceThreadPool::alone(const std::function<void()> &action)
{
    {
        std::unique_lock lock(m_mutex);
        m_isPaused = true;
        m_changed.wait(lock, [this] { return m_atWork == 0; });
    }
    action();
    {
        const std::lock_guard lock(m_mutex);
        m_isPaused = false;
    }
    m_changed.notify_all();
}

} // namespace retrylab
