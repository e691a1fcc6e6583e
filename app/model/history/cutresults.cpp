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

/// Run files store "once, no record" as "half". The counts tell them apart: without a duplicate, a full count means that every
/// request has each of its effects.
void restoreOnceNoRecord(std::optional<Verdict> &verdict, const std::optional<Counts> &counts, const Outcome::Outside &outside,
                         const Moment &moment)
{
    const Experiment &experiment = moment.experiment();
    const Evidence required = moment.assessment().ledger().evidence({});
    if (verdict != Verdict::Half || !counts || required.expectsRecord)
        return;
    const qint64 requests = experiment.isTraffic()
                                ? moment.assessment().requestCount()
                                : qint64(experiment.sharedRequest ? 1 : experiment.clients) * experiment.requestsEach;
    const auto &start = moment.start();
    const qint64 earlierJobs = start && start->changes ? start->changes->rows.counts.jobs : 0;
    if (counts->jobs - earlierJobs == requests * required.items && outside.mails.value_or(requests) >= requests &&
        outside.charges.value_or(requests) >= requests)
        verdict = Verdict::OnceNoRecord;
}

/// Older files do not store what is missing. For them, the rule is applied to the counts and the first client's reply.
Qualifier qualifierOfStored(const CutOutcome &stored, const Moment &moment)
{
    if (stored.missingEvidence != Qualifier::None)
        return stored.missingEvidence;
    const Outcome &outcome = stored.result;
    if (moment.experiment().design.sendsMail() && outcome.outside.mails &&
        *outcome.outside.mails < moment.assessment().requestCount())
        return Qualifier::Pending;
    if (hasMissedKillPoint(moment))
        return moment.experiment().fault.place.isAnywhere() && moment.totals().kills > 0 ? Qualifier::PartlyTested
                                                                                         : Qualifier::FaultMissed;
    const bool hasResult = moment.experiment().isTraffic() || (outcome.lastReply && outcome.lastReply->acknowledges());
    return hasResult ? Qualifier::None : Qualifier::Unanswered;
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
        result.detail.otherHarms = outcome.otherHarms;
        if (!areCausesTested(moment, outcome))
            outcome.causes.clear();
        restoreOnceNoRecord(result.verdictAfterKill, result.afterKill, result.outsideAfterKill, moment);
        restoreOnceNoRecord(result.verdict, result.atEnd(), result.outside, moment);
        if (own.detail.qualifier == Qualifier::Uncertain && result.verdict != Verdict::Duplicate &&
            result.verdict != Verdict::Corrupt)
            result.detail.qualifier = Qualifier::Uncertain;
        else if (tookEffectOnce(result.verdict.value_or(Verdict::Nothing)))
            result.detail.qualifier = qualifierOfStored(outcome, moment);
    }
    if (!m_isRunExtended)
        m_outcomes[moment.cut()->shown] = {moment.cut()->effect(), own, testedCauseCounts(moment),
                                           own.detail.otherHarms.values()};
    else if (m_outcomes.size() == 1)
        m_outcomes.clear();
}

Outcome storedForm(Outcome outcome)
{
    for (std::optional<Verdict> *verdict : {&outcome.verdict, &outcome.verdictAfterKill}) {
        if (*verdict)
            *verdict = releasedVerdict(**verdict);
    }
    outcome.detail = outcome.detailAfterKill = Outcome().detail;
    return outcome;
}

} // namespace retrylab
