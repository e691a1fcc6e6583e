#pragma once

#include <QObject>
#include <QPointer>
#include <QThread>
#include <QThreadPool>

#include <functional>
#include <stop_token>
#include <utility>

namespace retrylab {

/// Runs work outside the GUI thread and discards results that are stale by the time they arrive.
///
/// An instance owns one thread with an event loop, which starts on first use and runs jobs in order. All methods are called from
/// the GUI thread, and only the destructor blocks. Declare an instance after the members that its jobs use.
/// For a single file operation, use the static run().
class BackgroundTask : public QObject
{
public:
    /// A job's link to the GUI thread. It can be copied and kept, and used from any thread.
    class Context
    {
    public:
        Context() = default;

        /// Set by requestStop(), and when the job becomes stale.
        std::stop_token stopToken() const { return m_stop; }
        bool isStale() const { return m_stale.stop_requested(); }
        /// Calls `callback` in the GUI thread, unless the job is stale or its owner has been destroyed by then.
        void post(std::function<void()> callback) const;

    private:
        friend BackgroundTask;
        explicit Context(QObject *owner, std::stop_token stop = {}, std::stop_token stale = {});

        QPointer<QObject> m_owner;
        std::stop_token m_stop, m_stale;
    };
    using Job = std::function<void(const Context &)>;

    /// Takes ownership of `worker`, moves it to the thread and deletes it there. Pass one if the work needs timers or processes.
    explicit BackgroundTask(const QString &threadName, QObject *worker = new QObject);
    /// Calls discard(), then waits for the running job, the queueAlways() jobs and the worker's destructor.
    ~BackgroundTask() override;

    /// Adds a job. It is skipped if it is stale before its turn.
    void queue(Job job);
    /// Makes the earlier jobs stale, then adds this one.
    void restart(Job job);
    /// Adds a job that is never stopped or skipped, such as saving a file.
    void queueAlways(Job job);
    /// Asks the jobs to stop early. Their results are still delivered. Applies until the next discard() or restart().
    void requestStop() { m_stop.request_stop(); }
    /// Asks the jobs to stop, and makes them stale.
    void discard();

    /// Calls `work()` in the global thread pool, then `done(result)` in the GUI thread if `owner` still exists.
    /// Destroying `owner` does not wait, so `work` must capture what it uses by value.
    template<typename Work, typename Done>
    static void run(QObject &owner, Work work, Done done)
    {
        QThreadPool::globalInstance()->start([context = Context(&owner), work = std::move(work), done = std::move(done)] {
            context.post([done, result = work()] { done(result); });
        });
    }

private:
    void submit(Job job, const Context &context);

    QThread m_thread;
    QObject *m_worker;
    std::stop_source m_stop, m_stale;
};

} // namespace retrylab
