#include "model/state/labtables.h"

namespace retrylab {

namespace {

using Tally = RequestLedger::Tally;

/// Returns how many such rows the operation has now.
qint64 countRow(RequestLedger &ledger, const LabTables::Job &job, int by)
{
    return ledger.addJob(job.origin, job.row.hasKey(), by);
}

qint64 countRow(RequestLedger &ledger, const LabTables::Record &record, int by)
{
    if (!record.row.result)
        ledger.add(ownerOf(record.row), &Tally::inProgress, by);
    return ledger.add(ownerOf(record.row), &Tally::records, by);
}

void countRow(RequestLedger &ledger, const LabTables::Message &message, int by)
{
    if (!message.row.sentAt)
        ledger.add(message.origin, &Tally::unsent, by);
}

/// The row that a worker of this run has put in the place of a removed job.
std::optional<LabTables::Job> replacementOf(qint64 job, const SeenChanges &changes)
{
    const QList<JobRow> &added = changes.rows.jobsAdded;
    const auto row = std::ranges::find(added, job, &JobRow::id);
    if (row == added.end() || !row->hasKey())
        return std::nullopt;
    LabTables::Job replacement{*row, changes.jobOrigins.value(row - added.begin())};
    replacement.origin.payload = row->payload;
    return replacement.origin.worker >= 0 && replacement.origin.hasKey() ? std::optional(replacement) : std::nullopt;
}

/// Whether a worker of this run has written each removed job and record again, as an UPDATE does.
bool onlyUpdatesRows(const SeenChanges &changes)
{
    const auto isUpdatedJob = [&changes](qint64 job) { return replacementOf(job, changes).has_value(); };
    const auto isUpdatedRecord = [&changes](qint64 rowid) {
        const QList<RecordRow> &added = changes.rows.recordsAdded;
        const auto row = std::ranges::find(added, rowid, &RecordRow::rowid);
        return row != added.end() && changes.recordOrigins.value(row - added.begin()).worker >= 0;
    };
    return std::ranges::all_of(changes.rows.jobsRemoved, isUpdatedJob) &&
           std::ranges::all_of(changes.rows.recordsRemoved, isUpdatedRecord);
}

} // namespace

Origin ownerOf(const RecordRow &record)
{
    return {.scope = record.scope, .rid = record.rid.isNull() ? QStringLiteral("") : record.rid, .payload = record.payload};
}

struct LabTables::Update
{
    const SeenChanges &changes;
    const Experiment &experiment;
    RequestLedger &ledger;
    bool isAfterCut;
    bool isOwnDeletion; ///< The lab has deleted records, by hand or because they expired.
};

void LabTables::apply(const Event &event, int time, const Experiment &experiment, RequestLedger &ledger, LostRows &lost)
{
    m_time = time;
    const bool isStart = event.kind == EventKind::RunStarted;
    if (event.error) {
        const bool isUnreadable = event.error->code == ErrorCode::Corrupt || event.error->code == ErrorCode::NotADatabase;
        if (isStart || (event.kind == EventKind::Failed && !m_isOpen && isUnreadable))
            m_damage = {true, true};
    }
    m_isOpen |= isStart;
    if (event.changes) {
        const TableChanges &rows = event.changes->rows;
        if (event.cut && !rows.damage.any()) {
            m_jobs.reportLost(rows.jobsRemoved, lost);
            m_records.reportLost(rows.recordsRemoved, lost);
            m_outbox.reportLost(rows.outboxRemoved, lost);
        }
        lost.onRowsAdded(*event.changes);
        m_wasChangedByOtherProgram |= event.kind == EventKind::FileChanged && !rows.isEmpty();
        applyChanges({*event.changes, experiment, ledger, event.cut.has_value(),
                      event.kind == EventKind::RecordsDeleted || event.kind == EventKind::RecordsPurged});
    }
    for (qsizetype i = 0; isStart && i < jobs().size(); ++i) {
        if (const Job &job = jobs()[i]; !job.origin.hasKey() && job.row.hasKey())
            assignJob(i, {job.row.scope, job.row.rid}, job.row.payload, 0, ledger);
    }
    if (event.kind != EventKind::FileChanged)
        m_ownCounts = m_counts;
}

void LabTables::applyChanges(const Update &update)
{
    const TableChanges &rows = update.changes.rows;
    const bool hadAllJobs = hasAllJobs(), hadAllRecords = hasAllRecords();
    const bool removes = !rows.jobsRemoved.isEmpty() || !rows.recordsRemoved.isEmpty();
    // Some designs update a row for each request, so linking all records again would take quadratic time.
    const bool keepsLinks = hadAllJobs && m_missingJobs.isEmpty() && !m_wasChangedByOtherProgram && !update.isAfterCut &&
                            onlyUpdatesRows(update.changes);
    const QList<qint64> undoneJobs = removeJobs(update);
    const QList<Origin> removedRecords = removeRecords(update);
    const bool hasFoundMissingJob = addJobs(update);
    undoValues(undoneJobs, update.ledger);
    addRecords(update, (removes && !keepsLinks) || hasFoundMissingJob);
    for (const Origin &owner : removedRecords) {
        if (update.ledger.tally(owner).records <= 0) // Otherwise the record was only updated.
            noteMissingRecord(owner, update);
    }
    updateOutbox(update);
    m_counts = rows.counts;
    m_damage = rows.damage;
    if ((hasAllJobs() && !hadAllJobs) || (hasAllRecords() && !hadAllRecords))
        recount(update.ledger);
    if (removes || hasAllJobs() != hadAllJobs || hasAllRecords() != hadAllRecords)
        m_lastChangeToOldRows = m_time;
    if (!rows.isEmpty() && m_time > 1)
        m_lastChange = m_time;
}

/// Returns the IDs of the jobs whose latest write a power cut has undone.
QList<qint64> LabTables::removeJobs(const Update &update)
{
    QList<qint64> undone;
    const TableChanges &rows = update.changes.rows;
    RequestLedger &ledger = update.ledger;
    if (std::ranges::any_of(rows.jobsRemoved, [&update](qint64 job) { return !replacementOf(job, update.changes); }))
        noteOtherProgram(update); // No design deletes a job.
    m_jobs.remove(rows.jobsRemoved, [&](const Job &job) {
        const auto replacement = replacementOf(job.row.id, update.changes);
        if (replacement && !(update.isAfterCut && m_values.contains(replacement->row)))
            m_values.replace(job, replacement->origin, ledger);
        else if (update.isAfterCut)
            undone.append(job.row.id);
        else
            ledger.flag(job.origin, &Tally::deletedByOthers);
        countRow(ledger, job, -1);
    });
    // A dropped row is still in the file, so it still counts for a request of this run.
    m_jobs.remove(rows.jobsDropped, [&ledger](const Job &job) {
        if (!ledger.tally(job.origin).isSent())
            countRow(ledger, job, -1);
    });
    return undone;
}

void LabTables::undoValues(const QList<qint64> &ids, RequestLedger &ledger)
{
    for (const qint64 id : ids) {
        const qsizetype restored = m_jobs.indexOf(id);
        m_values.rollBack(id, restored < 0 ? std::nullopt : std::optional(jobs()[restored].row), ledger);
    }
}

/// Returns the owners of the removed records, unless the lab has deleted them.
QList<Origin> LabTables::removeRecords(const Update &update)
{
    QList<Origin> unexplained;
    m_records.remove(update.changes.rows.recordsRemoved, [&](const Record &record) {
        countRow(update.ledger, record, -1);
        if (update.isOwnDeletion)
            noteDeletedRecord(ownerOf(record.row), update.ledger);
        else
            unexplained.append(ownerOf(record.row));
    });
    m_records.remove(update.changes.rows.recordsDropped, [&update](const Record &record) {
        if (!update.ledger.tally(ownerOf(record.row)).isSent())
            countRow(update.ledger, record, -1);
    });
    return unexplained;
}

/// Returns whether an existing record refers to a new job of unknown origin.
bool LabTables::addJobs(const Update &update)
{
    bool hasFoundMissingJob = false;
    const auto onAdd = [&](Job &job) {
        if (job.origin.hasKey()) {
            const auto [payload, item] = update.experiment.designOfTry(job.origin.tryNo).payloadAndItemOf(job.row.payload);
            job.origin.payload = payload;
            job.origin.item = job.origin.worker < 0 ? item : job.origin.item;
        }
        if (countRow(update.ledger, job, 1) > 1)
            m_lastChangeToOldRows = m_time;
        if (m_missingJobs.remove(job.row.id)) {
            m_lastChangeToOldRows = m_time;
            hasFoundMissingJob |= !job.origin.hasKey();
        }
        if (job.isFromOtherProgram())
            noteOtherProgram(update);
    };
    if (m_jobs.add(update.changes.rows.jobsAdded, update.changes.jobOrigins, m_time, onAdd))
        m_lastChangeToOldRows = m_time;
    return hasFoundMissingJob;
}

void LabTables::addRecords(const Update &update, bool relinksAll)
{
    const auto onAdd = [&](Record &record) {
        record.origin.payload = record.row.payload;
        if (countRow(update.ledger, record, 1) > 1)
            m_lastChangeToOldRows = m_time;
        if (record.isFromOtherProgram() && !update.isOwnDeletion)
            noteOtherProgram(update);
        if (!relinksAll)
            linkToJobs(record, update);
    };
    if (m_records.add(update.changes.rows.recordsAdded, update.changes.recordOrigins, m_time, onAdd))
        m_lastChangeToOldRows = m_time;
    if (relinksAll) {
        m_missingJobs.clear();
        for (const Record &record : records())
            linkToJobs(record, update);
    }
}

void LabTables::updateOutbox(const Update &update)
{
    const TableChanges &rows = update.changes.rows;
    m_outbox.remove(rows.outboxRemoved, [&update](const Message &message) { countRow(update.ledger, message, -1); });
    m_outbox.remove(rows.outboxDropped, [](const Message &) {});
    m_outbox.add(rows.outboxAdded, update.changes.outboxOrigins, m_time, [&update](Message &message) {
        message.origin.payload = message.row.text;
        countRow(update.ledger, message, 1);
    });
}

/// The job that a record refers to belongs to the record's request. A job of known origin keeps it, unless another program has
/// replaced its record.
void LabTables::linkToJobs(const Record &record, const Update &update)
{
    if (!record.row.result)
        return;
    const qsizetype first = m_jobs.indexOf(*record.row.result);
    if (first < 0) {
        m_missingJobs.insert(*record.row.result);
        return;
    }
    const Origin named = ownerOf(record.row);
    const RequestKey key{named.scope, named.rid};
    if (const Origin &owner = jobs()[first].origin; owner.hasKey()) {
        if (update.ledger.operationOf(owner) == update.ledger.operationOf(named) || !record.isFromOtherProgram() ||
            update.ledger.tally(owner).records > 0)
            return;
        countRow(update.ledger, jobs()[first], -1);
        m_jobs[first].origin = {};
        m_jobs[first].seenAt = m_time;
    }
    assignJob(first, key, record.row.payload, 0, update.ledger);
    for (int item = 1; item < update.ledger.itemsPerRequest(); ++item) { // The other items follow the first.
        const QString payload = update.experiment.design.jobPayload(record.row.payload, item);
        const auto job = std::find_if(jobs().begin() + first + 1, jobs().end(),
                                      [&payload](const Job &one) { return !one.origin.hasKey() && one.row.payload == payload; });
        if (job != jobs().end())
            assignJob(job - jobs().begin(), key, record.row.payload, item, update.ledger);
    }
}

void LabTables::assignJob(qsizetype index, const RequestKey &key, const QString &payload, int item, RequestLedger &ledger)
{
    m_jobs[index].attributeTo(key, payload);
    m_jobs[index].origin.item = item;
    if (countRow(ledger, jobs()[index], 1) > 1)
        m_lastChangeToOldRows = m_time;
}

void LabTables::noteMissingRecord(const Origin &owner, const Update &update)
{
    if (update.isAfterCut)
        return;
    noteOtherProgram(update);
    if (update.experiment.isTraffic()) // An operator's DELETE does not undo the work.
        noteDeletedRecord(owner, update.ledger);
    else
        update.ledger.flag(owner, &Tally::deletedByOthers);
}

void LabTables::noteDeletedRecord(const Origin &owner, RequestLedger &ledger)
{
    m_deletedRecords += ledger.flag(owner, &Tally::recordDeleted) ? 1 : 0;
}

/// A change that no worker made is another program's, unless a power cut explains it.
void LabTables::noteOtherProgram(const Update &update)
{
    m_wasChangedByOtherProgram |= !update.isAfterCut;
}

/// Dropped rows may have been deleted unnoticed. Once a table is fully loaded again, its counts can be corrected.
void LabTables::recount(RequestLedger &ledger) const
{
    if (hasAllJobs()) {
        ledger.clearJobs();
        for (const Job &job : jobs())
            ledger.recountJob(job.origin, job.row.hasKey(), 1);
    }
    if (hasAllRecords()) {
        ledger.clearRecords();
        for (const Record &record : records())
            countRow(ledger, record, 1);
    }
}

void LabTables::attributeJob(qint64 id, const RequestKey &key, const Design &design, RequestLedger &ledger)
{
    if (const qsizetype index = m_jobs.indexOf(id); index >= 0 && !jobs()[index].origin.hasKey())
        assignJob(index, key, design.payloadAndItemOf(jobs()[index].row.payload).first, 0, ledger);
}

LabTables::RequestsByEmail LabTables::requestsByEmail() const
{
    RequestsByEmail requests;
    QSet<RequestKey> listed;
    const auto list = [&](const RequestKey &key, const QString &payload) {
        if (!listed.contains(key))
            requests[{key.first, payload}].append(key);
        listed.insert(key);
    };
    for (const Record &record : records())
        list({record.row.scope, record.row.rid}, record.row.payload);
    for (const Job &job : jobs()) {
        if (job.origin.hasKey())
            list({job.origin.scope, job.origin.rid}, job.origin.payload.value_or(job.row.payload));
    }
    return requests;
}

void LabTables::attributeUnsent(RequestsByEmail requests, RequestLedger &ledger)
{
    for (qsizetype i = 0; i < outbox().size(); ++i) {
        Message &message = m_outbox[i];
        QList<RequestKey> &keys = requests[{message.row.recipient, message.row.text}];
        if (!keys.isEmpty() && !message.row.sentAt && !message.origin.hasKey()) {
            message.attributeTo(keys.takeFirst(), message.row.text);
            countRow(ledger, message, 1);
        }
    }
}

const LabTables::Record *LabTables::recordOf(const Request &request) const
{
    const auto record = std::ranges::find_if(
        records(), [&request](const Record &one) { return one.row.scope == request.scope && one.row.rid == request.rid; });
    return record == records().end() ? nullptr : &*record;
}

QList<OutboxRow> LabTables::unsent() const
{
    QList<OutboxRow> rows;
    for (const Message &message : outbox()) {
        if (!message.row.sentAt)
            rows.append(message.row);
    }
    return rows;
}

} // namespace retrylab
