// The part of LabView that gathers the state of the page for reportOf(), and shows the result.
#include "pages/lab/labview.h"

#include "export/lecture/scenario.h"
#include "guarantees/guaranteetext.h"
#include "narration/headlineparts.h"
#include "pages/lab/labtools.h"
#include "pages/lab/presentation/captionbar.h"
#include "pages/lab/setupcolumn.h"
#include "pages/lab/state/labdriver.h"
#include "pages/lab/tracecolumn.h"
#include "views/explanation/headlinebar.h"
#include "views/guarantees/guaranteerow.h"
#include "views/timeline/timelineview.h"
#include "widgets/reservedplace.h"

#include <QAction>
#include <QScopedValueRollback>

#include <utility>

namespace retrylab {

namespace {

/// The user's own, unless they skipped the question and a class has answered it.
std::optional<Prediction> predictionOnPage(const PredictionController &predictions, const PlaybackModel &playback)
{
    const Prediction *own = predictions.predictionFor(playback.timeline().latest());
    if (const LabDriver *driver = playback.driver(); driver && driver->prediction() && !(own && own->isMade()))
        return driver->prediction();
    return own ? std::optional(*own) : std::nullopt;
}

} // namespace

LabState LabView::currentState() const
{
    const bool isLive = m_playback.isLive();
    const qsizetype events = m_playback.timeline().events().size();
    return {.settings = m_settings.current(),
            .run = m_playback.timeline(),
            .position = m_playback.isAtEnd() ? events : m_playback.position(),
            .selectedRequest = m_playback.selectedRequest(),
            .isSaved = !isLive,
            .hasUnrevealed = m_playback.hasUnrevealed(),
            .isPaused = isLive && m_session.state() == LabSession::State::Paused,
            .isCatchingUp = isLive && m_session.isCatchingUp(),
            .hasOnlyStepped = m_hasOnlyStepped,
            .differsFromRun = m_tracker.differFromShownRun(),
            .hasUntriedEdit = m_tracker.hasUntriedEdit(),
            .isPresenting = m_playback.isPresenting(),
            .isInLecture = m_playback.driver() != nullptr,
            .example = m_scenarios.current(),
            .question = m_predictions.visibleQuestion(),
            .prediction = predictionOnPage(m_predictions, m_playback),
            .hidesAnswers = m_predictions.isAsking() || m_outcomes.awaitsAnyPrediction(),
            .grid = m_playback.subject() == PageSubject::Grid ? &m_durability.grid() : nullptr,
            .guarantees = m_toggles.isOpen(PanelToggles::Guarantees) ? m_columns.setup->guarantees().table() : GuaranteeTable()};
}

/// Showing a report can change its inputs, as when the guarantees are found in the cache. It then starts again.
void LabView::refresh()
{
    m_needsRefresh = true;
    if (m_isRefreshing)
        return;
    const QScopedValueRollback refreshing(m_isRefreshing, true);
    while (std::exchange(m_needsRefresh, false)) {
        LabState state = currentState();
        m_fixes.setCandidates(fixesToTry(state));
        state.fix = m_fixes.fix();
        m_report = reportOf(state);
        m_columns.setup->setLevelsOffered(!state.hidesAnswers);
        m_columns.trace->setLevelsOffered(!state.hidesAnswers);
        showGuarantees();
        showAccount();
        showExample();
        showHeadline();
        offerRunActions();
    }
}

void LabView::showHeadline()
{
    HeadlineBar &bar = m_columns.trace->headline();
    if (isServerCovered()) {
        bar.setNextStep({}, {});
        bar.setLink({});
        if (m_report.question && (m_report.question->isBeforeRun || m_predictions.blocksRun()))
            return bar.ask(*m_report.question, !m_predictions.blocksRun(), {});
        const QString note = m_tracker.differFromShownRun() ? tr("The settings have changed since this run started.") : QString();
        return bar.showHeadline(
            {.text = m_playback.driver() ? QString() : HeadlineText::tr("What does the client know?"), .detail = note}, {});
    }
    const QString aside = asideText(m_report, m_playback.timeline().latest());
    const std::optional<Suggestion> &suggestion = m_report.suggestion;
    bar.setNextStep(suggestion ? suggestion->label() : QString(), suggestion ? suggestion->toolTip() : QString());
    bar.setLink(lessonLinkText(m_report));
    if (m_report.question)
        return bar.ask(*m_report.question, !m_predictions.blocksRun(), aside);
    bar.showHeadline(m_report.headline, aside);
}

void LabView::showGuarantees()
{
    GuaranteeRow &row = m_columns.setup->guarantees();
    const bool isWanted = m_toggles.isOpen(PanelToggles::Guarantees);
    m_outcomes.setEnabled(isWanted && !isServerCovered() &&
                          !m_playback.live().events().isEmpty()); // Not before the lab file is open.
    m_toggles.action(PanelToggles::Guarantees)->setEnabled(m_report.showsGuarantees || !m_playback.isPresenting());
    if (isWanted && m_report.showsGuarantees) {
        row.setDesign(experiment().design, GuaranteeSettings::of(experiment())); // The row is just below these settings.
        row.setCaveat(uncoveredFaultsText(m_playback.timeline().latest()));
    }
    reservePlace(row, isWanted); // So that Run does not move when it appears.
    row.setVisible(isWanted && m_report.showsGuarantees && !isServerCovered());
}

/// The account of the events goes under the trace on the presenter's key. Screen readers always have it.
void LabView::showAccount()
{
    const Moment &now = m_playback.timeline().latest();
    const bool hasEnded = m_playback.isOfRun() && now.hasEnded() && !m_playback.hasUnrevealed() && !m_scenarios.isStarting();
    m_toggles.setExplanationOffered(m_playback.isPresenting() && hasEnded && !m_report.question);
    const bool hasAccount = m_report.showsResult && (now.hasEnded() || m_playback.selectedRequest() >= 0);
    Why why = hasAccount ? explain(now, m_playback.selectedRequest()) : Why();
    why.verdict.reset(); // The headline has it.
    m_columns.trace->headline().setAccessibleDescription(why.paragraphs.join(u' '));
    const bool isShown = m_toggles.isOpen(PanelToggles::Explanation) && !why.paragraphs.isEmpty();
    m_viewer.timelineView()->setExplanation(isShown ? std::optional(why) : std::nullopt);
}

/// In a presentation, the steps come before the run. A lecture has its own captions and views.
void LabView::showExample()
{
    if (m_playback.driver())
        return;
    const bool showsSteps = m_playback.isPresenting() && (m_playback.position() <= 1 || !m_playback.isOfRun());
    m_layout.setView(showsSteps ? LabLayout::View::Question : LabLayout::View::None, {});
    m_layout.setHeader(LabLayout::Header::Full);
    const Scenario *example = m_report.showsExample ? m_scenarios.current() : nullptr;
    if (!example && !m_layout.hasCaption())
        return;
    CaptionBar &caption = m_layout.caption();
    caption.setText(example ? example->caption() : QString(), false);
    caption.setAnswer({});
    caption.setSettings(std::nullopt, {});
    caption.setPlace(-1, 0);
    caption.setVisible(example && !showsTwoRuns());
}

void LabView::offerRunActions()
{
    const bool hasActions = hasFinishedRun() && !m_playback.isPresenting();
    m_tools->setCanAdd(hasActions || subject() == PageSubject::Grid); // For the grid, a click says what to add instead.
    m_columns.trace->setComparisonOffered(hasActions && !m_playback.timeline().experiment().isTraffic() &&
                                          m_comparisons.previousRun());
}

/// A suggestion becomes the user's settings if that loses none of them. Otherwise it is only tried out.
void LabView::takeSuggestion()
{
    if (!m_report.suggestion)
        return;
    const Suggestion suggestion = *m_report.suggestion;
    const bool isFix = suggestion.kind == Suggestion::Kind::Fix;
    const bool isFlowing = m_playback.isLive() && !m_playback.timeline().latest().hasEnded();
    showLive();
    if (!isFix && m_settings.isTryingOut())
        m_settings.goBack();
    const bool isEdit = keepsOtherSettings(suggestion, experiment());
    if (isEdit)
        m_settings.edit([&suggestion](Experiment &settings) { settings = suggestion.experiment; });
    if (experiment() != suggestion.experiment)
        m_settings.tryOut(suggestion.experiment, [suggestion] { return suggestion.origin(); });
    if (!isFlowing || !isEdit) // An edit restarts running traffic by itself.
        Q_EMIT runWanted();
}

} // namespace retrylab
