#include "model/history/runfacts.h"

#include "model/history/moment.h"

#include <algorithm>

namespace retrylab {

bool hadFault(const Moment &moment)
{
    const auto isDead = [](const WorkerStatus &worker) { return worker.phase == WorkerStatus::Phase::Dead; };
    return std::ranges::any_of(moment.workers(), isDead) || moment.totals().failedCalls + moment.totals().messageFaults > 0;
}

bool hasDelayedMessage(const Moment &moment)
{
    return std::ranges::any_of(moment.onTheWay(), [](const Moment::OnItsWay &message) { return message.isHeld; });
}

Experiment experimentToRepeat(const Recording &run)
{
    Experiment experiment = run.experiment;
    if (!run.events.isEmpty()) {
        const Event &started = run.events.constFirst();
        const bool hadOutsideRows = started.outside && !(started.outside->rows.added.mails.isEmpty() &&
                                                         started.outside->rows.added.charges.isEmpty() &&
                                                         started.outside->rows.added.numbers.isEmpty());
        if (!hadOutsideRows && (!started.changes || started.changes->rows.counts == Counts{0, 0}))
            experiment.emptyFirst = true;
    }
    return experiment;
}

} // namespace retrylab
