#include "model/state/requestledger.h"

namespace retrylab {

bool storesRecord(const Design &design)
{
    return std::ranges::any_of(
        design.steps, [](Step step) { return writesTo(step, StepTarget::Records) || writesTo(step, StepTarget::Cache); });
}

namespace {

bool hasKeyOnEveryJob(const Design &design)
{
    return design.hasKeyedJobs() && !design.steps.contains(Step::InsertJob);
}

/// Only then does EXPIRED protect a request that has no record.
bool rejectsBeforeAnyEffect(const Design &design)
{
    const auto first = std::ranges::find_if(design.steps, [](Step step) {
        return step == Step::CheckAge || storesJob(step) || hasExternalEffect(step) || step == Step::InsertOutbox;
    });
    return hasKeyOnEveryJob(design) || (first != design.steps.end() && *first == Step::CheckAge);
}

} // namespace

RequestLedger::RequestLedger(const Experiment &experiment)
    : m_jobsAreRecords(hasKeyOnEveryJob(experiment.design) && hasKeyOnEveryJob(experiment.designOfTry(2))),
      m_items(std::max({1, experiment.design.itemCount(), experiment.designOfTry(2).itemCount()}))
{
    const Design &first = experiment.design, &retry = experiment.designOfTry(2);
    m_requirements.wantsMail = first.sendsMail() || retry.sendsMail();
    m_requirements.wantsCharge = first.charges() || retry.charges();
    m_requirements.leased = retry.leaseSeconds > 0 || retry.goesOnFromRecord();
    m_requirements.expectsRecord = storesRecord(first) && storesRecord(retry);
    m_requirements.expired = rejectsBeforeAnyEffect(retry);
    m_requirements.items = m_items;
}

void RequestLedger::apply(const Event &event, int time, const WorkerStatus &worker)
{
    if (event.kind == EventKind::RequestSent) {
        const RequestKey key{event.request->scope, event.request->rid};
        if (event.wish && !m_tallies.contains(originalKey(key))) // Otherwise the key belongs to another request.
            m_aliases.insert(key, originalKey({event.wish->scope, event.wish->rid}));
        update(key, [time](Tally &own) { own.sentAt = own.isSent() ? own.sentAt : time; });
    } else if (event.kind == EventKind::Replied && !event.lost) {
        update({event.request->scope, event.request->rid}, [time, &reply = *event.reply](Tally &own) {
            own.sentAt = own.isSent() || !reply.acknowledges() ? own.sentAt : time;
            own.acknowledged |= reply.acknowledges();
            own.toldToWait |= reply.kind == ReplyKind::InProgress;
            own.expired |= reply.kind == ReplyKind::Expired;
        });
    } else if (event.kind == EventKind::StepDone && !worker.relay && event.facts->called &&
               !event.facts->called->error.isEmpty()) {
        update({worker.request.scope, worker.request.rid}, [](Tally &own) { own.callFailed = true; });
    }
}

bool RequestLedger::flag(const RequestKey &key, bool Tally::*which)
{
    if (!tally(key).isSent())
        return false;
    update(key, [which](Tally &own) { own.*which = true; });
    return true;
}

void RequestLedger::replaceValue(const RequestKey &replaced, const RequestKey &by)
{
    if (originalKey(replaced) == originalKey(by))
        return;
    const int sentAt = tally(by).sentAt;
    update(replaced,
           [sentAt](Tally &own) { own.value = sentAt > own.sentAt ? Tally::Value::Superseded : Tally::Value::Overwritten; });
}

const RequestLedger::Tally &RequestLedger::tally(const RequestKey &key) const
{
    static const Tally none;
    const auto found = m_tallies.constFind(originalKey(key));
    return found == m_tallies.cend() ? none : *found;
}

Evidence RequestLedger::evidence(const Tally &tally) const
{
    Evidence evidence = m_requirements;
    // A value that a newer request has replaced was still set.
    evidence.jobs = tally.jobs.of(0) + (tally.value == Tally::Value::Superseded ? 1 : 0);
    // A cache entry or a key on the job substitutes for a missing record. It is not a second record.
    if (tally.records == 0)
        evidence.elsewhere = std::max<qint64>(tally.cacheEntries, m_jobsAreRecords && evidence.jobs > 0 ? 1 : 0);
    evidence.records = tally.records + evidence.elsewhere;
    evidence.inProgress = tally.inProgress;
    evidence.mails = tally.mails;
    evidence.charges = tally.charges;
    evidence.unsent = tally.unsent;
    evidence.acknowledged = tally.acknowledged && !tally.deletedByOthers;
    evidence.toldToWait = tally.toldToWait && !tally.deletedByOthers;
    evidence.robbed = tally.acknowledged && tally.deletedByOthers;
    evidence.expired = evidence.expired && tally.expired;
    evidence.calledInVain = tally.callFailed;
    evidence.undone = tally.value == Tally::Value::Overwritten;
    evidence.expectsRecord = evidence.expectsRecord && !tally.recordDeleted;
    for (int item = 0; m_items > 1 && item < m_items; ++item) {
        const qint64 jobs = tally.jobs.of(item);
        evidence.jobs = std::max(evidence.jobs, jobs);
        evidence.itemsMissing += jobs == 0 ? 1 : 0;
        evidence.itemsRepeated += jobs > 1 ? 1 : 0;
    }
    if (evidence.jobs == 0)
        evidence.itemsMissing = 0;
    return evidence;
}

} // namespace retrylab
