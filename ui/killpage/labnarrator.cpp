#include "killpage/labnarrator.h"

#include "explanation/whypanel.h"
#include "killpage/caserunner.h"
#include "killpage/experimentmodel.h"
#include "explanation/headlinebar.h"
#include "killpage/playbackmodel.h"
#include "killpage/predictioncontroller.h"
#include "killpage/settingstracker.h"

#include <algorithm>

namespace retrylab {

LabNarrator::LabNarrator(const LabSession &session, const ExperimentModel &experiment, const SettingsTracker &tracker,
                         PlaybackModel &playback, const PredictionController &predictions, CaseRunner &cases,
                         HeadlineBar &headline, WhyPanel &why)
    : m_session(session), m_experiment(experiment), m_tracker(tracker), m_playback(playback), m_predictions(predictions),
      m_cases(cases), m_headline(headline), m_why(why)
{
}

void LabNarrator::subscribe()
{
    connect(&m_playback, &PlaybackModel::momentChanged, this, [this](const Moment &moment) {
        showExplanation(moment);
        showHeadline(moment);
    });
    connect(&m_session, &LabSession::casesEnded, this, [this] { showExplanation(m_playback.moment()); });
    connect(&m_cases, &CaseRunner::watchingChanged, this, [this](bool watching) {
        if (!watching)
            summarise();
    });
    connect(&m_experiment, &ExperimentModel::aboutToBeEdited, this, [this] {
        if (m_playback.showsSummary()) // It describes the old settings.
            m_playback.showLive();
    });
    connect(&m_experiment, &ExperimentModel::changed, this, [this] { showHeadline(m_playback.moment()); });
    connect(&m_experiment, &ExperimentModel::edited, this, [this] {
        if (const Moment &latest = m_playback.timeline().latest(); latest.clients().isEmpty()) // A run keeps its explanation.
            showExplanation(latest);
    });
}

Headline LabNarrator::headlineFor(const Moment &moment) const
{
    using Kind = Headline::Kind;
    if (m_playback.showsSummary())
        return headlineOf(m_cases.fates());
    Headline headline = headlineAt(m_playback.timeline(), m_playback.position(), moment);
    const Kind kind = headline.kind;
    if (kind == Kind::Verdict && m_predictions.awaitsTablePrediction(moment))
        return {Kind::Ask, tr("What will happen?"), tr("Click the “?” next to this kill point to make a prediction.")};
    if (m_playback.isAtEnd() && moment.hasEnded() && !moment.clients().isEmpty() && m_tracker.differFromShownRun())
        return {Kind::Ask, tr("The settings have changed. Run again."), tr("Last run: %1").arg(headline.text)};

    const bool awaitsUser = kind == Kind::Ask || kind == Kind::MessageLost || kind == Kind::Doubled || kind == Kind::HeldBack;
    if (!m_playback.isAtEnd())
        headline.detail = tr("Viewing an earlier point in the run.");
    else if (awaitsUser && m_playback.isLive() && m_session.state() == LabSession::State::Paused)
        headline.detail = m_playback.isPresenting() ? tr("Press Page Down to continue.")
                                                    : tr("Paused. Click Step to advance one step, or Resume to continue.");
    else if (kind == Kind::Ask && m_playback.source() == PlaybackModel::Source::Saved)
        headline.detail = m_playback.isPresenting() ? tr("Press Page Down to continue.") : QString();
    else if (const Prediction *prediction = kind == Kind::Verdict ? m_predictions.predictionFor(moment) : nullptr)
        headline.detail.prepend(prediction->beside(moment));
    return headline;
}

void LabNarrator::showHeadline(const Moment &moment)
{
    if (const auto question = m_predictions.visibleQuestion())
        return m_headline.ask(*question);
    const Headline headline = headlineFor(moment);
    const bool isFinal = m_playback.isAtEnd() && headline.kind == Headline::Kind::Verdict;
    const Prediction *prediction = isFinal ? m_predictions.predictionFor(moment) : nullptr;
    m_headline.showHeadline(headline, prediction ? prediction->votes(moment) : QString());
    const bool isSummary = m_playback.showsSummary();
    m_headline.setHasCrash(m_playback.timeline().latest().hasEnded() && m_playback.crashPosition() > 0 && !isSummary,
                           m_playback.timeline().experiment().fault.cutsPower());
    m_headline.setOffersRace(isSummary && m_cases.fates().constFirst().fatal().isEmpty());
}

void LabNarrator::showExplanation(const Moment &moment)
{
    const bool hasVerdict = (moment.hasEnded() && !moment.clients().isEmpty()) || (moment.damage().any() && moment.error()) ||
                            (moment.kill() && moment.kill()->counts && !m_predictions.isAsking());
    const auto showHint = [this](const QString &title, const QString &text) { m_why.show({title, {text}, {}}, {}); };
    const int client = m_playback.selectedClient();
    if (m_predictions.awaitsTablePrediction(moment))
        showHint(tr("What will happen?"),
                 tr("Click the “?” next to this kill point and make a prediction to see the explanation."));
    else if (moment.clients().isEmpty() && m_cases.outcomes().size() == m_cases.cases().size())
        showHint(tr("All cases have been run"), tr("Click a marker between two steps to see that run and its explanation."));
    else if (moment.hasEnded() && moment.clients().size() > 1 && client >= 0 && client < moment.clients().size())
        m_why.show(explain(moment, client), judge(moment.evidence(moment.clients()[client].request)));
    else
        m_why.show(explain(moment), hasVerdict ? std::optional(moment.verdict()) : std::nullopt);
}

void LabNarrator::selectClient(int client)
{
    if (client == m_playback.selectedClient())
        return;
    m_playback.setSelectedClient(client);
    showExplanation(m_playback.moment());
}

/// Once every kill point has been run, shows the first one that failed and a headline about all of them.
void LabNarrator::summarise()
{
    const QList<KillPointResults> results = m_cases.fates();
    if (m_playback.isLive() || !std::ranges::all_of(results, &KillPointResults::isWhole))
        return;
    for (qsizetype i = 0; i < results.size(); ++i) {
        if (const QList<int> failing = results[i].fatal(); !failing.isEmpty()) {
            m_cases.showCase(failing.constFirst(), i > 0);
            break;
        }
    }
    m_playback.showSummary();
    showHeadline(m_playback.moment());
}

} // namespace retrylab
