#pragma once

#include "support/harm/harmledger.h"
#include "support/harm/harmoracle.h"

#include <QJsonDocument>

// A part of the harm oracle: which operations there were, and what each has and was told.
namespace retrylab::harmoracle {

struct OperationFacts
{
    ExpectedOperation counts; ///< Without the jobs and the judgement.
    bool hasFirstAttempt = false;
    bool wasWrittenByRetry = false;
    bool wasRecordDeleted = false;
    bool wasRefusedAsTooOld = false;
    bool wasRefusedForReuse = false; ///< It was told PAYLOAD_CONFLICT under a key that another operation had sent.
};

struct Facts
{
    QList<OperationFacts> operations;
    QList<Write> jobWrites; ///< In the order of their commits, without those that a power cut undid.
    QString skipReason;
};

inline bool isEqualPayload(const QString &one, const QString &other)
{
    if (one == other)
        return true;
    const QJsonDocument json = QJsonDocument::fromJson(one.toUtf8());
    return !json.isNull() && json == QJsonDocument::fromJson(other.toUtf8());
}

template<typename Row>
void applyChanges(QMap<qint64, Row> &rows, const QList<qint64> &removed, const QList<Row> &added)
{
    for (const qint64 id : removed)
        rows.remove(id);
    for (const Row &row : added)
        rows.insert(keyOf(row), row);
}

/// Takes the events in order, and then the rows of the final files.
class EventReader
{
public:
    explicit EventReader(const Experiment &experiment) : m_experiment(experiment) {}

    void read(const Event &event)
    {
        switch (event.kind) {
        case EventKind::RequestSent: onSent(event); break;
        case EventKind::RequestReceived: m_handlings[event.worker] = {*event.request, operationOf(*event.request)}; break;
        case EventKind::FileOpReached: onInsideStep(event); break;
        case EventKind::StepDone: onStepDone(event); break;
        case EventKind::CallAnswered: onCallAnswered(event); break;
        case EventKind::Replied: onReplied(event); break;
        case EventKind::ServiceEnded: m_cache.clear(); break;
        case EventKind::RecordsDeleted: deleteCacheEntries(); break;
        case EventKind::RecordsPurged:
            if (event.outside)
                deleteCacheEntries();
            break;
        case EventKind::FileChanged: m_facts.skipReason = "another program changed the lab file"; break;
        case EventKind::WorkerEnded: m_facts.skipReason = "a worker ended without reporting its last step"; break;
        default: break;
        }
        if (event.changes)
            onRows(event);
    }

    Facts finish(const Tables &lab, const OutsideTables &outside)
    {
        m_jobs.finish(lab.jobs);
        m_outbox.finish(lab.outbox);
        m_facts.jobWrites = m_jobs.committed();
        for (const RecordRow &record : lab.records) {
            ExpectedOperation &owner = factsOf(operationOf(record)).counts;
            ++owner.records;
            owner.inProgress += !record.result;
        }
        for (const OutboxRow &message : lab.outbox) {
            ExpectedOperation &owner = factsOf(m_outbox.ownerOf(message.id)).counts;
            ++(message.sentAt ? owner.markedSent : owner.unsent);
        }
        for (const NumberRow &entry : outside.numbers)
            ++factsOf(m_cache.value(entry.key, -1)).counts.cacheEntries;
        for (const MailRow &mail : outside.mails)
            ++factsOf(m_mails.ownersOf(mail.id).value(0, -1)).counts.emails;
        for (const ChargeRow &charge : outside.charges) {
            const QList<int> owners = m_charges.ownersOf(charge.id);
            const auto unpaid = std::ranges::find_if(owners, [this](int one) { return factsOf(one).counts.charges == 0; });
            ExpectedOperation &owner = factsOf(unpaid != owners.end() ? *unpaid : owners.value(0, -1)).counts;
            ++(charge.refunded ? owner.refunds : owner.charges);
        }
        for (const Ledger *ledger : {&m_outbox, &m_jobs}) {
            if (!ledger->problem().isEmpty())
                m_facts.skipReason = ledger->problem();
        }
        return m_facts;
    }

private:
    struct Sent
    {
        Request request;
        int operation = -1;
        int client = -1;
    };
    /// What a worker is doing.
    struct Handling
    {
        Request request;
        int operation = -1; ///< For a relay, the owner of the message that it picked.
        bool isInTransaction = false;
        bool endsWithAgeCheck = false;
    };

