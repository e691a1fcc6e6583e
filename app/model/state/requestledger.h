#pragma once

#include "model/design/verdict.h"
#include "model/state/operationindex.h"
#include "model/state/workerstatus.h"

#include <QHash>

#include <algorithm>
#include <utility>

namespace retrylab {

/// The number of jobs for each item of a request. Most requests have one item.
class JobCounts
{
public:
    qint64 of(int item) const { return item == 0 ? m_first : m_others.value(item - 1); }
    /// Returns the item's new count.
    qint64 add(int item, int by)
    {
        if (item == 0)
            return m_first += by;
        m_others.resize(std::max<qsizetype>(m_others.size(), item));
        const qint64 now = m_others[item - 1] += by;
        while (!m_others.isEmpty() && m_others.constLast() == 0)
            m_others.removeLast();
        return now;
    }
    bool operator==(const JobCounts &) const = default;

private:
    qint64 m_first = 0;
    QList<qint64> m_others;
};

/// Counts the rows, external effects and replies of each operation, including those of earlier runs and other programs.
class RequestLedger
{
public:
    struct Tally
    {
        JobCounts jobs;
        qint64 keyedJobs = 0;   ///< Those that have the key in their row, as a value does.
        qint64 superseded = 0;  ///< Its values that a later operation has replaced.
        qint64 overwritten = 0; ///< Its values that an earlier operation has replaced.
        qint64 records = 0;
        qint64 inProgress = 0; ///< The records without a result.
        qint64 mails = 0;
        qint64 charges = 0; ///< Without the refunded ones.
        qint64 unsent = 0;  ///< Outbox messages that are not marked as sent.
        qint64 cacheEntries = 0;
        int reusedKeys = 0;   ///< The keys under which it has a job, although another operation owns them.
        int refunds = 0;      ///< Made by reconciliation.
        int addedCharges = 0; ///< Made by reconciliation.
        int sentAt = 0;       ///< The event count when a client first sent it; 0 if it is not an operation of this run.
        /// The designs whose effects it needs: that of its first attempt, and the retries' once a retry has written something.
        bool usesFirstDesign = false, usesRetryDesign = false;
        bool sharesKey = false;
        bool acknowledged = false;
        bool toldToWait = false;
        bool toldOfConflict = false;
        bool expired = false;
        bool callFailed = false;
        bool recordDeleted = false;   ///< By the user, or after the retention period.
        bool deletedByOthers = false; ///< Another program deleted one of its rows.

        /// A value that a later operation has replaced was still set.
        qint64 jobsOf(int item) const { return jobs.of(item) + (item == 0 && superseded > 0 && keyedJobs == 0 ? 1 : 0); }
        bool isSent() const { return sentAt > 0; }
        bool operator==(const Tally &) const = default;
    };
    /// Which operation has replaced a value.
    enum class Replacer { Same, Later, Earlier };

    explicit RequestLedger(const Experiment &experiment);

    /// Enters requests, replies and failed calls. `time` is the event count, and `worker` the event's worker.
    void apply(const Event &event, int time, const WorkerStatus &worker);

    /// -1 if the ledger knows nothing about it.
    int operationOf(const Request &request) const { return m_index.find({request.scope, request.rid}, request.payload); }
    int operationOf(const Origin &row) const { return row.hasKey() ? m_index.find({row.scope, row.rid}, row.payload) : -1; }
    const OperationIndex &operations() const { return m_index; }
    /// The reference is valid until the next change.
    const Tally &tally(int operation) const;
    const Tally &tally(const Origin &row) const { return tally(operationOf(row)); }
    /// Leaves `intact` and `abandoned` at their defaults, because they do not follow from the counts.
    Evidence evidence(const Tally &tally) const;
    /// The fields of the evidence that depend only on the designs, for an operation that uses both.
    const Evidence &requirements() const { return m_requirements; }
    /// Whether a retry can complete a record that another attempt left in progress.
    bool canResume() const { return m_requirements.leased; }
    int itemsPerRequest() const { return m_items; }

    /// Adds to a count of the operation that a row belongs to, if that is known. Returns the new count.
    template<typename Count>
    Count add(const Origin &row, Count Tally::*count, int by)
    {
        Count now = 0;
        update(row, [&](Tally &own) { now = own.*count += by; });
        return now;
    }
    /// Returns how many jobs the item has now.
    qint64 addJob(const Origin &job, bool isKeyed, int by);
    Replacer replacerOf(const Origin &value, const Origin &by) const;
    void addReplacedValue(const Origin &value, Replacer replacer, int by);
    /// Sets a flag if the operation belongs to this run, and returns whether it does.
    bool flag(const Origin &row, bool Tally::*which);
    /// These serve to count a table again. What is known about reused keys stays.
    void clearJobs();
    qint64 recountJob(const Origin &job, bool isKeyed, int by);
    void clearRecords();
    /// The operations of this run that were updated since the last call. One may appear more than once.
    QList<int> takeChanged() { return std::exchange(m_changed, {}); }

private:
    template<typename Change>
    void update(int operation, Change change)
    {
        Tally &own = m_tallies[operation];
        change(own);
        if (own.isSent() && (m_changed.isEmpty() || m_changed.constLast() != operation))
            m_changed.append(operation);
    }
    template<typename Change>
    void update(const Origin &row, Change change)
    {
        if (!row.hasKey())
            return;
        const int operation = m_index.enter({row.scope, row.rid}, row.payload);
        update(operation, change);
        if (tally(operation) == Tally()) { // Another program can add and delete any number of rows.
            m_tallies.remove(operation);
            m_index.remove({row.scope, row.rid}, row.payload);
        }
    }
    void enterAttempt(const Event &sent, int time);
    void addJobsUnderKey(const Origin &job, qint64 by);

    Evidence m_requirements, m_firstRequirements, m_retryRequirements;
    QList<Step> m_retrySteps; ///< Empty if the retries have no design of their own.
    bool m_setsValue;
    int m_items;
    OperationIndex m_index;
    QHash<int, Tally> m_tallies;
    QList<int> m_changed;
};

/// Whether the design stores the request's key in the requests table or the cache.
bool storesRecord(const Design &design);

} // namespace retrylab
