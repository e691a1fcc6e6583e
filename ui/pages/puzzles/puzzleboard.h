#pragma once

#include "course/puzzles/puzzleactors.h"

#include <QPushButton>

namespace retrylab {

/// A button that is only as wide as its text. After a click, the puzzle's own keys keep working.
class NarrowButton : public QPushButton
{
public:
    NarrowButton() { setFocusPolicy(Qt::TabFocus); }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }
};

/// A button for one move. Its object name is "move-" and the move's notation.
class MoveButton : public NarrowButton
{
    Q_OBJECT
public:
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

    /// Uses the current palette.
    void setActors(const QList<PuzzleActor> &actors, const PuzzleState &state);

Q_SIGNALS:
    void moveChosen(const retrylab::PuzzleMove &move);

private:
    class ActorRow;

    QList<ActorRow *> m_rows; ///< Reused, so that the keyboard focus stays.
};

} // namespace retrylab
