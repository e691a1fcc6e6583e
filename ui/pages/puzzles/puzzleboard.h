#pragma once

#include "course/puzzles/puzzle.h"

#include <QPushButton>

class QGridLayout;
class QVBoxLayout;

namespace retrylab {

/// A button for one move. Its object name is "move-" and the move's notation.
class MoveButton : public QPushButton
{
    Q_OBJECT
public:
    MoveButton();

    void setMove(const PuzzleMove &move);
    const PuzzleMove &puzzleMove() const { return m_move; }

private:
    PuzzleMove m_move;
};

/// The workers, clients and messages of a break task, each with a button for every move that is allowed.
class PuzzleBoard : public QWidget
{
    Q_OBJECT
public:
    PuzzleBoard();

    /// Uses the current language and palette.
    void setState(const Puzzle &puzzle, const PuzzleState &state);
    /// The number of the worker or relay at this index. As in the timeline, relays are numbered separately.
    static int numberOf(const Moment &moment, int index);

Q_SIGNALS:
    void moveChosen(const retrylab::PuzzleMove &move);

private:
    struct Action
    {
        PuzzleMove move;
        QString text;
        bool staysVisible = false; ///< Disabled rather than hidden when it is not offered.
    };
    /// What a worker's column or another actor's row shows.
    struct Actor
    {
        QString name;
        QString html;
        QList<Action> actions;
        QString spoken = {}; ///< For a screen reader, if the text of `html` is not enough.
    };
    class ActorPanel;

    Actor workerOf(const Puzzle &puzzle, const PuzzleState &state, int index) const;
    static QString statusOf(const WorkerStatus &worker);
    static QString failureOf(const Moment::Client &client, int tries);
    static Actor clientOf(const PuzzleState &state, int index);
    static Actor messageOf(const PuzzleState &state, const Choice &arrival);
    static QString leaseText(const Puzzle &puzzle, const PuzzleState &state);
    static Actor environmentOf(const Puzzle &puzzle, const PuzzleState &state);
    void fill(QList<ActorPanel *> &panels, const QList<Actor> &actors, const PuzzleState &state);

    QGridLayout *m_columnLayout;
    QVBoxLayout *m_rowLayout;
    QList<ActorPanel *> m_columns, m_rows; ///< Reused, so that the keyboard focus stays.
};

} // namespace retrylab
