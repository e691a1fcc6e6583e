#include "session/backgroundtask.h"
#include "support/testprogram.h"

#include <QSemaphore>

#include <memory>

using namespace retrylab;

class TestBackgroundTask : public QObject
{
    Q_OBJECT

    using Context = BackgroundTask::Context;

    /// Returns once the jobs so far have finished, without processing their results.
    static void waitForJobs(BackgroundTask &task)
    {
        const auto done = std::make_shared<QSemaphore>();
        task.queueAlways([done](const Context &) { done->release(); });
        QVERIFY(done->tryAcquire(1, waitLimitMs()));
    }
    static void waitForStop(const Context &context)
    {
        QSemaphore stopped;
        const std::stop_callback callback(context.stopToken(), [&stopped] { stopped.release(); });
        QVERIFY(stopped.tryAcquire(1, waitLimitMs()));
    }
    static BackgroundTask::Job report(QStringList &log, const QString &text)
    {
        return [&log, text](const Context &context) { context.post([&log, text] { log << text; }); };
    }

private Q_SLOTS:
    void jobsRunInOrderInAnotherThread()
    {
        QStringList log;
        QThread *jobThread = nullptr, *resultThread = nullptr;
        BackgroundTask task("test");
        task.queue([&](const Context &context) {
            jobThread = QThread::currentThread();
            context.post([&] { resultThread = QThread::currentThread(); });
        });
        task.queue(report(log, "a"));
        task.queueAlways(report(log, "b"));
        QTRY_COMPARE(log, QStringList({"a", "b"}));
        QVERIFY(jobThread && jobThread != thread());
        QCOMPARE(resultThread, thread());
    }

    void restartDiscardsResultsThatAreAlreadyPosted()
    {
        QStringList log;
        BackgroundTask task("test");
        task.queue(report(log, "stale"));
        task.queueAlways(report(log, "saved"));
        waitForJobs(task);
        task.restart(report(log, "new"));
        QTRY_COMPARE(log, QStringList({"saved", "new"}));
    }

    void discardStopsTheRunningJobAndSkipsTheWaitingOnes()
    {
        QSemaphore started;
        bool hasRun = false;
        BackgroundTask task("test");
        task.queue([&](const Context &context) {
            started.release();
            waitForStop(context);
        });
        task.queue([&](const Context &) { hasRun = true; });
        QVERIFY(started.tryAcquire(1, waitLimitMs()));
        task.discard();
        waitForJobs(task);
        QVERIFY(!hasRun);
    }

    void stoppedJobStillDeliversItsResult()
    {
        QStringList log;
        BackgroundTask task("test");
        task.queue([&](const Context &context) {
            waitForStop(context);
            context.post([&] { log << "partial"; });
        });
        task.requestStop();
        QTRY_COMPARE(log, QStringList{"partial"});

        task.restart([&](const Context &context) {
            context.post([&, isStopped = context.stopToken().stop_requested()] { log << (isStopped ? "stopped" : "fresh"); });
        });
        QTRY_COMPARE(log, QStringList({"partial", "fresh"}));
    }

    void destructorFinishesSavesAndDeliversNothing()
    {
        QStringList log;
        QSemaphore started;
        bool isSaved = false;
        {
            BackgroundTask task("test");
            task.queue([&](const Context &context) {
                started.release();
                waitForStop(context);
                context.post([&] { log << "search"; });
            });
            task.queueAlways([&](const Context &context) {
                isSaved = true;
                context.post([&] { log << "save"; });
            });
            QVERIFY(started.tryAcquire(1, waitLimitMs()));
        }
        QVERIFY(isSaved);
        QCoreApplication::processEvents();
        QCOMPARE(log, QStringList());
    }

    void workerIsDeletedInItsThreadEvenIfUnused()
    {
        bool isDeletedInBackground = false;
        auto *worker = new QObject;
        connect(worker, &QObject::destroyed, worker, [&] { isDeletedInBackground = QThread::currentThread() != thread(); });
        {
            const BackgroundTask task("test", worker);
        }
        QVERIFY(isDeletedInBackground);
    }

    void runDeliversToAnOwnerThatStillExists()
    {
        QList<int> results;
        QSemaphore mayFinish;
        const auto collect = [&results](int result) { results << result; };
        auto closed = std::make_unique<QObject>();
        const auto slow = [&mayFinish] { return mayFinish.tryAcquire(1, waitLimitMs()) ? 1 : -1; };
        BackgroundTask::run(*closed, slow, collect);
        BackgroundTask::run(
            *this, [] { return 2; }, collect);
        closed.reset(); // Would deadlock if it waited for the work.
        mayFinish.release();
        QThreadPool::globalInstance()->waitForDone();
        QTRY_COMPARE(results, QList<int>{2});
    }
};

RETRYLAB_TEST(TestBackgroundTask)
#include "tst_backgroundtask.moc"
