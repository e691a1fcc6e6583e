#include "model/state/labtables.h"

namespace retrylab {

namespace {

using Tally = RequestLedger::Tally;

RequestKey storedKey(const LabTables::Record &record)
{
    return {record.row.scope, record.row.rid};
}

/// Returns how many such rows the request has now.
qint64 countRow(RequestLedger &ledger, const LabTables::Job &job, int by)
{
    qint64 copies = 0;
    if (const auto key = job.request())
        ledger.update(*key, [&](Tally &tally) { copies = tally.jobs.add(job.origin.item, by); });
    return copies;
}

qint64 countRow(RequestLedger &ledger, const LabTables::Record &record, int by)
{
    qint64 copies = 0;
    ledger.update(storedKey(record), [&](Tally &tally) {
        copies = tally.records += by;
        tally.inProgress += record.row.result ? 0 : by;
    });
    return copies;
}

void countRow(RequestLedger &ledger, const LabTables::Message &message, int by)
{
    if (!message.row.sentAt)
        ledger.add(message.origin, &Tally::unsent, by);
}

/// The request of this run whose value has replaced a removed job.
std::optional<RequestKey> replacerOf(qint64 job, const SeenChanges &changes)
{
    const QList<JobRow> &added = changes.rows.jobsAdded;
    const auto row = std::ranges::find(added, job, &JobRow::id);
    if (row == added.end() || !row->hasKey())
        return std::nullopt;
    const LabTables::Job replacement{*row, changes.jobOrigins.value(row - added.begin())};
    return replacement.origin.worker >= 0 ? replacement.request() : std::nullopt;
}

} // namespace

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
            assignJob(i, {job.row.scope, job.row.rid}, 0, ledger);
    }
    if (event.kind != EventKind::FileChanged)
        m_ownCounts = m_counts;
}

