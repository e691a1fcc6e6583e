// The headline for a completed step.
#include "model/history/moment.h"
#include "narration/headlineparts.h"

#include <algorithm>

namespace retrylab {

namespace {

using Kind = Headline::Kind;

QString notCommitted(const WorkerStatus &worker)
{
    const bool job = !worker.ghostJobs.isEmpty();
    const bool record = !worker.ghostRecords.isEmpty();
    const bool mail = !worker.ghostMessages.isEmpty();
    if (job && record)
        return mail ? HeadlineText::tr("Job, record and email are inserted but not committed.")
                    : HeadlineText::tr("Job and record are inserted but not committed.");
    if (mail)
        return HeadlineText::tr("The email is inserted but not committed.");
    return job ? HeadlineText::tr("The job is inserted but not committed.")
               : HeadlineText::tr("The record is inserted but not committed.");
}

std::optional<Headline> headlineOfLookup(const Event &event, const Moment &now, const Request &request)
{
    if (!event.facts->found)
        return std::nullopt;
    if (!*event.facts->found)
        return Headline{Kind::NoRecord, HeadlineText::tr("The server found no record of this request."), {}};
    const auto &records = now.records();
    const auto known = std::find_if(records.begin(), records.end(), [&request](const Moment::Record &record) {
        return record.row.scope == request.scope && record.row.rid == request.rid;
    });
    if (known != records.end() && !now.experiment().designOfTry(event.tryNo).isSamePayload(known->row.payload, request.payload)) {
        return Headline{event.facts->foundResult ? Kind::Finished : Kind::Unfinished,
                        HeadlineText::tr("The server found this request ID with another payload."),
                        {}};
    }
    if (event.facts->foundResult)
        return Headline{Kind::Finished, HeadlineText::tr("The server found a record that says “done”."), {}};
    const bool goesOn = now.experiment().designOfTry(event.tryNo).goesOnFromRecord();
    return Headline{Kind::Unfinished, HeadlineText::tr("The server found a record: in progress."),
                    goesOn ? HeadlineText::tr("It runs the remaining steps.") : QString()};
}

/// The key on the job shows that the request was already handled.
std::optional<Headline> headlineOfJobLookup(const protocol::StepDone &facts)
{
    if (!facts.found.value_or(false))
        return std::nullopt;
    return Headline{Kind::Finished, HeadlineText::tr("The server found this request's job: already done."), {}};
}

std::optional<Headline> headlineOfCacheLookup(const protocol::StepDone &facts)
{
    if (!facts.found)
        return std::nullopt;
    return *facts.found ? Headline{Kind::Finished, HeadlineText::tr("The server found the key in the cache."), {}}
                        : Headline{Kind::NoRecord, HeadlineText::tr("The key is not in the cache."), {}};
}

std::optional<Headline> called(Step step, const protocol::StepDone &facts)
{
    if (!facts.called)
        return std::nullopt;
    if (targetOf(step) == StepTarget::Cache)
        return Headline{Kind::Remembered, HeadlineText::tr("The key is now in the cache."), {}};
    if (facts.called->known)
        return Headline{Kind::Known, HeadlineText::tr("The service recognised the key and ignored the call."), {}};
    return Headline{Kind::Outside,
                    targetOf(step) == StepTarget::Email ? HeadlineText::tr("The email has been sent.")
                                                        : HeadlineText::tr("The charge has been made."),
                    {}};
}

std::optional<Headline> headlineOfRelayStep(const Event &event, const Moment &now)
{
    const protocol::StepDone &facts = *event.facts;
    if (facts.called && facts.called->known)
        return called(Step::SendMessage, facts);
    if (!facts.called && !facts.message)
        return std::nullopt;
    if (now.stepsOf(now.workers()[event.worker]).value(event.step) == Step::PickMessage) {
        return Headline{Kind::RelayPicked, HeadlineText::tr("The relay found an email to send."),
                        HeadlineText::tr("The relay sends messages from the outbox.")};
    }
    const auto &outbox = now.outbox();
    const auto row = std::find_if(outbox.begin(), outbox.end(), [&](const Moment::Message &one) {
        return facts.message ? one.row.id == facts.message
                             : !now.mails().isEmpty() && one.origin == now.mails().constLast().origin;
    });
    if (row == outbox.end())
        return std::nullopt;
    const bool sent = now.assessment().copiesOf(Counted::Mails, row->origin) > 0;
    if (sent && row->row.sentAt)
        return Headline{Kind::RelayDone, HeadlineText::tr("The email is sent and marked as sent."), {}};
    if (sent)
        return Headline{Kind::RelaySent, HeadlineText::tr("The email is sent but not yet marked as sent."), {}};
    if (row->row.sentAt)
        return Headline{Kind::RelayMarked, HeadlineText::tr("The email is marked as sent but not yet sent."), {}};
    return std::nullopt;
}

std::optional<Headline> committed(const Event &event, const Moment &now, const Request &request)
{
    const Committed state = committedOf(request, now);
    if (state.jobs > 1 && state.isOfItems)
        return Headline{Kind::TooMany, HeadlineText::tr("1 item now has %1 jobs.").arg(state.jobs), {}};
    if (state.jobs > 1)
        return Headline{Kind::TooMany, HeadlineText::tr("1 request now has %1 jobs.").arg(state.jobs), {}};
    const bool together = !event.changes->rows.jobsAdded.isEmpty() && !event.changes->rows.recordsAdded.isEmpty();
    if (together && state.jobs == 1 && state.records == 1 && !state.inProgress)
        return Headline{Kind::Together, HeadlineText::tr("Job and record were committed atomically."), {}};
    if (const Headline found = stateInFile(state); !found.text.isEmpty())
        return found;
    return Headline{Kind::Committed, HeadlineText::tr("The change is committed."), {}};
}

} // namespace

Committed committedOf(const Request &request, const Moment &now)
{
    const Evidence evidence = now.assessment().of(request).evidence;
    const bool carriesKey = now.hasKeyedJobs() && evidence.elsewhere > 0;
    return {evidence.jobs, evidence.records - evidence.elsewhere, evidence.inProgress > 0, evidence.items > 1, carriesKey};
}

Headline stateInFile(const Committed &state)
{
    if (state.jobs == 1 && state.records == 1 && !state.inProgress)
        return {Kind::Both, HeadlineText::tr("Job and record are both committed."), {}};
    if (state.jobs == 1 && state.records == 0 && state.carriesKey)
        return {Kind::JobAlone, HeadlineText::tr("The job is committed with its request ID."), {}};
    if (state.jobs == 1 && state.records == 0)
        return {Kind::JobAlone, HeadlineText::tr("The job is committed. There is no record."), {}};
    if (state.jobs == 0 && state.records == 1) {
        return state.inProgress
                   ? Headline{Kind::Reserved, HeadlineText::tr("The record says “in progress”. There is no job."), {}}
                   : Headline{Kind::RecordAlone, HeadlineText::tr("The record is committed. There is no job."), {}};
    }
    return {Kind::Committed, {}, {}};
}

std::optional<Headline> headlineOfStep(const Event &event, const Moment &now)
{
    const protocol::StepDone &facts = *event.facts;
    if (!facts.error.isEmpty()) {
        return facts.rolledBack
                   ? Headline{Kind::RolledBack, HeadlineText::tr("A step failed. The transaction was rolled back."), {}}
                   : Headline{Kind::Failed, HeadlineText::tr("A step failed."), {}};
    }
    if (event.relay)
        return headlineOfRelayStep(event, now);
    const WorkerStatus &worker = now.workers()[event.worker];
    const Step step = now.stepsOf(worker).value(event.step);
    if (!facts.inTransaction && event.changes && !event.changes->rows.isEmpty())
        return committed(event, now, worker.request);
    switch (step) {
    case Step::BeginImmediate: return Headline{Kind::Locked, HeadlineText::tr("The server holds the write lock."), {}};
    case Step::BeginDeferred: return Headline{Kind::Opened, HeadlineText::tr("A transaction is open, with no lock yet."), {}};
    case Step::LookUp:
    case Step::LookUpMemory: {
        std::optional<Headline> headline = headlineOfLookup(event, now, worker.request);
        if (headline && facts.found == true && now.hasDone(worker, [step](Step done) { return writesTo(done, targetOf(step)); }))
            headline->detail = HeadlineText::tr("It has just written that key itself.");
        return headline;
    }
    case Step::LookUpCache: return headlineOfCacheLookup(facts);
    case Step::CheckVersion: return headlineOfJobLookup(facts);
    case Step::InsertKeyedJob:
    case Step::ReserveRecord:
        if (facts.found)
            return step == Step::ReserveRecord ? headlineOfLookup(event, now, worker.request) : headlineOfJobLookup(facts);
        break;
    case Step::Remember: return Headline{Kind::Remembered, HeadlineText::tr("The server stored the result in memory."), {}};
    case Step::Reply: return Headline{Kind::Replying, HeadlineText::tr("The reply is in flight."), {}};
    case Step::FinishRecord: return std::nullopt;
    default: break;
    }
    if (hasExternalEffect(step))
        return called(step, facts);
    if (writesFile(step) && facts.inTransaction && !worker.ghostRecords.isEmpty() && now.recordOf(worker.request))
        return Headline{Kind::Inserted, HeadlineText::tr("This transaction is not committed yet."),
                        HeadlineText::tr("Other workers cannot see this yet.")};
    if (writesFile(step) && facts.inTransaction)
        return Headline{Kind::Inserted, notCommitted(worker), HeadlineText::tr("Other workers cannot see this yet.")};
    return std::nullopt;
}

} // namespace retrylab
