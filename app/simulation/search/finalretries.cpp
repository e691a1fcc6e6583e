#include "simulation/search/finalretries.h"

#include <algorithm>

namespace retrylab {

Experiment withFinalRetries(Experiment experiment)
{
    experiment.script.followUps << FollowUp::RetryAlone;
    return experiment;
}

Recording withoutUnusedRetries(Recording run)
{
    QList<FollowUp> &followUps = run.experiment.script.followUps;
    const qsizetype rounds = 1 + followUps.count(FollowUp::Retry) + followUps.count(FollowUp::RetryWithOtherPayload);
    const auto isExtraAttempt = [limit = rounds * run.experiment.policy.tries](const Event &event) {
        return event.kind == EventKind::RequestSent && event.tryNo > limit;
    };
    if (std::ranges::none_of(run.events, isExtraAttempt))
        followUps.removeAll(FollowUp::RetryAlone);
    return run;
}

} // namespace retrylab
