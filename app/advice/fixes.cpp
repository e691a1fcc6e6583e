#include "advice/fixes.h"

#include "advice/repeatedfaults.h"
#include "course/lessons/tasks.h"
#include "model/design/builtin.h"
#include "model/history/runfacts.h"
#include "model/history/testedcauses.h"
#include "model/history/trafficscore.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kStormBackoffMs = 100;

/// Without any fault, the clients have sent more retries than requests, and have not waited between them.
bool isRetryStorm(const Moment &end)
{
    const Experiment &experiment = end.experiment();
    return experiment.isTraffic() && end.hasEnded() && experiment.policy.backoffMs == 0 && !hadFault(end) &&
           end.totals().retries > end.assessment().requestCount();
}

/// Traffic shows its harm long before it ends, but a power cut only afterwards.
bool showsHarm(const Moment &now)
{
    if (now.hasEnded())
        return isBad(now.verdict());
    return now.experiment().isTraffic() && !now.hasLostPower() && scoreOf(now).harm();
}

/// Every design that corrects another survives each interleaving of two workers, so it need not repeat the one of this run.
bool isRaceOfWorkers(const Moment &end)
{
    const QList<CauseCount> causes = end.hasEnded() && !hadFault(end) ? testedCauseCounts(end) : QList<CauseCount>();
    return end.experiment().sharedRequest && causes.size() == 1 && causes.constFirst().kind == CauseKind::Race &&
           end.experiment().relays == 1;
}

/// Adds each of the fixes once more, with this change.
void addVariants(QList<Fix> &fixes, Fix::Change change, void (*apply)(Experiment &))
{
    for (Fix fix : QList(fixes)) {
        const Experiment before = fix.experiment;
        apply(fix.experiment);
        fix.changes << change;
        if (fix.experiment != before)
            fixes << fix;
    }
}

void raiseLevel(Experiment &experiment)
{
    const bool cutsPower = experiment.fault.cutsPower() || experiment.cutAfterRequests > 0;
    if (cutsPower && !experiment.file.isDurable())
        experiment.file.synchronous = durableLevel(experiment.file.journal);
}

QList<Fix> fixesOf(const RepeatedFaults &faults, bool isRace)
{
    const Experiment &control = faults.experiment;
    Fix unchanged{{}, control, control};
    unchanged.experiment.cutOutcome = 0; // The worst.
    QList<Fix> fixes{unchanged};
    for (const Design *design = correctedDesign(control.design); design && faults.fitsAnyDesign;
         design = correctedDesign(*design)) {
        Fix &fix = fixes.emplaceBack(unchanged);
        fix.changes << Fix::Change::Design;
        if (isRace)
            fix.control.reset();
        fix.experiment.design = *design;
        fix.experiment.fault.place = samePlaceIn(*design, control);
    }
    addVariants(fixes, Fix::Change::Receiver,
                [](Experiment &experiment) { experiment.receiverRecognises |= experiment.design.hasOutbox(); });
    addVariants(fixes, Fix::Change::Level, raiseLevel);
    addVariants(fixes, Fix::Change::SameId, [](Experiment &experiment) { experiment.policy.retryAs = RetryAs::Same; });
    fixes.removeFirst();
    return fixes;
}

} // namespace

FaultPlace samePlaceIn(const Design &fix, const Experiment &failure)
{
    Experiment fixed = failure;
    fixed.design = fix;
    const auto step = failure.fault.place.step();
    if (!step)
        return failure.fault.place;
    const Step next = failure.design.steps.value(*step, Step::Reply);
    const auto named = killPointFromId(fix, killPointId(failure.design, *step));
    return named && (next == Step::Reply || next == Step::Commit) ? FaultPlace::beforeStep(named)
                                                                  : underSameFault(fixed, failure).fault.place;
}

QList<Fix> possibleFixes(const Timeline &run)
{
    const Moment &now = run.latest();
    const bool isHarmful = showsHarm(now);
    if (!isHarmful && !isRetryStorm(now))
        return {};
    QList<Fix> fixes;
    for (const RepeatedFaults &faults : waysToRepeat(run)) {
        if (isHarmful) {
            fixes += fixesOf(faults, isRaceOfWorkers(now));
        } else { // Only then, because backoff could hide a race.
            Fix &fix = fixes.emplaceBack(Fix{{Fix::Change::Backoff}, faults.experiment, faults.experiment});
            fix.experiment.policy.backoffMs = kStormBackoffMs;
        }
    }
    const auto size = [](const Fix &fix) { return std::pair(fix.changes.size(), fix.changes.contains(Fix::Change::Design)); };
    std::ranges::stable_sort(fixes, {}, size);
    return fixes;
}

} // namespace retrylab
