#include "pages/classroom/savequeue.h"

namespace retrylab {

SaveQueue::SaveQueue()
{
    constexpr int kRetryIntervalMs = 3'000;
    m_retryTimer.setSingleShot(true);
    m_retryTimer.setInterval(kRetryIntervalMs);
    connect(&m_retryTimer, &QTimer::timeout, this, &SaveQueue::retry);
}

SaveQueue::~SaveQueue()
{
    if (!m_waiting.isEmpty() || m_error)
        start();
}

void SaveQueue::add(const QString &key, const Write &write)
{
    m_waiting.insert(key, write);
    if (!m_isRunning)
        start();
}

void SaveQueue::retry()
{
    if (!m_isRunning && !isIdle())
        start();
}

void SaveQueue::start()
{
    m_isRunning = true;
    m_unfinished.insert(std::exchange(m_waiting, {}));
    m_task.queueAlways([this, writes = m_unfinished](const BackgroundTask::Context &context) {
        QMap<QString, Write> failed;
        std::optional<Error> error;
        for (auto write = writes.cbegin(); write != writes.cend(); ++write) {
            if (const Result<> written = (*write)(); !written) {
                failed.insert(write.key(), *write);
                error = written.error();
            }
        }
        context.post([this, failed, error] { finish(failed, error); });
    });
}

void SaveQueue::finish(const QMap<QString, Write> &failed, const std::optional<Error> &error)
{
    m_isRunning = false;
    for (const QString &key : std::exchange(m_unfinished, failed).keys()) {
        if (!failed.contains(key) && !m_waiting.contains(key))
            Q_EMIT written(key);
    }
    if (std::exchange(m_error, error) != error)
        Q_EMIT errorChanged();
    if (!m_waiting.isEmpty())
        return start();
    if (error)
        m_retryTimer.start();
    Q_EMIT finished();
}

} // namespace retrylab
