#include "advice/repeatedfaults.h"

#include "model/history/trafficscore.h"
#include "model/history/useractions.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

bool isScheduledFault(const Event &event)
{
    const bool isOnlyOrder = !event.instead || event.instead == Choice::Kind::Step || event.instead == Choice::Kind::Arrival;
    return !isOnlyOrder || event.kind == EventKind::MessageHeld;
}

/// Returns false if no setting can express the fault.
bool addFault(Experiment &experiment, const Event &fault)
{
    if (experiment.plannedRequests() > 1 || fault.tryNo != 1 || experiment.fault.place || !experiment.schedule.isEmpty())
        return false;
    if (fault.kind == EventKind::Killed && fault.step >= 0) {
        experiment = killedWhere(experiment, fault.step, fault.op, fault.relay);
    } else if (fault.kind == EventKind::Replied && fault.lost) {
        experiment.fault.losesReply = true;
    } else if (fault.kind == EventKind::MessageDoubled && !fault.reply) {
        experiment.messages = true;
        experiment.schedule = {{Choice::Kind::Copy, 0}};
    } else {
        return false;
    }
    return true;
}

/// The same for an action after the end of the run.
bool addFollowUp(Experiment &experiment, UserAction action)
{
    QList<FollowUp> &followUps = experiment.script.followUps;
    switch (action) {
    case UserAction::RetryWithOtherId: experiment.policy.retryAs = RetryAs::NewNumber; [[fallthrough]];
    case UserAction::Retry: followUps << FollowUp::Retry; return true;
    case UserAction::RetryWithOtherPayload: followUps << FollowUp::RetryWithOtherPayload; return true;
    case UserAction::DeleteRecords: followUps << FollowUp::DeleteRecords; return true;
    default: return false;
    }
}

/// `experiment` has the settings of the run. The result has no interleaving of its own.
std::optional<Experiment> withFaultsAsSettings(Experiment experiment, const Timeline &run)
{
    experiment.schedule.clear();
    experiment.messages = false;
    UserActionTracker tracker;
    bool isSettled = false;
    for (const Event &event : run.events()) {
        const UserAction action = tracker.read(event, run.experiment());
        const bool wasSettled = isSettled;
        isSettled = event.kind == EventKind::RunEnded || (isSettled && event.kind != EventKind::RequestSent);
        const bool joinsRetry = isRetry(action) && event.client > 0; // One click makes every client retry.
        if (joinsRetry || (action == UserAction::None && !isScheduledFault(event)))
            continue;
        if (!(wasSettled ? addFollowUp(experiment, action) : addFault(experiment, event)))
            return std::nullopt;
    }
    return experiment;
}

bool hasUserAction(const Timeline &run)
{
    UserActionTracker tracker;
    return std::ranges::any_of(run.events(),
                               [&](const Event &event) { return tracker.read(event, run.experiment()) != UserAction::None; });
}

/// Kills by hand are left out, so the harm may not come back.
QList<RepeatedFaults> waysToRepeatTraffic(Experiment traffic, const Timeline &run)
{
    if (run.latest().totals().deletions > 0 || run.latest().interfered())
        return {};
    const QList<Event> &events = run.events();
    const auto cut = run.latest().hasLostPower() ? std::ranges::find_if(events, &Event::powerCut) : events.end();
    if (cut != events.end() && cut->byHand) {
        traffic.cutAfterRequests = int(std::count_if(events.begin(), cut, isAcknowledgement));
        if (traffic.fault.cutsPower()) // It takes the place of the cut that was set.
            traffic.fault.place = {};
    }
    return {{traffic, !traffic.fault.place.fileOp()}};
}

} // namespace

QList<RepeatedFaults> waysToRepeat(const Timeline &run)
{
    Experiment settings = run.experiment();
    settings.emptyFirst = true;
    settings.madeFor.clear();
    if (settings.isTraffic())
        return waysToRepeatTraffic(settings, run);

    QList<RepeatedFaults> ways;
    if (!settings.schedule.isEmpty() && !hasUserAction(run))
        ways.append({settings, false});
    const std::optional<Experiment> repeated = withFaultsAsSettings(settings, run);
    if (!repeated)
        return ways;
    const FaultPlace place = repeated->fault.place;
    // The file operations of a new write-ahead log differ from those of a used one, so a trial would not predict the Lab's run.
    if (!place.fileOp() || settings.file.journal != Journal::Wal)
        ways.append({*repeated, !place.fileOp()});
    if (const auto step = place.step(); step && place.fileOp()) { // Another design or level has other file operations.
        for (const int nearby : {*step + 1, *step}) {
            Experiment &moved = ways.emplaceBack(RepeatedFaults{*repeated, true}).experiment;
            moved.fault.place = FaultPlace::beforeStep(nearby).withRelayStep(place.relayStep());
            moved.cutOutcome = 0;
        }
    }
    return ways;
}

} // namespace retrylab
