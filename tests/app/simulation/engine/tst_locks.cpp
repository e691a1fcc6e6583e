#include "support/labtest.h"
#include "support/terminal.h"

#include <QSqlQuery>

#include <functional>

using namespace retrylab;

/// Another program, or another worker, has the lock or the key that a worker wants.
class TestLocks : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// Another program holds the lock: BUSY, nothing done, and the retry goes through once it is free.
    void lockedDatabaseIsBusy()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.file.lockWaitMs = 0;
        experiment.policy.tries = 2;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        run.step();
        QTRY_COMPARE(countOf(run.timeline(), EventKind::StepReached), 1);
        auto holder = LabFile::open(lab.file(), {});
        QVERIFY(holder);
        QVERIFY(QSqlQuery((*holder)->database()).exec(QStringLiteral("BEGIN IMMEDIATE")));
        run.step();
        QTRY_COMPARE(repliesOf(run.timeline()).size(), 1);
        QCOMPARE(repliesOf(run.timeline()).constFirst().kind, ReplyKind::Busy);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Nothing);
        QVERIFY(QSqlQuery((*holder)->database()).exec(QStringLiteral("ROLLBACK")));
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        QCOMPARE(repliesOf(run.timeline()).constLast().kind, ReplyKind::New);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
    }

    /// Begun deferred, a reader that must become a writer while another writes cannot be made to wait: SQLite does not
    /// call its busy handler, since the two might wait for each other (sqlite.org/c3ref/busy_handler.html).
    void deferredReaderIsBusyAtOnce_data()
    {
        QTest::addColumn<Journal>("journal");
        QTest::newRow("DELETE") << Journal::Delete;
        QTest::newRow("WAL") << Journal::Wal;
    }
    void deferredReaderIsBusyAtOnce()
    {
        QFETCH(Journal, journal);
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"deferred-begin");
        experiment.file.journal = journal;
        experiment.file.lockWaitMs = 3'600'000;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        for (int reached = 1; reached <= 3; ++reached) { // BEGIN and look-up are done, INSERT comes next.
            run.step();
            QTRY_COMPARE(countOf(run.timeline(), EventKind::StepReached), reached);
        }
        {
            auto other = LabFile::open(lab.file(), experiment.file);
            QVERIFY(other);
            QVERIFY(QSqlQuery((*other)->database()).exec(QStringLiteral("BEGIN IMMEDIATE")));
            run.step();
            QTRY_COMPARE(repliesOf(run.timeline()).size(), 1);
        }
        QCOMPARE(repliesOf(run.timeline()).constFirst().kind, ReplyKind::Busy);
        QCOMPARE(countOf(run.timeline(), EventKind::StepBlocked), 0);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Nothing);
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        QCOMPARE(repliesOf(run.timeline()).constLast().kind, ReplyKind::New);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("1,1"));
    }

    /// A look at the file beside a connection that is open here must not take that one's locks away: the next program to close
    /// the file would then delete the WAL that is still in use, and what was stored after that would not be seen here.
    void looksLeaveTheLocks_data()
    {
        QTest::addColumn<std::function<bool(const QString &)>>("look");
        using Look = std::function<bool(const QString &)>;
        QTest::newRow("inspect") << Look([](const QString &file) { return bool(LabFile::inspect(file)); });
        QTest::newRow("journal mode") << Look([](const QString &file) { return LabFile::journalOf(file) == Journal::Wal; });
        QTest::newRow("open and close") << Look([](const QString &file) {
            const auto second = LabFile::open(file, {Journal::Wal, Synchronous::Full});
            return second && (*second)->counts();
        });
    }
    void looksLeaveTheLocks()
    {
        QFETCH(std::function<bool(const QString &)>, look);
        LabTest lab;
        const auto first = LabFile::open(lab.file(), {Journal::Wal, Synchronous::Full});
        QVERIFY(first);
        QVERIFY((*first)->counts());
        QVERIFY(look(lab.file()));
        for (int jobs = 1; jobs <= 2; ++jobs) {
            QCOMPARE(sqliteShell(lab.file(), QStringLiteral("INSERT INTO jobs(payload) VALUES('of another')")).code, 0);
            QVERIFY(DiskFiles::of(lab.file()).wal() >= 0);
            const auto seen = (*first)->counts();
            QVERIFY(seen);
            QCOMPARE(*seen, (Counts{jobs, 0}));
        }
    }

    /// The same in a run whose worker dies inside COMMIT, with a look before each thing that happens.
    void looksDuringARunChangeNothing()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("before-commit"));
        experiment.file.journal = Journal::Wal;
        const int commit = *experiment.fault.place.step();
        const QList<FileOp> ops = lab.run(LabTest::experiment()).latest().stepOps().value(commit);
        int kills = 0;
        for (const Case &one : fileOpCases(experiment, commit, ops)) {
            Run run(one.experiment, lab.file(), lab.pool());
            connect(&run, &Run::happened, this, [&lab] { QVERIFY(LabFile::open(lab.file(), {Journal::Wal, Synchronous::Full})); });
            run.start();
            LabTest::settle(run);
            QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
            QCOMPARE(countsByShell(lab.file()), QStringLiteral("1,1"));
            kills += bool(run.timeline().latest().kill());
        }
        QVERIFY(kills >= 5);
    }

    /// A worker that waits for a lock says so, and goes on when the lock is free.
    void blockedWorkerIsSeen()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.policy.timeoutMs = 60'000;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        run.step();
        QTRY_COMPARE(countOf(run.timeline(), EventKind::StepReached), 1);
        auto holder = LabFile::open(lab.file(), {});
        QVERIFY(QSqlQuery((*holder)->database()).exec(QStringLiteral("BEGIN IMMEDIATE")));
        run.step();
        QTRY_COMPARE(countOf(run.timeline(), EventKind::StepBlocked), 1);
        QCOMPARE(run.timeline().latest().workers().constFirst().phase, WorkerStatus::Phase::Blocked);
        QVERIFY(QSqlQuery((*holder)->database()).exec(QStringLiteral("ROLLBACK")));
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
    }

    /// BUSY says that nothing was done; it is no answer for a try whose job is committed already.
    void lockedAfterACommitIsNotBusy()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"effect-first");
        experiment.file.lockWaitMs = 0;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        for (int reached = 1; reached <= 3; ++reached) { // The job is committed, the record comes next.
            run.step();
            QTRY_COMPARE(countOf(run.timeline(), EventKind::StepReached), reached);
        }
        {
            auto holder = LabFile::open(lab.file(), {});
            QVERIFY(QSqlQuery((*holder)->database()).exec(QStringLiteral("BEGIN IMMEDIATE")));
            run.step();
            QTRY_COMPARE(repliesOf(run.timeline()).size(), 1);
        }
        QCOMPARE(repliesOf(run.timeline()).constFirst().kind, ReplyKind::Failed);
        QVERIFY(repliesOf(run.timeline()).constFirst().detail.contains(QStringLiteral("locked")));
        QCOMPARE(run.timeline().latest().counts(), (Counts{1, 0}));
    }

    /// The loser of a race: a primary key stops the second record, its job is rolled back with it, and its next try is
    /// told the winner's result.
    void loserOfARaceIsToldTheResult()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"lookup-outside");
        experiment.policy.tries = 2;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        run.step();
        QTRY_COMPARE(countOf(run.timeline(), EventKind::StepReached), 1);
        run.step(); // Looked up: no record.
        QTRY_COMPARE(countOf(run.timeline(), EventKind::StepReached), 2);
        {
            auto other = LabFile::open(lab.file(), {});
            QVERIFY(QSqlQuery((*other)->database())
                        .exec(QStringLiteral("INSERT INTO requests VALUES('reader-1', 'request-7', 'report', 5, 0)")));
        }
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        const QList<Reply> replies = repliesOf(run.timeline());
        QCOMPARE(replies.size(), 2);
        QCOMPARE(replies[0].kind, ReplyKind::KeyTaken);
        QVERIFY(!replies[0].isFinal());
        QVERIFY(replies[0].detail.contains(QStringLiteral("UNIQUE")));
        QCOMPARE(replies[1], (Reply{ReplyKind::Replay, 5, {}}));
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("0,1"));
    }
};

RETRYLAB_TEST(TestLocks)
#include "tst_locks.moc"
