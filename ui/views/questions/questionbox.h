#pragma once

#include "course/lessons/grading.h"
#include "course/progress/progress.h"

#include <QFrame>

class QLabel;
class QPushButton;

namespace retrylab {

class AnswerField;
class FieldColumn;

/// One question of a lesson: its text, the place for the answer, hints one after the other, and after the run what came
/// out beside what was predicted, with the reason. A mistake that the lesson knows is answered, with a small question more.
class QuestionBox : public QFrame
{
    Q_OBJECT
public:
    /// The lesson must outlive the box.
    QuestionBox(const Lesson &lesson, const Question &question, FieldColumn &column, QWidget *parent = nullptr);

    const Question &question() const { return m_question; }
    QString answer() const;
    void setAnswerable(bool answerable);
    /// Asks for an answer that is graded, and has none.
    bool isOpen() const { return m_question.isGraded() && answer().isEmpty(); }
    AnswerField &field() { return *m_answer; }
    int hintsSeen() const { return m_hints; }
    /// Shows the saved answer and hints, without the results of a run.
    void restore(const Progress &progress);
    /// What the last run showed. The box compares it with the answer as it is now.
    void setFindings(const Findings &findings);
    /// Repair: names the failure of the unchanged design.
    void setOriginal(const Findings &findings);
    /// Task: the answer of the best saved solution, if there is one.
    std::optional<QString> savedSolution() const { return m_effort ? std::optional(m_solution) : std::nullopt; }
    /// Task: whether the box shows a solution.
    bool isSolved() const;
    /// After a wrong kill point: the run with a correct one.
    std::optional<LessonRun> correctRun() const;
    /// Shows the moment that contradicts the answer, if it is wrong.
    bool showContradiction();
    /// Where the line with the result ends, in the box.
    int feedbackBottom() const;
    /// Right or wrong, in words; empty before a run.
    QString resultText() const;
    /// The question, followed by resultText().
    QString spokenResult() const;

Q_SIGNALS:
    /// The answer was edited, or a hint was opened.
    void answerChanged();
    /// The user wants to see the run behind the result.
    void shown(const QString &run, const QString &moment);
    /// Break: the learner opens the puzzle.
    void playRequested();
    /// A task's hint or solution was opened.
    void worked(const retrylab::TaskActivity &more);

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    void compare();
    void compareTask();
    QString originalText() const;
    Design givenDesign() const;

    const Lesson &m_lesson;
    const Question &m_question;
    const Mistake *mistake() const { return mistakeIn(m_question, m_compared, m_findings); }
    QString answerTo(const Mistake &mistake);
    void showMoment();

    QLabel *m_text, *m_hint, *m_result, *m_why;
    QLabel *m_more; ///< The small question, and then its answer.
    QPushButton *m_nextHint, *m_show, *m_reveal, *m_showSolution;
    QLabel *m_failure;
    AnswerField *m_answer;
    Findings m_findings;
    std::optional<Finding> m_original;
    QString m_compared; ///< The answer that the result is about.
    std::optional<int> m_effort; ///< Of a task that is solved.
    QString m_solution;          ///< The answer that m_effort refers to.
    int m_hints = 0;
    bool m_showsSolution = false;
    bool m_isRevealed = false; ///< What the small question comes to.
};

/// A label for text that comes from a lesson, made by toHtml().
QLabel *proseLabel();
/// What is read of such a text, without its looks.
QString plainProse(const QString &html);

} // namespace retrylab
