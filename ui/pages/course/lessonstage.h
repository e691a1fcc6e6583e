#pragma once

#include "course/lessons/finding.h"
#include "views/run/runviewer.h"

#include <QWidget>

class QLabel;
class QToolButton;

namespace retrylab {

class LayersView;
class PlainCombo;
class RailView;
class StepGuide;
class WhyPanel;

/// The experiments of a lesson, beside its text: the design with its kill point, and after the run, what happened.
class LessonStage : public QWidget
{
    Q_OBJECT
public:
    explicit LessonStage(QWidget *parent = nullptr);

    /// Whether the lesson refers to the SQL, which is then shown until the run. Call it before setFindings().
    void setNeedsSql(bool needsSql) { m_needsSql = needsSql; }
    /// For a lesson about when several clients retry.
    void setShowsHistogram(bool shows) { m_viewer.timelineView()->setTrafficOptions({.showsHistogram = shows}); }
    /// `findings` is empty before the run.
    void setFindings(const QList<LessonRun> &runs, const Findings &findings);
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
    void showRun(const QString &moment);
    void showPosition(qsizetype count);
    void showPanels();
    void retranslate();

    QList<LessonRun> m_runs;
    Findings m_findings;
    QString m_moment; ///< The lesson's name for the position, if it has one.
    bool m_needsSql = false;
    bool m_wantsWhy = false; ///< The user has opened the explanation.
    RunViewer m_viewer{"lessonRewind"};
    PlainCombo *m_choice;
    QToolButton *m_showWhy, *m_sql, *m_wider, *m_lab;
    RailView *m_rail, *m_relay;
    QLabel *m_relayTitle;
    QLabel *m_branches; ///< When steps of m_rail are skipped.
    StepGuide *m_guide;
    WhyPanel *m_why;
    LayersView *m_layers; ///< Replaces the diagram for a power cut.
};

} // namespace retrylab
