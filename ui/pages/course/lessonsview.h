#pragma once

#include "pages/course/handinwriter.h"
#include "pages/course/lessonsession.h"
#include "session/progressstore.h"
#include "session/pageview.h"

#include <QHash>

class QLabel;
class QSplitter;
class QTreeWidgetItem;

namespace retrylab {

class CodingPanel;
class CourseList;
class LessonPage;
class LessonStage;
class MilestonePage;
class MissedList;
class PageSplitter;
class PuzzleView;
class ReviewPage;

/// The page "Course": the course with its scores, and the open lesson with its runs. The coding page replaces them all.
class LessonsView : public PageView
{
    Q_OBJECT
public:
    /// `progressFile` stores the answers.
    LessonsView(const QString &workerProgram, const QString &progressFile, QWidget *parent = nullptr);
    ~LessonsView() override;

    void start() override;
    StartAction startAction() const override;
    void step(int by) override;
    FigureContent figureContent() const override;
    QSize minimumSizeHint() const override;
    /// If a prediction is still required, focuses the first question and returns true. Otherwise the lesson may run.
    bool asksFirst();

    /// Lists the custom lessons in this folder above the built-in ones. An empty path removes them.
    void setOwnLessons(const QString &directory);
    /// Creates a lesson from the template and opens it.
    void makeOwnLesson(const QString &folder);
    void selectLesson(const QString &id);
    /// Opens the coding page for a program in any language, outside the course.
    void showOwnProgram();
    /// Results stay hidden until they have been predicted.
    void setHidesOutcomes(bool hides);
    /// Resets all lessons. Also recovers from an unreadable progress file.
    void forgetProgress();
    /// Merges answers from a recovery copy.
    void restoreAnswers(const Progress &answers);
    ProgressStore &store() { return m_store; }
    HandInWriter &handIn() { return m_handIn; }

Q_SIGNALS:
    void manualRequested(const QString &link);
    void lessonMade(const QString &folder);
    /// The coding page and its editors now exist.
    void codingCreated();

protected:
    bool event(QEvent *event) override;
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Shelf
    {
        QString directory;
        LessonShelf content;
        bool isLoading = false;
    };
    struct Results
    {
        QList<LessonRun> runs;
        Findings findings;
    };
    void takeShelf(const QString &directory, const LessonShelf &shelf);
    void fillList();
    void updateScores();
    void openLesson(QTreeWidgetItem *item);
    void showLesson(const QString &id, bool keepsFocusedAnswer = false);
    void hideLesson();
    void showReview(const std::shared_ptr<const Lesson> &review);
    void openUnanswered(const QString &id);
    void startOver(const QString &id);
    bool showsReview() const;
    CodingPanel &coding();
    void showStage(const QString &id);
    void setCoding(bool shows);
    bool isCoding() const;
    bool showsLesson() const;
    void openItem(const QString &id);
    bool enterStage();
    void enterItem();
    void startPreview(const Lesson &lesson, const Question &task);
    void showPuzzle(const Question *question);
    void makePuzzle();
    void reloadLesson();
    void openNext();
    void takeFindings(const Findings &findings, const std::optional<Error> &error);
    void showFindings(const Findings &findings);
    void takeExternalChanges(const Progress &before);
    const Progress &progress() const { return m_store.progress(); }
    void updateZoom();
    void retranslate();
    QList<Lesson> allLessons() const;

    QString m_workerProgram;
    ProgressStore m_store;
    QString m_lastLesson;   ///< Where to resume.
    QString m_lastFolder;   ///< The folder of custom lessons that was open at the time.
    bool m_isRetry = false; ///< The current item was opened from the summary, to which Next returns.
    bool m_hasResumed = false;
    Shelf m_own, m_builtIn;
    QHash<QString, Results> m_found; ///< For the lessons that were run in this session.
    QList<LessonRun> m_runs;         ///< In progress.
    bool m_isPreview = false;        ///< m_runs only shows how the design of a repair task fails, or its saved solution.
    qreal m_zoom = 1;                ///< Of the lesson's text; see updateZoom().
    QLabel *m_path, *m_score;
    CourseList *m_list;
    LessonPage *m_page;
    LessonStage *m_stage;
    MilestonePage *m_milestone;
    MissedList *m_missed;
    PageSplitter *m_columns;
    QSplitter *m_reading;            ///< The page and the stage.
    QWidget *m_content;              ///< Shows m_reading, m_puzzle, m_review or m_milestone.
    ReviewPage *m_review = nullptr;  ///< Created on first use.
    PuzzleView *m_puzzle = nullptr;  ///< Created on first use.
    CodingPanel *m_coding = nullptr; ///< Created on first use. Shown instead of m_columns.
    LessonSession m_session;
    HandInWriter m_handIn;
};

} // namespace retrylab
