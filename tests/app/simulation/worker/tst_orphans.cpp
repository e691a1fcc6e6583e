#include "support/labtest.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QProcess>
#include <QTextStream>

#include <algorithm>

using namespace retrylab;

/// No worker outlives the app, however the app ends.
class TestOrphans : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void appIsKilled_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<bool>("forks");
        QTest::newRow("workers wait for work") << QString() << false;
        QTest::newRow("a worker is inside a transaction") << "lab.sqlite" << false;
#ifdef Q_OS_LINUX
        QTest::newRow("forked workers wait for work") << QString() << true;
        QTest::newRow("a forked worker is inside a transaction") << "lab.sqlite" << true;
#endif
    }
    void appIsKilled()
    {
        QFETCH(QString, file);
        QFETCH(bool, forks);
        UnforkedLabTest lab;
        // This program again, as an app that holds workers and waits to be killed (see the end).
        QProcess app;
        app.start(QCoreApplication::applicationFilePath(),
                  {QStringLiteral("tst_orphans"), forks ? QStringLiteral("--hold-forked") : QStringLiteral("--hold"),
                   file.isEmpty() ? QString() : lab.file()});
        QVERIFY(app.waitForStarted(waitLimitMs()));
        QTRY_VERIFY(app.canReadLine());
        QList<qint64> pids;
        for (const QByteArray &pid : app.readLine().trimmed().split(' '))
            pids << pid.toLongLong();
        QCOMPARE(pids.size(), forks ? 3 : 2); // And what they were forked from.
        for (qint64 pid : pids)
            QVERIFY(pid > 0 && processExists(pid));
        app.kill();
        QVERIFY(app.waitForFinished(waitLimitMs()));
        QCOMPARE(app.exitStatus(), QProcess::CrashExit);
        for (qint64 pid : pids)
            QTRY_VERIFY(!processExists(pid));
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("0,0"));
    }

    /// Also one that is only just being started. It is there before the app can do anything with it.
    void appIsKilledWhileItStartsWorkers()
    {
        for (int i = 0; i < 10; ++i) { // It is not always in time for it.
            QProcess app;
            app.start(QCoreApplication::applicationFilePath(), {QStringLiteral("tst_orphans"), QStringLiteral("--hold")});
            QVERIFY(app.waitForStarted(waitLimitMs()));
            const qint64 pid = app.processId();
            QList<qint64> workers;
            for (const QDeadlineTimer patience(waitLimitMs()); std::none_of(workers.begin(), workers.end(), processExists); workers = childProcesses(pid))
                QVERIFY(!patience.hasExpired());
            app.kill();
            QVERIFY(app.waitForFinished(waitLimitMs()));
            for (qint64 worker : workers + childProcesses(pid))
                QTRY_VERIFY(!processExists(worker));
        }
    }

    /// Where no signal tells of the parent's death, the end of its input does.
    void inputEnds()
    {
        QProcess worker;
        worker.start(WorkerPool::defaultProgram(), QStringList());
        QVERIFY(worker.waitForReadyRead(waitLimitMs()));
        worker.closeWriteChannel();
        QVERIFY(worker.waitForFinished(waitLimitMs()));
        QCOMPARE(worker.exitCode(), 0);
    }

    void inputEndsInsideTransaction()
    {
        UnforkedLabTest lab;
        QProcess worker;
        worker.start(WorkerPool::defaultProgram(), QStringList());
        worker.write(protocol::encode(protocol::Open{lab.file(), {}}));
        worker.write(protocol::encode(
            protocol::Handle{*findDesign(u"one-commit"), LabTest::experiment().request, 0}));
        for (int i = 0; i < 4; ++i)
            worker.write(protocol::encode(protocol::Go{}));
        QByteArray said;
        QTRY_VERIFY((said += worker.readAllStandardOutput()).contains(R"("step":4)"));
        worker.closeWriteChannel();
        QVERIFY(worker.waitForFinished(waitLimitMs()));
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("0,0"));
    }

    void parentDiedBeforeTheStart()
    {
#ifndef Q_OS_LINUX
        QSKIP("Elsewhere the app ties a worker to itself.");
#endif
        QProcess worker;
        worker.start(WorkerPool::defaultProgram(), {QStringLiteral("--parent"), QStringLiteral("1")});
        QVERIFY(worker.waitForFinished(waitLimitMs()));
        QCOMPARE(worker.exitCode(), 1);
    }
};

namespace {

int hold(const QString &file, bool forks)
{
    WorkerPool pool(WorkerPool::defaultProgram(), 0, false);
    if (forks)
        pool.forkWorkers();
    auto one = pool.take();
    auto two = pool.take();
    const auto tell = [&] {
        QStringList pids;
        for (qint64 pid : childProcesses())
            pids << QString::number(pid);
        QTextStream(stdout) << pids.join(u' ') << '\n' << Qt::flush;
    };
    int ready = 0;
    const auto onReady = [&] {
        if (++ready < 2)
            return;
        if (file.isEmpty())
            return tell();
        one->send(protocol::Open{file, {}});
        one->send(protocol::Handle{*findDesign(u"one-commit"), LabTest::experiment().request, 0});
    };
    QObject::connect(one.get(), &WorkerProcess::ready, onReady);
    QObject::connect(two.get(), &WorkerProcess::ready, onReady);
    QObject::connect(one.get(), &WorkerProcess::message, [&](const protocol::Message &message) {
        const auto *at = std::get_if<protocol::At>(&message);
        if (at && at->step == 4)
            tell();
        else if (at)
            one->send(protocol::Go{});
    });
    return QCoreApplication::exec();
}

} // namespace

static const TestEntry orphansEntry(__FILE__, [](int argc, char *argv[]) {
    if (argc > 1 && QByteArray(argv[1]).startsWith("--hold"))
        return hold(argc > 2 ? QString::fromLocal8Bit(argv[2]) : QString(), QByteArray(argv[1]) == "--hold-forked");
    TestOrphans test;
    return runSuite(test, argc, argv);
});

#include "tst_orphans.moc"
