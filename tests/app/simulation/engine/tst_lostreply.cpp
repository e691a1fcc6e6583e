#include "model/experiment/clientmode.h"
#include "model/history/safety.h"
#include "narration/headline.h"
#include "simulation/lab/lab.h"
#include "support/labtest.h"
#include "support/testprogram.h"

using namespace retrylab;

/// The fault "Lost reply": the attempts that it hits, and its prediction question.
class TestLostReply : public QObject
{
    Q_OBJECT

    static Experiment withLostReply(QStringView design, int clients, ClientMode mode, const FaultTarget &target = {})
    {
        Experiment experiment = LabTest::experiment(design);
        setClients(experiment, clients, mode);
        experiment.trafficRequests = 20;
        experiment.fault = Fault::lostReply(target);
        return experiment;
    }

    static QList<Event> lostReplyEvents(const Timeline &run)
    {
        QList<Event> lost = run.events();
        lost.removeIf([](const Event &event) { return !event.lost; });
        return lost;
    }

private Q_SLOTS:
    void hitsItsTarget_data()
    {
        using enum ClientMode;
        QTest::addColumn<Experiment>("experiment");
        QTest::addColumn<int>("lost");
        const FaultTarget second = FaultTarget::onlyRequest(2);
        QTest::newRow("one client") << withLostReply(u"one-commit", 1, DifferentRequests) << 1;
        QTest::newRow("several") << withLostReply(u"one-commit", 3, DifferentRequests) << 3;
        QTest::newRow("one of several") << withLostReply(u"one-commit", 3, DifferentRequests, second) << 1;
        QTest::newRow("race") << withLostReply(u"one-commit", 2, SameRequest) << 2;
        QTest::newRow("one of a race") << withLostReply(u"one-commit", 2, SameRequest, second) << 1;
        QTest::newRow("traffic") << withLostReply(u"one-commit", 3, Continuous) << 20;
        QTest::newRow("one in traffic") << withLostReply(u"one-commit", 3, Continuous, second) << 1;
        QTest::newRow("first of each client")
            << withLostReply(u"one-commit", 3, Continuous, {FaultTarget::Kind::FirstOfEachClient}) << 3;
    }
    void hitsItsTarget()
    {
        QFETCH(const Experiment, experiment);
        QFETCH(const int, lost);
        const Timeline run = LabTest().run(experiment);
        const Moment &end = run.latest();
        QCOMPARE(lostReplyEvents(run).size(), lost);
        QCOMPARE(end.totals().lostReplies, lost);
        QCOMPARE(end.totals().retries, lost);
        QCOMPARE(end.totals().kills, 0);
        QCOMPARE(verdictTone(judgementOf(end)), VerdictTone::Good);
        const RunReason reason = reasonOf(end);
        QCOMPARE(reason.safeguard, Safeguard::Kind::FoundRecord);
        QCOMPARE(end.assessment().at(reason.request).request, *lostReplyEvents(run).constFirst().request);
    }

    void aShareAlsoHitsRetries()
    {
        Experiment experiment = withLostReply(u"effect-only", 3, ClientMode::Continuous,
                                              FaultTarget::share(FaultTarget::million / 2));
        experiment.policy.tries = limits::tries.high;
        const Timeline run = LabTest().run(experiment);
        const QList<Event> lost = lostReplyEvents(run);
        QVERIFY(std::ranges::any_of(lost, [](const Event &event) { return event.tryNo > 1; }));
        QCOMPARE(run.latest().counts().jobs, experiment.trafficRequests + lost.size());
    }

    void aRunWithoutALossTestsNothing()
    {
        const Timeline run = LabTest().run(
            withLostReply(u"effect-only", 2, ClientMode::DifferentRequests, FaultTarget::share(0)));
        QCOMPARE(missedFaultOf(run.latest()), MissedFault::LostReply);
        QCOMPARE(reasonOf(run.latest()).kind, RunReason::Kind::FaultMissed);
    }

    void asksOnceBeforeTheRetry_data()
    {
        using enum ClientMode;
        QTest::addColumn<Experiment>("experiment");
        QTest::addColumn<int>("answer");
        QTest::newRow("one client") << withLostReply(u"effect-only", 1, DifferentRequests) << 2;
        QTest::newRow("several") << withLostReply(u"effect-only", 3, DifferentRequests) << 2;
        QTest::newRow("one of several") << withLostReply(u"effect-only", 3, DifferentRequests, FaultTarget::onlyRequest(3)) << 2;
        QTest::newRow("race") << withLostReply(u"one-commit", 2, SameRequest) << 1;
        QTest::newRow("queue") << withLostReply(u"queue-inbox", 1, DifferentRequests) << 1;
        QTest::newRow("outbox") << withLostReply(u"outbox", 1, DifferentRequests) << 1;
    }
    void asksOnceBeforeTheRetry()
    {
        QFETCH(const Experiment, experiment);
        QFETCH(const int, answer);
        LabTest lab;
        Run run(experiment, lab.file(), lab.pool());
        run.pauseAfterCrash(raisesQuestion);
        run.setPace(1);
        QList<Timeline> stops;
        const auto answerQuestion = [&] {
            stops << run.timeline();
            run.setPace(1);
        };
        connect(&run, &Run::questionRaised, this, answerQuestion, Qt::QueuedConnection);
        run.start();
        LabTest::settle(run);
        QCOMPARE(stops.size(), 1);
        const Timeline &stop = stops.constFirst();
        QCOMPARE(countOf(stop, EventKind::ClientTimedOut), 1);
        QCOMPARE(stop.latest().totals().retries, 0);
        const CrashQuestion question = questionNow(stop.latest(), stop.events().constLast()).value_or(CrashQuestion());
        QVERIFY(question.lostReply);
        QCOMPARE(answerTo(question, run.timeline().latest()), answer);
    }

    void searchesOfKillPointsLeaveItOut()
    {
        for (const Case &one : killPointCases(withLostReply(u"one-commit", 1, ClientMode::DifferentRequests)))
            QVERIFY(!one.experiment.fault.losesReply);
    }
};

RETRYLAB_TEST(TestLostReply)
#include "tst_lostreply.moc"
