#include "simulation/worker/workerpool.h"
#include "simulation/worker/workertemplate.h"
#include "support/labtest.h"
#include "support/platform/boundprocess.h"

#include <atomic>
#include <pthread.h>
#include <unistd.h>

using namespace retrylab;

/// If QProcess calls fork(), the child waits for the app before it runs any of our code, and stays if the app is killed just
/// then.
class TestProcessStart : public QObject
{
    Q_OBJECT

    static std::atomic<int> &forkCount()
    {
        static std::atomic<int> count = 0;
        return count;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QCOMPARE(pthread_atfork([] { ++forkCount(); }, nullptr, nullptr), 0);
    }
    void init() { forkCount() = 0; }

    void aBoundProcessStartsWithoutFork()
    {
        BoundProcess process;
        QVERIFY(process.launch("/bin/sh", {"-c", "exit 7"}));
        QVERIFY(process.waitForFinished(-1));
        QCOMPARE(process.exitCode(), 7);
        QCOMPARE(forkCount().load(), 0);
    }

    void theWorkerTemplateStartsWithoutFork()
    {
        WorkerTemplate workers(WorkerPool::defaultProgram());
        const auto channel = workers.fork();
        QVERIFY(channel);
        char firstByte = 0;
        QCOMPARE(read(channel->output, &firstByte, 1), 1); // The worker introduces itself.
        channel->close();
        QCOMPARE(forkCount().load(), 0);
    }
};

RETRYLAB_TEST(TestProcessStart)
#include "tst_processstart.moc"
