#include "export/runfile/runfile.h"
#include "export/runfile/runjson.h"
#include "model/experiment/clientmode.h"
#include "model/history/moment.h"
#include "support/labtest.h"
#include "support/testprogram.h"

#include <QRegularExpression>

using namespace retrylab;

/// Stores real runs as earlier releases did, and reads them back.
class TestRunUpgrade : public QObject
{
    Q_OBJECT

    static constexpr int kVersionOfRelease13 = 12;

    static QByteArray jsonOfRun(const Recording &run) { return runsToJson({{run}}, maxRunFileBytes).value_or(QByteArray()); }

    static Recording recordingOf(const Experiment &experiment)
    {
        const Timeline run = LabTest().run(experiment);
        return {run.experiment(), "lab.sqlite", run.events()};
    }

    static Experiment cutAt(QStringView design, const QString &point)
    {
        Experiment experiment = LabTest::experiment(design, point);
        experiment.file = {Journal::Wal, Synchronous::Normal};
        experiment.fault.setCutsPower(true);
        return experiment;
    }

    static QStringList verdictsOf(const Recording &run)
    {
        QStringList verdicts;
        const Moment end = endOf(run);
        for (const CutOutcome &outcome : end.cut()->outcomes) {
            verdicts << verdictLabel(outcome.result.verdictAfterKill.value_or(Verdict::Corrupt))
                     << verdictLabel({outcome.result.verdict.value_or(Verdict::Corrupt), outcome.result.detail.qualifier});
        }
        return verdicts;
    }

    static QStringList lostRepliesOf(const Recording &run)
    {
        QStringList attempts;
        for (const Event &event : run.events) {
            if (event.lost)
                attempts << event.request->reference() + u' ' + QString::number(event.tryNo);
        }
        return attempts;
    }

private Q_SLOTS:
    void outcomesOfACutGetTheirExactVerdicts_data()
    {
        QTest::addColumn<Experiment>("experiment");
        QTest::addColumn<QByteArray>("needed");
        QTest::newRow("no record") << cutAt(u"effect-only", "after-reply") << QByteArray(R"("once-no-record")");

        Experiment batch = cutAt(u"effect-only", "before-reply");
        batch.design.steps = {Step::InsertJob, Step::InsertJob, Step::Reply};
        batch.fault.place = FaultPlace::beforeStep(2);
        QTest::newRow("half of a batch") << batch << QByteArray(R"("half")");

        Experiment traffic = cutAt(u"effect-only", "after-reply");
        traffic.fault.place = {};
        traffic.workload = ClientWorkload::Traffic;
        traffic.trafficRequests = traffic.cutAfterRequests = 4;
        QTest::newRow("traffic") << traffic << QByteArray(R"("once-no-record")");

        Experiment unanswered = cutAt(u"one-commit", "before-reply");
        unanswered.policy.tries = 1;
        QTest::newRow("unanswered") << unanswered << QByteArray(R"("missingEvidence":"unanswered")");

        Experiment unsent = cutAt(u"outbox", "after-reply");
        unsent.relays = 0;
        QTest::newRow("unsent email") << unsent << QByteArray(R"("missingEvidence":"pending")");
    }
    void outcomesOfACutGetTheirExactVerdicts()
    {
        QFETCH(const Experiment, experiment);
        QFETCH(const QByteArray, needed);
        const Recording run = recordingOf(experiment);
        const QByteArray json = jsonOfRun(run);
        QVERIFY(json.contains(needed));
        QCOMPARE(verdictsOf(runsFromJson(json)->constFirst().recording), verdictsOf(run));

        QString old = QString::fromUtf8(json).replace("once-no-record", "half");
        old.remove(QRegularExpression(R"("missingEvidence":"[a-z-]+",)"));
        const auto read = runsFromJson(old.toUtf8(), kVersionOfRelease13);
        QVERIFY(read);
        QCOMPARE(verdictsOf(read->constFirst().recording), verdictsOf(run));
    }

    void noOutcomeOfAnOldRunIsSafeIfKillPointsWereMissed()
    {
        Experiment traffic = LabTest::experiment(u"one-commit");
        traffic.file = {Journal::Wal, Synchronous::Normal};
        traffic.fault.place = FaultPlace::anywhere();
        traffic.workload = ClientWorkload::Traffic;
        traffic.trafficRequests = traffic.cutAfterRequests = 4;
        QString old = QString::fromUtf8(jsonOfRun(recordingOf(traffic)));
        old.remove(QRegularExpression(R"("missingEvidence":"[a-z-]+",)"));
        const auto read = runsFromJson(old.toUtf8(), kVersionOfRelease13);
        QVERIFY(read);
        const Moment end = endOf(read->constFirst().recording);
        QList<CutOutcome> others = cutOutcomesOf(end);
        others.removeAt(end.cut()->shown);
        others.removeIf([](const CutOutcome &outcome) { return outcome.result.verdict != Verdict::Once; });
        QVERIFY(!others.isEmpty());
        for (const CutOutcome &outcome : std::as_const(others))
            QCOMPARE(outcome.result.detail.qualifier, Qualifier::PartlyTested);
    }

