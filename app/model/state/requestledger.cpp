#include "model/state/requestledger.h"

namespace retrylab {

bool storesRecord(const Design &design)
{
    return std::ranges::any_of(
        design.steps, [](Step step) { return writesTo(step, StepTarget::Records) || writesTo(step, StepTarget::Cache); });
}

namespace {

/// Only then does EXPIRED protect a request that has no record.
bool rejectsBeforeAnyEffect(const Design &design)
{
    const auto first = std::ranges::find_if(design.steps, [](Step step) {
        return step == Step::CheckAge || storesJob(step) || hasExternalEffect(step) || step == Step::InsertOutbox;
    });
    return first != design.steps.end() && *first == Step::CheckAge;
}

/// What an operation needs if it uses these two designs, which may be the same. `retry` handles its retries in any case.
Evidence requirementsOf(const Design &one, const Design &other, const Design &retry)
{
    Evidence required;
    required.wantsMail = one.sendsMail() || other.sendsMail();
    required.wantsCharge = one.charges() || other.charges();
    required.expectsRecord = storesRecord(one) && storesRecord(other);
    required.items = std::max({1, one.itemCount(), other.itemCount()});
    required.leased = retry.leaseSeconds > 0 || retry.goesOnFromRecord();
    required.expired = rejectsBeforeAnyEffect(retry);
    return required;
}

bool reportsWrite(const protocol::StepDone &facts, Step step)
{
    return facts.error.isEmpty() && (facts.job || facts.record || facts.message || hasExternalEffect(step));
}

} // namespace

RequestLedger::RequestLedger(const Experiment &experiment)
    : m_requirements(requirementsOf(experiment.design, experiment.designOfTry(2), experiment.designOfTry(2))),
      m_firstRequirements(requirementsOf(experiment.design, experiment.design, experiment.designOfTry(2))),
      m_retryRequirements(requirementsOf(experiment.designOfTry(2), experiment.designOfTry(2), experiment.designOfTry(2))),
      m_retrySteps(experiment.retryDesign ? experiment.retryDesign->steps : QList<Step>()),
      m_setsValue(experiment.design.steps.contains(Step::SetValue) || experiment.designOfTry(2).steps.contains(Step::SetValue)),
      m_items(m_requirements.items)
{
}

void RequestLedger::apply(const Event &event, int time, const WorkerStatus &worker)
{
    if (event.kind == EventKind::RequestSent) {
        enterAttempt(event, time);
    } else if (event.kind == EventKind::Replied && !event.lost) {
        const Origin attempt{.scope = event.request->scope, .rid = event.request->rid, .payload = event.request->payload};
        update(attempt, [time, &reply = *event.reply](Tally &own) {
            own.sentAt = own.isSent() || !reply.acknowledges() ? own.sentAt : time;
            own.acknowledged |= reply.acknowledges();
            own.toldToWait |= reply.kind == ReplyKind::InProgress;
            own.toldOfConflict |= reply.kind == ReplyKind::PayloadConflict;
            own.expired |= reply.kind == ReplyKind::Expired;
        });
    } else if (event.kind == EventKind::StepDone && !worker.relay && event.facts->called &&
               !event.facts->called->error.isEmpty()) {
        update(worker.origin(event.worker), [](Tally &own) { own.callFailed = true; });
    } else if (event.kind == EventKind::StepDone && !worker.relay && worker.tryNo > 1 && !m_retrySteps.isEmpty() &&
               reportsWrite(*event.facts, m_retrySteps.value(event.step, Step::Reply))) {
        update(worker.origin(event.worker), [](Tally &own) { own.usesRetryDesign = true; });
    }
}

void RequestLedger::enterAttempt(const Event &sent, int time)
{
    const int operation = m_index.enterAttempt(sent, m_setsValue);
    update(operation, [time, isRetry = sent.tryNo > 1](Tally &own) {
        own.usesFirstDesign |= !isRetry;
        own.usesRetryDesign |= isRetry && !own.isSent();
        own.sentAt = own.isSent() ? own.sentAt : time;
    });
    if (const RequestKey key{sent.request->scope, sent.request->rid}; m_index.isShared(key)) {
        for (const int sharing : {operation, m_index.find(key, std::nullopt)}) {
            if (sharing >= 0) // The key's other operations were flagged when they were sent.
                update(sharing, [](Tally &own) { own.sharesKey = true; });
        }
    }
}

qint64 RequestLedger::addJob(const Origin &job, bool isKeyed, int by)
{
    addJobsUnderKey(job, by);
    return recountJob(job, isKeyed, by);
}

qint64 RequestLedger::recountJob(const Origin &job, bool isKeyed, int by)
{
    qint64 copies = 0;
    update(job, [&](Tally &own) {
        copies = own.jobs.add(job.item, by);
        own.keyedJobs += isKeyed ? by : 0;
    });
    return copies;
}

void RequestLedger::addJobsUnderKey(const Origin &job, qint64 by)
{
    if (const auto reuse = job.hasKey() ? m_index.addJobs({job.scope, job.rid}, job.payload, by) : std::nullopt)
        update(reuse->operation, [change = reuse->change](Tally &own) { own.reusedKeys += change; });
}

RequestLedger::Replacer RequestLedger::replacerOf(const Origin &value, const Origin &by) const
{
    if (operationOf(value) == operationOf(by))
        return Replacer::Same;
    return tally(by).sentAt > tally(value).sentAt ? Replacer::Later : Replacer::Earlier;
}

void RequestLedger::addReplacedValue(const Origin &value, Replacer replacer, int by)
{
    if (replacer == Replacer::Earlier) {
        add(value, &Tally::overwritten, by);
        return;
    }
    addJobsUnderKey(value, by);
    if (replacer == Replacer::Later)
        add(value, &Tally::superseded, by);
}

bool RequestLedger::flag(const Origin &row, bool Tally::*which)
{
    if (!tally(row).isSent())
        return false;
    update(row, [which](Tally &own) { own.*which = true; });
    return true;
}

void RequestLedger::clearJobs()
{
    for (const int operation : m_tallies.keys()) {
        update(operation, [](Tally &own) {
            own.jobs = {};
            own.keyedJobs = 0;
        });
    }
}

void RequestLedger::clearRecords()
{
    for (const int operation : m_tallies.keys())
        update(operation, [](Tally &own) { own.records = own.inProgress = 0; });
}

const RequestLedger::Tally &RequestLedger::tally(int operation) const
{
    static const Tally none;
    const auto found = m_tallies.constFind(operation);
    return found == m_tallies.cend() ? none : *found;
}

Evidence RequestLedger::evidence(const Tally &tally) const
{
    Evidence evidence = tally.usesFirstDesign == tally.usesRetryDesign ? m_requirements
                        : tally.usesFirstDesign                        ? m_firstRequirements
                                                                       : m_retryRequirements;
    evidence.jobs = tally.jobsOf(0);
    // A cache entry or a key on the job substitutes for a missing record. It is not a second record.
    if (tally.records == 0)
        evidence.elsewhere = std::max<qint64>(tally.cacheEntries, tally.keyedJobs + tally.superseded > 0 ? 1 : 0);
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
    evidence.undone = tally.overwritten > 0 && !tally.deletedByOthers;
    evidence.reusesKey = tally.reusedKeys > 0 && evidence.jobs > 0;
    evidence.sharesKey = tally.sharesKey;
    evidence.toldOfConflict = tally.toldOfConflict;
    evidence.expectsRecord = evidence.expectsRecord && !tally.recordDeleted;
    for (int item = 0; evidence.items > 1 && item < evidence.items; ++item) {
        const qint64 jobs = tally.jobsOf(item);
        evidence.jobs = std::max(evidence.jobs, jobs);
        evidence.itemsMissing += jobs == 0 ? 1 : 0;
        evidence.itemsRepeated += jobs > 1 ? 1 : 0;
    }
    if (evidence.jobs == 0)
        evidence.itemsMissing = 0;
    return evidence;
}

} // namespace retrylab
