#include "support/disktrouble.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

#include <csignal>
#include <unistd.h>

using namespace retrylab;

/// Full disks, signals, slow and missing things: said in plain words, and nothing is left.
class TestCliTrouble : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// A small disk that gets full: said in plain words, with the path that the user knows, and nothing half is left.
    void fullDisk_data()
    {
        QTest::addColumn<QString>("size");
        QTest::addColumn<QString>("command");
        QTest::newRow("kill-points") << "16k"
                                     << "TMPDIR=$D $R run kill-points";
        QTest::newRow("kill-points, kept") << "16k"
                                           << "$R run kill-points --keep $D/kept";
        QTest::newRow("submit") << "16k"
                                << "TMPDIR=$D $R run submit";
        QTest::newRow("powercut") << "20k"
                                  << "TMPDIR=$D $R powercut";
        QTest::newRow("levels") << "20k"
                                << "TMPDIR=$D $R powercut --table";
        QTest::newRow("keep-state") << "24k"
                                    << "$R powercut --journal PERSIST --keep-state 1 $D/kept";
        QTest::newRow("keep-state, tiny") << "8k"
                                          << "$R powercut --keep-state 1 $D/kept";
    }
    SLOW void fullDisk()
    {
        QFETCH(QString, size);
        QFETCH(QString, command);
        const QTemporaryDir folder;
        SKIP_WITHOUT_SMALL_DISK();
        const auto [code, left, said] = onSmallDisk(folder.path(), size, command + "; code=$?; find $D -type f; exit $code");
        QCOMPARE(code, 3);
        QVERIFY2(said.contains("full") && said.contains(folder.path()), qPrintable(said));
        for (const char *internal : {"file:", "vfs", ".new-", "Unknown"})
            QVERIFY2(!said.contains(internal), qPrintable(said));
        if (command.contains("keep-state"))
            QCOMPARE(left, QString());
        QVERIFY2(!left.contains(".new-"), qPrintable(left));
    }

    /// A limit on the size of files is an error too, and no death.
    void fileSizeLimit()
    {
        const QTemporaryDir folder;
        QProcess process;
        process.start("sh", {"-c", QStringLiteral("ulimit -f 4; exec %1/retrylab run submit --keep %2")
                                       .arg(QCoreApplication::applicationDirPath(), folder.filePath("kept"))});
        QVERIFY(process.waitForFinished(waitLimitMs()));
        QCOMPARE(process.exitStatus(), QProcess::NormalExit);
        QCOMPARE(process.exitCode(), 3);
        QVERIFY(process.readAllStandardError().contains("submit.sqlite"));
    }

    /// Ended by a signal, the program takes its temporary files along, whatever it was doing.
    void signalLeavesNothing_data()
    {
        QTest::addColumn<int>("number");
        QTest::addColumn<QString>("arguments");
        QTest::newRow("run") << SIGTERM << "run kill-points";
        QTest::newRow("check") << SIGINT << "check one-commit --inside commit";
        QTest::newRow("powercut --table") << SIGTERM << "powercut --table";
    }
    void signalLeavesNothing()
    {
        QFETCH(int, number);
        QFETCH(QString, arguments);
        int met = 0;
        for (int attempt = 0; attempt < 200 && met < 3; ++attempt) {
            const QTemporaryDir folder;
            const auto isEmpty = [&] { return QDir(folder.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot).isEmpty(); };
            QProcess process;
            QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
            environment.insert("TMPDIR", folder.path());
            process.setProcessEnvironment(environment);
            process.start(QCoreApplication::applicationDirPath() + QStringLiteral("/retrylab"), arguments.split(u' '));
            QVERIFY(process.waitForStarted(waitLimitMs()));
            for (const QDeadlineTimer limit(waitLimitMs()); isEmpty() && !process.waitForFinished(1);)
                QVERIFY(!limit.hasExpired());
            ::kill(pid_t(process.processId()), number);
            QVERIFY(process.state() == QProcess::NotRunning || process.waitForFinished(waitLimitMs()));
            if (process.exitStatus() == QProcess::NormalExit) // It was faster.
                continue;
            QCOMPARE(process.exitCode(), number); // As QProcess gives it.
            QTRY_VERIFY(isEmpty());
            ++met;
        }
        QVERIFY(met > 0);
    }

    /// SIGKILL leaves it no time for that: the next program does it, but for what is new or in use.
    void killedOnesAreTidiedUpAfter()
    {
        const QTemporaryDir folder;
        const auto left = [&] { return QDir(folder.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot); };
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert("TMPDIR", folder.path());
        process.setProcessEnvironment(environment);
        process.start(QCoreApplication::applicationDirPath() + "/retrylab", {"attack", "one-commit"});
        QTRY_COMPARE(left().size(), 1);
        const auto age = [&] { return QProcess::execute("touch", {"-d", "2 minutes ago", folder.filePath(left().value(0))}); };
        const auto another = [&] { return retrylabRun({"run", "submit"}, {{"TMPDIR", folder.path()}}).code; };
        QCOMPARE(age(), 0);
        QCOMPARE(another(), 0);
        QCOMPARE(process.state(), QProcess::Running);
        QCOMPARE(left().size(), 1); // In use.
        process.kill();
        QVERIFY(process.waitForFinished(waitLimitMs()));
        QTRY_VERIFY(age() == 0 && another() == 0 && left().isEmpty()); // Its workers may live a moment longer.
    }

    /// Whoever sets the system's clock changes nothing: what is waited for goes by a clock that only goes on.
    void clockIsSet()
    {
        for (const char *run : {"run kill-points --format csv", "run race --clients 3 --own-scopes --format json --expect 3,3"}) {
            const Ended usual = retrylabRun(words(run)), jumping = retrylabRun(words(run), preloading(RETRYLAB_JUMPINGCLOCK));
            QVERIFY2(jumping.code == 0 && jumping.err.isEmpty(), qPrintable(jumping.err));
            QCOMPARE(jumping.out.count('\n'), usual.out.count('\n'));
            if (jumping.out.startsWith("case"))
                QCOMPARE(jumping.out, usual.out);
        }
    }

    /// Nobody gives up because a sync takes longer than a client's patience.
    void diskIsSlow()
    {
        for (const char *run :
             {"run kill-points --timeout 10 --format csv", "check in-progress-lease --timeout 10 --format csv"}) {
            const Ended usual = retrylabRun(words(run)), slow = retrylabRun(words(run), preloading(RETRYLAB_SLOWDISK));
            QVERIFY2(slow.code == 0 && slow.out.contains("NEW"), qPrintable(slow.err));
            QCOMPARE(slow.out, usual.out);
        }
    }

    void missingWorkerIsSaid()
    {
        const Ended ended = retrylabRun(words("run kill-points --lang en"),
                                        {{QStringLiteral("RETRYLAB_WORKER"), QStringLiteral("/nowhere/worker")}});
        QCOMPARE(ended.code, 3);
        QVERIFY2(ended.err.contains(QStringLiteral("/nowhere/worker")), qPrintable(ended.err));
        QVERIFY(ended.out.isEmpty());
        QCOMPARE(ended.err.count(u'\n'), 1);
    }

    void keptFilesAreTheRuns()
    {
        QTemporaryDir folder;
        const QString keep = folder.filePath(QStringLiteral("kept"));
        QCOMPARE(retrylabRun({QStringLiteral("run"), QStringLiteral("kill-points"), QStringLiteral("--keep"), keep}).code, 0);
        QCOMPARE(countsByShell(keep + QStringLiteral("/before-commit.sqlite")), QStringLiteral("1,1"));
        QCOMPARE(countsByShell(keep + QStringLiteral("/effect-only.sqlite")), QStringLiteral("2,1"));
        // What was kept is not overwritten.
        const Ended again = retrylabRun({QStringLiteral("run"), QStringLiteral("kill-points"), QStringLiteral("--keep"), keep});
        QCOMPARE(again.code, 3);
        QCOMPARE(countsByShell(keep + QStringLiteral("/effect-only.sqlite")), QStringLiteral("2,1"));
    }

    void nothingIsLeftBehind()
    {
        QTemporaryDir tmp;
        QCOMPARE(retrylabRun(words("check memory-only --journal WAL"), {{QStringLiteral("TMPDIR"), tmp.path()}}).code, 0);
        QCOMPARE(retrylabRun(words("run submit --journal WAL"), {{QStringLiteral("TMPDIR"), tmp.path()}}).code, 0);
        QVERIFY2(QDir(tmp.path()).isEmpty(),
                 qPrintable(QDir(tmp.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot).join(u' ')));
    }

    void noPlaceToWork()
    {
        const Ended ended = retrylabRun(words("run submit"), {{QStringLiteral("TMPDIR"), QStringLiteral("/proc")}});
        QCOMPARE(ended.code, 3);
        QCOMPARE(ended.err.count(u'\n'), 1);
    }
};

RETRYLAB_TEST(TestCliTrouble)
#include "tst_clitrouble.moc"
