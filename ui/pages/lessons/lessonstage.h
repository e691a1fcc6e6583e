#pragma once

#include "course/lessons/finding.h"
#include "model/history/timeline.h"

#include <QWidget>

class QBoxLayout;
class QComboBox;
class QLabel;
class QPushButton;
class QSlider;

namespace retrylab {

class LayersView;
class PlainCombo;
class RailView;
class StepGuide;
class TablePanel;
class TimelineView;
class WhyPanel;

/// What a lesson runs, beside its text: the design with its kill point, and after the run what happened, moment by moment.
class LessonStage : public QWidget
{
    Q_OBJECT
public:
    explicit LessonStage(QWidget *parent = nullptr);

    /// The experiments as they are set up. What was found is forgotten.
    void setRuns(const QList<LessonRun> &runs);
    void setFindings(const QList<LessonRun> &runs, const Findings &findings);
    void show(const QString &run, const QString &moment);
    using QWidget::show;
    /// The run that is shown.
    const Timeline &timeline() const { return m_timeline; }
    /// Emits widened() if it changes.
    void setWide(bool isWide);

Q_SIGNALS:
    /// To be run in the lab, step by step.
    void labRequested(const retrylab::Experiment &experiment);
    /// It wants the room of the list of lessons, or gives it back.
    void widened(bool isWide);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void retranslate();
    void makeRoom();
    void showPanels();
    void chooseColumns();
    void showRun(int index, const QString &moment);
    void showPosition(qsizetype count);

    QList<LessonRun> m_runs;
    Findings m_findings;
    Timeline m_timeline;
    bool m_hasSteps = false; ///< The run is one of a design, which the step diagram can show.
    qsizetype m_position = 0;
    QString m_moment; ///< What the position is called, if it is called anything.
    QBoxLayout *m_head;
    PlainCombo *m_choice;
    QPushButton *m_lab;
    QPushButton *m_wider;
    QPushButton *m_sql; ///< After a run, shows the guide instead of the results.
    RailView *m_rail;
    TimelineView *m_view;
    QSlider *m_rewind; ///< Also reaches the other parts of a diagram that does not fit.
    StepGuide *m_guide;
    QWidget *m_tables;
    QLabel *m_outside; ///< What was done beyond the lab file, by that moment.
    TablePanel *m_jobs, *m_requests;
    WhyPanel *m_why;
    LayersView *m_layers; ///< Replaces the timeline for a power cut.
};

} // namespace retrylab
