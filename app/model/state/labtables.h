#pragma once

#include "model/state/valuehistory.h"

#include <QSet>

namespace retrylab {

/// The committed rows of the lab file. It attributes them to requests and counts them in a ledger.
/// Only the last rows of a large table are loaded; see Observer.
class LabTables
{
public:
    using Job = SeenRow<JobRow>;
    using Record = SeenRow<RecordRow>;
    using Message = SeenRow<OutboxRow>;
    /// Requests by their scope and payload, which are the recipient and text of their emails.
    using RequestsByEmail = QHash<std::pair<QString, QString>, QList<RequestKey>>;

    /// `time` is the event count, including this event.
    void apply(const Event &event, int time, const Experiment &experiment, RequestLedger &ledger, LostRows &lost);

    /// These three serve to attribute the rows of earlier runs, which have no recorded origin.
    void attributeJob(qint64 id, const RequestKey &key, const Design &design, RequestLedger &ledger);
    RequestsByEmail requestsByEmail() const;
    void attributeUnsent(RequestsByEmail requests, RequestLedger &ledger);

    const QList<Job> &jobs() const { return m_jobs.rows(); }
    const QList<Record> &records() const { return m_records.rows(); }
    const QList<Message> &outbox() const { return m_outbox.rows(); }
    bool hasJob(qint64 id) const { return m_jobs.indexOf(id) >= 0; }
    /// The first record with exactly this key, or null.
    const Record *recordOf(const Request &request) const;
    /// The messages that are not marked as sent, oldest first.
    QList<OutboxRow> unsent() const;
    /// Includes the rows that are not loaded.
    const Counts &counts() const { return m_counts; }
    /// The same without another program's changes after the run.
    const Counts &ownCounts() const { return m_ownCounts; }
    const Damage &damage() const { return m_damage; }
    bool wasChangedByOtherProgram() const { return m_wasChangedByOtherProgram; }
    /// How many records of this run's requests were deleted or have expired.
    int deletedRecords() const { return m_deletedRecords; }
    /// When a row was last added or removed; 0 if never since the start.
    int lastChange() const { return m_lastChange; }
    /// When an existing row was last affected: it was moved, removed or duplicated, or its job appeared.
    int lastChangeToOldRows() const { return m_lastChangeToOldRows; }

private:
    struct Update;

    void applyChanges(const Update &update);
    QList<qint64> removeJobs(const Update &update);
    void undoValues(const QList<qint64> &ids, RequestLedger &ledger);
    QList<Origin> removeRecords(const Update &update);
    bool addJobs(const Update &update);
    void addRecords(const Update &update, bool relinksAll);
    void updateOutbox(const Update &update);
    void linkToJobs(const Record &record, const Update &update);
    void assignJob(qsizetype index, const RequestKey &key, const QString &payload, int item, RequestLedger &ledger);
    void noteMissingRecord(const Origin &owner, const Update &update);
    void noteDeletedRecord(const Origin &owner, RequestLedger &ledger);
    void noteOtherProgram(const Update &update);
    void recount(RequestLedger &ledger) const;
    bool hasAllJobs() const { return m_counts.jobs == jobs().size(); }
    bool hasAllRecords() const { return m_counts.records == records().size(); }

    TrackedTable<JobRow> m_jobs;
    TrackedTable<RecordRow> m_records;
    TrackedTable<OutboxRow> m_outbox;
    ValueHistory m_values;
    QSet<qint64> m_missingJobs; ///< Job IDs that occur only in records.
    Counts m_counts, m_ownCounts;
    Damage m_damage;
    int m_time = 0;
    int m_lastChange = 0;
    int m_lastChangeToOldRows = 0;
    int m_deletedRecords = 0;
    bool m_isOpen = false;
    bool m_wasChangedByOtherProgram = false;
};

/// The operation that a record names. That is not always the one whose attempt wrote it last.
Origin ownerOf(const RecordRow &record);

} // namespace retrylab
