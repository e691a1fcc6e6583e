#pragma once

#include "course/puzzles/puzzle.h"

#include <QFrame>

class QLabel;
class QPushButton;

namespace retrylab {

/// The goal of a break task and how close the player is to it. After a win, it explains the concept and offers the next lesson.
class PuzzleBanner : public QFrame
{
    Q_OBJECT
public:
    PuzzleBanner();

    /// Uses the current language and palette. A win that follows the solution is shown without credit.
    void setState(const Lesson &lesson, const Question &question, const PuzzleState &state, bool followsSolution);
    /// Explains what the banner counts.
    static QString decisionsText();
    QPushButton *nextButton() const { return m_next; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    static QString progressText(const Question &question, const PuzzleState &state);

    QLabel *m_goal, *m_status, *m_concept;
    QPushButton *m_next;
};

} // namespace retrylab
