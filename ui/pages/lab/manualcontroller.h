#pragma once

#include "session/labsession.h"

#include <QObject>

namespace retrylab {

class ExperimentModel;
class PlaybackModel;
class PredictionController;
class TraceColumn;

/// Lets the user steer a run: choose which worker goes next, drop, duplicate or delay a message, and resume from an earlier
/// point.
class ManualController : public QObject
{
    Q_OBJECT

public:
    /// All arguments must outlive it.
    ManualController(LabSession &session, ExperimentModel &settings, PlaybackModel &playback,
                     const PredictionController &predictions, TraceColumn &column);

private:
    void updateRaceBar();
    void updateDeliveryBar(const Moment &moment);
    void resumeHere(const std::function<void(Run &)> &messageAction = {});
    void actOnMessage(const std::function<void(Run &)> &action);

    LabSession &m_session;
    const ExperimentModel &m_settings;
    PlaybackModel &m_playback;
    const PredictionController &m_predictions;
    TraceColumn &m_column;
};

} // namespace retrylab
