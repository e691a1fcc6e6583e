#include "simulation/engine/runexecutor.h"
#include "support/labtest.h"

#include <QDir>

#include <csignal>

using namespace retrylab;

class TestRunExecutor : public QObject
{
    Q_OBJECT

    static Experiment withRequests(int count)
    {
        Experiment experiment = LabTest::experiment();
        experiment.requestsEach = count;
        return experiment;
    }
    static QStringList filesIn(const QTemporaryDir &folder) { return QDir(folder.path()).entryList(QDir::Files); }

private Q_SLOTS:
    void resultsArriveInOrderAndOnlyNamedFilesAreKept()
    {
        const QTemporaryDir folder;
        LabTest lab;
        RunExecutor executor(folder.path(), lab.pool(), 2);
        QList<qint64> jobs;
        const auto collect = [&jobs](const RunResult &result) { jobs << result.end.counts().jobs; };
        executor.submit({withRequests(20), collect});
        executor.submit({withRequests(1), collect});
        executor.submit({.experiment = withRequests(2), .finished = collect, .keepAs = "kept"});
        QVERIFY(jobs.isEmpty());
        QTRY_VERIFY(executor.isIdle());
        QCOMPARE(jobs, (QList<qint64>{20, 1, 2}));
        QCOMPARE(filesIn(folder), QStringList{"kept.sqlite"});
    }

    void skippedSyncsAreStillRecorded()
    {
        const QTemporaryDir folder;
        LabTest lab;
        RunExecutor executor(folder.path(), lab.pool());
        QList<QList<QList<FileOp>>> operations;
        const auto collect = [&operations](const RunResult &result) { operations << result.end.stepOps(); };
        executor.submit({withRequests(1), collect});
        executor.submit({.experiment = withRequests(1), .finished = collect, .keepAs = "synced"});
        QTRY_VERIFY(executor.isIdle());
        QVERIFY(operations[0] == operations[1]);
        const QList<FileOp> commit = operations[0][withRequests(1).design.steps.indexOf(Step::Commit)];
        QCOMPARE(std::ranges::count(commit, FileOpKind::Sync, &FileOp::kind), 3);
    }

    /// As by the out-of-memory killer. The client's retry would make a duplicate that the experiment did not cause.
    void aProcessThatDiesUnplannedAbortsTheRun()
    {
        for (const EventKind kind : {EventKind::WorkerStarted, EventKind::ServiceStarted}) {
            const QTemporaryDir folder;
            LabTest lab;
            RunExecutor executor(folder.path(), lab.pool());
            const auto killAtStart = [kind](Run &run) {
                connect(&run, &Run::happened, &run, [kind](const Event &event) {
                    if (event.kind == kind)
                        ::kill(pid_t(event.pid), SIGKILL);
                });
            };
            RunResult result;
            executor.submit({LabTest::experiment(u"payment-no-key"), [&](const RunResult &own) { result = own; }, killAtStart});
            QTRY_VERIFY(executor.isIdle());
            QVERIFY(result.isAborted() && !outcomeOf(result.end).verdict);
            QCOMPARE(result.error.value_or(Error()).code, ErrorCode::WorkerDied);
        }
    }

    void aFollowUpContinuesTheRun()
    {
        const QTemporaryDir folder;
        LabTest lab;
        RunExecutor executor(folder.path(), lab.pool());
        qint64 jobs = 0;
        int followUps = 0;
        const auto deleteThenRetry = [&followUps](Run &run) {
            if (++followUps == 1)
                run.deleteRecords();
            else if (followUps == 2)
                run.askAgain(run.timeline().experiment().request);
            return followUps <= 2;
        };
        executor.submit(
            {withRequests(1), [&jobs](const RunResult &result) { jobs = result.end.counts().jobs; }, {}, deleteThenRetry});
        QTRY_VERIFY(executor.isIdle());
        QCOMPARE(jobs, 2);
    }

    void aCallbackMayDestroyTheExecutor()
    {
        const QTemporaryDir folder;
        LabTest lab;
        auto executor = std::make_unique<RunExecutor>(folder.path(), lab.pool());
        int results = 0;
        const auto destroy = [&](const RunResult &) {
            ++results;
            executor.reset();
        };
        for (const int requests : {3, 1, 50, 50, 50})
            executor->submit({withRequests(requests), destroy});
        QTRY_VERIFY(!executor);
        QCoreApplication::processEvents();
        QCOMPARE(results, 1);
        QCOMPARE(filesIn(folder), QStringList());
    }

    void aFileThatCannotBeCreatedIsAnError()
    {
        LabTest lab;
        RunExecutor executor(lab.folder() + "/missing", lab.pool());
        Error error;
        executor.submit({withRequests(1), [&error](const RunResult &result) { error = result.error.value_or(Error()); }});
        QTRY_VERIFY(executor.isIdle());
        QCOMPARE(error.code, ErrorCode::CannotCreate);
    }
};

RETRYLAB_TEST(TestRunExecutor)
#include "tst_runexecutor.moc"
