#include "model/experiment/retention.h"

#include <QCoreApplication>

namespace retrylab {

namespace {
struct RetentionText { Q_DECLARE_TR_FUNCTIONS(Retention) };
}

std::optional<Error> problemOf(const Retention &retention)
{
    const auto isPeriod = [](qint64 seconds) { return seconds >= 1 && seconds <= Retention::longestSeconds; };
    if (isPeriod(retention.keepSeconds) && isPeriod(retention.windowSeconds))
        return std::nullopt;
    return Error{ErrorCode::BadArgument, RetentionText::tr("The duration must be between 1 second and 100 years."), {}};
}

Experiment retentionExperiment(const Experiment &base, const Retention &retention, qint64 retryAfterSeconds)
{
    Experiment experiment = base;
    experiment.forgetSchedule();
    const bool refuses = retention.policy == Retention::Policy::Refuse;
    experiment.design = *findDesign(refuses ? u"refuse-old" : u"one-commit");
    if (refuses)
        experiment.design.maxAgeSeconds = retention.keepSeconds; // A record is never gone before its request is that old.
    experiment.retryDesign.reset();
    experiment.fault.place = FaultPlace::beforeStep(int(experiment.design.steps.indexOf(Step::Commit)) + 1);
    experiment.keepSeconds = retention.keepSeconds;
    experiment.retryAfterSeconds = retryAfterSeconds;
    experiment.policy.tries = qMax(experiment.policy.tries, 2);
    return experiment;
}

} // namespace retrylab
