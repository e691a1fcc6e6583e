#pragma once

#include "model/history/moment.h"
#include "views/timeline/model/mark.h"

#include <QHash>
#include <QSet>

#include <map>
#include <tuple>

namespace retrylab {

class RequestLog;

/// Turns the events of a run into the marks of its sequence diagram.
class MarkLog
{
public:
    /// An event with its surroundings. `moment` and `requests` already include it.
    struct Input
    {
        const QList<Event> &events;
        int index;
        const Moment &moment;
        const RequestLog &requests;

        const Event &event() const { return events[index]; }
    };
    void add(const Input &input);

    const QList<Mark> &marks() const { return m_marks; }
    const QList<Handling> &handlings() const { return m_handlings; }
    /// Whether the worker had died before this event.
    bool isDeadAt(int worker, int event) const { return m_deathOfWorker.value(worker, event) < event; }

private:
    using MessageKey = std::tuple<int, int, QString, bool>; ///< Client, attempt, request ID, and whether it is the reply.

    Mark &append(Mark::Kind kind, const Input &input, int handling, Tone tone = Tone::Plain);
    Mark &appendForClient(Mark::Kind kind, const Input &input, Tone tone);
    int handlingOf(const Input &input);
    int takeSend(const Event &event, bool isReply);
    void addReceipt(const Input &input);
    void addReply(const Input &input);
    void addMessageFault(const Input &input);
    void addCall(const Input &input);
    void addStep(const Input &input);
    void addCommit(const Input &input, Mark &mark);
    void addInterruptedStep(const Input &input);
    void addDeath(const Input &input);
    void addPowerCut(const Input &input);
    void interrupt(const Input &input, int handling);
    void addState(const Input &input);
    bool addRows(const Input &input);

    QList<Mark> m_marks;
    QList<Handling> m_handlings;
    QHash<int, int> m_handlingOfWorker; ///< The latest one.
    QHash<int, int> m_deathOfWorker;
    QHash<qint64, int> m_rowOfOutboxMessage;
    QSet<int> m_queued;                        ///< The Send marks of requests that had to wait for a worker.
    std::multimap<MessageKey, int> m_inFlight; ///< The Send marks of messages that have not arrived.
    int m_deletedRecords = 0;
    bool m_hasInterruptedStep = false; ///< Until the file is read again.
    int m_discardedRows = 0;           ///< By the last death, until the file is read again.
    int m_rowOfLastDeath = Mark::everyRow;
};

} // namespace retrylab
