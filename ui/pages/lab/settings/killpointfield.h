#pragma once

#include "model/experiment/experiment.h"

#include <QWidget>

class QLabel;
class QScrollArea;

namespace retrylab {

class ExperimentModel;
class KillPointList;
class KillPointOutcomes;
struct KillPointResults;
class SegmentedControl;
class TargetButton;

/// Chooses the fault: a kill, a lost reply, a power cut or none, its kill point, and the attempts that it hits.
class KillPointField : public QWidget
{
    Q_OBJECT

public:
    /// In the order of the segments.
    enum Segment { Kill, LostReply, PowerCut, None };

    /// Both arguments must outlive it.
    KillPointField(ExperimentModel &settings, KillPointOutcomes &outcomes);

protected:
    void changeEvent(QEvent *event) override;

private:
    void showSettings();
    void showOutcomes();
    void revealKillPoint();
    void chooseFault(Segment segment);
    QString captionOf(const KillPointResults &shown) const;
    void askForPrediction(int point);
    void retranslate();

    ExperimentModel &m_settings;
    KillPointOutcomes &m_outcomes;
    QLabel *m_title, *m_boxNote, *m_caption;
    SegmentedControl *m_fault;
    KillPointList *m_list;
    QScrollArea *m_scroll;
    TargetButton *m_target;
    Experiment m_lastWithCrash; ///< Its kill point returns when the user chooses a crash again.
    int m_firstHarmfulPoint = -1;
    Segment m_shownSegment = Kill;
};

} // namespace retrylab
