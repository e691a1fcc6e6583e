#pragma once

#include "simulation/worker/jobstore.h"
#include "simulation/worker/recordstore.h"
#include "simulation/worker/transactions.h"
#include "storage/labfile/rows.h"

#include <QHash>

#include <functional>

namespace retrylab {

/// Executes the steps of one attempt at a request, or of one pass of the relay. The design one-commit calls:
///
///     Transactions::beginImmediate()
///     lookUp()        A record means REPLAY or PAYLOAD_CONFLICT, and the next two steps are skipped.
///     insertJob()
///     insertRecord()
///     Transactions::commit()
///     reply()
///
/// If a step fails, onError() rolls the transaction back.
class RequestHandler
{
public:
    /// The results that a process keeps in memory, by scope and request ID.
    using Memory = QHash<std::pair<QString, QString>, JobStore::Job>;
    using CallService = std::function<protocol::CallAnswer(const protocol::Call &)>;

    /// The references must outlive it.
    RequestHandler(const protocol::Handle &command, WorkerDatabase &database, Memory &memory, CallService callService);

    const QList<Step> &steps() const { return m_command.relay ? m_command.design.relay : m_command.design.steps; }
    /// Once the reply is known, only the COMMIT of an open transaction and the reply step still run.
    bool skips(Step step) const;
    /// Executes the step with this index. After an error, no other step may follow.
    protocol::StepDone perform(int index);
    /// Reports that the step could not begin.
    protocol::StepDone abort(int index, const Error &error);
    Reply reply() const;
    void setClock(qint64 labSeconds) { m_now = labSeconds; }

private:
    Result<> execute(Step step);

    Result<> lookUp();
    Result<> insertJob();
    Result<> insertRecord();
    Result<> reserveRecord();
    Result<> finishRecord();
    Result<> insertKeyedJob();
    Result<> checkVersion();
    Result<> checkAge();
    Result<> lookUpMemory();
    Result<> remember();
    Result<> lookUpCache();
    Result<> insertOutbox();
    Result<> pickMessage();
    Result<> markSent();

    Result<> call(protocol::Call::Kind kind, const QString &key, const QString &recipient, const QString &text);
    Result<> reportJob(const JobStore::Written &job);
    void onCompleted(const QString &payload, qint64 result);
    void onInProgress(const RecordStore::Record &record);
    void onError(const Error &error);

    const protocol::Handle &m_command;
    const Request &m_request;
    WorkerDatabase &m_database;
    Memory &m_memory;
    CallService m_callService;
    Transactions m_transactions;
    RecordStore m_records;
    JobStore m_jobs;
    qint64 m_now;
    protocol::StepDone m_done;    ///< The report of the current step.
    std::optional<Reply> m_reply; ///< Set when a step ends the attempt early.
    OutboxRow m_message;          ///< The message that the relay has picked.
    bool m_isResuming = false;    ///< It continues from an earlier attempt's record and job.
    bool m_hasExternalEffect = false;
};

} // namespace retrylab