    void aListedOutcomeKeepsItsNumberOfCopies()
    {
        Experiment experiment = cutAt(u"effect-only", "before-reply");
        experiment.clients = 3;
        experiment.sharedRequest = true;
        const auto read = runsFromJson(jsonOfRun(recordingOf(experiment)));
        QVERIFY(read);
        const QList<CutOutcome> outcomes = cutOutcomesOf(endOf(read->constFirst().recording));
        QVERIFY(outcomes.size() > 1 && outcomes.constLast().result.detail.copies > 2);
        experiment.cutOutcome = int(outcomes.size()) - 1;
        QVERIFY(outcomes.constLast().result == outcomeOf(endOf(recordingOf(experiment))));
    }

    void lostRepliesOfOldRunsHappenAgain_data()
    {
        QTest::addColumn<Experiment>("experiment");
        QTest::addColumn<QByteArray>("current");
        QTest::addColumn<QByteArray>("old");
        const QByteArray losesReply = R"("losesReply":true,)", dropped = R"("script":{"dropsFirstReply":true},)";
        const QByteArray killLosesReply = R"("killLosesReply":true,)";

        Experiment one = LabTest::experiment(u"effect-only");
        one.fault = Fault::lostReply();
        QTest::newRow("dropped reply") << one << losesReply << dropped;

        Experiment several = one;
        setClients(several, 3, ClientMode::DifferentRequests);
        QTest::newRow("unused target") << several << losesReply << QByteArray(dropped + R"("killTarget":"share",)");

        several.requestsEach = 2;
        several.fault.target.kind = FaultTarget::Kind::FirstOfEachClient;
        const QByteArray ofEachClient = R"("killTarget":"first-of-each-client",)" + losesReply;
        QTest::newRow("several orders each") << several << ofEachClient << dropped;

        Experiment traffic = several;
        traffic.workload = ClientWorkload::Traffic;
        traffic.trafficRequests = 12;
        QTest::newRow("traffic") << traffic << ofEachClient << dropped;

        several.fault.place = FaultPlace::beforeStep(1);
        several.fault.target = FaultTarget::onlyRequest(5);
        QTest::newRow("with a kill") << several << losesReply << dropped;

        Experiment killed = LabTest::experiment(u"effect-only", "after-reply");
        const QByteArray place = R"("killGap":2)";
        QTest::newRow("kill that delivered") << killed << place << QByteArray(place + R"(,"askAgain":false)");
        QTest::newRow("power cut") << cutAt(u"effect-only", "after-reply") << place << place;

        killed.fault.killLosesReply = true;
        QTest::newRow("kill after the reply") << killed << QByteArray(place + R"(,"killLosesReply":true)") << place;

        traffic.fault = {.place = FaultPlace::anywhere(), .killLosesReply = true};
        QTest::newRow("kills anywhere") << traffic << killLosesReply << QByteArray();
    }
    void lostRepliesOfOldRunsHappenAgain()
    {
        QFETCH(const Experiment, experiment);
        QFETCH(const QByteArray, current);
        QFETCH(const QByteArray, old);
        QByteArray json = jsonOfRun(recordingOf(experiment));
        QVERIFY2(json.contains(current), json.left(1000));
        const auto read = runsFromJson(json.replace(current, old), kVersionOfRelease13);
        QVERIFY(read);
        const Recording &stored = read->constFirst().recording;
        QCOMPARE(stored.experiment, experiment);
        QCOMPARE(lostRepliesOf(recordingOf(stored.experiment)), lostRepliesOf(stored));
    }

    void onlyEarlierVersionsHaveCountedClock()
    {
        Experiment experiment = LabTest::experiment(u"effect-only");
        experiment.messages = true;
        experiment.schedule = scheduleFromText(u"d1").value_or(Schedule());
        const QByteArray json = jsonOfRun(recordingOf(experiment));
        QVERIFY(json.contains(R"("schedule")") && !json.contains("countedClock"));
        const QByteArray old = QByteArray(json).replace(R"("schedule")", R"("countedClock":true,"schedule")");
        QVERIFY(!runsFromJson(old));
        const auto read = runsFromJson(old, kVersionOfRelease13);
        QVERIFY(read);
        QCOMPARE(jsonOfRun(read->constFirst().recording), json);
    }
};

RETRYLAB_TEST(TestRunUpgrade)
#include "tst_runupgrade.moc"