    OperationFacts &factsOf(int operation)
    {
        if (operation >= 0)
            return m_facts.operations[operation];
        m_facts.skipReason = "a row that belongs to no operation";
        return m_nobody;
    }

    int operationOf(const Request &request) const
    {
        const auto same = std::ranges::find_if(m_sent, [&request](const Sent &sent) {
            return sent.request.hasSameKey(request) && isEqualPayload(sent.request.payload, request.payload);
        });
        return same == m_sent.end() ? -1 : same->operation;
    }
    int operationOf(const RecordRow &record) const { return operationOf(Request{record.scope, record.rid, record.payload}); }

    /// The operation that a retry with a changed ID belongs to, or -1.
    int retriedOperation(const Event &event) const
    {
        const Request &request = *event.request;
        const int client = event.client;
        const bool isValue = m_experiment.design.steps.contains(Step::SetValue) ||
                             m_experiment.designOfTry(2).steps.contains(Step::SetValue);
        if (event.wish && !isValue && event.wish->scope == request.scope &&
            isEqualPayload(event.wish->payload, request.payload) && operationOf(*event.wish) >= 0)
            return operationOf(*event.wish);
        for (auto sent = m_sent.crbegin(); sent != m_sent.crend(); ++sent) {
            if (sent->client != client)
                continue;
            if (sent->request.scope == request.scope && isEqualPayload(sent->request.payload, request.payload))
                return sent->operation;
            if (isValue)
                break;
        }
        return -1;
    }

    void onSent(const Event &event)
    {
        const Request &request = *event.request;
        int operation = operationOf(request);
        if (operation < 0 && event.tryNo > 1)
            operation = retriedOperation(event);
        if (operation < 0) {
            operation = int(m_facts.operations.size());
            m_facts.operations.emplace_back().counts.request = request;
        }
        m_facts.operations[operation].hasFirstAttempt |= event.tryNo == 1;
        m_sent << Sent{request, operation, event.client};
    }

    /// What this step of a worker writes to jobs or the outbox, if it succeeds.
    Write writeOf(const Event &event, qint64 id)
    {
        const Design &design = m_experiment.designOfTry(event.tryNo);
        const Step step = design.steps[event.step];
        const Handling &handling = m_handlings[event.worker];
        const auto &[scope, rid, payload] = handling.request;
        const int item = design.itemOf(event.step);
        const Content content = step == Step::InsertOutbox ? Content{payload, scope}
                                : usesJobKey(step)         ? Content{payload, scope, rid}
                                                           : Content{design.jobPayload(payload, item)};
        return {handling.operation, event.worker, handling.request.reference(), item, step == Step::SetValue, id, content};
    }

    void onInsideStep(const Event &event)
    {
        if (event.relay)
            return;
        const Step step = m_experiment.designOfTry(event.tryNo).steps[event.step];
        if (step != Step::Commit && m_handlings[event.worker].isInTransaction)
            return;
        const std::optional<Write> write = writeOf(event, 0);
        m_jobs.beginCommit(event.worker, storesJob(step) ? write : std::nullopt);
        m_outbox.beginCommit(event.worker, step == Step::InsertOutbox ? write : std::nullopt);
    }

    void onStepDone(const Event &event)
    {
        const protocol::StepDone &done = *event.facts;
        Handling &handling = m_handlings[event.worker];
        if (event.relay) {
            if (done.message && done.found)
                handling.operation = m_outbox.ownerOf(*done.message);
            return;
        }
        if (done.job)
            m_jobs.write(writeOf(event, *done.job));
        if (done.message)
            m_outbox.write(writeOf(event, *done.message));
        handling.isInTransaction = done.inTransaction;
        if (!done.inTransaction) {
            for (Ledger *ledger : {&m_jobs, &m_outbox})
                ledger->endTransaction(event.worker, !done.rolledBack && done.error.isEmpty());
        }
        const Step step = m_experiment.designOfTry(event.tryNo).steps[event.step];
        const bool hasWritten = done.job || done.record || done.message || (done.called && isWrite(step));
        if (event.tryNo > 1 && hasWritten && done.error.isEmpty())
            factsOf(handling.operation).wasWrittenByRetry = true;
        if (step == Step::Reply && handling.endsWithAgeCheck)
            m_repliesAfterAgeCheck << QList<int>{event.worker, event.client, event.tryNo, handling.operation};
        if (step != Step::Commit)
            handling.endsWithAgeCheck = step == Step::CheckAge;
    }

