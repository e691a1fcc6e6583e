#pragma once

#include "model/design/verdict.h"
#include "model/state/workerstatus.h"

#include <QHash>

#include <algorithm>
#include <utility>

namespace retrylab {

/// The scope and the request ID.
using RequestKey = std::pair<QString, QString>;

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

/// Counts the rows, external effects and replies of each request, including those of earlier runs and other programs.
/// A retry with a new request ID counts towards the original request.
class RequestLedger
{
public:
    struct Tally
    {
        /// What became of a value that the request had set.
        enum class Value { Current, Superseded, Overwritten };

        JobCounts jobs;
        qint64 records = 0;
        qint64 inProgress = 0; ///< The records without a result.
        qint64 mails = 0;
        qint64 charges = 0; ///< Without the refunded ones.
        qint64 unsent = 0;  ///< Outbox messages that are not marked as sent.
        qint64 cacheEntries = 0;
        int refunds = 0;      ///< Made by reconciliation.
        int addedCharges = 0; ///< Made by reconciliation.
        int sentAt = 0;       ///< The event count when a client first sent it; 0 if it is not a request of this run.
        Value value = Value::Current;
        bool acknowledged = false;
        bool toldToWait = false;
        bool expired = false;
        bool callFailed = false;
        bool recordDeleted = false;   ///< By the user, or after the retention period.
        bool deletedByOthers = false; ///< Another program deleted one of its rows.

        bool isSent() const { return sentAt > 0; }
        bool operator==(const Tally &) const = default;
    };

    explicit RequestLedger(const Experiment &experiment);

    /// Enters requests, replies and failed calls. `time` is the event count, and `worker` the event's worker.
    void apply(const Event &event, int time, const WorkerStatus &worker);

    /// The key with which the request was first sent.
    RequestKey originalKey(const RequestKey &key) const { return m_aliases.value(key, key); }
    QList<RequestKey> keys() const { return m_tallies.keys(); }
    /// The reference is valid until the next update().
    const Tally &tally(const RequestKey &key) const;
    /// Leaves `intact` and `abandoned` at their defaults, because they do not follow from the counts.
    Evidence evidence(const Tally &tally) const;
    /// The fields of the evidence that depend only on the designs.
    const Evidence &requirements() const { return m_requirements; }
    /// Whether a retry can complete a record that another attempt left in progress.
    bool canResume() const { return m_requirements.leased; }
    int itemsPerRequest() const { return m_items; }

    template<typename Change>
    void update(const RequestKey &anyKey, Change change)
    {
        const RequestKey key = originalKey(anyKey);
        Tally &own = m_tallies[key];
        change(own);
        if (own.isSent() && (m_changed.isEmpty() || m_changed.constLast() != key))
            m_changed.append(key);
        else if (own == Tally())
            m_tallies.remove(key);
    }
    /// Adds to a count of the request that a row belongs to, if that is known.
    template<typename Count>
    void add(const Origin &origin, Count Tally::*count, int by)
    {
        if (origin.hasKey())
            update({origin.scope, origin.rid}, [count, by](Tally &own) { own.*count += by; });
    }
    /// Sets a flag if the request belongs to this run, and returns whether it does.
    bool flag(const RequestKey &key, bool Tally::*which);
    /// One request has replaced the value that another had set.
    void replaceValue(const RequestKey &replaced, const RequestKey &by);
    /// The requests of this run that were updated since the last call. A key may appear more than once.
    QList<RequestKey> takeChanged() { return std::exchange(m_changed, {}); }

private:
    Evidence m_requirements;
    bool m_jobsAreRecords; ///< A retry finds the job by its key.
    int m_items;
    QHash<RequestKey, Tally> m_tallies;
    QHash<RequestKey, RequestKey> m_aliases;
    QList<RequestKey> m_changed;
};

/// Whether the design stores the request's key in the requests table or the cache.
bool storesRecord(const Design &design);

} // namespace retrylab
