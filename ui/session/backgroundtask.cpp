#include "session/backgroundtask.h"

#include <QCoreApplication>

namespace retrylab {

BackgroundTask::Context::Context(QObject *owner, std::stop_token stop, std::stop_token stale)
    : m_owner(owner), m_stop(std::move(stop)), m_stale(std::move(stale))
{
}

void BackgroundTask::Context::post(std::function<void()> callback) const
{
    // Posted to the application, because only the GUI thread can safely check whether the owner still exists.
    QMetaObject::invokeMethod(
        QCoreApplication::instance(),
        [context = *this, callback = std::move(callback)] {
            if (context.m_owner && !context.isStale())
                callback();
        },
        Qt::QueuedConnection);
}

BackgroundTask::BackgroundTask(const QString &threadName, QObject *worker) : m_worker(worker)
{
    m_thread.setObjectName(threadName);
    m_worker->moveToThread(&m_thread);
    connect(&m_thread, &QThread::finished, m_worker, &QObject::deleteLater);
}

BackgroundTask::~BackgroundTask()
{
    discard();
    queueAlways([this](const Context &) { m_thread.quit(); }); // Calling quit() directly would drop the pending saves.
    m_thread.wait();
}

void BackgroundTask::queue(Job job)
{
    submit(std::move(job), Context(this, m_stop.get_token(), m_stale.get_token()));
}

void BackgroundTask::restart(Job job)
{
    discard();
    queue(std::move(job));
}

void BackgroundTask::queueAlways(Job job)
{
    submit(std::move(job), Context(this));
}

// GCC 12 wrongly reports the constructor of a temporary std::stop_source as reading uninitialised memory.
QT_WARNING_PUSH
QT_WARNING_DISABLE_GCC("-Wmaybe-uninitialized")
void BackgroundTask::discard()
{
    std::exchange(m_stale, {}).request_stop();
    std::exchange(m_stop, {}).request_stop();
}
QT_WARNING_POP

void BackgroundTask::submit(Job job, const Context &context)
{
    m_thread.start(); // Does nothing if it is running.
    QMetaObject::invokeMethod(
        m_worker,
        [job = std::move(job), context] {
            if (!context.isStale())
                job(context);
        },
        Qt::QueuedConnection);
}

} // namespace retrylab
