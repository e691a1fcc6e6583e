#include "simulation/search/raceendings.h"

#include "simulation/engine/runexecutor.h"
#include "simulation/worker/workerpool.h"
#include "storage/labfile/scratchfolder.h"

#include <QEventLoop>

namespace retrylab {

Result<ScheduleReport> findRaceEndings(const Experiment &experiment)
{
    const ScratchFolder folder;
    if (!folder.isValid())
        return folder.error();
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    ScheduleReport report;
    QEventLoop loop;
    ScheduleSearch search(raceOf(experiment, 2), {.tellsShortest = true}, folder.path(), pool, runsAtATime);
    QObject::connect(&search, &ScheduleSearch::finished, &loop, [&](const ScheduleReport &found) {
        report = found;
        QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    search.start();
    loop.exec();
    if (report.error)
        return *report.error;
    return report;
}

} // namespace retrylab
