#pragma once

#include "diagram/diagramactions.h"
#include "session/labsession.h"

#include <QObject>

class QAction;

namespace retrylab {

class ExperimentModel;
class PanelToggles;
class PlaybackModel;
class PredictionController;
class TimelineView;
class TraceColumn;

/// Lets the user steer a run on its diagram: step or kill a worker, and drop, duplicate or delay a message. An action at an
/// earlier position re-executes the run up to there.
class ManualController : public QObject
{
    Q_OBJECT

public:
    /// All arguments must outlive it.
    ManualController(LabSession &session, const ExperimentModel &settings, PlaybackModel &playback,
                     const PredictionController &predictions, PanelToggles &toggles, TraceColumn &column);

    /// One opens the menu of all actions on the diagram, and the others step a worker by its number.
    QList<QAction *> keyActions() const { return QList{m_menu} + m_steps; }
    void retranslate();

private:
    using RunAction = std::function<void(Run &)>;

    bool isAtLiveEnd() const;
    DiagramOffers currentOffers() const;
    void updateOffers();
    void act(const DiagramAction &action);
    void choose(const Choice &choice);
    void actOnMessage(const DiagramAction &action);
    void resumeHere(const RunAction &then = {}, bool messagesTakeTurns = false);

    LabSession &m_session;
    const ExperimentModel &m_settings;
    PlaybackModel &m_playback;
    const PredictionController &m_predictions;
    PanelToggles &m_toggles;
    TimelineView &m_view;
    QAction *m_menu;
    QList<QAction *> m_steps;
};

} // namespace retrylab
