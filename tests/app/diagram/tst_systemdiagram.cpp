#include "diagram/systemdiagram.h"
#include "diagram/workerslots.h"
#include "model/experiment/clientmode.h"
#include "support/labtest.h"
#include "support/randomruns.h"

using namespace retrylab;

/// Compares the diagram with what the events say, read here without a Moment, and with the real file.
class TestSystemDiagram : public QObject
{
    Q_OBJECT

    using Message = DiagramMessage::State;
    using Process = DiagramProcess::State;

    struct WorkerFacts
    {
        bool isDead = false, holdsLock = false;
        qsizetype uncommittedJobs = 0;
    };
    struct ClientFacts
    {
        int attempt = 0;
        QString rid = {};
        DiagramClient::State state = DiagramClient::State::Idle;
        bool hasResult = false;
        int lostReplies = 0, arrivedReplies = 0; ///< To the current attempt.
    };
    struct Facts
    {
        QMap<int, WorkerFacts> workers = {};
        QMap<int, ClientFacts> clients = {};
        bool isPowerOff = false;

        void add(const Event &event)
        {
            addToWorkers(event);
            if (event.client >= 0)
                addToClient(clients[event.client], event);
            isPowerOff = (isPowerOff || (event.kind == EventKind::Killed && event.powerCut)) && !event.cut;
        }

        void addToWorkers(const Event &event)
        {
            if (event.kind == EventKind::WorkerStarted)
                workers[event.worker] = {};
            if (event.kind == EventKind::StepDone) {
                WorkerFacts &worker = workers[event.worker];
                worker.holdsLock = event.facts->txn == protocol::TxnState::Write;
                worker.uncommittedJobs = event.facts->inTransaction ? worker.uncommittedJobs + int(event.facts->job.has_value())
                                                                    : 0;
            }
            for (const int number : workers.keys()) {
                const bool isEnd = event.kind == EventKind::Killed || event.kind == EventKind::WorkerEnded;
                if (isEnd && (number == event.worker || event.powerCut))
                    workers[number] = {.isDead = true};
            }
        }

        static void addToClient(ClientFacts &client, const Event &event)
        {
            using State = DiagramClient::State;
            if (event.kind == EventKind::RequestSent)
                client = {event.tryNo, event.request->rid, State::Waiting};
            if (event.kind == EventKind::ClientTimedOut || event.kind == EventKind::ClientBacksOff)
                client.state = State::BackingOff;
            if (event.kind == EventKind::ClientGaveUp)
                client.state = State::GaveUp;
            if (event.kind != EventKind::Replied)
                return;
            if (event.tryNo == client.attempt && event.request->rid == client.rid)
                ++(event.lost ? client.lostReplies : client.arrivedReplies);
            if (!event.lost && !event.late && event.reply->isFinal()) {
                client.state = State::Answered;
                client.hasResult = event.reply->acknowledges();
            }
        }
    };

    /// `places` may know later events.
    static SystemDiagram diagramAt(const Timeline &run, qsizetype position, const WorkerSlots &places)
    {
        return diagramOf({run.at(position), {run.events().constData(), std::size_t(position)}, places});
    }

    static WorkerSlots placesOf(const Timeline &run, qsizetype count)
    {
        WorkerSlots places;
        for (int index = 0; index < count; ++index)
            places.add(run.events()[index], index);
        return places;
    }

    static SystemDiagram diagramAt(const Timeline &run, qsizetype position)
    {
        return diagramAt(run, position, placesOf(run, position));
    }

    static SystemDiagram diagramAfter(const Timeline &run, EventKind kind)
    {
        return diagramAt(run, std::ranges::find(run.events(), kind, &Event::kind) - run.events().begin() + 1);
    }

    static QStringList textsOf(const SystemDiagram &diagram)
    {
        QStringList texts{diagram.clientSummary, diagram.serverSummary};
        for (const DiagramClient &client : diagram.clients) {
            texts << client.name << client.status << client.note;
            for (const DiagramMessage &message : client.messages)
                texts << message.text << QString::number(int(message.state));
        }
        for (const DiagramProcess &process : diagram.workers + diagram.otherWorkers + diagram.relays)
            texts << process.name << process.status << process.result;
        for (const DiagramService &service : diagram.services)
            texts << service.name << service.status;
        return texts << diagram.file.lines;
    }

