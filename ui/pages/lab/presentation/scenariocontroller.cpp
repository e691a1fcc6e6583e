#include "pages/lab/presentation/scenariocontroller.h"

#include "export/lecture/scenario.h"
#include "export/lecture/slide.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/predictioncontroller.h"
#include "session/labsession.h"

namespace retrylab {

ScenarioController::ScenarioController(LabSession &session, ExperimentModel &settings, PlaybackModel &playback,
                                       PredictionController &predictions)
    : m_session(session), m_settings(settings), m_playback(playback), m_predictions(predictions)
{
    connect(&settings, &ExperimentModel::originChanged, this, [this] {
        m_current = nullptr;
        m_question.reset();
        m_start = Phase::None;
    });
    connect(&settings, &ExperimentModel::changed, this, &ScenarioController::showCurrent);
    connect(&settings, &ExperimentModel::edited, this, [this] {
        // Nothing has happened yet, so the question should be about the new settings.
        const bool isAtStart = m_session.state() == LabSession::State::Paused && m_session.timeline().events().size() == 1;
        if ((m_question || m_predictions.isRequired()) && m_playback.isLive() && (isAtStart || isStarting()))
            restart();
    });
    connect(&session, &LabSession::timelineReset, this, [this] {
        if (m_start != Phase::None && isRequestedRun())
            m_start = Phase::Reset;
    });
    connect(&playback, &PlaybackModel::eventsAdded, this, &ScenarioController::askIfStarted, Qt::QueuedConnection);
}

void ScenarioController::select(const Experiment &experiment, const Scenario *scenario, SlideOptions::Question question)
{
    m_settings.borrow(scenario ? scenario->experiment() : experiment,
                      [scenario] { return scenario ? scenario->title() : tr("Saved run"); });
    m_current = scenario;
    m_question = question;
    showCurrent();
}

void ScenarioController::start(const Scenario &scenario)
{
    m_playback.showLive();
    select(scenario.experiment(), &scenario, scenario.options().question);
    restart();
}

void ScenarioController::restart(bool asks)
{
    m_asksAtStart = asks;
    if (!m_playback.isLive())
        m_playback.showLive();
    m_start = Phase::Requested;
    m_session.start(m_settings.current(), Run::Paused);
}

void ScenarioController::abandon()
{
    const bool wasBorrowed = m_settings.isBorrowed();
    m_settings.giveBack();
    const Experiment &run = m_session.timeline().experiment();
    if (wasBorrowed && m_session.state() == LabSession::State::Paused && run.emptyFirst && run != m_settings.current())
        m_session.reset(m_settings.current());
}

bool ScenarioController::isStarting() const
{
    return m_start != Phase::None && m_session.pendingStarts() > 0;
}

bool ScenarioController::isRequestedRun() const
{
    return m_session.pendingStarts() <= 1 && m_session.timeline().experiment() == m_settings.current();
}

void ScenarioController::askIfStarted()
{
    const qsizetype events = m_session.timeline().events().size();
    if (m_start != Phase::Reset || events == 0)
        return;
    m_start = Phase::None;
    auto topic = m_question;
    if (m_predictions.isRequired() && topic.value_or(SlideOptions::Question::None) == SlideOptions::Question::None)
        topic = usualQuestion(m_settings.current());
    if (!topic || events > 1 || m_session.state() != LabSession::State::Paused)
        return;
    const auto question = m_asksAtStart ? questionAbout(m_settings.current(), *topic) : std::nullopt;
    if (question || !m_asksAtStart)
        m_session.onRun([](Run &run) { run.pauseAfterCrash({}); }); // One prediction per run is enough.
    Q_EMIT ready(question && m_playback.isLive() && m_predictions.ask(*question));
}

void ScenarioController::showCurrent()
{
    Q_EMIT currentChanged(m_current, m_current && !m_current->isSetUpIn(m_settings.current()));
}

} // namespace retrylab
