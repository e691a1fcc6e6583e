#include "simulation/search/schedules.h"
#include "support/labtest.h"

using namespace retrylab;

namespace {

/// The client of each Killed event.
QList<int> killedClients(const Timeline &timeline)
{
    QList<int> clients;
    for (const Event &event : timeline.events()) {
        if (event.kind == EventKind::Killed)
            clients << event.client;
    }
    std::sort(clients.begin(), clients.end());
    return clients;
}

Experiment threeClients(Fault::Kind kind, std::optional<int> onlyClient)
{
    Experiment experiment = LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"));
    experiment.clients = experiment.workers = 3;
    experiment.fault.kind = kind;
    experiment.fault.target = onlyClient ? FaultTarget::onlyRequest(*onlyClient + 1) : FaultTarget();
    return experiment;
}

/// The state key after the worker of one of two racing clients has executed its first step.
QByteArray keyAfterFirstStep(FaultTarget target, int worker)
{
    Experiment experiment = raceOf(LabTest::experiment(u"effect-first"), 2);
    experiment.fault = {Fault::Kind::Kill, FaultPlace::beforeStep(2), target};
    experiment.schedule = {{Choice::Kind::Step, worker}};
    LabTest lab;
    Run run(experiment, lab.file(), lab.pool());
    run.keepDecisions();
    run.start();
    LabTest::settle(run);
    return run.decisions().value(1).state;
}

} // namespace

class TestFaultTarget : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void killHitsEveryClientByDefault()
    {
        const Timeline timeline = LabTest().run(threeClients(Fault::Kind::Kill, {}));
        QCOMPARE(killedClients(timeline), (QList{0, 1, 2}));
        QCOMPARE(timeline.latest().jobs().size(), 6);
    }

    void killHitsOnlyItsTarget()
    {
        const Timeline timeline = LabTest().run(threeClients(Fault::Kind::Kill, 1));
        QCOMPARE(killedClients(timeline), QList{1});
        QCOMPARE(countOf(timeline, EventKind::KillPointMissed), 0);
        QCOMPARE(timeline.latest().jobs().size(), 4);
    }

    void powerIsCutOnceWhenTheFirstTargetArrives()
    {
        QCOMPARE(killedClients(LabTest().run(threeClients(Fault::Kind::PowerCut, {}))), QList{0});
        QCOMPARE(killedClients(LabTest().run(threeClients(Fault::Kind::PowerCut, 2))), QList{2});
    }

    void targetBreaksTheSymmetryOfClients()
    {
        const QByteArray symmetric = keyAfterFirstStep({}, 0);
        QVERIFY(!symmetric.isEmpty());
        QCOMPARE(keyAfterFirstStep({}, 1), symmetric);
        QVERIFY(keyAfterFirstStep(FaultTarget::onlyRequest(2), 0) != keyAfterFirstStep(FaultTarget::onlyRequest(2), 1));
    }
};

RETRYLAB_TEST(TestFaultTarget)
#include "tst_faulttarget.moc"
