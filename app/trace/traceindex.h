#pragma once

#include "model/history/moment.h"
#include "model/history/useractions.h"

#include <QHash>

namespace retrylab {

/// Sorts the events of a run by request, so that the trace of one among thousands is quick to build. It grows with the run.
/// Requests have their numbers in the assessment.
class TraceIndex
{
public:
    /// The committed rows and external effects of a request.
    struct Stored
    {
        Counts rows;
        bool isInProgress = false; ///< Its record has no result yet.
        bool hasExtraJob = false;  ///< A duplicate, or a job under the key of another operation.
        qint64 unsent = 0;
        qint64 emails = 0;
        qint64 charges = 0;

        bool hasSameRows(const Stored &other) const
        {
            return rows == other.rows && isInProgress == other.isInProgress && unsent == other.unsent;
        }
        bool operator==(const Stored &) const = default;
    };

    /// `after` already includes the event.
    void add(const Event &event, const Moment &after);

    /// The request that the event is about, or -1.
    int requestOf(int event) const { return m_requestOfEvent[event]; }
    /// The events that are about the request, or that changed what it has stored.
    QList<int> eventsOf(int request) const { return m_requests.value(request).events; }
    /// The events that are about no single request, such as a power cut.
    const QList<int> &sharedEvents() const { return m_sharedEvents; }
    /// Whether the event is a retry that the user has sent.
    bool isSentByUser(int event) const { return m_manualRetries.contains(event); }
    /// Rows of an earlier run count from the start, not from when their request is sent.
    Stored storedAt(int request, qsizetype position) const;
    /// The other worker that holds the write lock when this event is blocked, or -1 if none is known to.
    int lockHolderAt(int event) const { return m_lockHolders.value(event, -1); }

private:
    struct Indexed
    {
        QList<int> events;
        QList<std::pair<int, Stored>> changes;
    };

    struct RemovedRecord
    {
        int event = 0;
        RecordRow row;
    };

    void noteEarlierRecords(const Event &event, int index);
    void addEarlierRows(int request, const Stored &atFirstSend, const Assessment &assessment);
    int attribute(const Event &event, const Moment &after);
    int requestOfNextMessage(const Moment &after);

    QList<Indexed> m_requests;
    QList<int> m_requestOfEvent;
    QList<int> m_sharedEvents;
    QHash<int, int> m_requestOfClient, m_requestOfWorker;
    QHash<int, int> m_lockHolders;                       ///< By event.
    QHash<qint64, RecordRow> m_earlierRecords;           ///< Those of an earlier run that still exist, by rowid.
    QMultiHash<QString, RemovedRecord> m_removedRecords; ///< The others, by request ID.
    UserActionTracker m_actions;
    QSet<int> m_manualRetries;
    int m_requestOfLastKill = -1;
    qsizetype m_sentMessages = 0; ///< The outbox begins with at least this many.
};

} // namespace retrylab
