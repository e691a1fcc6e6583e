#pragma once

#include "course/puzzles/puzzle.h"
#include "model/events/event.h"
#include "session/backgroundtask.h"

#include <functional>

namespace retrylab {

class PuzzleRun;

/// Plays a break task in a background thread with its own workers. Every call returns at once.
class PuzzleSession : public QObject
{
    Q_OBJECT
public:
    explicit PuzzleSession(const QString &workerProgram);

    /// Replaces the current puzzle, whose pending states are discarded, and replays `moves`.
    void open(const Puzzle &puzzle, const QList<PuzzleMove> &moves = {});
    /// Ends the workers and removes the files.
    void close();
    void play(const PuzzleMove &move);
    void undo();

Q_SIGNALS:
    void changed(const retrylab::PuzzleState &state, const retrylab::Recording &recording);

private:
    struct Resources;
    void withRun(const std::function<void(PuzzleRun &)> &action);

    Resources *m_resources; ///< Owned by m_task, and used only in its thread.
    BackgroundTask m_task;
};

} // namespace retrylab
