#pragma once

#include <QList>
#include <QSet>
#include <QString>

#include <optional>

namespace retrylab {

class Moment;

/// What has become of a request, from the least to the most notable.
enum class RequestState : quint8 {
    Once,
    Survived,   ///< Done once, although a process was killed while handling it.
    Repaired,   ///< Done once, but only after reconciliation or a retry by hand.
    Uncertain,  ///< It seems to be done once, but an earlier run left a matching row without a request ID.
    Unanswered, ///< Done once, but its client never got the result.
    InProgress,
    AwaitingRetry,
    Unsent,   ///< Its email is still in the outbox.
    Rejected, ///< It reused the ID of another request, and was correctly refused. Traffic has NotDone instead.
    NotDone,  ///< It was refused for another reason, or nothing is left of it.
    Deleted,  ///< It was acknowledged, and another program deleted its rows.
    GaveUp,   ///< Its client used all its attempts, and nothing was done.
    AtRisk,   ///< It awaits a retry, and its effects and its record disagree.
    HalfDone,
    ReusedId,
    Duplicated,
    Lost,
    DuplicatedAndLost, ///< One of its effects is duplicated, and another is lost.
    Corrupt,
};
inline constexpr int requestStateCount = int(RequestState::Corrupt) + 1;

struct RequestCell
{
    static constexpr int maxCopies = 9; ///< Also stands for more.

    RequestState state = RequestState::InProgress;
    quint8 copies = 0; ///< Of a duplicated effect.

    bool operator==(const RequestCell &) const = default;
};

/// The requests without an outcome yet, by their number in the assessment: a client is still trying, or a process has yet to
/// finish an attempt. A duplicated, overwritten or permanently blocked request is never pending.
QSet<int> pendingRequests(const Moment &moment);
/// The event count at which the oldest request that is still being worked on was sent.
int startOfActiveRequests(const Moment &moment);
/// One for each request, in the order of the assessment.
QList<RequestCell> requestCells(const Moment &moment);

/// The stored form, with one character for each cell.
QString encodeCells(const QList<RequestCell> &cells);
std::optional<QList<RequestCell>> decodeCells(QStringView text);

} // namespace retrylab
