#include "guarantees/checkcases.h"
#include "simulation/search/schedules.h"
#include "support/labtest.h"
#include "support/limitedeventloop.h"

using namespace retrylab;

/// The reductions behind "one kill in every interleaving", against the search that keeps the whole history.
class TestEndStates : public QObject
{
    Q_OBJECT

    struct Found
    {
        QStringList ends;
        ScheduleReport report;
    };

    static Found search(const Experiment &experiment, ScheduleOptions options)
    {
        const QTemporaryDir folder;
        WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
        pool.forkWorkers();
        options.kills = true;
        ScheduleSearch all(experiment, options, folder.path(), pool, runsAtATime);
        LimitedEventLoop loop;
        Found found;
        connect(&all, &ScheduleSearch::runEnded, &loop, [&found](const RunResult &run) {
            const Moment &end = run.end;
            found.ends << QStringLiteral("%1: %2 jobs, %3 records, %4 emails, %5 charges, %6 unsent, %7 results")
                              .arg(verdictId(end.verdict()))
                              .arg(end.counts().jobs)
                              .arg(end.counts().records)
                              .arg(end.mails().size())
                              .arg(end.charges().size())
                              .arg(end.unsent().size())
                              .arg(std::ranges::count_if(end.clients(), &Moment::Client::hasResult));
        });
        connect(&all, &ScheduleSearch::finished, &loop, [&](const ScheduleReport &report) {
            found.report = report;
            QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
        });
        all.start();
        loop.exec();
        found.ends.sort();
        found.ends.removeDuplicates();
        return found;
    }

private Q_SLOTS:
    void fewerRunsFindTheSameEnds()
    {
        const auto check = GuaranteeCheck::of(CheckKind::KillsInWorkerRace, *findDesign(u"one-commit"), {});
        const Found exact = search(*planOfCheck(check).interleaved, {});
        const Found reduced = search(*planOfCheck(check).interleaved, {.usualFirst = true, .onlyEnds = true});
        QCOMPARE(reduced.ends, exact.ends);
        QVERIFY(reduced.report.complete && reduced.report.runs < exact.report.runs);
    }

    void theSameEndsAreFound_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<bool>("racesRelays");
        QTest::addColumn<Journal>("journal");
        // In the last one, clients retry without a kill, so the search has to start again.
        Sample sample = Sample::of({"one-commit DELETE", "mail-after-commit WAL", "claim-first DELETE"});
        for (const Design &design : builtInDesigns()) {
            for (const Journal journal : {Journal::Delete, Journal::Wal}) {
                if (design.leaseSeconds == 0 || design.id == "in-progress-key") // With a lease, it takes thousands of runs.
                    sample.newRow(design.id + ' ' + journalWord(journal)) << design.id << false << journal;
            }
            if (!design.relay.isEmpty())
                sample.newRow(design.id + " relays") << design.id << true << Journal::Delete;
        }
    }
    SLOW EXHAUSTIVE void theSameEndsAreFound()
    {
        QFETCH(const QString, design);
        QFETCH(const bool, racesRelays);
        QFETCH(const Journal, journal);
        const CheckKind kind = racesRelays ? CheckKind::KillsInRelayRace : CheckKind::KillsInWorkerRace;
        const Experiment experiment = *planOfCheck(GuaranteeCheck::of(kind, *findDesign(design), {.journal = journal}))
                                           .interleaved;
        const Found exact = search(experiment, {}), reduced = search(experiment, {.usualFirst = true, .onlyEnds = true});
        QVERIFY(exact.report.complete && reduced.report.complete && !exact.ends.isEmpty());
        QCOMPARE(reduced.ends, exact.ends);
        QCOMPARE(reduced.report.states, search(experiment, {.swap = false, .onlyEnds = true}).report.states);
    }
};

RETRYLAB_TEST(TestEndStates)
#include "tst_endstates.moc"
