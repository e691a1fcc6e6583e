// Schedules a second, and how long it takes to attack a design to its end; measured here and nowhere in the tests. Give it
// a quiet machine.
//   retrylab-bench-schedules [ROUNDS]
#include "simulation/search/attack.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QTemporaryDir>
#include <QTextStream>

#include <algorithm>

using namespace retrylab;

namespace {

QTextStream out(stdout);

/// Five steps and no waiting, so that all 252 ways to merge them can be run.
Experiment race()
{
    Experiment base;
    base.design = {QStringLiteral("five-steps"),
                   {Step::LookUpMemory, Step::InsertJob, Step::Remember, Step::LookUp, Step::Reply}};
    return raceOf(base, 2);
}

/// Seconds for all schedules; workers are used again, or each run starts its own.
double seconds(const Experiment &experiment, bool reuse, const ScheduleOptions &options, ScheduleReport &report)
{
    QTemporaryDir folder;
    WorkerPool pool(WorkerPool::defaultProgram(), 0, reuse);
    ScheduleSearch search(experiment, options, folder.path(), pool, 2);
    QEventLoop loop;
    QObject::connect(&search, &ScheduleSearch::finished, &loop, [&](const ScheduleReport &found) {
        report = found;
        QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    QElapsedTimer timer;
    timer.start();
    search.start();
    loop.exec();
    return double(timer.nsecsElapsed()) / 1e9;
}

/// All that the window and the terminal try, in goal seconds; what breaks it shows within 2.
bool attack(const Design &design, double goal)
{
    Experiment base;
    base.design = design;
    QTemporaryDir folder;
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    QElapsedTimer timer;
    timer.start();
    double first = 0;
    AttackReport report;
    {
        Attack all(base, {}, folder.path(), pool);
        QEventLoop loop;
        QObject::connect(&all, &Attack::found, &loop, [&] {
            if (first == 0)
                first = double(timer.nsecsElapsed()) / 1e9;
        });
        QObject::connect(&all, &Attack::finished, &loop, [&](const AttackReport &found) {
            report = found;
            QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
        });
        all.start();
        loop.exec();
    }
    const double took = double(timer.nsecsElapsed()) / 1e9;
    int runs = 0;
    for (const AttackPart &part : report.parts)
        runs += part.runs;
    const bool met = report.isComplete() && took < goal && first < 2;
    out << QStringLiteral("attack %1: %2 s (%3), %4 runs, %5 a second; first weakness %6  %7\n")
               .arg(design.id).arg(took, 0, 'f', 1).arg(goal, 0, 'f', 0).arg(runs).arg(runs / took, 0, 'f', 0)
               .arg(report.weaknesses.isEmpty() ? QStringLiteral("none") : QStringLiteral("after %1 s (2)").arg(first, 0, 'f', 1),
                    met ? QStringLiteral("met") : QStringLiteral("NOT MET"))
        << Qt::flush;
    return met;
}

} // namespace

int main(int argc, char *argv[])
{
    QCoreApplication app(argc, argv);
    const int rounds = QCoreApplication::arguments().value(1, QStringLiteral("5")).toInt();
    ScheduleOptions all;
    all.merge = false;
    ScheduleReport report;
    for (Journal journal : {Journal::Delete, Journal::Wal}) {
        Experiment experiment = race();
        experiment.file.journal = journal;
        QList<double> warm, fresh, ratios;
        for (int i = 0; i < rounds; ++i) { // In turn, so that a change of the machine's mood meets both.
            warm << seconds(experiment, true, all, report);
            fresh << seconds(experiment, false, all, report);
            ratios << fresh.constLast() / warm.constLast();
        }
        std::sort(warm.begin(), warm.end());
        std::sort(ratios.begin(), ratios.end());
        const double took = warm[warm.size() / 2];
        out << QStringLiteral("%1: %2 schedules of two five-step workers in %3 s (5), %4 a second; fresh processes for each: %5 x the time  %6\n")
                   .arg(journalWord(journal)).arg(report.schedules).arg(took, 0, 'f', 2).arg(report.schedules / took, 0, 'f', 0)
                   .arg(ratios[ratios.size() / 2], 0, 'f', 1).arg(took < 5 ? "met" : "NOT MET")
            << Qt::flush;
    }
    bool good = true;
    for (const Design &design : builtInDesigns())
        good = attack(design, 20) && good;
    Design own{QStringLiteral("lease-and-charge"),
               {Step::LookUp, Step::ReserveRecord, Step::ChargeWithKey, Step::BeginImmediate, Step::InsertJob, Step::FinishRecord,
                Step::Commit, Step::Reply}};
    own.leaseSeconds = findDesign(u"in-progress-lease")->leaseSeconds;
    good = attack(own, 60) && good;
    return good ? 0 : 1;
}
