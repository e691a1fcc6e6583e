#include "history/runfacts.h"

#include <algorithm>

namespace retrylab {

bool hadFault(const Moment &moment)
{
    const Moment::Befallen &messages = moment.befallen();
    const auto isDead = [](const Moment::Worker &worker) { return worker.phase == Moment::Phase::Dead; };
    const bool serviceFailed = moment.experiment().service != ServiceFate::Up && moment.reachesOutside();
    return std::ranges::any_of(moment.workers(), isDead) || serviceFailed || moment.experiment().powerCut ||
           messages.requestsLost + messages.repliesLost + messages.requestsDoubled + messages.repliesDoubled > 0;
}

bool hadRetry(const Moment &moment)
{
    return std::ranges::any_of(moment.clients(), [](const Moment::Client &client) { return client.tryNo > 1; });
}

bool allClientsHaveResult(const Moment &moment)
{
    return std::ranges::all_of(moment.clients(),
                               [](const Moment::Client &client) { return client.reply && client.reply->acknowledges(); });
}

bool hasDelayedMessage(const Moment &moment)
{
    return std::ranges::any_of(moment.onTheWay(), [](const Moment::OnItsWay &message) { return message.isHeld; });
}

bool isVerdictUncertain(const Moment &moment)
{
    const Verdict verdict = moment.verdict();
    if (verdict == Verdict::Duplicate || verdict == Verdict::Corrupt)
        return false;
    QSet<QString> jobs;
    QSet<std::pair<QString, QString>> mails;
    for (const Moment::Client &client : moment.clients()) {
        jobs << moment.experiment().design.jobPayload(client.request.payload, 0);
        mails << std::pair(client.request.scope, client.request.payload);
    }
    const auto isUntraced = [](const auto &entry) { return entry.seenAt <= 1 && !entry.origin.hasKey(); };
    const auto isJob = [&](const Moment::Job &job) { return isUntraced(job) && jobs.contains(job.row.payload); };
    const auto isMail = [&](const Moment::Mail &mail) {
        return isUntraced(mail) && mails.contains({mail.row.recipient, mail.row.text});
    };
    return std::ranges::any_of(moment.jobs(), isJob) || std::ranges::any_of(moment.mails(), isMail);
}

Experiment experimentToRepeat(const Recording &run)
{
    Experiment experiment = run.experiment;
    if (!run.events.isEmpty() && !experiment.powerCut) {
        const Event &started = run.events.constFirst();
        const bool hadOutsideRows = started.outside && !(started.outside->rows.added.mails.isEmpty() &&
                                                         started.outside->rows.added.charges.isEmpty() &&
                                                         started.outside->rows.added.numbers.isEmpty());
        if (!hadOutsideRows && (!started.changes || started.changes->rows.counts == Counts{0, 0}))
            experiment.emptyFirst = true;
    }
    return experiment;
}

Corrections correctionsOf(const Moment &moment)
{
    Corrections corrections;
    for (const Moment::Charge &charge : moment.charges()) {
        const bool isNew = charge.seenAt > 1; // Event 1 lists the rows that earlier runs left.
        const auto isPayer = [&charge](const Moment::Client &client) {
            return client.request.reference() == charge.row.reference;
        };
        if (charge.row.refunded && (isNew || std::ranges::any_of(moment.clients(), isPayer)))
            ++corrections.refunds;
        if (isNew && charge.origin.worker < 0 && charge.origin.hasKey())
            ++corrections.addedCharges;
    }
    return corrections;
}

bool retryAddsNothing(const Moment &moment, const Request &request)
{
    const Experiment &experiment = moment.experiment();
    const Design &design = experiment.designOfTry(2);
    const Request retry = experiment.policy.asTry(experiment.request, 0, 2);
    if (experiment.keepSeconds || !retry.hasSameKey(experiment.request) ||
        !design.isSamePayload(retry.payload, experiment.request.payload))
        return false;
    const Evidence evidence = moment.evidence(request);
    const bool hasRecord = moment.recordsOf(request.scope, request.rid) > 0;
    const bool mayResume = evidence.inProgress > 0 && evidence.leased;
    const Moment::Job *job = design.hasKeyedJobs() ? moment.lastJobOf(request) : nullptr;
    const bool hasKeyedJob = job && job->row.rid == request.rid;
    const auto isCached = [key = request.reference()](const Moment::Number &entry) { return entry.row.key == key; };
    // Follow the retry's steps until one detects the duplicate or one has an effect.
    for (const Step step : design.steps) {
        switch (step) {
        case Step::LookUp:
            if (hasRecord)
                return !mayResume;
            break;
        case Step::LookUpCache:
            if (std::ranges::any_of(moment.numbers(), isCached))
                return true;
            break;
        case Step::CheckVersion:
            if (hasKeyedJob)
                return true;
            break;
        case Step::SetValue:
            if (!hasKeyedJob)
                return false;
            break;
        case Step::ChargeWithKey:
            if (evidence.charges == 0 || experiment.design.steps.contains(Step::Charge))
                return false;
            break;
        case Step::ReserveRecord: return hasRecord && !mayResume;
        case Step::InsertKeyedJob: return hasKeyedJob;
        case Step::FinishRecord: break;
        default:
            if (writesFile(step) || hasExternalEffect(step))
                return false;
        }
    }
    return true;
}

bool neededRepair(const Moment &moment)
{
    return moment.verdict() == Verdict::Once && correctionsOf(moment).any();
}

bool retryAddsNothing(const Moment &moment)
{
    return std::ranges::all_of(moment.clients(),
                               [&moment](const Moment::Client &client) { return retryAddsNothing(moment, client.request); });
}

} // namespace retrylab
