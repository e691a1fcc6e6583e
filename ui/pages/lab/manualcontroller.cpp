#include "pages/lab/manualcontroller.h"

#include "pages/lab/bars/playbackbar.h"
#include "pages/lab/paneltoggles.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/predictioncontroller.h"
#include "pages/lab/tracecolumn.h"
#include "simulation/engine/replayer.h"
#include "views/timeline/diagramview.h"
#include "views/timeline/timelineview.h"

#include <QAction>

namespace retrylab {

namespace {

constexpr int kStepKeys = 9; ///< Alt+1 to Alt+9.

bool isAlive(const WorkerStatus &worker)
{
    return worker.phase != WorkerStatus::Phase::Dead;
}

/// Whether several processes may compete for the next step.
bool isRace(const Moment &now)
{
    const Experiment &run = now.experiment();
    return (run.clients > 1 && run.workers > 1) || std::ranges::count_if(now.workers(), isAlive) > 1;
}

/// A run first executes what leaves no choice, such as the other clients' requests.
void chooseWhenPossible(Run &run, const Choice &choice)
{
    if (!run.choices().isEmpty())
        return run.step(choice);
    const auto once = Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection);
    QObject::connect(
        &run, &Run::targetReached, &run, [&run, choice] { run.step(choice); }, once);
    run.playUntil(1, [&run](const Timeline &) { return !run.choices().isEmpty(); });
}

} // namespace

ManualController::ManualController(LabSession &session, const ExperimentModel &settings, PlaybackModel &playback,
                                   const PredictionController &predictions, PanelToggles &toggles, TraceColumn &column)
    : m_session(session), m_settings(settings), m_playback(playback), m_predictions(predictions), m_toggles(toggles),
      m_view(column.timeline()), m_menu(new QAction(this))
{
    m_menu->setObjectName(QStringLiteral("diagramActions"));
    m_menu->setShortcuts({Qt::Key_F7, Qt::CTRL | Qt::Key_D});
    connect(m_menu, &QAction::triggered, this, [this] { m_view.diagramView().showAllActions(); });
    for (int worker = 0; worker < kStepKeys; ++worker) {
        QAction *step = m_steps.emplaceBack(new QAction(this));
        step->setShortcut(Qt::ALT | Qt::Key(Qt::Key_1 + worker));
        connect(step, &QAction::triggered, this, [this, worker] { choose({Choice::Kind::Step, worker}); });
    }
    retranslate();

    connect(&session, &LabSession::choicesChanged, this, &ManualController::updateOffers);
    connect(&predictions, &PredictionController::liveQuestionChanged, this, &ManualController::updateOffers);
    connect(&playback, &PlaybackModel::momentChanged, this, &ManualController::updateOffers);
    connect(&m_view, &TimelineView::actionChosen, this, &ManualController::act);
    connect(&column.playbackBar(), &PlaybackBar::resumeRequested, this, [this] { resumeHere(); });
}

void ManualController::retranslate()
{
    m_menu->setText(tr("List the actions on the diagram"));
}

bool ManualController::isAtLiveEnd() const
{
    return m_playback.isLive() && m_playback.isAtEnd();
}

