#include "simulation/engine/machineproblem.h"

#include "support/platform/death.h"

namespace retrylab {

namespace {

bool isUnplannedDeath(const Event &event, const Experiment &experiment)
{
    const bool killsService = experiment.service == ServiceFate::DiesBeforeStoring ||
                              experiment.service == ServiceFate::DiesBeforeAnswering;
    return event.kind == EventKind::WorkerEnded || (event.kind == EventKind::ServiceEnded && !killsService);
}

} // namespace

std::optional<Error> machineProblemIn(const Event &event, const Moment &now, bool isUnattended)
{
    if (event.error && event.error->isMachineProblem())
        return event.error;
    if (!isUnattended || !isUnplannedDeath(event, now.experiment()))
        return std::nullopt;
    if (const auto &reason = now.error()) // The app has killed a worker that hung or sent an invalid message.
        return reason;
    return Error{ErrorCode::WorkerDied, QString::number(event.pid), event.signal == 0 ? QString() : deathText(event.signal)};
}

} // namespace retrylab
