#pragma once

#include "course/puzzles/puzzle.h"

#include <QWidget>

#include <optional>

class QLabel;
class QLayout;

namespace retrylab {

class PuzzleBoard;
class ScrollPane;
class StepListView;

/// The grey column of a puzzle: its goal, steps and moves. After a win, the lesson's explanation replaces the moves.
class PuzzleColumn : public QWidget
{
    Q_OBJECT
public:
    /// `controls` stay visible at the bottom.
    explicit PuzzleColumn(QLayout *controls);

    PuzzleBoard *board() const { return m_board; }
    /// Uses the current language and palette. `events` are those that led to the state.
    void setState(const Lesson &lesson, const Question &question, const PuzzleState &state, const QList<Event> &events);
    /// Returns the last widget.
    QWidget *setTabOrderAfter(QWidget *previous);

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void scrollRules();

    std::optional<int> m_followedStep;
    QLabel *m_goal, *m_progress, *m_stepsTitle, *m_movesTitle, *m_concept;
    StepListView *m_steps;
    PuzzleBoard *m_board;
    ScrollPane *m_rules, *m_moves;
};

} // namespace retrylab