    static QString faultOfServer(const SystemDiagram &diagram, const Facts &facts)
    {
        QMap<int, WorkerFacts> unseen = facts.workers;
        for (const DiagramProcess &process : diagram.workers + diagram.otherWorkers + diagram.relays) {
            if (process.worker < 0)
                continue;
            if (!unseen.contains(process.worker))
                return process.name + " has not started, or is shown twice";
            const WorkerFacts worker = unseen.take(process.worker);
            if ((process.state == Process::Dead) != worker.isDead || process.holdsLock != worker.holdsLock)
                return process.name + " has the wrong state";
            if (process.uncommitted.count(DiagramRow::Job) != worker.uncommittedJobs)
                return process.name + " has the wrong uncommitted jobs";
        }
        if (!std::ranges::all_of(unseen, &WorkerFacts::isDead))
            return "a live worker is missing";
        if (std::ranges::any_of(diagram.otherWorkers, &DiagramProcess::holdsLock))
            return "the lock is held out of sight";
        return diagram.isPowerOff == facts.isPowerOff ? "" : "the power is wrong";
    }

    static QString faultOfClient(const DiagramClient &client, const ClientFacts &facts, const Timeline &run)
    {
        if (client.state != facts.state || client.hasResult != facts.hasResult)
            return client.name + " has the wrong state";
        bool showsRequest = false, showsLoss = false;
        for (const DiagramMessage &message : client.messages) {
            showsRequest |= !message.isReply && message.tryNo == facts.attempt;
            showsLoss |= message.isReply && message.state == Message::Lost;
            const auto isIt = [&](const Moment::OnItsWay &sent) {
                return sent.client == client.number && sent.isReply == message.isReply && sent.tryNo == message.tryNo;
            };
            if (std::ranges::none_of(run.at(message.position).onTheWay(), isIt))
                return "a message of " + client.name + " is not in flight where it could be dropped";
        }
        if (showsRequest != (facts.attempt > 0))
            return client.name + " shows the wrong request";
        return showsLoss == (facts.lostReplies > 0 && facts.arrivedReplies == 0) ? "" : client.name + " shows the wrong loss";
    }

    /// Plays it one transition at a time. Returns the rows that another connection has counted, by position.
    static QMap<qsizetype, Counts> playAndCount(Run &run)
    {
        QMap<qsizetype, Counts> counts;
        const auto count = [&] {
            const Moment &now = run.timeline().latest();
            const bool isInsideStep = std::ranges::any_of(now.workers(),
                                                          [](const WorkerStatus &one) { return one.isWorking() && one.op >= 0; });
            if (isInsideStep || (now.hasLostPower() && !now.cut()))
                return;
            const auto file = LabFile::open(run.file(), {now.experiment().file.journal, Synchronous::Off, 0});
            if (const auto tables = file ? (*file)->read(0) : file.error(); tables && !tables->damage.any())
                counts[run.timeline().events().size()] = tables->counts;
        };
        const QObject context;
        const auto goOn = [&] {
            if (run.isBusy() || run.isSettled())
                return;
            count();
            run.step();
        };
        connect(&run, &Run::rested, &context, goOn, Qt::QueuedConnection);
        run.setPace(Run::Paused);
        run.start();
        LabTest::settle(run);
        count();
        return counts;
    }

private Q_SLOTS:
    SAMPLED void matchesTheEventsAndTheFileAtEveryPosition_data()
    {
        QTest::addColumn<int>("seed");
        Sample sample = Sample::everyNth(5);
        for (int seed = 0; seed < seedCount(150); ++seed)
            sample.newRow(QString::number(seed)) << seed;
    }
    SAMPLED void matchesTheEventsAndTheFileAtEveryPosition()
    {
        QFETCH(const int, seed);
        QRandomGenerator random{quint32(seed)};
        Experiment experiment = generateAnyExperiment(random);
        if (seed % 7 == 0)
            setClients(experiment, 7, seed % 2 == 0 ? ClientMode::SameRequest : ClientMode::DifferentRequests);
        const bool intervenes = seed % 2 == 1 && !experiment.isTraffic();
        experiment.messages = intervenes && random.bounded(2) == 0;
        LabTest lab;
        Run played(experiment, lab.file(), lab.pool(), {.skipsSyncs = true});
        if (intervenes)
            played.setDirector(randomFaults(random));
        const QMap<qsizetype, Counts> inFile = playAndCount(played);
        QVERIFY(inFile.size() > 1);

        const Timeline &run = played.timeline();
        const WorkerSlots allPlaces = placesOf(run, run.events().size());
        Facts facts;
        for (qsizetype position = 1; position <= run.events().size(); ++position) {
            facts.add(run.events()[position - 1]);
            const SystemDiagram diagram = diagramAt(run, position, allPlaces);
            QString fault = faultOfServer(diagram, facts);
            for (const DiagramClient &client : diagram.clients)
                fault += faultOfClient(client, facts.clients.value(client.number), run);
            if (diagram.clients.size() + diagram.otherClients != experiment.clients)
                fault += "a client is missing";
            if (inFile.value(position, diagram.file.counts) != diagram.file.counts)
                fault += "the file has other rows";
            if (textsOf(diagram) != textsOf(diagramAt(run.until(position), position)))
                fault += "it reveals a later event";
            QVERIFY2(fault.isEmpty(),
                     qPrintable(QString("%1 at %2: %3").arg(fault).arg(position).arg(settingsSummary(experiment))));
        }
    }

