#include "simulation/engine/clients.h"
#include "simulation/engine/decisionlog.h"
#include "simulation/engine/network.h"
#include "simulation/engine/watchdog.h"
#include "support/labtest.h"

using namespace retrylab;

/// The parts of a run, each without processes or files.
class TestEngineParts : public QObject
{
    Q_OBJECT

    static Event replyOf(const EventLog &log, const Attempt &attempt, ReplyKind kind, int retryAfterSeconds = 0)
    {
        Event event = log.event(EventKind::Replied);
        event.worker = 0;
        event.client = attempt.client;
        event.tryNo = attempt.number;
        event.request = attempt.request;
        Reply reply;
        reply.kind = kind;
        reply.retryAfterSeconds = retryAfterSeconds;
        event.reply = reply;
        return event;
    }

private Q_SLOTS:
    void aClientBacksOffExponentiallyAndGivesUp()
    {
        Experiment experiment = LabTest::experiment();
        experiment.policy = {.tries = 3, .timeoutMs = 50, .backoffMs = 100};
        EventLog log(experiment);
        Clients clients(log);
        clients.start();
        QCOMPARE(clients.due(), 0);
        for (const qint64 backoff : {100, 200}) {
            clients.send(0);
            QCOMPARE(clients[0].deadline, log.clock().now() + 50);
            log.clock().jumpTo(clients[0].deadline);
            clients.timeOut(0);
            QCOMPARE(clients[0].deadline, log.clock().now() + backoff);
        }
        QCOMPARE(clients.send(0).number, 3);
        clients.timeOut(0);
        QCOMPARE(clients[0].phase, ClientState::Phase::Done);
        QCOMPARE(log.timeline().events().constLast().kind, EventKind::ClientGaveUp);
    }

    void aClientObeysRetryAfterAndIgnoresLateReplies()
    {
        Experiment experiment = LabTest::experiment();
        experiment.requestsEach = 2;
        EventLog log(experiment);
        Clients clients(log);
        clients.start();
        const Attempt first = clients.send(0);
        clients.receive(first, replyOf(log, first, ReplyKind::InProgress, 7), false);
        QCOMPARE(clients[0].deadline, 7000);
        const Attempt second = clients.send(0);
        clients.receive(second, replyOf(log, second, ReplyKind::New), false);
        QCOMPARE(clients.send(0).requestIndex, 1);
        clients.receive(first, replyOf(log, first, ReplyKind::Replay), false);
        QVERIFY(log.timeline().events().constLast().late);
        QCOMPARE(clients[0].phase, ClientState::Phase::Waiting);
    }

    /// A client that is due sends only after the running step, and that step may deliver a reply.
    void aReplyDoesNotCancelARequestThatIsDue_data()
    {
        QTest::addColumn<QString>("cause");
        for (const char *cause : {"gave up", "answered", "retried by the user"})
            QTest::newRow(cause) << cause;
    }
    void aReplyDoesNotCancelARequestThatIsDue()
    {
        QFETCH(QString, cause);
        Experiment experiment = LabTest::experiment();
        experiment.requestsEach = 3;
        experiment.policy.tries = 2;
        EventLog log(experiment);
        Clients clients(log);
        clients.start();
        const Attempt first = clients.send(0);
        clients.timeOut(0);
        const Attempt second = clients.send(0);
        if (cause == "gave up")
            clients.timeOut(0);
        else if (cause == "answered")
            clients.receive(first, replyOf(log, first, ReplyKind::New), false);
        else
            clients.retryAll(experiment.request);
        const Request due = clients[0].toSend;
        clients.receive(second, replyOf(log, second, ReplyKind::Replay), false);
        QVERIFY(log.timeline().events().constLast().late);
        QCOMPARE(clients.due(), 0);
        QVERIFY(clients.send(0).request == due);
    }

    void theNetworkDuplicatesDelaysAndDrops()
    {
        using Kind = Choice::Kind;
        EventLog log(LabTest::experiment());
        Clients clients(log);
        clients.start();
        Network network(log);
        NetworkMessage request;
        request.attempt = clients.send(0);
        network.send(request);
        QVERIFY(!network.apply({Kind::Copy, 0}));
        QCOMPARE(scheduleText(network.choices(Kind::Arrival, false)), "a1 a1.2");
        QVERIFY(network.choices(Kind::Copy, false).isEmpty());
        network.omitRedundantChoices();
        QCOMPARE(scheduleText(network.choices(Kind::Arrival, false)), "a1");
        network.delay({Kind::Arrival, 0});
        QCOMPARE(scheduleText(network.choices(Kind::Arrival, true)), "a1");
        QVERIFY(!network.apply({Kind::Loss, 0, -1, false, 1}));
        QCOMPARE(countOf(log.timeline(), EventKind::RequestLost), 1);
        QVERIFY(network.apply({Kind::Arrival, 0}).value_or(request).isDelayed);
        QVERIFY(!network.involves(0));
    }

    void theDecisionLogStopsOnlyAfterTheReplayedPrefix()
    {
        DecisionLog log;
        log.enable(
            1, [](const Decision &) { return true; }, KillHistory::Kept);
        log.append({});
        QVERIFY(!log.isCutShort());
        log.append({});
        QVERIFY(log.isCutShort());
    }

    void readsCommuteAndAWriteConflictsWithThem()
    {
        const Experiment experiment = LabTest::experiment(u"effect-first");
        WorkerState worker;
        worker.attempt = Attempt{0, 0, 1, experiment.request};
        const auto footprintOf = [&](Step step) {
            protocol::StepDone done;
            done.step = int(experiment.design.steps.indexOf(step));
            return FootprintContext{experiment}.ofStep(worker, done);
        };
        QVERIFY(footprintOf(Step::LookUp).commutesWith(footprintOf(Step::LookUp)));
        QVERIFY(!footprintOf(Step::LookUp).commutesWith(footprintOf(Step::InsertJob)));
    }

    void theWatchdogFiresOnlyWhileEnabled()
    {
        int idle = 0, busy = 0;
        Watchdog disabled([&] { ++idle; }), enabled([&] { ++busy; });
        for (Watchdog *watchdog : {&disabled, &enabled}) {
            watchdog->setTimeout(2);
            watchdog->setEnabled(true);
        }
        disabled.setEnabled(false);
        QTRY_VERIFY(busy > 1);
        QCOMPARE(idle, 0);
    }
};

RETRYLAB_TEST(TestEngineParts)
#include "tst_engineparts.moc"
