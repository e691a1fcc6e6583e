#pragma once

#include "course/lessons/finding.h"
#include "session/commitsource.h"
#include "session/showncommit.h"
#include "views/run/runviewer.h"

#include <QHash>
#include <QWidget>

class QLabel;
class QScrollArea;
class QToolButton;

namespace retrylab {

class CommitPicture;
class LayersView;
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

    /// The commit that is shown until the run. Call it before setFindings().
    void setPicture(const std::optional<CommitCut> &picture) { m_picture = picture; }
    /// Without an analysis unless the picture of a commit is shown.
    ShownCommit shownCommit() const;

    /// Whether the lesson refers to the SQL, which is then shown until the run. Call it before setFindings().
    void setNeedsSql(bool needsSql) { m_needsSql = needsSql; }
    /// For a lesson about when several clients retry.
    void setShowsHistogram(bool shows) { m_viewer.timelineView()->setTrafficOptions({.showsHistogram = shows}); }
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
    void showRun(const QString &moment);
    void showPosition(qsizetype count);
    void showCommit();
    void showPanels();
    void retranslate();

    QList<LessonRun> m_runs;
    QHash<QString, QString> m_correctRuns; ///< IDs, by the ID of the run with the wrong answer.
    Findings m_findings;
    QString m_moment; ///< The lesson's name for the position, if it has one.
    bool m_needsSql = false;
    bool m_wantsWhy = false; ///< The user has opened the explanation.
    RunViewer m_viewer{"lessonRewind"};
    PlainCombo *m_choice;
    QToolButton *m_showWhy, *m_sql, *m_wider, *m_lab;
    StepDiagram *m_steps; ///< Until the run, whose trace has the same steps.
    QLabel *m_branches;   ///< When steps are skipped.
    StepGuide *m_guide;
    WhyPanel *m_why;
    LayersView *m_layers; ///< Replaces the diagram before a lesson on power cuts has run, unless it has a picture.
    std::optional<CommitCut> m_picture;
    CommitSource m_commits;
    CommitPicture *m_commit;
    QScrollArea *m_commitArea;
};

} // namespace retrylab
