#pragma once

#include "course/lessons/lesson.h"
#include "model/history/moment.h"

namespace retrylab {

/// A move that the rules allow now.
struct PuzzleOffer
{
    PuzzleMove move;
    /// Set if the move counts as a decision: it injects a fault, or interrupts a worker that could continue.
    std::optional<FaultKind> decision = {};
};

/// A break task after some moves.
struct PuzzleState
{
    Moment moment;
    QList<PuzzleMove> moves = {};
    QList<FaultKind> decisions = {};
    /// The first one, unless it is a decision, is the default move: each worker runs until it finishes or blocks.
    QList<PuzzleOffer> offers = {};
    int runningWorker = -1; ///< The worker that made the last step, unless another move has interrupted it.
    bool isWon = false;
    std::optional<Error> error = {};

    bool wasLastMoveDecision = false;
    Moment beforeLastMove = Moment();
    QList<Event> lastEvents = {};      ///< Caused by the last move.
    QByteArray keyBeforeLastMove = {}; ///< See PuzzleRun::keepStateKeys().
    qint64 clockMs = 0;                ///< The lab clock, including the player's jumps.

    bool isOver() const { return offers.isEmpty(); }
    const PuzzleOffer *offerOf(const PuzzleMove &move) const;
    std::optional<PuzzleMove> defaultMove() const;
};

/// The rules of a break task.
struct Puzzle
{
    Experiment given;
    Condition goal;
    Task task;

    static Puzzle of(const Lesson &lesson, const Question &question);

    /// The goal is a number of jobs, emails or charges.
    bool countsEffects() const;
    /// Whether records or requests expire.
    bool dependsOnAge() const;
    /// A count of effects wins as soon as it is reached. Any other goal must hold at the end of the run.
    bool isWon(const Moment &moment) const;
    /// How many more decisions of this kind are allowed; nothing if there is no limit.
    std::optional<int> remaining(FaultKind kind, const PuzzleState &state) const;
    /// `enabled` are the run's transitions. Only allowed moves are offered, so no other move can win.
    QList<PuzzleOffer> offers(const PuzzleState &state, const QList<Choice> &enabled) const;

private:
    bool allows(FaultKind kind, const PuzzleState &state) const;
    std::optional<FaultKind> faultOf(const Choice &choice, const PuzzleState &state) const;
};

} // namespace retrylab
