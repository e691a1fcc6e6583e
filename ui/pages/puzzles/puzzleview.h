#pragma once

#include "course/progress/progress.h"
#include "pages/puzzles/puzzlesession.h"

#include <QWidget>

#include <memory>

class QAbstractButton;
class QPushButton;

namespace retrylab {

class PuzzleColumn;
class PuzzleStage;

/// A break task on one screen: the goal, limits and moves on the left, then the trace and the live tables.
class PuzzleView : public QWidget
{
    Q_OBJECT
public:
    explicit PuzzleView(const QString &workerProgram);

    /// `question` belongs to `lesson`. Resumes the saved moves and hints.
    void open(std::shared_ptr<const Lesson> lesson, const Question &question, const Progress &progress);
    /// Ends the workers.
    void leave();
    /// Plays the default move, or the next move of the solution.
    QPushButton *continueButton() const { return m_continue; }
    const PuzzleState &state() const { return m_state; }

Q_SIGNALS:
    void stateShown();
    void worked(const retrylab::Question &question, const retrylab::TaskActivity &more);
    /// The moves and hints to resume with.
    void entered(const retrylab::Question &question, const retrylab::AnswerDraft &draft);
    void solved(const retrylab::Question &question, const retrylab::AnswerRecord &record);
    void nextRequested();
    /// A solution that is stated as a run, not as moves, is shown on the lab page.
    void replayRequested(const retrylab::Experiment &experiment);

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void restart(bool followsSolution);
    void showHint();
    void showSolution();
    void takeState(const PuzzleState &state, const Recording &recording);
    void saveDraft();
    std::optional<PuzzleMove> nextMove() const;
    QString keysText() const;
    void showControls(qsizetype hintCount);
    void refresh();

    std::shared_ptr<const Lesson> m_lesson; ///< Null while no puzzle is open.
    const Question *m_question = nullptr;
    Puzzle m_puzzle;
    PuzzleState m_state{Moment()};
    Recording m_recording; ///< Of that state.
    QString m_savedMoves;
    int m_hints = 0;
    bool m_followsSolution = false;
    bool m_isAttemptCounted = false;
    QPushButton *m_continue, *m_next, *m_undo, *m_restart;
    QAbstractButton *m_nextHint, *m_solution;
    PuzzleColumn *m_column;
    PuzzleStage *m_stage;
    PuzzleSession m_session;
};

} // namespace retrylab
