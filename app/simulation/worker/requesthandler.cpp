#include "simulation/worker/requesthandler.h"

namespace retrylab {

RequestHandler::RequestHandler(const protocol::Handle &command, WorkerDatabase &database, Memory &memory, CallService callService)
    : m_command(command), m_request(command.request), m_database(database), m_memory(memory),
      m_callService(std::move(callService)), m_transactions(database), m_records(database, command), m_jobs(database, command),
      m_now(command.labSeconds)
{
}

bool RequestHandler::skips(Step step) const
{
    if (m_isResuming && ((step == Step::InsertKeyedJob && m_jobs.result()) || step == Step::ReserveRecord))
        return true;
    return m_reply && step != Step::Reply && !(step == Step::Commit && m_transactions.isOpen());
}

protocol::StepDone RequestHandler::perform(int index)
{
    m_done.step = index;
    const Step step = steps()[index];
    if (const Result<> executed = execute(step))
        m_transactions.noteStep(m_done.job || m_done.record || (m_done.message && isWrite(step)));
    else
        onError(executed.error());
    m_done.inTransaction = m_transactions.isOpen();
    m_done.txn = m_transactions.state();
    return std::exchange(m_done, {});
}

protocol::StepDone RequestHandler::abort(int index, const Error &error)
{
    m_done.step = index;
    onError(error);
    return std::exchange(m_done, {});
}

Reply RequestHandler::reply() const
{
    return m_reply.value_or(Reply{ReplyKind::New, m_command.relay ? m_message.id : m_jobs.result(), {}});
}

Result<> RequestHandler::execute(Step step)
{
    using Kind = protocol::Call::Kind;
    switch (step) {
    case Step::BeginImmediate: return m_transactions.beginImmediate();
    case Step::BeginDeferred: return m_transactions.beginDeferred();
    case Step::LookUp: return lookUp();
    case Step::InsertJob: return insertJob();
    case Step::InsertRecord: return insertRecord();
    case Step::Commit: return m_transactions.commit();
    case Step::Reply: break; // The caller sends reply().
    case Step::ReserveRecord: return reserveRecord();
    case Step::FinishRecord: return finishRecord();
    case Step::InsertKeyedJob: return insertKeyedJob();
    case Step::SetValue: return reportJob(m_jobs.setValue());
    case Step::CheckVersion: return checkVersion();
    case Step::CheckAge: return checkAge();
    case Step::LookUpMemory: return lookUpMemory();
    case Step::Remember: return remember();
    case Step::LookUpCache: return lookUpCache();
    case Step::KeepInCache: return call(Kind::Keep, m_request.reference(), {}, QString::number(m_jobs.result().value_or(0)));
    // Without an outbox an email has no message ID, so the service cannot deduplicate it.
    case Step::SendMail: return call(Kind::Mail, {}, m_request.scope, m_request.payload);
    case Step::Charge: return call(Kind::Charge, {}, {}, m_request.reference());
    case Step::ChargeWithKey: return call(Kind::Charge, m_request.reference(), {}, m_request.reference());
    case Step::InsertOutbox: return insertOutbox();
    case Step::PickMessage: return pickMessage();
    case Step::SendMessage: return call(Kind::Mail, QString::number(m_message.id), m_message.recipient, m_message.text);
    case Step::MarkSent: return markSent();
    }
    return Done{};
}

Result<> RequestHandler::lookUp()
{
    const auto found = m_records.find();
    if (!found)
        return found.error();
    const std::optional<RecordStore::Record> &record = *found;
    m_done.found = record.has_value();
    if (record && record->result)
        onCompleted(record->payload, *record->result);
    else if (record)
        onInProgress(*record);
    return m_isResuming ? m_jobs.resume() : Done{};
}

Result<> RequestHandler::insertJob()
{
    return reportJob(m_jobs.insert(m_command.design.itemOf(m_done.step)));
}

Result<> RequestHandler::insertRecord()
{
    const auto record = m_jobs.result() ? m_records.insert(*m_jobs.result(), m_now) : m_records.insertBeforeJob(m_now);
    if (!record)
        return record.error();
    m_jobs.promise(record->job);
    m_done.record = record->rowid;
    m_done.recordResult = record->job;
    return Done{};
}

Result<> RequestHandler::reserveRecord()
{
    const Result<bool> isReserved = m_records.reserve(m_now);
    if (!isReserved)
        return isReserved.error();
    if (*isReserved) {
        m_done.record = m_records.held()->rowid;
        m_done.tookOver = m_records.takesOver();
        return Done{};
    }
    if (m_command.design.claimsFirst()) // The existing record has not been read yet.
        return lookUp();
    // Another attempt holds the key or has finished. In both cases the client should retry.
    m_reply = Reply{ReplyKind::InProgress, std::nullopt, {}};
    m_done.found = true;
    m_done.rolledBack = m_transactions.rollBack();
    return Done{};
}

Result<> RequestHandler::finishRecord()
{
    const qint64 job = *m_jobs.result();
    const Result<bool> isCompleted = m_records.complete(job);
    if (!isCompleted)
        return isCompleted.error();
    if (*isCompleted) {
        m_done.record = m_records.held()->rowid;
        m_done.recordResult = job;
    } else if (m_command.design.goesOnFromRecord()) { // Another attempt resumed too, and finished first.
        onCompleted(m_request.payload, job);
    } else { // Fencing: the lease has expired, so this attempt must not commit.
        return Error{ErrorCode::DuplicateKeys, {}, QStringLiteral("no row updated: another attempt took over the key")};
    }
    return Done{};
}

Result<> RequestHandler::insertKeyedJob()
{
    if (const JobStore::Written inserted = m_jobs.insertWithKey(); !inserted || inserted->has_value())
        return reportJob(inserted);
    const auto found = m_jobs.findByKey();
    if (!found)
        return found.error();
    const std::optional<JobStore::Job> &job = *found;
    if (!job) // Another program has deleted it since, or has prevented the insert.
        return Error{ErrorCode::Sql, {}, QStringLiteral("no job inserted")};
    onCompleted(job->payload, job->id);
    return Done{};
}

Result<> RequestHandler::checkVersion()
{
    const auto found = m_jobs.findValue();
    if (!found)
        return found.error();
    const std::optional<JobStore::Job> &value = *found;
    m_done.found = false;
    if (value && value->rid == m_request.rid)
        onCompleted(value->payload, value->id);
    else if (value && value->rid != m_command.follows)
        m_reply = Reply{ReplyKind::Expired, std::nullopt, {}};
    return Done{};
}

Result<> RequestHandler::checkAge()
{
    // The unsigned difference cannot overflow. Setting the clock back never expires a request. The comparison is >= because
    // a record is purged at exactly this age.
    const qint64 sent = m_command.firstSentSeconds;
    if (m_now > sent && quint64(m_now) - quint64(sent) >= quint64(m_command.design.maxAgeSeconds))
        m_reply = Reply{ReplyKind::Expired, std::nullopt, {}};
    return Done{};
}

Result<> RequestHandler::lookUpMemory()
{
    m_done.found = false;
    if (const auto job = m_memory.constFind({m_request.scope, m_request.rid}); job != m_memory.constEnd())
        onCompleted(job->payload, job->id);
    return Done{};
}

Result<> RequestHandler::remember()
{
    m_memory.insert({m_request.scope, m_request.rid}, {m_request.payload, m_jobs.result().value_or(0)});
    return Done{};
}

Result<> RequestHandler::lookUpCache()
{
    if (const Result<> called = call(protocol::Call::Kind::Find, m_request.reference(), {}, {}); !called)
        return called.error();
    m_done.found = false;
    if (m_done.called->known) // The cache stores no payload to compare.
        onCompleted(m_request.payload, m_done.called->id);
    return Done{};
}

Result<> RequestHandler::insertOutbox()
{
    const auto change = m_database.execute(statements::kInsertOutbox,
                                           {{u":scope", m_request.scope}, {u":payload", m_request.payload}});
    if (!change)
        return change.error();
    m_done.message = change->insertedId;
    return Done{};
}

Result<> RequestHandler::pickMessage()
{
    const auto found = m_database.selectOne(statements::kPickMessage, {}, [](const QSqlQuery &row) {
        return OutboxRow{row.value(0).toLongLong(), row.value(1).toString(), row.value(2).toString(), {}};
    });
    if (!found)
        return found.error();
    m_done.found = found->has_value();
    if (const std::optional<OutboxRow> &message = *found) {
        m_message = *message;
        m_done.message = message->id;
    } else {
        m_reply = Reply{ReplyKind::New, std::nullopt, {}};
    }
    return Done{};
}

Result<> RequestHandler::markSent()
{
    const auto change = m_database.execute(statements::kMarkSent, {{u":now", m_now}, {u":id", m_message.id}});
    if (!change)
        return change.error();
    if (change->rows > 0) // Otherwise the outbox was emptied in the meantime.
        m_done.message = m_message.id;
    return Done{};
}

Result<> RequestHandler::call(protocol::Call::Kind kind, const QString &key, const QString &recipient, const QString &text)
{
    m_done.called = m_callService({m_done.step, kind, key, recipient, text});
    if (!m_done.called->error.isEmpty())
        return Error{ErrorCode::Protocol, {}, m_done.called->error};
    m_hasExternalEffect |= kind != protocol::Call::Kind::Find;
    return Done{};
}

Result<> RequestHandler::reportJob(const JobStore::Written &job)
{
    if (!job)
        return job.error();
    m_done.job = *job;
    return Done{};
}

/// The key belongs to a completed request with this payload and result.
void RequestHandler::onCompleted(const QString &payload, qint64 result)
{
    m_done.found = true;
    m_done.foundResult = result;
    const bool isRetry = m_command.design.isSamePayload(payload, m_request.payload);
    m_reply = isRetry ? Reply{ReplyKind::Replay, result, {}} : Reply{ReplyKind::PayloadConflict, std::nullopt, {}};
}

void RequestHandler::onInProgress(const RecordStore::Record &record)
{
    if (m_records.held() == record.reservation)
        return;
    const Design &design = m_command.design;
    const qint64 lease = design.leaseSeconds, left = record.reservation.storedAt + lease - m_now;
    if (!design.isSamePayload(record.payload, m_request.payload)) {
        m_reply = Reply{ReplyKind::PayloadConflict, std::nullopt, {}};
    } else if (design.goesOnFromRecord()) {
        m_records.resume(record.reservation);
        m_isResuming = true;
    } else if (lease > 0 && left <= 0) {
        m_records.noteExpired(record.reservation);
    } else { // Cap the wait at one lease, in case the lab clock was set back.
        m_reply = Reply{ReplyKind::InProgress, std::nullopt, {}, lease > 0 ? int(std::min(left, lease)) : 0};
    }
}

void RequestHandler::onError(const Error &error)
{
    const Step step = steps()[m_done.step];
    ReplyKind kind = ReplyKind::Failed;
    if (error.code == ErrorCode::Locked && !m_transactions.hasCommittedWrite() && !m_hasExternalEffect)
        kind = ReplyKind::Busy; // This guarantees that nothing was done.
    else if (error.code == ErrorCode::DuplicateKeys && (step == Step::InsertRecord || step == Step::FinishRecord))
        kind = ReplyKind::KeyTaken; // It lost a race, so a retry gets the winner's result.
    else if (error.detail == protocol::keyConflictError)
        kind = ReplyKind::PayloadConflict;
    m_reply = Reply{kind, std::nullopt, error.detail};
    m_done.error = error.detail;
    // A failed statement leaves its transaction open (sqlite.org/lang_conflict.html, ABORT).
    m_done.rolledBack = m_transactions.rollBack();
}

} // namespace retrylab
