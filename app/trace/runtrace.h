#pragma once

#include <QList>
#include <QStringList>

#include <limits>

namespace retrylab {

/// A vertical line of a trace.
struct TraceLane
{
    enum class Kind : quint8 { Client, Worker, Relay, Database, Service };
    static constexpr int otherClients = std::numeric_limits<int>::max(); ///< The owner for all clients without a column.

    Kind kind = Kind::Client;
    int owner = 0; ///< The client, also of a worker lane, or a number that identifies the service.
    int slot = 0;  ///< Tells concurrent attempts or relays apart.
    QString title = {};
    bool isShown = true; ///< False if it only reserves room for later rows.
    int column = -1;     ///< In a race. With -1, its rows go across the columns.

    /// "R2", "W" or "DB": what stands above the lane if it is thin.
    QString shortTitle() const;
    bool storesData() const { return kind == Kind::Database || kind == Kind::Service; }
};

/// The bar of a worker's lane, in the upper and the lower half of one row.
struct TraceBar
{
    enum class State : quint8 { Idle, Working, InTransaction };

    int lane = 0;
    State above = State::Idle, below = State::Idle;
};

/// One thing that happened. A position is a number of events, and a row has happened at every position above `event`.
struct TraceRow
{
    enum class Kind : quint8 {
        Request,
        Reply,
        Step,
        Note, ///< A wait, a timeout, or a fault of the network.
        Kill,
        PowerCut,
        State,  ///< Something that no traced process did, such as an expiry or a restart.
        Group,  ///< Repeated attempts.
        Others, ///< The last row of a race, which counts the clients without a column.
    };
    enum class Arrow : quint8 {
        None,
        Delivered,
        Sent,     ///< It has not arrived in this row.
        Arriving, ///< It was sent in an earlier row.
        Lost,
    };
    enum class Change : quint8 {
        Stored,
        Harmful,
        Unchanged, ///< A rollback, or a service's answer without an effect.
    };

    Kind kind = Kind::Step;
    int event = 0;
    int lastEvent = 0; ///< A message and its prompt arrival share a row, as do a kill and its rollback.
    int lane = 0;
    QString actor = {};
    QString caption = {};
    QString detail = {};
    int client = -1;
    int attempt = 0;
    QString request = {}; ///< Of a Request row: its scope, ID and payload, which tell whether a retry is the same.
    int line = 0;         ///< In a student's program, or 0.
    qint64 backoffMs = 0; ///< The wait that its detail names.
    int count = 1;        ///< The attempts of a Group, or the clients of an Others row.

    Arrow arrow = Arrow::None;
    int target = -1; ///< The lane that receives a message, a call or a commit.

    QString change = {}; ///< What the database or service in `target` has afterwards.
    Change changeKind = Change::Stored;

    QString proof = {};       ///< What the row contributes to the harm, or to preventing it.
    qsizetype provenAt = -1;  ///< The proof is complete at this position. -1 without one.
    bool isSafeguard = false; ///< The proof is of the second kind.
    QList<TraceBar> bars = {};

    bool isMessage() const { return kind == Kind::Request || kind == Kind::Reply; }
    /// It proves a harm. A trace has only the proofs that are complete at its end, and rewinding keeps them.
    bool isHighlighted() const { return provenAt >= 0 && !isSafeguard; }
    /// Where selecting the row rewinds to. A message is then still in flight, so that it can be dropped or delayed.
    qsizetype position() const { return (isMessage() ? event : lastEvent) + 1; }
    /// The whole row as a line of text. At an earlier position than `provenAt`, it leaves out the proof.
    QString text(qsizetype position = std::numeric_limits<qsizetype>::max()) const;
    /// Only the caption and the detail.
    QString summary() const;
};

/// Everything that happened to one operation, in order. Its texts are in the language that was current when it was built.
struct RunTrace
{
    static constexpr qsizetype end = std::numeric_limits<qsizetype>::max(); ///< The position after all events.

    QList<TraceLane> lanes; ///< From left to right.
    QList<TraceRow> rows;
    QList<int> requests = {}; ///< Those that it covers, by their number in the assessment.
    QStringList columns = {}; ///< Their titles. Only a race has columns, which are drawn instead of its lanes.

    /// -1 if the row goes across the columns, or if there are none.
    int columnOf(const TraceRow &row) const;
    /// The last row that has happened at this position, or -1. It is never the Others row.
    int rowAt(qsizetype position) const;
    /// The first row with this event or a later one. -1 if there is none, or if the event is -1.
    int firstRowFrom(int event) const;
    /// -1 if there is none.
    int firstHighlightedRow() const;
    /// Only the rows that prove the harm, and the crashes between them.
    RunTrace proofOnly() const;
    /// Every row, as sentences.
    QString text() const;
};

} // namespace retrylab