void LabTables::applyChanges(const Update &update)
{
    const TableChanges &rows = update.changes.rows;
    const bool hadAllJobs = hasAllJobs(), hadAllRecords = hasAllRecords();
    const bool removes = !rows.jobsRemoved.isEmpty() || !rows.recordsRemoved.isEmpty();
    removeJobs(update);
    const QList<RequestKey> removedRecords = removeRecords(update);
    const bool hasFoundMissingJob = addJobs(update);
    addRecords(update, removes || hasFoundMissingJob);
    for (const RequestKey &key : removedRecords) {
        if (update.ledger.tally(key).records <= 0) // Otherwise the record was only updated.
            noteMissingRecord(key, update);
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

void LabTables::removeJobs(const Update &update)
{
    const TableChanges &rows = update.changes.rows;
    RequestLedger &ledger = update.ledger;
    if (std::ranges::any_of(rows.jobsRemoved, [&update](qint64 job) { return !replacerOf(job, update.changes); }))
        noteOtherProgram(update); // No design deletes a job.
    m_jobs.remove(rows.jobsRemoved, [&](const Job &job) {
        const auto key = job.request();
        if (!key)
            return;
        countRow(ledger, job, -1);
        if (const auto replacer = replacerOf(job.row.id, update.changes))
            ledger.replaceValue(*key, *replacer);
        else if (!update.isAfterCut)
            ledger.flag(*key, &Tally::deletedByOthers);
    });
    // A dropped row is still in the file, so it still counts for a request of this run.
    m_jobs.remove(rows.jobsDropped, [&ledger](const Job &job) {
        if (const auto key = job.request(); key && !ledger.tally(*key).isSent())
            countRow(ledger, job, -1);
    });
}

/// Returns the keys of the removed records, unless the lab has deleted them.
QList<RequestKey> LabTables::removeRecords(const Update &update)
{
    QList<RequestKey> unexplained;
    m_records.remove(update.changes.rows.recordsRemoved, [&](const Record &record) {
        countRow(update.ledger, record, -1);
        if (update.isOwnDeletion)
            noteDeletedRecord(storedKey(record), update.ledger);
        else
            unexplained.append(storedKey(record));
    });
    m_records.remove(update.changes.rows.recordsDropped, [&update](const Record &record) {
        if (!update.ledger.tally(storedKey(record)).isSent())
            countRow(update.ledger, record, -1);
    });
    return unexplained;
}

/// Returns whether an existing record refers to a new job of unknown origin.
bool LabTables::addJobs(const Update &update)
{
    bool hasFoundMissingJob = false;
    const auto onAdd = [&](const Job &job) {
        if (const auto key = job.request()) {
            update.ledger.update(*key, [&](Tally &tally) {
                tally.value = Tally::Value::Current;
                if (tally.jobs.add(job.origin.item, 1) > 1)
                    m_lastChangeToOldRows = m_time;
            });
        }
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
    const auto onAdd = [&](const Record &record) {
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
    m_outbox.add(rows.outboxAdded, update.changes.outboxOrigins, m_time,
                 [&update](const Message &message) { countRow(update.ledger, message, 1); });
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
    const RequestKey key = storedKey(record);
    if (const auto owner = jobs()[first].request()) {
        if (*owner == key || !record.isFromOtherProgram() || update.ledger.tally(*owner).records > 0)
            return;
        countRow(update.ledger, jobs()[first], -1);
        m_jobs[first].origin = {};
        m_jobs[first].seenAt = m_time;
    }
    assignJob(first, key, 0, update.ledger);
    for (int item = 1; item < update.ledger.itemsPerRequest(); ++item) { // The other items follow the first.
        const QString payload = update.experiment.design.jobPayload(record.row.payload, item);
        const auto job = std::find_if(jobs().begin() + first + 1, jobs().end(),
                                      [&payload](const Job &one) { return !one.origin.hasKey() && one.row.payload == payload; });
        if (job != jobs().end())
            assignJob(job - jobs().begin(), key, item, update.ledger);
    }
}

void LabTables::assignJob(qsizetype index, const RequestKey &key, int item, RequestLedger &ledger)
{
    m_jobs[index].attributeTo(key);
    m_jobs[index].origin.item = item;
    ledger.update(key, [this, item](Tally &tally) {
        if (tally.jobs.add(item, 1) > 1)
            m_lastChangeToOldRows = m_time;
    });
}

void LabTables::noteMissingRecord(const RequestKey &key, const Update &update)
{
    if (update.isAfterCut)
        return;
    noteOtherProgram(update);
    if (update.experiment.isTraffic()) // An operator's DELETE does not undo the work.
        noteDeletedRecord(key, update.ledger);
    else
        update.ledger.flag(key, &Tally::deletedByOthers);
}

void LabTables::noteDeletedRecord(const RequestKey &key, RequestLedger &ledger)
{
    m_deletedRecords += ledger.flag(key, &Tally::recordDeleted) ? 1 : 0;
}

/// A change that no worker made is another program's, unless a power cut explains it.
void LabTables::noteOtherProgram(const Update &update)
{
    m_wasChangedByOtherProgram |= !update.isAfterCut;
}

/// Dropped rows may have been deleted unnoticed. Once a table is fully loaded again, its counts can be corrected.
void LabTables::recount(RequestLedger &ledger) const
{
    for (const RequestKey &key : ledger.keys()) {
        ledger.update(key, [this](Tally &tally) {
            if (hasAllJobs())
                tally.jobs = {};
            if (hasAllRecords())
                tally.records = tally.inProgress = 0;
        });
    }
    const auto count = [&ledger](const auto &entry) { countRow(ledger, entry, 1); };
    if (hasAllJobs())
        std::ranges::for_each(jobs(), count);
    if (hasAllRecords())
        std::ranges::for_each(records(), count);
}

void LabTables::attributeJob(qint64 id, const RequestKey &key, RequestLedger &ledger)
{
    if (const qsizetype index = m_jobs.indexOf(id); index >= 0 && !jobs()[index].origin.hasKey())
        assignJob(index, key, 0, ledger);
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
        list(storedKey(record), record.row.payload);
    for (const Job &job : jobs()) {
        if (const auto key = job.request())
            list(*key, job.row.payload);
    }
    return requests;
}

void LabTables::attributeUnsent(RequestsByEmail requests, RequestLedger &ledger)
{
    for (qsizetype i = 0; i < outbox().size(); ++i) {
        Message &message = m_outbox[i];
        QList<RequestKey> &keys = requests[{message.row.recipient, message.row.text}];
        if (!keys.isEmpty() && !message.row.sentAt && !message.origin.hasKey()) {
            message.attributeTo(keys.takeFirst());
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
