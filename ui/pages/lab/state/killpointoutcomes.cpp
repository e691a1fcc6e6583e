#include "pages/lab/state/killpointoutcomes.h"

#include "model/experiment/clientmode.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/predictioncontroller.h"
#include "simulation/search/sweepsettings.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kMaxClientsWithOutcomes = 10, kMaxRequestsWithOutcomes = 20;

/// Why these settings get no outcomes, if they do not.
std::optional<KillPointOutcomes::Visibility> obstacleToOutcomes(const Experiment &settings)
{
    using enum KillPointOutcomes::Visibility;
    if (settings.sharedRequest && settings.clients > 1)
        return InRace;
    if (settings.isTraffic() || settings.clients > kMaxClientsWithOutcomes ||
        settings.plannedRequests() > kMaxRequestsWithOutcomes)
        return TooManyRequests;
    return settings.schedule.isEmpty() ? std::nullopt : std::optional(NotRepeatable);
}

/// What the cases run. Settings that get no outcomes are reduced to one request, which is enough for its file operations.
Experiment settingsOfCases(const Experiment &settings)
{
    Experiment base = sweepSettings(settings);
    base.messages = false;
    if (!obstacleToOutcomes(settings)) {
        base.script = settings.script;
        return base;
    }
    setClients(base, 1, ClientMode::DifferentRequests);
    base.requestsEach = 1;
    base.fault.target = {};
    return base;
}

} // namespace

int rowOfKillPoint(const Experiment &experiment)
{
    const FaultPlace &place = experiment.fault.place;
    if (const auto relayStep = place.relayStep())
        return experiment.design.killPointCount() + *relayStep;
    return place.fileOp() ? -1 : place.step().value_or(-1);
}

KillPointOutcomes::KillPointOutcomes(LabSession &session, const ExperimentModel &settings, const PlaybackModel &playback,
                                     const PredictionController &predictions)
    : m_session(session), m_settings(settings), m_playback(playback), m_questions(predictions)
{
    connect(&settings, &ExperimentModel::changed, this, &KillPointOutcomes::takeSettings);
    connect(&playback, &PlaybackModel::momentChanged, this, [this] { update(noteWatchedRun()); });
    connect(&predictions, &PredictionController::liveQuestionChanged, this, [this] { update(); });
    connect(&predictions, &PredictionController::modeChanged, this, [this] {
        if (!m_questions.isRequired()) // A class must not inherit the predictions of a rehearsal.
            m_predictions.clear();
        update(true);
    });

    connect(&session, &LabSession::caseEnded, this, [this](int batch, int index, const Recording &run, const Outcome &outcome) {
        if (batch != m_batch)
            return;
        const int row = index - 1; // The run without a kill comes first, so that no outcome changes once it is shown.
        if (row < 0) {
            m_results.withoutKill = outcome;
            return;
        }
        m_results.outcomes.insert(row, outcome);
        m_recordings.insert(row, run);
        Q_EMIT changed();
    });
    connect(&session, &LabSession::caseFailed, this, [this](int batch, int, const Error &error) {
        if (batch == m_batch)
            m_failure.report(error);
    });
    connect(&session, &LabSession::casesEnded, this, [this](int batch) {
        if (batch == m_batch) {
            m_batch = 0;
            Q_EMIT changed();
        }
    });
}

void KillPointOutcomes::setEnabled(bool enabled)
{
    m_isEnabled = enabled;
    update();
}

void KillPointOutcomes::setFileOperationsWanted(bool wanted)
{
    m_wantsFileOperations = wanted;
    update();
}

void KillPointOutcomes::takeSettings()
{
    const Experiment base = settingsOfCases(m_settings.current());
    if (base == m_base)
        return update();
    m_base = base;
    m_predictions.clear();
    restart();
}

void KillPointOutcomes::restart()
{
    m_results = {killPointCases(m_base)};
    for (Case &one : m_results.cases)
        one.experiment.script = m_base.script;
    m_recordings.clear();
    m_failure.clear();
    m_hasStarted = false;
    if (std::exchange(m_batch, 0) != 0)
        m_session.cancelCases();
    update(true);
}

/// Once the user has seen how a crash ends, its outcome is no longer a secret. Returns whether that reveals a single row.
bool KillPointOutcomes::noteWatchedRun()
{
    const Moment &end = m_playback.timeline().latest();
    const Experiment &run = end.experiment();
    if (!end.kill() || m_playback.hasUnrevealed() || !(end.hasEnded() || run.isTraffic()))
        return false;
    if (!m_watchedDesigns.contains(run.design))
        m_watchedDesigns << run.design;
    const int row = rowOfKillPoint(run);
    if (row < 0 || !m_playback.isLive() || !awaitsPrediction(row) || !m_questions.predictionFor(end) || !appliesTo(run))
        return false;
    m_predictions.insert(row, std::nullopt);
    return true;
}

