#pragma once

#include "course/lessons/finding.h"
#include "session/commitsource.h"
#include "session/showncommit.h"
#include "views/run/runviewer.h"

#include <QHash>
#include <QWidget>

#include <memory>

class QLabel;
class QScrollArea;
class QToolButton;

namespace retrylab {

class CommitPicture;
class PlainCombo;
class StepDiagram;
class StepGuide;
class WhyPanel;

/// The experiments of a lesson, beside its text: the design with its kill point, and after the run, what happened.
class LessonStage : public QWidget
{
    Q_OBJECT
public:
    explicit LessonStage(const QString &workerProgram);

    /// Call it before setFindings().
    void setLesson(std::shared_ptr<const Lesson> lesson) { m_lesson = std::move(lesson); }
    /// Without an analysis unless the picture of a commit is shown.
    ShownCommit shownCommit() const;

    /// `findings` is empty before the run.
    void setFindings(const QList<LessonRun> &runs, const Findings &findings);
    /// Offers a run of the findings as the counterpart of the one with a wrong answer, and labels both.
    void addCorrectRun(const QString &answered, const LessonRun &correct);
    void show(const QString &run, const QString &moment);
    using QWidget::show;
    /// Until the lesson has been run, shows an experiment that the question asks about.
    void follow(const Question &question);
    /// The run that is shown.
    const Timeline &timeline() const { return m_viewer.timeline(); }
    /// Emits widened() if it changes.
    void setWide(bool isWide);

Q_SIGNALS:
    /// Asks to run the experiment step by step on the lab page.
    void labRequested(const retrylab::Experiment &experiment);
    /// Asks for the room of the lesson list, or gives it back.
    void widened(bool isWide);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    LessonRun currentRun() const;
    QString titleOf(const LessonRun &run) const;
    std::optional<CommitCut> introductoryCommit() const;
    void showRun(const QString &moment);
    void showPosition(qsizetype count);
    void showCommit();
    void showPanels();
    void retranslate();

    std::shared_ptr<const Lesson> m_lesson = std::make_shared<const Lesson>();
    QList<LessonRun> m_runs;
    QHash<QString, QString> m_correctRuns; ///< IDs, by the ID of the run with the wrong answer.
    Findings m_findings;
    QString m_moment;        ///< The lesson's name for the position, if it has one.
    bool m_wantsWhy = false; ///< The user has opened the explanation.
    RunViewer m_viewer{"lessonRewind"};
    PlainCombo *m_choice;
    QToolButton *m_showWhy, *m_sql, *m_wider, *m_lab;
    StepDiagram *m_steps; ///< Until the run, whose trace has the same steps.
    QLabel *m_branches;   ///< When steps are skipped.
    StepGuide *m_guide;
    WhyPanel *m_why;
    CommitSource m_commits;
    CommitPicture *m_commit;
    QScrollArea *m_commitArea;
};

} // namespace retrylab