    void aKillStrikesOutTheUncommittedRows()
    {
        const Timeline run = LabTest().run(LabTest::experiment(u"one-commit", "before-commit"));
        const qsizetype kill = std::ranges::find(run.events(), EventKind::Killed, &Event::kind) - run.events().begin();
        const QList rows{DiagramRow::Job, DiagramRow::Record};
        const DiagramProcess before = diagramAt(run, kill).workers[0], after = diagramAt(run, kill + 1).workers[0];
        QVERIFY(before.holdsLock && before.uncommitted == rows && before.rolledBack.isEmpty());
        QVERIFY(!after.holdsLock && after.uncommitted.isEmpty() && after.rolledBack == rows);
        QCOMPARE(after.result, "before COMMIT");
    }

    void theFileSaysWhyItsRecordsAreGone()
    {
        Experiment late = LabTest::experiment(u"one-commit", "before-reply");
        late.keepSeconds = 60;
        late.retryAfterSeconds = 120;
        const Timeline run = LabTest().run(late);
        const qsizetype purge = std::ranges::find(run.events(), EventKind::RecordsPurged, &Event::kind) - run.events().begin();
        QCOMPARE(diagramAt(run, purge).file.lines, (QStringList{"1 job", "1 record"}));
        QCOMPARE(diagramAt(run, purge + 1).file.lines, (QStringList{"1 job", "0 records", "(expired)"}));
        QCOMPARE(diagramAt(run, run.events().size()).file.lines, (QStringList{"2 jobs", "1 record"}));
    }

    void aReplacedWorkerStaysWhileItsClientWaits()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", "before-commit");
        setClients(experiment, 5, ClientMode::DifferentRequests);
        experiment.fault.target = FaultTarget::onlyRequest(1);
        const Timeline run = LabTest().run(experiment);
        QCOMPARE(diagramAfter(run, EventKind::Replied).replaced.value_or(DiagramProcess()).rolledBack.size(), 2);
        QVERIFY(!diagramAt(run, run.events().size()).replaced);
    }

    void underTheCoverEveryFaultLooksTheSame()
    {
        Experiment lostReply = LabTest::experiment(u"effect-only"), lostRequest = lostReply, cut = lostReply;
        lostReply.fault = Fault::lostReply();
        lostRequest.messages = true;
        lostRequest.schedule = {{Choice::Kind::Loss, 0}};
        cut.fault = {Fault::Kind::PowerCut, FaultPlace::beforeStep(1)};
        QList<QStringList> open, covered;
        for (const Experiment &experiment : {lostReply, lostRequest, cut, LabTest::experiment(u"effect-only", "before-reply")}) {
            const SystemDiagram diagram = diagramAfter(LabTest().run(experiment), EventKind::ClientBacksOff);
            QVERIFY(!open.contains(textsOf(diagram)));
            open << textsOf(diagram);
            covered << textsOf(diagram.covered());
        }
        QCOMPARE(covered, QList<QStringList>(4, covered[0]));
        QVERIFY(covered[0].contains("no reply"));
    }

    void aDelayedRequestIsNotSaidToBeQueued()
    {
        Experiment experiment = LabTest::experiment();
        experiment.firstTryDelayMs = 1000;
        QCOMPARE(diagramAfter(LabTest().run(experiment), EventKind::ClientTimedOut).clients[0].messages[0].state,
                 Message::Delayed);

        experiment = LabTest::experiment();
        setClients(experiment, 3, ClientMode::DifferentRequests);
        experiment.workers = 1;
        QCOMPARE(diagramAfter(LabTest().run(experiment), EventKind::StepDone).clients[2].messages[0].state, Message::Queued);
    }
};

RETRYLAB_TEST(TestSystemDiagram)
#include "tst_systemdiagram.moc"
