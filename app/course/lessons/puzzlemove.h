#pragma once

#include "model/experiment/choice.h"

namespace retrylab {

/// One action of the player in a break task.
struct PuzzleMove
{
    enum class Kind {
        Transition, ///< Executes `choice`.
        AddClient,  ///< Restarts with one more client. Possible only as the first move.
        AdvanceClock,
        DeleteRecords,
        Resend, ///< The clients send the request again after they have finished.
    };
    Kind kind = Kind::Transition;
    Choice choice = {};

    bool is(Choice::Kind transition) const { return kind == Kind::Transition && choice.kind == transition; }
    bool operator==(const PuzzleMove &) const = default;
};

/// The notation of scheduleText(), plus the words "client", "clock", "delete" and "resend".
QString puzzleMovesText(const QList<PuzzleMove> &moves);
std::optional<QList<PuzzleMove>> puzzleMovesFromText(const QString &text);

} // namespace retrylab
