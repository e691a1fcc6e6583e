// How quickly a power cut gets its outcomes, and the level grid its cells.
#include "figures.h"
#include "pages/crash/levelcontroller.h"
#include "simulation/search/levelgrid.h"
#include "views/durability/levelgridview.h"

#include <QApplication>
#include <QEventLoop>
#include <QTemporaryDir>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

constexpr int kRepeats = 5;

Experiment oneCommit(FileSettings file)
{
    Experiment experiment;
    experiment.design = *findDesign(u"one-commit");
    experiment.fault.place = FaultPlace::beforeStep(experiment.design.killPointCount() - 1);
    experiment.fault.kind = Fault::Kind::PowerCut;
    experiment.file = file;
    return experiment;
}

/// From the cut until the worst outcome is known and its rows have been read. The pool is set up as in the window.
double firstOutcomeMs(FileSettings file)
{
    const QTemporaryDir folder;
    WorkerPool pool(WorkerPool::defaultProgram(), 2, true);
    pool.replenish();
    RunExecutor executor(folder.path(), pool);
    QEventLoop loop;
    qint64 cut = 0, restart = 0;
    executor.submit({oneCommit(file), [&](const RunResult &result) {
                         for (const Event &event : result.recording.events) {
                             cut = event.powerCut ? event.ns : cut;
                             restart = event.cut ? event.ns : restart;
                         }
                         loop.quit();
                     }});
    loop.exec();
    if (restart == 0)
        qFatal("the run had no power cut");
    return double(restart - cut) / 1e6;
}

bool measureGrid(Journal journal)
{
    QList<double> times, pauses;
    for (int i = 0; i < kRepeats; ++i) {
        LevelController levels(WorkerPool::defaultProgram());
        LevelGridView view;
        view.resize(1000, 250);
        view.show();
        QEventLoop loop;
        QObject::connect(&levels, &LevelController::failed, [](const Error &error) { qFatal("%s", qPrintable(error.text())); });
        QObject::connect(&levels, &LevelController::gridChanged, &view, [&](const LevelGrid &grid) {
            view.setGrid(grid);
            if (!grid.rows.isEmpty() && grid.isComplete())
                loop.quit();
        });
        Pulse pulse;
        QElapsedTimer timer;
        timer.start();
        pulse.start();
        levels.setGridWanted(oneCommit({journal}));
        loop.exec();
        pulse.stop();
        times << double(timer.elapsed());
        pauses << pulse.longest();
    }
    const bool isFast = line("the one-commit grid, " + journalWord(journal), ms(median(times)), {}, "(3 s)",
                             median(times) < 3000);
    return line("  longest pause of the window", ms(median(pauses)), {}, "(50 ms)", median(pauses) < 50) && isFast;
}

} // namespace

int main(int argc, char *argv[])
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication app(argc, argv);
    heading();
    bool isMet = true;
    for (const FileSettings file :
         {FileSettings{Journal::Delete, Synchronous::Off}, FileSettings{Journal::Delete, Synchronous::Full},
          FileSettings{Journal::Wal, Synchronous::Normal}}) {
        QList<double> times;
        for (int i = 0; i < kRepeats; ++i)
            times << firstOutcomeMs(file);
        const QString what = "power cut to first outcome, " + journalWord(file.journal) + ' ' + synchronousWord(file.synchronous);
        isMet = line(what, ms(median(times)), {}, "(300 ms)", median(times) < 300) && isMet;
    }
    for (const Journal journal : {Journal::Delete, Journal::Wal})
        isMet = measureGrid(journal) && isMet;
    return isMet ? 0 : 1;
}