DiagramOffers ManualController::currentOffers() const
{
    DiagramOffers offers{.canCover = true};
    const bool isBusy = m_predictions.isAsking() || (m_playback.isLive() && m_session.isCatchingUp());
    if (isBusy || !m_playback.hasRun() || m_playback.position() == 0 || m_toggles.isOpen(PanelToggles::Cover))
        return offers;
    const Moment now = m_playback.moment();
    const Experiment &run = now.experiment();
    const bool isUnderWay = isAtLiveEnd() && m_session.state() != LabSession::State::Idle;
    const bool canResume = !run.isTraffic() &&
                           Replayer::problemOf({run, {}, m_playback.timeline().events()}, m_playback.position()).isEmpty();
    const bool canAct = isAtLiveEnd() ? isUnderWay : canResume;
    const bool isAtRest = !isAtLiveEnd() || m_session.state() != LabSession::State::Running;

    offers.replaysMessages = canResume;
    offers.cutsPower = !run.isTraffic() && run.fault.cutsPower() && !now.hasLostPower();
    offers.isStepping = !run.isTraffic() && isAtRest && isRace(now);
    if (isAtLiveEnd() && isAtRest && !run.isTraffic())
        offers.choices = m_session.choices();
    if (!offers.isStepping)
        offers.choices.removeIf([](const Choice &choice) { return choice.kind == Choice::Kind::Step; });
    for (int index = 0; canAct && index < now.workers().size(); ++index) {
        const WorkerStatus &worker = now.workers()[index];
        if (run.isTraffic() ? isAlive(worker) : worker.isWorking())
            offers.choices.append({Choice::Kind::Kill, index});
        if (offers.isStepping && worker.phase == WorkerStatus::Phase::AtStep)
            offers.choices.append({Choice::Kind::Step, index});
    }
    return offers;
}

void ManualController::updateOffers()
{
    const DiagramOffers offers = currentOffers();
    for (int worker = 0; worker < m_steps.size(); ++worker)
        m_steps[worker]->setEnabled(offers.choices.contains({Choice::Kind::Step, worker}));
    m_view.setOffers(offers);
}

void ManualController::act(const DiagramAction &action)
{
    if (action.kind == DiagramAction::Kind::Cover)
        m_toggles.action(PanelToggles::Cover)->toggle();
    else if (action.message)
        actOnMessage(action);
    else
        choose(action.choice);
}

void ManualController::choose(const Choice &choice)
{
    const RunAction action = [choice](Run &run) {
        if (choice.kind == Choice::Kind::Kill)
            run.killWorker(choice.index);
        else
            chooseWhenPossible(run, choice);
    };
    if (isAtLiveEnd())
        m_session.onRun(action);
    else
        resumeHere(action);
}

/// Unless messages take turns, they arrive at once, so even the newest one can be stopped only in a replay.
void ManualController::actOnMessage(const DiagramAction &action)
{
    const auto choiceNow = [&] { return choiceFor(action.choice.kind, *action.message, m_playback.moment()); };
    const bool takesTurns = m_playback.timeline().experiment().messages || action.is(Choice::Kind::Arrival);
    const bool isWithinReach = isAtLiveEnd() && takesTurns && choiceNow();
    if (!isWithinReach)
        m_playback.seek(action.message->position);
    const std::optional<Choice> choice = choiceNow();
    if (!choice)
        return;
    const RunAction onRun = [choice = *choice, delays = action.kind == DiagramAction::Kind::Delay](Run &run) {
        delays ? run.holdBack(choice) : run.step(choice);
    };
    if (isWithinReach)
        m_session.onPausedRun(onRun);
    else
        resumeHere(onRun, true);
}

/// Re-executes the shown run up to the playback position as the live run. A kill point that the user has chosen since then
/// applies to the rest of it.
void ManualController::resumeHere(const RunAction &then, bool messagesTakeTurns)
{
    Recording earlier = m_playback.recording(m_session.file());
    const Experiment &chosen = m_settings.current();
    if (!m_playback.moment().kill() && !earlier.experiment.fault.losesReply && chosen.design == earlier.experiment.design &&
        chosen.isTraffic() == earlier.experiment.isTraffic())
        earlier.experiment.fault.place = chosen.fault.place;
    qsizetype position = m_playback.position();
    if (messagesTakeTurns) {
        earlier.experiment.messages = true;
        while (position > 1 && earlier.events[position - 1].kind == EventKind::WorkerStarted)
            --position; // A worker starts only after the request has arrived.
    }
    m_session.resume(earlier, position, then);
    m_playback.showLive();
}

} // namespace retrylab
