#include "model/state/clientstates.h"
#include "model/state/faultlog.h"
#include "model/state/fileactivity.h"
#include "model/state/runstatus.h"
#include "model/state/servicestate.h"
#include "model/state/workerstates.h"
#include "support/labtest.h"

#include <QRandomGenerator>

#include <set>

using namespace retrylab;

/// Each part of a Moment by itself, with constructed events.
class TestStateParts : public QObject
{
    Q_OBJECT

    const Experiment m_experiment = LabTest::experiment();
    const Request m_request = m_experiment.request;
    const Origin m_origin{0, 1, 0, 1, m_request.scope, m_request.rid};

    Event eventOf(EventKind kind) const
    {
        Event made;
        made.kind = kind;
        made.client = made.worker = 0;
        made.tryNo = 1;
        made.request = m_request;
        return made;
    }
    Event changeOf(EventKind kind, const TableChanges &rows) const
    {
        Event made = eventOf(kind);
        made.changes = std::make_shared<SeenChanges>(SeenChanges{rows, {m_origin}, {m_origin}, {m_origin}});
        return made;
    }

private Q_SLOTS:
    void tableAgreesWithASet()
    {
        QRandomGenerator random(1);
        TrackedTable<JobRow> table;
        std::set<qint64> expected;
        for (int time = 0; time < 1000; ++time) {
            const qint64 id = random.bounded(40), other = random.bounded(40);
            QCOMPARE(table.indexOf(id) >= 0, expected.contains(id));
            if (expected.insert(id).second) {
                QCOMPARE(table.add({{id, "x"}}, {}, time, [](const auto &) {}), id != *expected.rbegin());
                QCOMPARE(table[table.indexOf(id)].seenAt, time);
            } else {
                std::size_t removed = 0;
                table.remove({id, other}, [&removed](const auto &) { ++removed; });
                QCOMPARE(removed, expected.erase(id) + expected.erase(other));
            }
            QVERIFY(std::ranges::equal(table.rows(), expected, {}, [](const auto &entry) { return entry.row.id; }));
        }
    }

    void tablesDistinguishAPowerCutFromAnotherProgram()
    {
        TableChanges added, removed;
        added.jobsAdded = {{1, "report"}};
        added.recordsAdded = {{1, m_request.scope, m_request.rid, "report", 1}};
        added.outboxAdded = {{1, m_request.scope, "report", {}}};
        added.counts = {1, 1};
        removed.jobsRemoved = removed.recordsRemoved = removed.outboxRemoved = {1};
        for (const bool isCut : {false, true}) {
            LabTables tables;
            RequestLedger ledger(m_experiment);
            LostRows lost;
            const auto counted = [&] {
                return QList{ledger.tally(m_origin).jobs.of(0), ledger.tally(m_origin).records, ledger.tally(m_origin).unsent};
            };
            ledger.apply(eventOf(EventKind::RequestSent), 2, {});
            tables.apply(changeOf(EventKind::StepDone, added), 3, m_experiment, ledger, lost);
            QCOMPARE(counted(), QList<qint64>(3, 1));
            Event loss = changeOf(EventKind::FileRead, removed);
            if (isCut)
                loss.cut = PowerCutReport();
            tables.apply(loss, 4, m_experiment, ledger, lost);
            QCOMPARE(counted(), QList<qint64>(3, 0));
            QCOMPARE(lost.all().size(), isCut ? 3 : 0);
            QCOMPARE(tables.wasChangedByOtherProgram(), !isCut);
            QCOMPARE(ledger.tally(m_origin).deletedByOthers, !isCut);
        }
    }

    void serviceRefundsAChargeOnce()
    {
        ServiceState services;
        RequestLedger ledger(m_experiment);
        SeenOutside charged, refunded;
        charged.rows.added.charges.emplace_back().id = 7;
        charged.chargeOrigins = {m_origin};
        refunded.rows.refunded = {7};
        for (const SeenOutside *seen : {&charged, &refunded, &refunded}) {
            Event answered = eventOf(EventKind::CallAnswered);
            answered.outside = std::make_shared<SeenOutside>(*seen);
            services.apply(answered, 2, {}, {}, ledger);
            QCOMPARE(services.chargeCount(), seen == &charged ? 1 : 0);
            QCOMPARE(ledger.tally(m_origin).charges, services.chargeCount());
        }
        QCOMPARE(ledger.tally(m_origin).refunds, 1);
    }

