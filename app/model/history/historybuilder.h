#pragma once

#include "model/history/requesthistory.h"
#include "model/state/requestledger.h"

namespace retrylab {

class Moment;

/// An effect that repeats one which its request already has.
struct Repetition
{
    int request = -1;
    Cause cause;
};

/// Builds the RequestHistory of each request of a run from its events. Requests are numbered in the order in which they were
/// sent.
class HistoryBuilder
{
public:
    /// The number of the request that is this operation of the ledger, or -1.
    int indexOf(int operation) const { return m_indices.value(operation, -1); }
    int add(int operation, const QString &rid, const RequestLedger::Tally &tally);
    int operation(int request) const { return m_requests[request].operation; }
    const RequestHistory &history(int request) const { return m_requests[request].history; }
    /// Whether a worker is executing an attempt of the request.
    bool isActive(int request) const { return m_requests[request].activeAttempts > 0; }
    /// The request of a worker's latest attempt, or of a relay's latest message; -1 if there is none.
    int requestOf(int worker) const { return m_positions.value(worker).request; }
    /// Those that appeared with the last event.
    const QList<Repetition> &repetitions() const { return m_repetitions; }

    /// `now` and `ledger` already include the event. `changed` lists the requests whose tallies it changed, and receives those
    /// whose attempts it ended.
    void apply(const Event &event, int index, const Moment &now, const RequestLedger &ledger, QList<int> &changed);

private:
    struct TrackedRequest
    {
        int operation = -1;
        RequestHistory history;
        RequestLedger::Tally tally; ///< After the previous change.
        int activeAttempts = 0;
    };
    struct Position
    {
        int request = -1;
        int attempt = -1;
        bool isActive = false;
    };
    struct Input
    {
        const Event &event;
        int index;
        const Moment &now;
        const RequestLedger &ledger;
        QList<int> &changed;
    };

    Position &positionOf(int worker);
    RequestHistory::Attempt *attemptAt(const Position &position);
    Position locate(const Origin &origin, const RequestLedger &ledger) const;
    void start(const Input &input, const Position &position, const RequestHistory::Attempt &attempt);
    void applyStep(const Input &input);
    void startRelayPass(const Input &input);
    void interrupt(const Input &input, int worker, bool crashed);
    void expireMemory(const Input &input);
    void updateActivity(const Input &input, int worker);
    void applyRemovals(const Input &input, TrackedRequest &request);
    void applyRecords(const Input &input);
    void applyJobs(const Input &input);
    void applyExternalEffects(const Input &input);
    void addEffect(const Input &input, int request, RequestHistory::Effect effect, qint64 copies);

    QList<TrackedRequest> m_requests;
    QHash<int, int> m_indices;
    QList<Repetition> m_repetitions;
    QList<Position> m_positions; ///< By worker.
    int m_caller = -1;           ///< The worker whose service call is in progress.
};

} // namespace retrylab
