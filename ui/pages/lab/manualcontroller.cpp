#include "pages/lab/manualcontroller.h"

#include "pages/lab/bars/deliverybar.h"
#include "pages/lab/bars/playbackbar.h"
#include "pages/lab/bars/racebar.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/predictioncontroller.h"
#include "pages/lab/tracecolumn.h"

namespace retrylab {

ManualController::ManualController(LabSession &session, ExperimentModel &settings, PlaybackModel &playback,
                                   const PredictionController &predictions, TraceColumn &column)
    : m_session(session), m_settings(settings), m_playback(playback), m_predictions(predictions), m_column(column)
{
    RaceBar *race = &column.race();
    connect(&settings, &ExperimentModel::changed, race,
            [race](const Experiment &experiment) { race->setSchedule(experiment.schedule); });
    connect(race, &RaceBar::scheduleDropped, &settings, &ExperimentModel::dropSchedule);
    connect(race, &RaceBar::chosen, this, [this](const Choice &choice) {
        m_playback.showLive();
        m_session.onRun([choice](Run &run) { run.step(choice); });
    });
    connect(&session, &LabSession::choicesChanged, this, &ManualController::updateRaceBar);
    connect(&session, &LabSession::timelineReset, this, &ManualController::updateRaceBar);
    connect(&predictions, &PredictionController::liveQuestionChanged, this, &ManualController::updateRaceBar);
    connect(&playback, &PlaybackModel::momentChanged, this, [this](const Moment &moment) {
        updateRaceBar();
        updateDeliveryBar(moment);
    });

    const DeliveryBar *messages = &column.playbackBar().messages();
    connect(&column.playbackBar(), &PlaybackBar::resumeRequested, this, [this] { resumeHere(); });
    connect(messages, &DeliveryBar::chosen, this,
            [this](const Choice &choice) { actOnMessage([choice](Run &run) { run.step(choice); }); });
    connect(messages, &DeliveryBar::heldBack, this,
            [this](const Choice &arrival) { actOnMessage([arrival](Run &run) { run.holdBack(arrival); }); });
}

void ManualController::updateRaceBar()
{
    const bool isPaused = m_session.state() == LabSession::State::Paused && !m_predictions.hasLiveQuestion() &&
                          !m_playback.driver() && m_playback.subject() == PageSubject::LiveRun &&
                          !m_playback.live().experiment().isTraffic();
    m_column.race().setRun(m_playback.live().latest(), m_session.choices(), isPaused);
}

/// Offers the messages that are in flight, unless the run delivers them automatically.
void ManualController::updateDeliveryBar(const Moment &moment)
{
    const bool isCurrent = m_playback.isLive() && m_playback.isAtEnd();
    const bool isAutomatic = isCurrent && (m_session.state() == LabSession::State::Running || !moment.experiment().messages);
    const bool isHidden = isAutomatic || (m_playback.isPresenting() && !isCurrent) || m_predictions.isAsking() ||
                          moment.experiment().isTraffic() || m_playback.subject() == PageSubject::Grid;
    m_column.playbackBar().messages().setMessages(isHidden ? QList<Moment::OnItsWay>() : moment.onTheWay(), isCurrent);
}

/// Re-executes the shown run up to the playback position as the live run. A kill point that the user has chosen since then
/// applies to the rest of it. With `messageAction`, messages are delivered manually, starting with that action.
void ManualController::resumeHere(const std::function<void(Run &)> &messageAction)
{
    Recording earlier = m_playback.recording(m_session.file());
    const Experiment &chosen = m_settings.current();
    if (!m_playback.moment().kill() && !earlier.experiment.fault.losesReply && chosen.design == earlier.experiment.design &&
        chosen.isTraffic() == earlier.experiment.isTraffic())
        earlier.experiment.fault.place = chosen.fault.place;
    qsizetype position = m_playback.position();
    if (messageAction) {
        earlier.experiment.messages = true;
        while (position > 1 && earlier.events[position - 1].kind == EventKind::WorkerStarted)
            --position; // A worker starts only after the request has arrived.
    }
    m_session.resume(earlier, position, messageAction);
    m_playback.showLive();
}

void ManualController::actOnMessage(const std::function<void(Run &)> &action)
{
    if (m_playback.isLive() && m_playback.isAtEnd())
        m_session.onPausedRun(action);
    else
        resumeHere(action);
}

} // namespace retrylab
