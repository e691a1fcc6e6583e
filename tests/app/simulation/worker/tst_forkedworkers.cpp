#include "support/labtest.h"

#include <QDir>
#include <QFile>
#include <QScopeGuard>
#include <QSignalSpy>

#include <csignal>

using namespace retrylab;

namespace {

/// A pool whose workers are forked, of the real program or of a script in its place.
class Forking
{
public:
    explicit Forking(const QString &script = {})
        : m_program(script.isEmpty() ? WorkerPool::defaultProgram() : m_folder.filePath("program")), m_pool(m_program, 0, true)
    {
        if (!script.isEmpty()) {
            QFile file(m_program);
            if (!file.open(QIODevice::WriteOnly) || file.write("#!/bin/sh\n" + script.toUtf8() + '\n') <= 0)
                qFatal("no script");
            file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        }
        m_pool.forkWorkers();
    }
    WorkerPool &pool() { return m_pool; }
    std::unique_ptr<WorkerProcess> ready()
    {
        auto worker = m_pool.take();
        QSignalSpy ready(worker.get(), &WorkerProcess::ready);
        if (!worker->isReady() && !ready.wait(waitLimitMs()))
            qFatal("no worker");
        return worker;
    }

private:
    QTemporaryDir m_folder;
    QString m_program;
    WorkerPool m_pool;
};

/// The signal that ended it; -1 if it goes on.
int endOf(WorkerProcess &worker, const std::function<void()> &how)
{
    QSignalSpy ended(&worker, &WorkerProcess::ended);
    how();
    return ended.wait(waitLimitMs()) ? ended[0][0].toInt() : -1;
}

qsizetype openFiles(qint64 pid)
{
    return QDir(QStringLiteral("/proc/%1/fd").arg(pid)).entryList(QDir::Files | QDir::System).size();
}

/// The only child that is left when no worker is.
qint64 templateOf(const WorkerProcess &worker)
{
    QList<qint64> children = childProcesses();
    children.removeOne(worker.pid());
    return children.size() == 1 ? children.constFirst() : 0;
}

const QString kRealWorker = QStringLiteral("exec '%1' \"$@\"");

} // namespace

/// Workers that one process has forked are as real as those that were started, and where there are none to be had, the
/// others do.
class TestForkedWorkers : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
#ifndef Q_OS_LINUX
        QSKIP("only Linux forks them");
