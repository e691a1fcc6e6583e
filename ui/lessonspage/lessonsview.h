#pragma once

#include "lessonspage/lessonreport.h"
#include "lessonspage/lessonsession.h"
#include "lessonspage/progressstore.h"
#include "run/pageview.h"

#include <QHash>

#include <memory>

class QLabel;
class QLineEdit;
class QPushButton;
class QSplitter;
class QTreeWidget;
class QTreeWidgetItem;

namespace retrylab {

class LessonPage;
class LessonStage;
class SkillMap;

/// The page "Lessons": the list of lessons with their scores, the open lesson, and its runs.
class LessonsView : public PageView
{
    Q_OBJECT
public:
    /// `progressFile` stores the answers.
    LessonsView(const QString &workerProgram, const QString &progressFile, QWidget *parent = nullptr);

    QAbstractButton *startButton() const override;
    void step(int by) override;
    /// If a prediction is still required, focuses the first question and returns true. Otherwise the lesson may run.
    bool asksFirst();

    /// Lists the custom lessons in this folder above the built-in ones. An empty path removes them.
    void setOwnLessons(const QString &directory);
    /// Creates a lesson from the template and opens it.
    void makeOwnLesson(const QString &folder);
    /// Results stay hidden until they have been predicted.
    void setHidesOutcomes(bool hides);
    /// Resets all lessons. Also recovers from an unreadable progress file.
    void forgetProgress();
    /// Asks for a file name and saves the hand-in.
    void handIn();
    void writeReport(const QString &path, ReportFormat chosen = ReportFormat::Pdf);
    /// Records a task that was solved on the lab page.
    void takeSolved(const QString &lesson, const QString &question, const AnswerRecord &record);

Q_SIGNALS:
    /// unfinished: the titles of lessons with draft answers, which a hand-in does not include.
    void handedIn(const QString &path, const QStringList &unfinished);
    /// Asks to start this task on the lab page.
    void taskWanted(std::shared_ptr<const retrylab::Lesson> lesson, const QString &question);

protected:
    bool event(QEvent *event) override;
    void changeEvent(QEvent *event) override;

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
    enum class Group { Lessons, Exercises, Break, Mend };
    static Group groupOf(const Lesson &lesson);
    void addGroup(const Shelf &from, Group wanted);
    void showScoreOf(QTreeWidgetItem &item, const Lesson &lesson);
    void openById(const QString &wanted);
    void updateScores();
    void fitRows(int width);
    void openLesson(QTreeWidgetItem *item);
    void showLesson(const QString &id);
    void reloadLesson();
    void openNext();
    void takeFindings(const Findings &findings, const std::optional<Error> &error);
    void keepBest(const Lesson &lesson, const Question &question, const AnswerRecord &record);
    void takeExternalChanges(const Progress &before);
    const Progress &progress() const { return m_store.progress(); }
    void retranslate();
    QList<Lesson> allLessons() const;

    ProgressStore m_store;
    QString m_lastLesson; ///< Where to resume.
    QString m_lastFolder; ///< The folder of custom lessons that was open at the time.
    Shelf m_own, m_builtIn;
    QHash<QString, std::shared_ptr<const Lesson>> m_lessons; ///< By ID.
    QHash<QString, Results> m_found;                         ///< For the lessons that were run in this session.
    QList<LessonRun> m_runs;                                 ///< In progress.
    SkillMap *m_skills;
    QLabel *m_score;
    QLineEdit *m_name;
    QPushButton *m_handIn;
    QTreeWidget *m_list;
    QTreeWidgetItem *m_justOpened = nullptr; ///< A group that expanded on becoming current. The same click must not collapse it.
    LessonPage *m_page;
    LessonStage *m_stage;
    QSplitter *m_columns;
    LessonSession m_session;
};

} // namespace retrylab
