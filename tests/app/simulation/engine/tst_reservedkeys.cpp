#include "support/labtest.h"

#include <QSqlQuery>

using namespace retrylab;

/// Keys that are reserved as “in progress”: what another handling finds, leases, and who was too slow for one.
class TestReservedKeys : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// What one more handling finds of a key that another has reserved, by what the record says.
    void reservedKeys_data()
    {
        QTest::addColumn<QString>("record");
        QTest::addColumn<int>("lease");
        QTest::addColumn<Reply>("reply");
        const Reply wait{ReplyKind::InProgress, std::nullopt, {}};
        const Reply conflict{ReplyKind::PayloadConflict, std::nullopt, {}};
        const auto hint = [](int seconds) { return Reply{ReplyKind::InProgress, std::nullopt, {}, seconds}; };
        QTest::newRow("no lease, just reserved") << "'report', NULL, 1000" << 0 << wait;
        QTest::newRow("no lease, long ago") << "'report', NULL, 0" << 0 << wait;
        QTest::newRow("lease, just reserved") << "'report', NULL, 1000" << 15 << hint(15);
        QTest::newRow("lease, a few seconds left") << "'report', NULL, 995" << 15 << hint(10);
        QTest::newRow("lease, just run out") << "'report', NULL, 985" << 15 << Reply{ReplyKind::New, 1, {}};
        QTest::newRow("lease, clock set back since") << "'report', NULL, 9000" << 15 << hint(15);
        QTest::newRow("other payload") << "'other', NULL, 1000" << 0 << conflict;
        QTest::newRow("other payload, lease run out") << "'other', NULL, 0" << 15 << conflict;
        QTest::newRow("finished, lease run out") << "'report', 5, 0" << 15 << Reply{ReplyKind::Replay, 5, {}};
    }
    void reservedKeys()
    {
        QFETCH(QString, record);
        QFETCH(int, lease);
        QFETCH(Reply, reply);
        LabTest lab;
        execute(lab, QStringLiteral("INSERT INTO requests VALUES('reader-1', 'request-7', %1)").arg(record));
        Experiment experiment = LabTest::experiment(u"in-progress-key");
        experiment.design.leaseSeconds = lease;
        experiment.emptyFirst = false;
        experiment.labSeconds = 1000;
        experiment.policy.tries = 1;
        const Timeline timeline = lab.run(experiment);
        QCOMPARE(repliesOf(timeline).size(), 1);
        Reply got = repliesOf(timeline).constFirst();
        // On a busy machine the lab clock may have gone on by a second or a few before the worker looked.
        QVERIFY(got.retryAfterSeconds <= reply.retryAfterSeconds && got.retryAfterSeconds > reply.retryAfterSeconds - 5);
        got.retryAfterSeconds = reply.retryAfterSeconds;
        QCOMPARE(got, reply);
        QCOMPARE(countsByShell(lab.file()), reply.kind == ReplyKind::New ? "1,1" : "0,1");
        if (reply.kind == ReplyKind::New) {
            QCOMPARE(timeline.latest().records().constFirst().row.result, std::optional<qint64>(1));
            QVERIFY(timeline.latest().records().constFirst().row.storedAt >= 1000);
        }
    }

    /// Another reserves the key, or takes it over, between the look-up and the reservation: no error, but IN_PROGRESS.
    void reservationThatComesTooLate_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("between");
        QTest::newRow("reserved") << QString() << "INSERT INTO requests VALUES('reader-1', 'request-7', 'report', NULL, 1000)";
        QTest::newRow("taken over") << "INSERT INTO requests VALUES('reader-1', 'request-7', 'report', NULL, 0)"
                                    << "UPDATE requests SET stored_at=1000";
        QTest::newRow("finished") << "INSERT INTO requests VALUES('reader-1', 'request-7', 'report', NULL, 0)"
                                  << "UPDATE requests SET result=5";
    }
    void reservationThatComesTooLate()
    {
        QFETCH(QString, before);
        QFETCH(QString, between);
        LabTest lab;
        if (!before.isEmpty())
            execute(lab, before);
        Experiment experiment = LabTest::experiment(u"in-progress-lease");
        experiment.emptyFirst = false;
        experiment.labSeconds = 1000;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        for (int reached = 1; reached <= 2; ++reached) { // Looked up; the reservation comes next.
            run.step();
            QTRY_COMPARE(countOf(run.timeline(), EventKind::StepReached), reached);
        }
        execute(lab, between);
        for (int i = 0; i < 5 && repliesOf(run.timeline()).isEmpty(); ++i) {
            run.step();
            QTRY_VERIFY(!run.isBusy());
        }
        QCOMPARE(repliesOf(run.timeline()), (QList<Reply>{{ReplyKind::InProgress, std::nullopt, {}}}));
        for (const Event &event : run.timeline().events())
            QVERIFY(!event.facts || event.facts->error.isEmpty());
        execute(lab, QStringLiteral("UPDATE requests SET result=5"));
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        QCOMPARE(repliesOf(run.timeline()).constLast(), (Reply{ReplyKind::Replay, 5, {}}));
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("0,1"));
    }

    void pausedWorkerSeesAClockMove_data()
    {
        QTest::addColumn<QList<qint64>>("moves");
        QTest::addColumn<Reply>("reply");
        QTest::addColumn<qint64>("storedAt");
        const auto wait = [](int seconds) { return Reply{ReplyKind::InProgress, std::nullopt, {}, seconds}; };
        QTest::newRow("not moved") << QList<qint64>() << wait(15) << qint64(0);
        QTest::newRow("within the lease") << QList<qint64>{4, 6} << wait(5) << qint64(0);
        QTest::newRow("there and back") << QList<qint64>{86'400, -86'400} << wait(15) << qint64(0);
        QTest::newRow("a day") << QList<qint64>{86'400} << Reply{ReplyKind::New, 1, {}} << qint64(86'400);
    }
    /// The second worker already has its request when the clock is moved.
    void pausedWorkerSeesAClockMove()
    {
        QFETCH(QList<qint64>, moves);
        QFETCH(Reply, reply);
        QFETCH(qint64, storedAt);
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"in-progress-lease");
        experiment.clients = 2;
        experiment.sharedRequest = true;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        while (run.choices().isEmpty()) { // Sends the requests.
            run.step();
            QTRY_VERIFY(!run.isBusy());
        }
        const auto step = [&run](int worker) {
            const Choice choice{Choice::Kind::Step, worker};
            QTRY_VERIFY(run.choices().contains(choice));
            run.step(choice);
            QTRY_VERIFY(!run.isBusy());
        };
        step(0);
        step(0); // Reserves the key.
        for (const qint64 seconds : std::as_const(moves))
            run.moveClock(seconds);
        while (repliesOf(run.timeline()).isEmpty() && !QTest::currentTestFailed())
            step(1);
        QCOMPARE(repliesOf(run.timeline()), QList<Reply>{reply});
        QCOMPARE(run.timeline().latest().records().constFirst().row.storedAt, storedAt);
    }

    /// Fencing: who was too slow for its lease cannot commit its job any more, and is told the other's result.
    void slowWorkerIsFencedOff()
    {
        LabTest lab;
        Run run(LabTest::experiment(u"in-progress-lease"), lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        for (int reached = 1; reached <= 3; ++reached) { // Reserved; BEGIN comes next.
            run.step();
            QTRY_COMPARE(countOf(run.timeline(), EventKind::StepReached), reached);
        }
        execute(lab, QStringLiteral("UPDATE requests SET stored_at=stored_at+20")); // What a take-over does.
        for (int i = 0; i < 5 && repliesOf(run.timeline()).isEmpty(); ++i) {
            run.step();
            QTRY_VERIFY(!run.isBusy());
        }
        QCOMPARE(repliesOf(run.timeline()).constFirst().kind, ReplyKind::KeyTaken);
        const auto failed = std::find_if(run.timeline().events().begin(), run.timeline().events().end(),
                                         [](const Event &e) { return e.facts && !e.facts->error.isEmpty(); });
        QVERIFY(failed != run.timeline().events().end());
        QVERIFY(failed->facts->rolledBack);
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("0,1")); // Its job went with its transaction.
        execute(lab, QStringLiteral("UPDATE requests SET result=5"));
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        QCOMPARE(repliesOf(run.timeline()).constLast(), (Reply{ReplyKind::Replay, 5, {}}));
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("0,1"));
    }

    /// A lease frees a key that no kill but a failure has left; without one it is wedged all the same.
    void failureAfterReserving()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"in-progress-key");
        experiment.file.lockWaitMs = 0;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        for (int reached = 1; reached <= 3; ++reached) {
            run.step();
            QTRY_COMPARE(countOf(run.timeline(), EventKind::StepReached), reached);
        }
        {
            auto holder = LabFile::open(lab.file(), {});
            QVERIFY(QSqlQuery((*holder)->database()).exec(QStringLiteral("BEGIN IMMEDIATE")));
            run.step();
            QTRY_COMPARE(repliesOf(run.timeline()).size(), 1);
        }
        QCOMPARE(repliesOf(run.timeline()).constFirst().kind, ReplyKind::Failed); // Not BUSY: the reservation is done.
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        QCOMPARE(repliesOf(run.timeline()).constLast().kind, ReplyKind::InProgress);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Lost);
        QVERIFY(!run.timeline().latest().kill());
    }
};

RETRYLAB_TEST(TestReservedKeys)
#include "tst_reservedkeys.moc"
