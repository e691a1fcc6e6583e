#pragma once

#include "course/puzzles/puzzle.h"
#include "simulation/engine/run.h"

#include <memory>

namespace retrylab {

/// Plays a break task with real workers, one move at a time. It needs an event loop in the thread of its pool.
/// Moves are queued, and one that is not offered when its turn comes is ignored.
class PuzzleRun : public QObject
{
    Q_OBJECT
public:
    /// Files are created in `folder`, which must exist. The pool must outlive the run.
    PuzzleRun(Puzzle puzzle, QString folder, WorkerPool &pool);
    ~PuzzleRun() override;

    /// For a search; call it before restart(). Equivalent states then have equal keys (see stateKey()), and of several
    /// equivalent moves only one is offered.
    void keepStateKeys() { m_keepsKeys = true; }
    /// Starts again on a new file, and replays `moves`.
    void restart(const QList<PuzzleMove> &moves = {});
    void play(const PuzzleMove &move);
    /// Replays all moves but the last.
    void undo();
    /// The events so far.
    Recording recording() const;

Q_SIGNALS:
    /// All queued moves have been played. Never emitted from within a call, and a slot may call any method.
    void changed(const retrylab::PuzzleState &state);

private:
    void startRun(const Experiment &experiment);
    void endRun();
    void scheduleAdvance();
    void advance();
    void updateState();
    QByteArray keyBeforeLastMove() const;
    void execute(PuzzleOffer offer);

    Puzzle m_puzzle;
    QString m_folder;
    WorkerPool &m_pool;
    QString m_file;
    std::unique_ptr<Run> m_run;
    PuzzleState m_state;
    QList<PuzzleMove> m_queue;
    qsizetype m_eventsBeforeMove = 0;
    int m_runningBeforeMove = -1;
    bool m_isReported = true;
    bool m_keepsKeys = false;
};

} // namespace retrylab
