#include "pages/lab/knownfix.h"

#include "course/lessons/tasks.h"
#include "model/design/builtin.h"
#include "model/history/requeststate.h"
#include "model/history/runfacts.h"
#include "model/history/safety.h"
#include "model/history/useractions.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

bool isCausedByDesign(const Cause &cause)
{
    switch (cause.kind) {
    case CauseKind::NoDeduplication:
    case CauseKind::RecordInMemory:
    case CauseKind::Race:
    case CauseKind::CrashBeforeRecord:
    case CauseKind::CrashAfterRecord:
    case CauseKind::RepliedEarly:
    case CauseKind::KeyStuck: return true;
    default: return false;
    }
}

/// Adds a fault that the user injected into a run of one request to its experiment. Returns false if no setting can express it.
bool addToExperiment(Experiment &experiment, const Event &action)
{
    if (action.tryNo != 1 || experiment.fault.place || !experiment.schedule.isEmpty())
        return false;
    if (action.kind == EventKind::Killed && action.step >= 0) {
        experiment = killedWhere(experiment, action.step, action.op, action.relay);
    } else if (action.kind == EventKind::Replied && action.lost) {
        experiment.script.dropsFirstReply = true;
    } else if (action.kind == EventKind::MessageDoubled && !action.reply) {
        experiment.messages = true;
        experiment.schedule = {{Choice::Kind::Copy, 0}};
    } else {
        return false;
    }
    return true;
}

/// In running traffic, a pending request can look lost until its worker has finished.
RequestAssessment worstFinishedRequest(const Moment &now)
{
    if (!now.experiment().isTraffic())
        return now.assessment().worst();
    const QList<RequestCell> cells = requestCells(now);
    return now.assessment().at(int(std::ranges::max_element(cells, {}, &RequestCell::state) - cells.begin()));
}

/// Kills by hand cannot be repeated, but those at the kill point go on.
bool repeatsItsFaults(const Moment &traffic)
{
    const FaultPlace &place = traffic.experiment().fault.place;
    if (!place)
        return !hadFault(traffic) && !traffic.cut();
    return place.isAnywhere() || !hasMissedKillPoint(traffic);
}

/// An experiment that injects every fault of the run by itself, whatever its design.
std::optional<Experiment> withAllFaults(const Timeline &run)
{
    Experiment experiment = run.experiment();
    if (experiment.isTraffic())
        return repeatsItsFaults(run.latest()) ? std::optional(experiment) : std::nullopt;
    experiment.schedule.clear();
    experiment.messages = false;
    UserActionTracker tracker;
    bool isSettled = false;
    for (const Event &event : run.events()) {
        const UserAction action = tracker.read(event, run.experiment());
        const bool isChosen = event.instead && event.instead != Choice::Kind::Arrival;
        const bool followsEnd = std::exchange(isSettled, event.kind == EventKind::RunEnded);
        if (action == UserAction::None && !isChosen && !event.byHand && event.kind != EventKind::MessageHeld)
            continue;
        if (experiment.plannedRequests() > 1)
            return std::nullopt;
        if (action == UserAction::Retry && followsEnd)
            experiment.script.followUps << FollowUp::Retry;
        else if (!addToExperiment(experiment, event))
            return std::nullopt;
    }
    return experiment;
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

std::optional<Experiment> fixFor(const Timeline &run)
{
    const Moment &end = run.latest();
    const Experiment &used = run.experiment();
    const QList<Cause> causes = worstFinishedRequest(end).causes;
    if (causes.isEmpty() || !std::ranges::all_of(causes, isCausedByDesign))
        return std::nullopt;
    const bool isByRelay = causes.constFirst().byRelay;
    const Design *design = isByRelay && used.design.id == u"outbox" ? &used.design : correctedDesign(used.design);
    const bool mayExpire = used.keepSeconds && *used.keepSeconds <= run.events().constLast().labMs / 1000;
    if (!design || mayExpire || used.retryDesign || used.policy.retryAs != RetryAs::Same || end.totals().failedCalls > 0)
        return std::nullopt;
    const bool isRace = used.sharedRequest && used.clients == 2 && !hadFault(end) && !used.schedule.isEmpty();
    std::optional<Experiment> fixed = isRace ? used : withAllFaults(run);
    if (!fixed || (fixed->fault.place.fileOp() && !fixed->fault.cutsPower())) // Another design has other file operations.
        return std::nullopt;
    if (const FaultPlace place = fixed->fault.place; place.fileOp()) // A harmless cut is followed by a search of all the others.
        fixed->fault.place = FaultPlace::beforeStep(place.step());
    fixed->fault.place = samePlaceIn(*design, *fixed);
    fixed->design = *design;
    fixed->receiverRecognises = used.receiverRecognises || isByRelay || (used.fault.place.isAnywhere() && design->hasOutbox());
    fixed->emptyFirst = true;
    fixed->madeFor.clear();
    fixed->cutOutcome = 0;
    if (isRace) // A schedule does not carry over to another design, so its workers take turns.
        fixed->forgetSchedule();
    return fixed;
}

} // namespace retrylab
