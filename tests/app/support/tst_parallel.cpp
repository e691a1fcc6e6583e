#include "classroom/grading/classgrader.h"
#include "handlers/tracing/sparerunner.h"
#include "support/base/parallel.h"
#include "support/labtest.h"
#include "support/landlock.h"
#include "support/programtest.h"
#include "support/terminal.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QSemaphore>

#include <csignal>
#include <sched.h>
#include <sys/wait.h>

using namespace retrylab;

/// Work that is shared among cores has the same result as on one.
class TestParallel : public QObject
{
    Q_OBJECT

    /// With an empty cache.
    static Ended runOn(bool isOneCore, const QStringList &arguments)
    {
        const QTemporaryDir cache;
        QStringList command{"XDG_CACHE_HOME=" + cache.path()};
        if (isOneCore)
            command << "taskset"
                    << "-c" << QString::number(sched_getcpu());
        return runProgram("env", command << QCoreApplication::applicationDirPath() + "/retrylab" << arguments);
    }

    /// It prints its process ID and a variable once it gets a line.
    static TracedCommand shellWith(const QString &value, const QString &folder)
    {
        return {.argv = {"/bin/sh", "-c", "echo $$ >> \"$0/started\"; read line; echo $$ $VALUE", folder},
                .folder = {},
                .sandbox = {.trust = ProgramSandbox::Trust::Full},
                .environment = {"VALUE=" + value}};
    }
    static QStringList answerOf(const Result<std::unique_ptr<BoundProcess>> &process)
    {
        (*process)->write("\n");
        (*process)->waitForFinished(waitLimitMs());
        return QString::fromUtf8((*process)->readAllStandardOutput()).trimmed().split(' ');
    }
    static QStringList startedIn(const QString &folder)
    {
        QFile file(folder + "/started");
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).split('\n', Qt::SkipEmptyParts) : QStringList();
    }

private Q_SLOTS:
    void reportsKeepTheirOrderWhenTheFirstTaskEndsLast()
    {
        constexpr int kTasks = 20;
        QSemaphore othersDone;
        bool haveOthersGoneAhead = false;
        QList<qsizetype> reported;
        const auto work = [&](qsizetype index) {
            if (index == 0)
                haveOthersGoneAhead = othersDone.tryAcquire(kTasks - 1, waitLimitMs());
            else
                othersDone.release();
            return [&reported, index] { reported << index; };
        };
        runAndReportInOrder(kTasks, work, 2);
        QVERIFY(haveOthersGoneAhead);
        QCOMPARE(reported.size(), kTasks);
        QVERIFY(std::ranges::is_sorted(reported));
    }

    void outputDoesNotDependOnTheCores_data()
    {
        QTest::addColumn<QString>("expected");
        Sample sample = Sample::of({"guarantees effect-first record-first one-commit --format json"});
        sample.newRow("guarantees effect-first record-first one-commit --format json") << "\"holds\"";
        sample.newRow("guarantees --format json") << "\"holds\"";
        sample.newRow("test " + kProgramTemplates + "submit.py --format json") << "\"runs\"";
        sample.newRow("test " + kTestPrograms + "assignments/wrong-payment-falls-through.py") << "✗";
        sample.newRow("lessons check") << ": OK";
    }
    SLOW EXHAUSTIVE void outputDoesNotDependOnTheCores()
    {
        QFETCH(const QString, expected);
        const QStringList arguments = words(QTest::currentDataTag());
        const Ended one = runOn(true, arguments), all = runOn(false, arguments);
        QVERIFY2(one.out.contains(expected), qPrintable(one.out + one.err));
        QCOMPARE(all.out, one.out);
        QCOMPARE(all.code, one.code);
    }

    SLOW void aClassIsGradedInItsOrder()
    {
        const AbridgedChecks abridged;
        QFile example(kProgramTemplates + "submit.py");
        QVERIFY(example.open(QIODevice::ReadOnly));
        const QByteArray correct = example.readAll(), forgetful = QByteArray(correct).replace("if old:", "if False:");
        const QList<Submission> submissions{
            {"slow", {{"a.py", correct}}}, {"quick", {{"b.py", "if"}}}, {"c", {{"c.py", forgetful}}}};
        QStringList results[2];
        for (const int threads : {1, 3}) {
            const auto note = [&own = results[threads / 2]](qsizetype index, const Grade &grade) {
                own << QStringLiteral("%1 %2 %3").arg(index).arg(grade.mainFile).arg(stagesPassed(grade.report));
            };
            gradeClass(submissions, {.request = Experiment().request, .isUnconfined = !hasLandlock(), .threads = threads},
                       {[](qsizetype, int) {}, note});
        }
        QCOMPARE(results[0], QStringList({"0 a.py 5", "1 b.py 0", "2 c.py 0"}));
        QCOMPARE(results[1], results[0]);
    }

    void aSpareServesOneRunOfTheSameCommand()
    {
        const QTemporaryDir folder;
        SpareRunner spare;
        const QStringList first = answerOf(spare.take(shellWith("a", folder.path())));
        QTRY_COMPARE(startedIn(folder.path()).size(), 2);
        const QStringList early = startedIn(folder.path()), second = answerOf(spare.take(shellWith("a", folder.path())));
        QVERIFY(early.contains(second[0]) && second[0] != first[0]);
        QCOMPARE(answerOf(spare.take(shellWith("b", folder.path()))).value(1), "b");
    }

    void aSpareThatHasDiedIsNotUsed()
    {
        const QTemporaryDir folder;
        SpareRunner spare;
        const QString used = answerOf(spare.take(shellWith("a", folder.path())))[0];
        QTRY_COMPARE(startedIn(folder.path()).size(), 2);
        QStringList waiting = startedIn(folder.path());
        waiting.removeOne(used);
        QCOMPARE(kill(waiting[0].toInt(), SIGKILL), 0);
        siginfo_t death{};
        QCOMPARE(waitid(P_PID, id_t(waiting[0].toInt()), &death, WEXITED | WNOWAIT | __WALL), 0);
        QCOMPARE(answerOf(spare.take(shellWith("a", folder.path()))).value(1), "a");
    }

    void aProgramMayReplaceItsWorkingDirectory()
    {
        const QTemporaryDir folder;
        QFile example(kProgramTemplates + "submit.py"), program(folder.filePath("submit.py"));
        QVERIFY(example.open(QIODevice::ReadOnly) && program.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
        program.write("import os\nhere = os.getcwd()\nassert here.endswith('-private/work')\n"
                      "os.rename(here, f'{here}-{os.getpid()}')\nos.mkdir(here)\n" +
                      example.readAll());
        ProgramAttackOptions options;
        options.command.sandbox.trust = ProgramSandbox::Trust::Full;
        const ProgramReport report = testOnly("python3 " + program.fileName(), {ProgramCheck::Replay}, options);
        QCOMPARE(report.resultOf(ProgramCheck::Replay).status, CheckResult::Status::Passed);
    }
};

RETRYLAB_TEST(TestParallel)
#include "tst_parallel.moc"
