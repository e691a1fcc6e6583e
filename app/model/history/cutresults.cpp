#include "model/history/cutresults.h"

#include "model/history/moment.h"
#include "model/history/safety.h"
#include "model/history/testedcauses.h"

namespace retrylab {

namespace {

bool hasFinished(const Moment::Client &client)
{
    return client.state == Moment::Client::State::Answered || client.state == Moment::Client::State::GaveUp;
}

bool isIntervention(const Event &event, const Moment &before)
{
    switch (event.kind) {
    case EventKind::RecordsDeleted:
    case EventKind::FileChanged:
    case EventKind::Refunded: return true;
    case EventKind::RequestSent: return event.tryNo > 1 && hasFinished(before.clients().value(event.client));
    case EventKind::Killed: return event.byHand;
    case EventKind::TrafficStopped: return false;
    default: return before.hasEnded() && event.kind != EventKind::ClockMoved && event.kind != EventKind::RunEnded;
    }
}

/// Whether nothing more would happen without an intervention.
bool isQuiescent(const Moment &moment)
{
    const auto isWorking = [](const WorkerStatus &worker) {
        return worker.phase == WorkerStatus::Phase::AtStep || worker.phase == WorkerStatus::Phase::Blocked;
    };
    return std::ranges::all_of(moment.clients(), hasFinished) && std::ranges::none_of(moment.workers(), isWorking);
}

/// A kill point that was missed before the cut was missed in each of its outcomes.
Qualifier missedKillQualifier(const Moment &moment)
{
    if (!hasMissedKillPoint(moment))
        return Qualifier::None;
    const bool hasKilledSomewhere = moment.experiment().fault.place.isAnywhere() && moment.totals().kills > 0;
    return hasKilledSomewhere ? Qualifier::PartlyTested : Qualifier::FaultMissed;
}

} // namespace

void CutResults::before(const Event &event, const Moment &moment)
{
    if (!moment.cut() || m_isRunExtended || !isIntervention(event, moment))
        return;
    if (m_isPending && isQuiescent(moment)) // A scripted follow-up comes before the end of the run.
        publish(moment);
    m_isRunExtended = true;
}

void CutResults::after(const Event &event, const Moment &moment)
{
    if (event.cut) {
        *this = {};
        m_isPending = true;
    } else if (m_isPending && event.kind == EventKind::RunEnded) {
        publish(moment);
    }
}

void CutResults::publish(const Moment &moment)
{
    m_isPending = false;
    m_outcomes = moment.cut()->outcomes;
    const Outcome own = finalOutcomeOf(moment);
    for (CutOutcome &outcome : m_outcomes) {
        Outcome &result = outcome.result;
        if (!areCausesTested(moment, outcome))
            outcome.causes.clear();
        if (own.detail.qualifier == Qualifier::Uncertain && result.verdict != Verdict::Duplicate &&
            result.verdict != Verdict::Corrupt)
            result.detail.qualifier = Qualifier::Uncertain;
        else if (result.detail.qualifier == Qualifier::None && tookEffectOnce(result.verdict.value_or(Verdict::Nothing)))
            result.detail.qualifier = missedKillQualifier(moment);
    }
    if (!m_isRunExtended)
        m_outcomes[moment.cut()->shown] = {moment.cut()->effect(), own, testedCauseCounts(moment)};
    else if (m_outcomes.size() == 1)
        m_outcomes.clear();
}

} // namespace retrylab