#endif
    }
    void cleanup()
    {
        QCOMPARE(childProcesses(), QList<qint64>());
    }

    SLOW void thousandLives()
    {
        Forking forking;
        const auto first = forking.ready();
        const qint64 origin = templateOf(*first);
        QVERIFY(origin > 0);
        const qsizetype ours = openFiles(QCoreApplication::applicationPid());
        const qsizetype its = openFiles(first->pid());
        QTRY_COMPARE(openFiles(origin), its); // A worker may be ready before the template has closed its channel.
        for (int i = 0; i < 1000; ++i) {
            const auto worker = forking.ready();
            QVERIFY(worker->pid() != first->pid() && worker->pid() != origin);
            QVERIFY(processExists(worker->pid()));
            QCOMPARE(endOf(*worker, [&] { worker->kill(); }), SIGKILL);
            QVERIFY(!QFileInfo::exists(QStringLiteral("/proc/%1").arg(worker->pid()))); // Reaped too.
        }
        QCOMPARE(templateOf(*first), origin);
        QCOMPARE(openFiles(QCoreApplication::applicationPid()), ours);
        QTRY_COMPARE(openFiles(origin), its);
        QCOMPARE(openFiles(first->pid()), its); // Nothing of the template's but what took the place of its own.
    }

    void killedByAnother()
    {
        Forking forking;
        const auto worker = forking.ready();
        QCOMPARE(endOf(*worker, [&] { ::kill(pid_t(worker->pid()), SIGTERM); }), SIGTERM);
    }

    void killedBeforeItLives()
    {
        Forking forking;
        const auto worker = forking.pool().take();
        QCOMPARE(endOf(*worker, [&] { worker->kill(); }), SIGKILL);
        QVERIFY(forking.ready()->isReady());
    }

    void droppedBeforeItLives()
    {
        Forking forking;
        forking.pool().take().reset();
        const auto worker = forking.ready();
        QVERIFY(templateOf(*worker) > 0);
    }

    /// The whole experiment, with a text that fills the socket many times over.
    void run()
    {
        Forking forking;
        LabTest lab;
        lab.pool().clear();
        for (const char *point : {"before-commit", "after-commit"}) {
            Experiment experiment = LabTest::experiment(u"one-commit", QString(point));
            experiment.request.payload = QString(Request::longestText, u'\x1');
            Run run(experiment, lab.file(), forking.pool());
            run.start();
            LabTest::settle(run);
            QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
            QCOMPARE(countOf(run.timeline(), EventKind::Killed), 1);
            QCOMPARE(countsByShell(lab.file()), QStringLiteral("1,1"));
        }
    }

    void templateIsKilled()
    {
        Forking forking;
        LabTest lab;
        lab.pool().clear();
        const auto before = forking.ready();
        const qint64 origin = templateOf(*before);
        QVERIFY(origin > 0);
        ::kill(pid_t(origin), SIGKILL);
        const auto after = forking.ready();
        QTRY_COMPARE(childProcesses().size(), 2); // Without the template.
        for (const auto &worker : {before.get(), after.get()}) {
            QSignalSpy message(worker, &WorkerProcess::message);
            worker->send(protocol::Open{lab.file(), {}});
            QVERIFY(message.wait(waitLimitMs()));
            QVERIFY(std::holds_alternative<protocol::Opened>(message[0][0].value<protocol::Message>()));
        }
    }

    /// Those that wait for a birth end it, and then the others are started.
    void templateIsStopped()
    {
        Forking forking;
        const auto before = forking.ready();
        const qint64 origin = templateOf(*before);
        QVERIFY(origin > 0);
        ::kill(pid_t(origin), SIGSTOP);
        const auto other = forking.pool().take();
        QSignalSpy ready(other.get(), &WorkerProcess::ready);
        forking.pool().take().reset();
        QVERIFY(other->isReady() || ready.wait(waitLimitMs()));
        QTRY_COMPARE(childProcesses().size(), 2);
    }

    void poolGoesWithinSignal_data()
    {
        QTest::addColumn<bool>("dies");
        QTest::newRow("ready") << false;
        QTest::newRow("ended") << true;
    }
    /// Whoever was taken from it goes on, with or without having been born.
    void poolGoesWithinSignal()
    {
        QFETCH(bool, dies);
        auto pool = std::make_unique<WorkerPool>(WorkerPool::defaultProgram(), 0, true);
        pool->forkWorkers();
        const auto one = pool->take();
        std::unique_ptr<WorkerProcess> other;
        const auto go = [&] {
            pool->startAhead(2);
            other = pool->take();
            pool.reset();
        };
        if (dies)
            connect(one.get(), &WorkerProcess::ended, one.get(), go);
        connect(one.get(), &WorkerProcess::ready, one.get(), [&] { dies ? one->kill() : go(); });
        QTRY_VERIFY(other && other->isReady());
        QCOMPARE(childProcesses().size(), dies ? 1 : 2);
    }

    void chosenByHand()
    {
        qputenv("RETRYLAB_WORKER", WorkerPool::defaultProgram().toLocal8Bit());
        const auto reset = qScopeGuard([] { qunsetenv("RETRYLAB_WORKER"); });
        Forking forking;
        const auto worker = forking.ready();
        QCOMPARE(childProcesses(), QList<qint64>{worker->pid()});
    }

    /// Programs that know nothing of templates; started as workers they are the real one.
    void noTemplate_data()
    {
        QTest::addColumn<QString>("instead");
        QTest::newRow("ends at once") << "exit 1";
        QTest::newRow("is a worker all the same") << "set -- \"$1\" \"$2\"";
    }
    void noTemplate()
    {
        QFETCH(QString, instead);
        Forking forking("[ $# = 2 ] || " + instead + '\n' + kRealWorker.arg(WorkerPool::defaultProgram()));
        const auto one = forking.ready();
        const auto two = forking.ready();
        QTRY_COMPARE(childProcesses().size(), 2);
        QCOMPARE(endOf(*one, [&] { one->kill(); }), SIGKILL);
    }

    /// Whoever waits for it in vain ends it, as any worker that says nothing; the next one is there.
    void silentTemplate()
    {
        Forking forking("[ $# = 2 ] || exec sleep 600\n" + kRealWorker.arg(WorkerPool::defaultProgram()));
        const auto silent = forking.pool().take();
        const auto other = forking.pool().take();
        QSignalSpy ready(other.get(), &WorkerProcess::ready);
        QCOMPARE(endOf(*silent, [&] { silent->kill(); }), SIGKILL);
        QVERIFY(other->isReady() || ready.wait(waitLimitMs()));
    }

    void missingProgram()
    {
        WorkerPool pool(QStringLiteral("/nowhere/retrylab-worker"), 0, true);
        pool.forkWorkers();
        const auto worker = pool.take();
        QSignalSpy failed(worker.get(), &WorkerProcess::failed);
        QVERIFY(worker->hasEnded() || failed.wait(waitLimitMs()));
        QVERIFY(worker->hasEnded());
    }
};

RETRYLAB_TEST(TestForkedWorkers)
#include "tst_forkedworkers.moc"