    void clientIgnoresLostAndLateReplies()
    {
        ClientStates clients;
        clients.apply(eventOf(EventKind::RequestSent), m_experiment, {});
        Event reply = eventOf(EventKind::Replied);
        reply.reply = Reply{ReplyKind::New, 1, {}};
        for (bool Event::*fault : {&Event::lost, &Event::late}) {
            Event faulty = reply;
            faulty.*fault = true;
            clients.apply(faulty, m_experiment, {});
            QCOMPARE(clients.all()[0].state, ClientStates::Client::State::Waiting);
        }
        clients.apply(reply, m_experiment, {});
        QCOMPARE(clients.all()[0].state, ClientStates::Client::State::Answered);
    }

    void networkDeliversEachCopy()
    {
        NetworkState network;
        QList<qsizetype> inFlight;
        for (const auto kind :
             {EventKind::RequestSent, EventKind::MessageDoubled, EventKind::RequestLost, EventKind::RequestReceived}) {
            network.apply(eventOf(kind), m_experiment, {});
            inFlight << network.messages().size();
        }
        QCOMPARE(inFlight, (QList<qsizetype>{1, 2, 1, 0}));
    }

    void aQueuedRequestLeavesTheNetworkOnlyOnce()
    {
        using enum EventKind;
        NetworkState network;
        QList<qsizetype> inFlight;
        for (const auto kind : {RequestSent, MessageDoubled, RequestQueued, RequestReceived, RequestReceived}) {
            network.apply(eventOf(kind), m_experiment, {});
            inFlight << network.messages().size();
        }
        QCOMPARE(inFlight, (QList<qsizetype>{1, 2, 1, 1, 0}));
    }

    void aDelayedCopyStaysWhenTheOtherArrives()
    {
        using enum EventKind;
        NetworkState network;
        for (const auto kind : {RequestSent, MessageDoubled, MessageHeld, RequestReceived})
            network.apply(eventOf(kind), m_experiment, {});
        QVERIFY(network.messages().size() == 1 && network.messages().constFirst().isHeld);
    }

    void killedWorkerLosesItsUncommittedJob()
    {
        WorkerStates workers;
        NetworkState network;
        LostRows lost;
        Event inserted = eventOf(EventKind::StepDone);
        inserted.step = int(m_experiment.design.steps.indexOf(Step::InsertJob));
        inserted.facts = protocol::StepDone();
        inserted.facts->inTransaction = true;
        inserted.facts->job = 5;
        for (const Event &next : {eventOf(EventKind::RequestReceived), inserted})
            workers.apply(next, m_experiment, network, lost);
        QCOMPARE(workers.at(0).ghostJobs, (QList<JobRow>{{5, m_request.payload}}));
        workers.apply(eventOf(EventKind::Killed), m_experiment, network, lost);
        QVERIFY(workers.at(0).ghostJobs.isEmpty() && network.messages().isEmpty());
        QVERIFY(lost.all().size() == 1 && !lost.all()[0].wasCommitted);
    }

    void faultLogKnowsWhetherTheAttemptHadCommitted()
    {
        const int commit = int(m_experiment.design.steps.indexOf(Step::Commit));
        FaultLog faults;
        for (const int step : {commit, commit + 1}) {
            WorkerStatus worker;
            worker.done.fill(true, step);
            Event killed = eventOf(EventKind::Killed);
            killed.step = step;
            faults.apply(killed, m_experiment, worker);
            QVERIFY(faults.lastKill()->hadWritten && !faults.wasRetriedAfterKill());
            QCOMPARE(faults.lastKill()->hadCommitted, step > commit);
            faults.apply(eventOf(EventKind::RequestSent), m_experiment, {});
            QVERIFY(faults.wasRetriedAfterKill());
        }
        QCOMPARE(faults.totals().kills, 2);
    }

    void syncReportedTwiceCountsOnce()
    {
        FileActivity files;
        WorkerStatus worker;
        Event report = eventOf(EventKind::FileOpReached);
        report.facts = protocol::StepDone();
        report.facts->ops.emplace_back().kind = FileOpKind::Sync;
        files.apply(report, 2, m_experiment, worker);
        worker.opsDone = report.facts->ops;
        report.kind = EventKind::StepDone;
        files.apply(report, 3, m_experiment, worker);
        QCOMPARE(files.fsyncs(), 1);
    }

    void retryReopensARun()
    {
        RunStatus status;
        for (const auto kind : {EventKind::RunStarted, EventKind::RunEnded, EventKind::RequestSent}) {
            status.apply(eventOf(kind));
            QCOMPARE(status.hasEnded, kind == EventKind::RunEnded);
        }
        QCOMPARE(status.eventCount, 3);
    }
};

RETRYLAB_TEST(TestStateParts)
#include "tst_stateparts.moc"
