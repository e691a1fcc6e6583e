#pragma once

#include <QList>
#include <QString>

#include <optional>

namespace retrylab {

/// A row of jobs(id INTEGER PRIMARY KEY, payload), and where the jobs of a design carry it, with the key of their request: scope, rid.
struct JobRow
{
    qint64 id = 0;
    QString payload;
    QString scope = {}; ///< Null, as rid, if it carries none.
    QString rid = {};
    bool hasKey() const { return !rid.isNull(); }
    bool operator==(const JobRow &) const = default;
};

/// A row of requests(scope, rid, payload, result, stored_at); rowid is SQLite's own.
struct RecordRow
{
    qint64 rowid = 0;
    QString scope;
    QString rid;
    QString payload;
    std::optional<qint64> result; ///< The job's id; none: NULL, the request is in progress.
    qint64 storedAt = 0; ///< Seconds on the lab clock.
    bool operator==(const RecordRow &) const = default;
};

/// A row of outbox(id INTEGER PRIMARY KEY, recipient, text, sent_at).
struct OutboxRow
{
    qint64 id = 0; ///< The message's number.
    QString recipient;
    QString text;
    std::optional<qint64> sentAt; ///< Seconds on the lab clock; none: NULL, not marked as sent.
    bool operator==(const OutboxRow &) const = default;
};

/// What a table is sorted by, and what tells its rows apart.
inline qint64 keyOf(const JobRow &row) { return row.id; }
inline qint64 keyOf(const RecordRow &row) { return row.rowid; }
inline qint64 keyOf(const OutboxRow &row) { return row.id; }

/// Which tables tell a second row of the same request from the first.
struct TableKeys
{
    bool record = true; ///< requests has PRIMARY KEY(scope, rid).
    bool job = false;   ///< jobs has scope and rid, too, UNIQUE(scope, rid).
    constexpr TableKeys(bool ofRecord = true, bool ofJob = false) : record(ofRecord), job(ofJob) {}
};

struct Counts
{
    qint64 jobs = 0;
    qint64 records = 0;
    bool operator==(const Counts &) const = default;
};

/// Tables that SQLite cannot read, since the file is corrupt; then neither their rows nor their count are known.
struct Damage
{
    bool jobs = false;
    bool records = false;
    bool outbox = false;
    bool any() const { return jobs || records || outbox; }
    bool operator==(const Damage &) const = default;
};

/// What a read transaction saw. Rows are the last ones by rowid, at most as many as were asked for.
struct Tables
{
    QList<JobRow> jobs;
    QList<RecordRow> records;
    QList<OutboxRow> outbox; ///< Empty too where there is no such table.
    Counts counts; ///< All rows, also those not carried.
    qint64 messages = 0; ///< The same of the outbox.
    Damage damage;
    bool operator==(const Tables &) const = default;
};

} // namespace retrylab
