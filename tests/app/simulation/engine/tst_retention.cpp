#include "model/experiment/retention.h"
#include "model/history/reconciliation.h"
#include "support/i18n/duration.h"
#include "support/labtest.h"

#include <QSet>

using namespace retrylab;

/// Periods, clocks, services that fail, and the comparison with their lists: real workers, real services.
class TestRetention : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void periodsAreRead_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<qint64>("seconds"); // -1: refused.
        QTest::newRow("hours") << "24h" << qint64(86'400);
        QTest::newRow("days and hours") << "1d12h" << qint64(129'600);
        QTest::newRow("a number") << "90" << qint64(90);
        for (const auto &[text, seconds] : {std::pair("24 h", 86'400), {"24시간", 86'400}, {"7일", 604'800}, {"1.5h", 5400}, {"90min", 5400},
                                            {"1H", 3600}, {" 2 h 30 min ", 9000}, {"2시간 30분", 9000}, {"1 day", 86'400}, {"0.5s 1", -1}})
            QTest::newRow(text) << text << qint64(seconds);
        QTest::newRow("a hundred years") << "36500d" << qint64(3'153'600'000);
        for (const char *wrong : {"", "h", "-1h", "1x", "1h30", "1h1d", "36501d", "99999999999999999999", "1.0001h", "1h 30", "300 ms", "1.5", "h1"})
            QTest::newRow(wrong) << wrong << qint64(-1);
    }
    void periodsAreRead()
    {
        QFETCH(QString, text);
        QFETCH(qint64, seconds);
        QCOMPARE(secondsFromText(text).value_or(-1), seconds);
        if (seconds >= 0)
            QCOMPARE(secondsFromText(textFromSeconds(seconds)), std::optional(seconds));
    }

    void impossiblePeriods()
    {
        QVERIFY(!problemOf(Retention{}));
        QCOMPARE(Retention{}.dangerSeconds(), 23 * 3600);
        QVERIFY(problemOf(Retention{-1, 3600}));
        QVERIFY(problemOf(Retention{3600, 0}));
        QVERIFY(problemOf(Retention{3600, Retention::longestSeconds + 1}));
    }

    /// The guarantee lasts to the second for as long as the record is kept.
    void guaranteeEndsWithTheRecord_data()
    {
        QTest::addColumn<int>("policy");
        QTest::addColumn<qint64>("at");
        QTest::addColumn<Counts>("left");
        QTest::addColumn<ReplyKind>("reply");
        QTest::newRow("new, just in time") << 0 << qint64(3599) << Counts{1, 1} << ReplyKind::Replay;
        QTest::newRow("new, too late") << 0 << qint64(3600) << Counts{2, 1} << ReplyKind::New;
        QTest::newRow("new, a day later") << 0 << qint64(86'400) << Counts{2, 1} << ReplyKind::New;
        QTest::newRow("refused, just in time") << 1 << qint64(3599) << Counts{1, 1} << ReplyKind::Replay;
        QTest::newRow("refused, too late") << 1 << qint64(3600) << Counts{1, 0} << ReplyKind::Expired;
        QTest::newRow("refused, a century later") << 1 << Retention::longestSeconds << Counts{1, 0} << ReplyKind::Expired;
    }
    void guaranteeEndsWithTheRecord()
    {
        QFETCH(int, policy);
        QFETCH(qint64, at);
        QFETCH(Counts, left);
        QFETCH(ReplyKind, reply);
        LabTest lab;
        const Moment moment = lab.run(retentionExperiment({}, {3600, 86'400, Retention::Policy(policy)}, at)).latest();
        QCOMPARE(moment.counts(), left);
        QCOMPARE(moment.clients().constFirst().reply->kind, reply);
        QCOMPARE(moment.verdict(), left.jobs > 1 ? Verdict::Duplicate : Verdict::Once);
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("%1,%2").arg(left.jobs).arg(left.records)); // Really deleted.
    }

    /// A clock that is set back keeps nobody's record from being found, and refuses nobody.
    void clockIsMoved()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"refuse-old");
        experiment.keepSeconds = experiment.design.maxAgeSeconds = 3600;
        Run run(experiment, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        const auto again = [&](qint64 seconds) {
            run.moveClock(seconds);
            run.askAgain(experiment.request);
            LabTest::settle(run);
            return run.timeline().latest().clients().constFirst().reply->kind;
        };
        QCOMPARE(again(-7200), ReplyKind::Replay);
        QCOMPARE(again(7200), ReplyKind::Replay);
        QCOMPARE(again(3600), ReplyKind::Expired);
        QCOMPARE(run.timeline().latest().counts(), (Counts{1, 0}));
    }

    /// The case replay-sends-again: a request that is recognised sends and charges nothing a second time.
    void replayReachesNobody_data()
    {
        QTest::addColumn<QString>("design");
        for (const Design &design : builtInDesigns()) {
            if (design.sendsMail() || design.charges())
                QTest::newRow(qPrintable(design.id)) << design.id;
        }
    }
    void replayReachesNobody()
    {
        QFETCH(QString, design);
        LabTest lab;
        const Experiment experiment = LabTest::experiment(design);
        Run run(experiment, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        for (int i = 0; i < 2; ++i) {
            run.askAgain(experiment.request);
            LabTest::settle(run);
            const Moment &moment = run.timeline().latest();
            QCOMPARE(moment.clients().constFirst().reply->kind, ReplyKind::Replay);
            QCOMPARE(moment.mails().size() + moment.charges().size(), 1);
            QCOMPARE(moment.counts(), (Counts{1, 1}));
            QCOMPARE(moment.verdict(), Verdict::Once);
        }
    }

    /// What a failing service leaves behind, and what the retries make of it.
    void serviceFails_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<ServiceFate>("fate");
        QTest::addColumn<bool>("recognises");
        QTest::addColumn<Counts>("left");
        QTest::addColumn<int>("outside");
        QTest::addColumn<Verdict>("verdict");
        using enum ServiceFate;
        QTest::newRow("payment, down") << "payment-with-key" << Down << false << Counts{0, 0} << 0 << Verdict::Nothing;
        QTest::newRow("payment, dies first") << "payment-with-key" << DiesBeforeStoring << false << Counts{1, 1} << 1 << Verdict::Once;
        QTest::newRow("payment, answer lost") << "payment-with-key" << DiesBeforeAnswering << false << Counts{1, 1} << 1 << Verdict::Once;
        QTest::newRow("no key, answer lost") << "payment-no-key" << DiesBeforeAnswering << false << Counts{1, 1} << 2 << Verdict::Duplicate;
        QTest::newRow("outbox, down") << "outbox" << Down << false << Counts{1, 1} << 0 << Verdict::Once; // The message waits.
        QTest::newRow("outbox, dies first") << "outbox" << DiesBeforeStoring << false << Counts{1, 1} << 1 << Verdict::Once;
        QTest::newRow("outbox, answer lost") << "outbox" << DiesBeforeAnswering << false << Counts{1, 1} << 2 << Verdict::Duplicate;
        QTest::newRow("outbox, known number") << "outbox" << DiesBeforeAnswering << true << Counts{1, 1} << 1 << Verdict::Once;
    }
    void serviceFails()
    {
        QFETCH(QString, design);
        QFETCH(ServiceFate, fate);
        QFETCH(bool, recognises);
        QFETCH(Counts, left);
        QFETCH(int, outside);
        QFETCH(Verdict, verdict);
        Experiment experiment = LabTest::experiment(design);
        experiment.service = fate;
        experiment.receiverRecognises = recognises;
        LabTest lab;
        const Moment moment = lab.run(experiment).latest();
        QCOMPARE(moment.counts(), left);
        QCOMPARE(moment.mails().size() + moment.charges().size(), outside);
        QCOMPARE(moment.verdict(), verdict);
        QCOMPARE(moment.unsent().size(), design == u"outbox" && fate == ServiceFate::Down ? 1 : 0);
    }

    /// With a receiver that knows numbers again, exactly one mail, wherever worker or relay die.
    void outboxSendsExactlyOnce()
    {
        for (const Case &one : killPointCases(LabTest::experiment(u"outbox"))) {
            Experiment experiment = one.experiment;
            experiment.receiverRecognises = true;
            LabTest lab;
            const Moment moment = lab.run(experiment).latest();
            QVERIFY2(moment.mails().size() == 1, qPrintable(one.id));
            QVERIFY2(moment.verdict() == Verdict::Once, qPrintable(one.id));
        }
    }

    /// Each difference is mended, whichever way it lies; and mending again changes nothing.
    void reconciled_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("kill");
        QTest::addColumn<int>("tries");
        QTest::addColumn<Difference::Kind>("kind");
        QTest::addColumn<int>("charges");
        using enum Difference::Kind;
        QTest::newRow("twice") << "payment-no-key" << "before-commit" << 3 << ChargedTwice << 1;
        QTest::newRow("not recorded") << "payment-no-key" << "before-commit" << 1 << ChargedNotRecorded << 0;
        QTest::newRow("not charged") << "payment-after-commit" << "before-charge-with-key" << 3 << RecordedNotCharged << 1;
    }
    void reconciled()
    {
        QFETCH(QString, design);
        QFETCH(QString, kill);
        QFETCH(int, tries);
        QFETCH(Difference::Kind, kind);
        QFETCH(int, charges);
        Experiment experiment = LabTest::experiment(design, kill);
        experiment.policy.tries = tries;
        LabTest lab;
        Run run(experiment, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        const QList<Difference> found = reconciliationOf(run.timeline().latest());
        QCOMPARE(found.size(), 1);
        QCOMPARE(found.constFirst().kind, kind);
        QVERIFY(!describe(found.constFirst()).isEmpty());
        for (int i = 0; i < 2; ++i) {
            run.reconcile();
            LabTest::settle(run);
            QVERIFY(reconciliationOf(run.timeline().latest()).isEmpty());
            QCOMPARE(run.timeline().latest().chargeCount(), charges);
        }
    }

    void aKeyedJobAccountsForItsCharge()
    {
        for (const auto &[design, differences] : {std::pair(u"payment-phases", 0), {u"payment-with-key", 1}}) {
            LabTest lab;
            Run run(LabTest::experiment(design), lab.file(), lab.pool());
            run.start();
            LabTest::settle(run);
            run.deleteRecords();
            QVERIFY(run.timeline().latest().records().isEmpty());
            QCOMPARE(reconciliationOf(run.timeline().latest()).size(), differences);
        }
    }

    /// A record in progress says nothing about a charge yet, so that there is nothing to mend.
    void inProgressIsNotCompared()
    {
        using enum Step;
        Experiment experiment;
        experiment.design = {"reserve-then-charge", {LookUp, ReserveRecord, ChargeWithKey, BeginImmediate, InsertJob, FinishRecord, Commit, Reply}};
        experiment.policy.tries = 1;
        LabTest lab;
        for (const Step last : {ReserveRecord, ChargeWithKey}) {
            experiment.fault.place = FaultPlace::beforeStep(int(experiment.design.steps.indexOf(last)) + 1);
            const Moment end = lab.run(experiment).latest();
            QCOMPARE(end.chargeCount(), last == ChargeWithKey ? 1 : 0);
            QVERIFY(end.records().constFirst().row.result == std::nullopt);
            QVERIFY(reconciliationOf(end).isEmpty());
        }
    }

    /// Periods that were taken along to another page take no row its name.
    void casesKeepTheirNames()
    {
        QSet<QString> labels;
        const QList<Case> cases = killPointCases(retentionExperiment({}, {}, 7200));
        for (const Case &one : cases)
            labels << one.label();
        QCOMPARE(labels.size(), cases.size());
    }
};

RETRYLAB_TEST(TestRetention)
#include "tst_retention.moc"
