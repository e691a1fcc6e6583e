#pragma once

#include "model/history/moment.h"

#include <QHash>
#include <QList>

#include <optional>

namespace retrylab {

/// The attempts and the verdict of each request of a run. A request that several clients send has one row for each of them.
class RequestLog
{
public:
    /// The int members other than `tryNo` are event indices, or -1 if that has not happened.
    struct Attempt
    {
        int tryNo = 0;
        QString rid;
        int sent = -1;
        int received = -1; ///< By a worker.
        int outcome = -1;  ///< The reply, the worker's death or the loss of the request.
        int ended = -1;    ///< The client stopped waiting.
        int backoff = -1;
        int killed = -1;         ///< Its worker died, or a relay that had its message.
        int duplicated = -1;     ///< It repeated an effect.
        bool extendsRun = false; ///< It is the first one after the run had ended, as with a retry by hand.
    };
    struct Row
    {
        int client = 0;
        int request = 0; ///< Its number in the Assessment, shared by the rows of the same request.
        QList<Attempt> attempts = {};
        int finished = -1; ///< The event at which the client got its reply or gave up.
    };

    /// The committed rows of one request.
    struct Stored
    {
        Counts counts;
        bool isInProgress = false; ///< Its record has no result yet.
        bool operator==(const Stored &) const = default;
    };

    /// `moment` is the state after the event.
    void add(const Event &event, int index, const Moment &moment);

    const QList<Row> &rows() const { return m_rows; }
    qsizetype requestCount() const { return m_requests.size(); }
    const Request &requestOf(const Row &row) const { return m_requests[row.request].request; }
    /// The verdict after the first `count` events. None while the client is still trying and nothing has been duplicated.
    std::optional<Judgement> verdictAt(const Row &row, qsizetype count) const;
    /// After the first `count` events.
    Stored storedAt(const Row &row, qsizetype count) const;
    /// The event of the power cut, or -1.
    int powerCut() const { return m_powerCut; }
    /// The client's latest row, or -1.
    int currentRow(int client) const;
    /// The row of an attempt, or -1.
    int rowOf(int client, int tryNo, const QString &rid) const { return locate(client, tryNo, rid).row; }

private:
    struct Place
    {
        int row = -1;
        int attempt = -1;
    };
    struct Tracked
    {
        Request request;
        QList<std::pair<int, Judgement>> verdicts = {}; ///< Each change, with its event.
        QList<std::pair<int, Stored>> stored = {};      ///< Likewise.
    };

    Place locate(int client, int tryNo, const QString &rid) const;
    Attempt *attemptAt(Place place) { return place.row < 0 ? nullptr : &m_rows[place.row].attempts[place.attempt]; }
    void addAttempt(const Event &event, int index, const Assessment &assessment);
    void addKill(const Event &event, int index, const Assessment &assessment);
    void addReply(const Event &event, int index);
    void addClientEvent(const Event &event, int index);
    void setOutcome(Place place, int index);
    void addEffects(int index, const Assessment &assessment);
    void updateVerdict(int request, int index, const Assessment &assessment);

    QList<Row> m_rows;
    QList<Tracked> m_requests;
    QHash<int, QList<int>> m_rowsOfClient;
    QHash<int, Place> m_attemptOfWorker;
    int m_powerCut = -1;
    bool m_isCorrupt = false;
    bool m_hasEnded = false;
};

} // namespace retrylab
