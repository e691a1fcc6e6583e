#pragma once

#include "model/history/moment.h"

#include <QHash>
#include <QList>

namespace retrylab {

/// The attempts of each request of a run. A row's index is the request's number in the Assessment.
class RequestLog
{
public:
    /// The members from `sent` on are event indices, or -1 if that has not happened.
    struct Attempt
    {
        int client = 0;
        int tryNo = 0;
        QString rid;
        int sent = -1;
        int outcome = -1; ///< The reply, the worker's death or the loss of the request.
        int ended = -1;   ///< The client stopped waiting.
        int backoff = -1;
    };
    struct Row
    {
        Request request;
        int client = 0; ///< Who sent it first.
        QList<Attempt> attempts = {};
    };

    /// `moment` is the state after the event.
    void add(const Event &event, int index, const Moment &moment);

    const QList<Row> &rows() const { return m_rows; }

private:
    struct Place
    {
        int row = -1;
        int attempt = -1;
    };

    Place latestOf(int client) const;
    Place locate(int client, int tryNo, const QString &rid) const;
    Attempt *attemptAt(Place place) { return place.row < 0 ? nullptr : &m_rows[place.row].attempts[place.attempt]; }
    void addAttempt(const Event &event, int index, int request);
    void addReply(const Event &event, int index);
    void addClientEvent(const Event &event, int index);
    void setOutcome(Place place, int index);

    QList<Row> m_rows;
    QHash<int, QList<Place>> m_attemptsOfClient;
    QHash<int, Place> m_attemptOfWorker;
};

} // namespace retrylab
