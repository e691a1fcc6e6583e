#include "views/code/codeplace.h"

#include <algorithm>

namespace retrylab {

namespace {

bool runsDesign(const Moment &moment, const Design &design, int tryNo, bool relay)
{
    return (relay ? moment.experiment().design : moment.experiment().designOfTry(tryNo)) == design;
}

int stepCountAt(const Design &design, const CodePlace &place)
{
    return int((place.relay ? design.relay : design.steps).size());
}

} // namespace

CodePlace runningPlaceAt(const Moment &moment, const Design &design, int activeWorker)
{
    const auto isAtWork = [&](const WorkerStatus &worker) {
        return (worker.phase == WorkerStatus::Phase::AtStep || worker.phase == WorkerStatus::Phase::Blocked) &&
               runsDesign(moment, design, worker.tryNo, worker.relay);
    };
    const auto &workers = moment.workers();
    if (activeWorker >= 0 && activeWorker < workers.size() && isAtWork(workers[activeWorker]))
        return {workers[activeWorker].step, workers[activeWorker].relay};
    const auto one = std::ranges::find_if(workers, isAtWork);
    return one == workers.end() ? CodePlace() : CodePlace{one->step, one->relay};
}

CodePlace crashPlaceAt(const Moment &moment, const Design &design)
{
    const auto &kill = moment.kill();
    return kill && runsDesign(moment, design, kill->tryNo, kill->relay) ? CodePlace{kill->step, kill->relay} : CodePlace();
}

MarkedCode::Lines linesOfPlace(const QList<CodeLine> &code, const Design &design, const CodePlace &place)
{
    MarkedCode::Lines lines;
    const int step = std::min(place.step, stepCountAt(design, place) - 1);
    for (int i = 0; step >= 0 && i < code.size(); ++i) {
        if (code[i].step != step || code[i].relay != place.relay)
            continue;
        lines.first = lines.first < 0 ? i : lines.first;
        lines.last = i;
    }
    return lines;
}

MarkedCode::Lines linesOfCrash(const QList<CodeLine> &code, const Design &design, const CodePlace &place)
{
    const MarkedCode::Lines lines = linesOfPlace(code, design, place);
    const int below = lines.last + 1;
    const bool isAfterLastStep = lines.first >= 0 && place.step >= stepCountAt(design, place) && below < code.size();
    return isAfterLastStep ? MarkedCode::Lines{below, below} : lines;
}

} // namespace retrylab
