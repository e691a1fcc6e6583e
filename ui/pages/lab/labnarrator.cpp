#include "pages/lab/labnarrator.h"

#include "export/lecture/interventions.h"
#include "export/lecture/settingstext.h"
#include "narration/headlineparts.h"
#include "narration/killpointresults.h"
#include "pages/lab/durabilitycontroller.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/killpointoutcomes.h"
#include "pages/lab/state/labdriver.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/predictioncontroller.h"
#include "pages/lab/state/settingstracker.h"
#include "session/labsession.h"
#include "views/durability/levelgridheadline.h"
#include "views/explanation/headlinebar.h"

namespace retrylab {

namespace {

bool showsFinalResult(const PlaybackModel &playback, const Headline &headline)
{
    return playback.isAtEnd() && headline.kind == Headline::Kind::Verdict;
}

bool followsMessageFault(const PlaybackModel &playback)
{
    const Event *last = playback.lastEvent();
    return last && (last->lost || last->kind == EventKind::RequestLost || last->kind == EventKind::MessageDoubled ||
                    last->kind == EventKind::MessageHeld);
}

/// Whether the list of kill points shows "inconclusive" for the harm of this run.
bool isShownAsInconclusive(const KillPointOutcomes &outcomes, const Moment &end)
{
    if (!end.hasEnded() || !outcomes.showsOutcomeOf(end.experiment()))
        return false;
    const KillPointResults shown = outcomes.shown();
    const int row = rowOfKillPoint(end.experiment());
    return isInconclusive(shown, row) && shown.outcomes[row].verdict == end.verdict();
}

} // namespace

LabNarrator::LabNarrator(const LabSession &session, const ExperimentModel &experiment, const SettingsTracker &tracker,
                         PlaybackModel &playback, const PredictionController &predictions, const DurabilityController &durability,
                         const KillPointOutcomes &outcomes, HeadlineBar &headline)
    : m_session(session), m_experiment(experiment), m_tracker(tracker), m_playback(playback), m_predictions(predictions),
      m_durability(durability), m_outcomes(outcomes), m_headline(headline)
{
}

void LabNarrator::subscribe()
{
    connect(&m_playback, &PlaybackModel::momentChanged, this, &LabNarrator::showHeadline);
    connect(&m_session, &LabSession::timelineReset, this,
            [this] { m_hasOnlyStepped = m_session.state() == LabSession::State::Paused; });
    connect(&m_session, &LabSession::stateChanged, this, [this] { m_hasOnlyStepped = false; });
    connect(&m_playback, &PlaybackModel::requestSelected, this, [this] { showHeadline(m_playback.moment()); });
    connect(&m_durability, &DurabilityController::gridChanged, this, [this] {
        if (m_playback.subject() == PageSubject::Grid)
            showHeadline(m_playback.moment());
    });
    connect(&m_durability.adviser(), &CutAdviser::changed, this, [this] { showHeadline(m_playback.moment()); });
    connect(&m_outcomes, &KillPointOutcomes::changed, this, [this] {
        if (m_playback.timeline().latest().hasEnded())
            showHeadline(m_playback.moment());
    });
    connect(&m_experiment, &ExperimentModel::changed, this, [this] { showHeadline(m_playback.moment()); });
    connect(&m_experiment, &ExperimentModel::edited, this, [this] { showHeadline(m_playback.moment()); });
}

Headline LabNarrator::headlineFor(const Moment &moment) const
{
    if (m_playback.subject() != PageSubject::Grid)
        return runHeadline(moment);
    Experiment settings = m_experiment.current();
    if (const QString problem = settings.problem(); !problem.isEmpty())
        return {Headline::Kind::Ask, tr("These settings cannot be run."), problem};
    const Experiment &live = m_playback.live().experiment();
    settings.messages = settings.messages || (live.messages && live.design == settings.design); // Switched on during the run.
    Headline headline = headlineOf(m_durability.grid(), settings.fault.cutsPower());
    headline.detail = QString(reductionCaveat(settings) + u' ' + headline.detail).trimmed();
    if (m_tracker.differFromShownRun())
        headline.detail = joinedSentences({headline.detail, tr("The tables show the last run, which had other settings.")});
    return headline;
}

Headline LabNarrator::runHeadline(const Moment &moment) const
{
    using Kind = Headline::Kind;
    const Moment &latest = m_playback.timeline().latest();
    Headline headline = headlineOf(latest, m_playback.selectedRequest());
    if (m_durability.adviser().breakingCut())
        headline.markAsLucky(tr("This cut was lucky: the level is durable, but the design fails at another cut."));
    if (isShownAsInconclusive(m_outcomes, latest))
        headline.addNote(outcomeExplanation({latest.verdict(), Qualifier::OtherFault}));
    const Kind kind = headline.kind;
    const bool hasPendingSettings = m_tracker.differFromShownRun();
    // A presentation names the changed settings above the headline, so even a result so far would seem to be theirs.
    const bool isWhatIf = m_playback.driver() && m_tracker.hasUntriedEdit();
    if (hasPendingSettings && (latest.hasEnded() || isWhatIf)) {
        return {Kind::Ask, tr("The settings have changed. Run again."),
                tr("What is shown below is the last run. %1").arg(settingsLine(runSettings(m_playback.recording({}))))};
    }
    if (kind == Kind::Verdict && m_playback.source() == PlaybackModel::Source::Saved && m_playback.hasUnrevealed())
        return interimHeadline(headline);
    if (kind == Kind::Ask && m_playback.isOfRun() &&
        (m_playback.source() == PlaybackModel::Source::Saved || m_playback.isPresenting()))
        headline.text = tr("What will happen?"); // The usual opening assumes that a reply will be lost.
    const bool isPaused = m_playback.isLive() && m_session.state() == LabSession::State::Paused;
    const bool awaitsUser = kind == Kind::Ask || (kind == Kind::Progress && followsMessageFault(m_playback));
    if (m_playback.isAtEnd() && latest.hasLostPower() && !latest.cut() && !hasPendingSettings)
        return headline; // Its second line explains why the tables still have their rows.
    if (!m_playback.isAtEnd() && moment.hasLostPower() && !moment.cut() && latest.cut() && !hasPendingSettings)
        headline.addNote(tr("Viewing an earlier point. The rows shown are from before the cut."));
    else if (!m_playback.isAtEnd() && m_playback.hasHistory())
        headline.addNote(hasPendingSettings ? tr("Viewing an earlier point. The changed settings apply to the next run.")
                                            : tr("Viewing an earlier point in the run."));
    else if (isPaused && m_session.isCatchingUp())
        headline.detail = tr("Repeating the run up to the chosen point…");
    else if (hasPendingSettings)
        headline.addNote(tr("The changed settings apply to the next run, not to this one."));
    else if (awaitsUser && isPaused)
        headline.detail = m_playback.isPresenting() ? tr("Press Page Down to continue.")
                                                    : tr("Paused. Click Step to advance one step, or Resume to continue.");
    else if (isPaused && (kind == Kind::Traffic || (m_hasOnlyStepped && !m_playback.isPresenting() && !headline.verdict)))
        headline.detail = QString(tr("Paused.") + u' ' + headline.detail).trimmed();
    else if (kind == Kind::Ask && m_playback.source() == PlaybackModel::Source::Saved)
        headline.detail = m_playback.isPresenting() ? tr("Press Page Down to continue.") : QString();
    return headline;
}

void LabNarrator::showHeadline(const Moment &moment)
{
    const bool isOutdated = m_playback.driver() && m_tracker.hasUntriedEdit();
    if (const auto question = m_predictions.visibleQuestion(); question && !isOutdated) {
        QStringList notes;
        // The answer depends on these settings, and a presentation hides their controls.
        if (const Experiment &run = moment.experiment();
            m_playback.isPresenting() && run.fault.cutsPower() && !question->isBeforeRun)
            notes << QStringLiteral("journal_mode=%1, synchronous=%2.")
                         .arg(journalWord(run.file.journal), synchronousWord(run.file.synchronous));
        if (m_tracker.hasUntriedEdit())
            notes << tr("The changed settings apply to the next run, not to this one.");
        return m_headline.ask(*question, !m_predictions.blocksRun(), notes.join(u' '));
    }
    const Headline headline = headlineFor(moment);
    std::optional<Prediction> prediction;
    if (showsFinalResult(m_playback, headline)) {
        const Prediction *own = m_predictions.predictionFor(moment);
        if (const LabDriver *driver = m_playback.driver(); driver && !(own && own->isMade()))
            prediction = driver->prediction();
        if (!prediction && own)
            prediction = *own;
    }
    m_headline.showHeadline(headline, prediction ? prediction->feedback(moment) : QString());
}

} // namespace retrylab
