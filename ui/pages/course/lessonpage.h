#pragma once

#include "course/lessons/grading.h"
#include "course/progress/progress.h"

#include <QWidget>

#include <functional>
#include <memory>

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace retrylab {

class FieldColumn;
class QuestionBox;

/// A lesson to read and to answer: what it is about, its questions, the button that runs it, and what is to be learnt,
/// which is not shown before the run.
class LessonPage : public QWidget
{
    Q_OBJECT
public:
    explicit LessonPage(QWidget *parent = nullptr);
    ~LessonPage() override;

    /// `lesson` may be null. With `keepsFocusedAnswer`, it must be the current lesson, and typing in an answer is not interrupted.
    void setLesson(std::shared_ptr<const Lesson> lesson, const Progress &progress, bool keepsFocusedAnswer = false);
    const Lesson *lesson() const { return m_lesson.get(); }
    const std::shared_ptr<const Lesson> &sharedLesson() const { return m_lesson; }
    QAction *startAction() const { return m_lesson && m_lesson->runs.isEmpty() ? m_next : m_run; }
    /// Shows the question from its top, but in any case its result.
    void scrollToFeedback(const QuestionBox &box);
    /// Keyboard navigation starts at the top of the lesson.
    void focusText();
    /// Shows how the unchanged design of a repair task fails; see originalRun().
    void setOriginal(const Findings &findings);
    const QList<QuestionBox *> &boxes() const { return m_boxes; }
    /// The lesson's runs, and those that tell whether the picked kill points are right.
    QList<LessonRun> runs() const;
    /// Also every kill point of each question in which one was picked, so that the feedback can name the correct ones.
    QList<LessonRun> runsForFeedback() const;
    /// Whether running the lesson would only repeat feedback on answers that are already recorded.
    bool wasGraded(const Progress &progress) const;
    /// Empty before a run.
    void setFindings(const Findings &findings);
    /// Speaks what came of the answers, and how many were right in all.
    void tellResults(const QString &score);
    void setRunning(bool running, int done = 0, int total = 0);
    /// Nothing can be run before every question that is graded has an answer.
    void setMustPredict(bool must);
    /// Before the first run, where nothing was predicted, the first open question gets the focus. False: there is none.
    bool asksFirst();
    /// Calls `run`, after asking for confirmation if that would record blank predictions as first answers.
    void confirmRun(const Progress &progress, const std::function<void()> &run);
    /// The question that last appeared, took the focus or was answered. Null if the lesson has none.
    const Question *currentQuestion() const { return m_current; }

Q_SIGNALS:
    void currentQuestionChanged(const retrylab::Question &question);
    void entered(const retrylab::Question &question, const retrylab::AnswerDraft &draft);
    void runRequested();
    void cancelRequested();
    void shown(const QString &run, const QString &moment);
    void playRequested(const retrylab::Question &question);
    void worked(const retrylab::Question &question, const retrylab::TaskActivity &more);
    void startOverRequested();
    void nextRequested();

protected:
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QuestionBox *createBox(const Question &question, const Progress &progress);
    QuestionBox *boxToKeep(const Progress &progress) const;
    void retranslate();
    void updateRun();
    void updatePrimaryButton();
    void scrollToSummary();
    bool isAtSummary(int scrollPosition) const;
    void focusQuestion(QuestionBox *box);
    void reveal(qsizetype count);
    void revealAnswered();
    void setCurrent(const QuestionBox &box);

    const Question *m_current = nullptr;
    std::shared_ptr<const Lesson> m_lesson; ///< Before the boxes, which refer to it.
    Findings m_findings;
    FieldColumn *m_column;
    QVBoxLayout *m_layout, *m_questions;
    QLabel *m_title, *m_before, *m_after, *m_doubt, *m_missing;
    QAction *m_answer, *m_run, *m_startOver, *m_next, *m_nextQuestion, *m_toSummary;
    QAction *m_primaryAction = nullptr; ///< The one that m_primary triggers.
    QPushButton *m_primary, *m_more;
    bool m_hasNewAnswers = false; ///< Since the last run.
    QList<QuestionBox *> m_boxes;
    const QuestionBox *m_editedBox = nullptr; ///< Edited since the focus last moved.
    qsizetype m_revealed = 0; ///< Questions appear one at a time.
    bool m_running = false;
    bool m_mustPredict = false;
    int m_done = 0, m_total = 0;
};

} // namespace retrylab