    /// The operations with a record under this key, oldest first.
    QList<int> recordedOperations(const QString &key) const
    {
        QList<int> owners;
        for (const RecordRow &record : m_seenRecords) {
            if (Request{record.scope, record.rid, {}}.reference() == key)
                owners << operationOf(record);
        }
        if (owners.isEmpty() && m_cache.contains(key))
            owners << m_cache[key];
        for (const JobRow &job : m_seenJobs) {
            if (owners.isEmpty() && job.hasKey() && Request{job.scope, job.rid, {}}.reference() == key)
                owners << m_jobs.ownerOf(job.id);
        }
        return owners;
    }

    void onCallAnswered(const Event &event)
    {
        using Kind = protocol::Call::Kind;
        const protocol::Call &call = *event.call;
        const protocol::CallAnswer &answer = *event.callAnswer;
        const int caller = m_handlings.value(event.worker).operation;
        if (call.kind == Kind::Mail)
            m_mails.note(answer, {caller});
        else if (call.kind == Kind::Charge)
            m_charges.note(answer, event.worker < 0 ? recordedOperations(call.text) : QList<int>{caller});
        else if (call.kind == Kind::Keep && answer.error.isEmpty() && !answer.known)
            m_cache[call.number] = caller;
    }

    void onReplied(const Event &event)
    {
        if (event.lost || event.relay)
            return;
        const Request &request = *event.request;
        const ReplyKind kind = event.reply->kind;
        const int operation = operationOf(request);
        OperationFacts &facts = factsOf(operation);
        facts.counts.replies << kind;
        if (kind == ReplyKind::Expired && m_repliesAfterAgeCheck.contains({event.worker, event.client, event.tryNo, operation}))
            facts.wasRefusedAsTooOld = true;
        const auto sharesKey = [&](const Sent &sent) { return sent.operation != operation && sent.request.hasSameKey(request); };
        if (kind == ReplyKind::PayloadConflict && std::ranges::any_of(m_sent, sharesKey))
            facts.wasRefusedForReuse = true;
    }

    void deleteCacheEntries()
    {
        for (const int owner : std::exchange(m_cache, {}))
            factsOf(owner).wasRecordDeleted = true;
    }

    void onRows(const Event &event)
    {
        const TableChanges &rows = event.changes->rows;
        if (event.kind == EventKind::RecordsDeleted || event.kind == EventKind::RecordsPurged) {
            for (const qint64 rowid : rows.recordsRemoved) {
                if (std::ranges::find(rows.recordsAdded, rowid, &RecordRow::rowid) == rows.recordsAdded.end())
                    factsOf(operationOf(m_seenRecords.value(rowid))).wasRecordDeleted = true;
            }
        }
        applyChanges(m_seenJobs, rows.jobsRemoved, rows.jobsAdded);
        applyChanges(m_seenRecords, rows.recordsRemoved, rows.recordsAdded);
        applyChanges(m_seenOutbox, rows.outboxRemoved, rows.outboxAdded);
        m_jobs.look(m_seenJobs, event.cut.has_value());
        m_outbox.look(m_seenOutbox, event.cut.has_value());
    }

    const Experiment &m_experiment;
    Facts m_facts;
    OperationFacts m_nobody;
    QList<Sent> m_sent;
    QMap<int, Handling> m_handlings;         ///< By worker.
    QSet<QList<int>> m_repliesAfterAgeCheck; ///< Worker, client, attempt and operation.
    Ledger m_jobs, m_outbox;
    ServiceRows m_mails, m_charges;
    QMap<QString, int> m_cache; ///< The owner of each key.
    QMap<qint64, JobRow> m_seenJobs;
    QMap<qint64, RecordRow> m_seenRecords;
    QMap<qint64, OutboxRow> m_seenOutbox;
};

} // namespace retrylab::harmoracle
