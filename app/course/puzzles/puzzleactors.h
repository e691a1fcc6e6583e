#pragma once

#include "course/puzzles/puzzle.h"

namespace retrylab {

/// A worker, client, message or the clock of a break task, in the current language.
struct PuzzleActor
{
    struct Action
    {
        PuzzleMove move;
        QString text;
        bool isPermanent = false; ///< It keeps its place while it is not offered.
    };

    QString name;
    QString status; ///< If it waits, this says what for. " · " separates its parts.
    QList<Action> actions = {};
    bool isBlocked = false; ///< It waits for a lock or a free worker.
};

/// `events` are those that led to the state. A process that has been killed is left out.
QList<PuzzleActor> puzzleActors(const Puzzle &puzzle, const PuzzleState &state, const QList<Event> &events);
/// The number of the worker or relay at this index. As in the trace, relays are numbered separately.
int puzzleProcessNumber(const Moment &moment, int index);
/// "worker 2" or "relay 1".
QString puzzleProcessName(const Moment &moment, int index);

} // namespace retrylab