KillPointOutcomes::Visibility KillPointOutcomes::findVisibility() const
{
    const Experiment &settings = m_settings.current();
    if (!m_isEnabled || m_results.cases.isEmpty() || !settings.problem().isEmpty())
        return Visibility::Off;
    if (const auto obstacle = obstacleToOutcomes(settings))
        return *obstacle;
    if (!settings.emptyFirst)
        return Visibility::NotRepeatable;
    const bool isUnderWay = m_playback.isPresenting() && !m_playback.timeline().latest().hasEnded();
    if (m_questions.isAsking() || m_playback.hasUnrevealed() || isUnderWay)
        return Visibility::Covered;
    const bool isSecret = m_questions.isEnabled() && !m_questions.isRequired() && !m_watchedDesigns.contains(settings.design);
    return isSecret ? Visibility::BeforePrediction : Visibility::Shown;
}

void KillPointOutcomes::update(bool hasChanged)
{
    const Visibility before = std::exchange(m_visibility, findVisibility());
    if (!m_hasStarted && !m_results.cases.isEmpty() && (m_visibility == Visibility::Shown || m_wantsFileOperations)) {
        m_hasStarted = true;
        const QList<Case> cases = QList{caseWithoutKill(m_results.cases.constFirst())} + m_results.cases;
        m_batch = m_base.problem().isEmpty() ? m_session.runCases(cases) : 0;
    }
    if (hasChanged || before != m_visibility)
        Q_EMIT changed();
}

KillPointResults KillPointOutcomes::shown() const
{
    KillPointResults results = m_results;
    results.outcomes.removeIf(
        [this](const auto &row) { return m_visibility != Visibility::Shown || awaitsPrediction(row.key()); });
    return results;
}

bool KillPointOutcomes::showsOutcomeOf(const Experiment &run) const
{
    return appliesTo(run) && shown().outcomes.contains(rowOfKillPoint(run));
}

bool KillPointOutcomes::appliesTo(const Experiment &run) const
{
    return !obstacleToOutcomes(run) && settingsOfCases(run) == m_base;
}

QList<Recording> KillPointOutcomes::recordings() const
{
    const KillPointResults results = shown();
    QList<Recording> runs;
    for (int row = 0; row < results.cases.size(); ++row) {
        if (results.outcomes.contains(row))
            runs << m_recordings[row];
    }
    return runs;
}

QList<InnerKillPoint> KillPointOutcomes::fileOperations() const
{
    const int afterLastStep = m_base.design.killPointCount() - 1;
    if (!m_recordings.contains(afterLastStep))
        return {};
    const Recording &run = *m_recordings.constFind(afterLastStep);
    Moment moment(run.experiment);
    for (qsizetype i = 0; i < run.events.size() && !moment.kill(); ++i) // The retry has other operations.
        moment.apply(run.events[i]);
    return innerKillPoints(m_base, moment.stepOps());
}

bool KillPointOutcomes::awaitsPrediction(int row) const
{
    return m_questions.isRequired() && !m_predictions.contains(row);
}

bool KillPointOutcomes::awaitsAnyPrediction() const
{
    return m_questions.isRequired() && m_predictions.size() < m_results.cases.size();
}

bool KillPointOutcomes::requiresQuestion() const
{
    const Experiment &settings = m_settings.current();
    return m_questions.isRequired() &&
           (obstacleToOutcomes(settings) || !settings.emptyFirst || awaitsPrediction(rowOfKillPoint(settings)));
}

QList<Verdict> KillPointOutcomes::predictableVerdicts() const
{
    QList<Verdict> verdicts(kAllVerdicts.begin(), kAllVerdicts.end());
    verdicts.removeOne(Verdict::ReusedId);
    if (!m_base.fault.cutsPower())
        verdicts.removeOne(Verdict::Corrupt);
    if (RequestLedger(m_base).evidence({}).expectsRecord && !m_base.keepSeconds)
        verdicts.removeOne(Verdict::OnceNoRecord);
    return verdicts;
}

void KillPointOutcomes::predict(int row, Verdict verdict)
{
    m_predictions.insert(row, verdict);
    Q_EMIT changed();
}

} // namespace retrylab
