#include "pages/lab/nextstep.h"

#include "model/design/builtin.h"
#include "model/experiment/clientmode.h"
#include "model/history/timeline.h"
#include "model/history/trafficscore.h"
#include "narration/powercuttext.h"
#include "pages/lab/durabilitycontroller.h"
#include "pages/lab/knownfix.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/settingstracker.h"
#include "views/explanation/headlinebar.h"
#include "model/history/runfacts.h"

#include <algorithm>
#include <array>
#include <utility>

namespace retrylab {

namespace {

int acknowledgedBeforeCut(const Timeline &timeline)
{
    const QList<Event> &events = timeline.events();
    return int(std::count_if(events.begin(), std::ranges::find_if(events, &Event::powerCut), isAcknowledgement));
}

constexpr int kStormBackoffMs = 100;

/// Without any fault, the clients have sent more retries than requests, and have not waited between them.
bool isRetryStorm(const Moment &end)
{
    const TrafficScore score = scoreOf(end);
    return end.hasEnded() && end.experiment().policy.backoffMs == 0 && !hadFault(end) &&
           score.retries > end.experiment().plannedRequests();
}

/// Traffic shows the first design's fault before its fix, which is then the next suggestion.
std::optional<Design> faultyDesignBefore(const Design &design)
{
    const Design first = ExperimentModel::defaults().design;
    return design == *correctedDesign(first) ? std::optional(first) : std::nullopt;
}

} // namespace

NextStepController::NextStepController(ExperimentModel &settings, PlaybackModel &playback, const SettingsTracker &tracker,
                                       DurabilityController &durability, HeadlineBar &headline)
    : m_settings(settings), m_playback(playback), m_tracker(tracker), m_durability(durability), m_headline(headline)
{
}

void NextStepController::subscribe()
{
    connect(&m_playback, &PlaybackModel::momentChanged, this, &NextStepController::update);
    connect(&m_settings, &ExperimentModel::changed, this, &NextStepController::update);
    connect(&m_durability.adviser(), &CutAdviser::changed, this, &NextStepController::update);
    connect(&m_headline, &HeadlineBar::nextStepWanted, this, &NextStepController::take);
}

NextStepController::Step NextStepController::choose() const
{
    const Moment &end = m_playback.timeline().latest();
    if (!m_playback.isAtEnd() && end.hasEnded() && m_playback.isOfRun() && !m_playback.isPresenting() &&
        m_playback.subject() != PageSubject::Grid)
        return Step::BackToResult;
    if (!m_playback.isOfRun() && m_playback.subject() == PageSubject::LiveRun && !m_playback.isPresenting())
        return Step::StartLessons;
    if (end.experiment().isTraffic())
        return chooseForTraffic();
    const bool showsResult = m_playback.hasRun() && m_playback.isAtEnd() && end.hasEnded() && !end.error() &&
                             m_playback.subject() != PageSubject::Grid && !m_tracker.differFromShownRun();
    if (!showsResult)
        return Step::None;
    if (m_durability.adviser().atDurableLevel())
        return Step::RaiseLevel;
    // A presenter has a plan, and so has a lecture.
    if (m_durability.adviser().isSearching() || m_playback.isPresenting() || m_playback.source() == PlaybackModel::Source::Saved)
        return Step::None;
    if (m_durability.adviser().breakingCut())
        return Step::RunBreakingCut;
    if (fixFor(m_playback.timeline()))
        return Step::TryFix;
    if (isBad(end.verdict()) && (correctedDesign(end.experiment().design) || faultyDesignBefore(m_settings.own().design)))
        return Step::None;
    return m_hasShownTraffic ? Step::StartLessons : Step::StartTraffic;
}

/// The fix is offered while the traffic is still running.
NextStepController::Step NextStepController::chooseForTraffic() const
{
    const Moment &now = m_playback.timeline().latest();
    if (m_playback.subject() != PageSubject::LiveRun || !m_playback.isAtEnd() || now.error() || m_tracker.differFromShownRun())
        return Step::None;
    const TrafficScore score = scoreOf(now);
    if (isRetryStorm(now) && score.duplicate + score.lost == 0 && !m_playback.isPresenting()) // Backoff could hide a race.
        return Step::AddBackoff;
    if (!score.harm() && !score.hasLostPower && now.hasEnded() && !m_playback.isPresenting())
        return now.experiment().fault.place.isAnywhere() ? Step::StartLessons : Step::KillAnywhere;
    const bool canFix = score.duplicate + score.lost > 0 && fixFor(m_playback.timeline()) && !m_playback.isPresenting();
    if (!score.hasLostPower)
        return canFix ? Step::TryFix : Step::None;
    if (!now.hasEnded())
        return Step::None;
    if (m_durability.adviser().breakingCut() && !m_playback.isPresenting())
        return Step::RunBreakingCut;
    const QList<CauseCount> causes = now.assessment().causeCounts();
    if (now.verdict() != Verdict::Corrupt && !causes.isEmpty() && std::ranges::none_of(causes, isLossInCut, &CauseCount::kind))
        return canFix ? Step::TryFix : Step::None;
    const bool canRaise = losesRows(now.cut()->effect()) && score.harm() && !now.experiment().file.isDurable();
    return canRaise ? Step::RaiseTrafficLevel : Step::None;
}

void NextStepController::update()
{
    m_hasShownTraffic = m_hasShownTraffic || m_playback.live().experiment().isTraffic();
    switch (choose()) {
    case Step::None: return m_headline.setNextStep({}, {});
    case Step::BackToResult: return m_headline.setNextStep(tr("Back to the result"), tr("Go to the end of the run"));
    case Step::TryFix:
        if (const auto fix = fixFor(m_playback.timeline())) {
            const Experiment &fixed = *fix;
            const QString tip = fixed.receiverRecognises && fixed.design.hasOutbox()
                                    ? tr("Repeat the fault with the design “%1” and a receiver that deduplicates")
                                    : tr("Repeat the fault with the design “%1”");
            m_headline.setNextStep(tr("Try the fix"), tip.arg(fixed.design.title()));
        }
        return;
    case Step::RaiseLevel:
    case Step::RaiseTrafficLevel: {
        const Journal journal = m_playback.timeline().experiment().file.journal;
        return m_headline.setNextStep(
            tr("Run again with %1").arg(synchronousWord(durableLevel(journal))),
            tr("Repeat the power cut at the cheapest level that is durable at every cut in %1 mode").arg(journalWord(journal)));
    }
    case Step::RunBreakingCut:
        return m_headline.setNextStep(tr("Run the cut that breaks it"),
                                      tr("Run a power cut at which this design fails, with this journal mode and level"));
    case Step::StartTraffic:
        if (const auto faulty = faultyDesignBefore(m_settings.own().design))
            return m_headline.setNextStep(tr("Try traffic without the fix"),
                                          tr("Run live traffic with the faulty design “%1”").arg(faulty->title()));
        if (const Design &own = m_settings.own().design; own != m_settings.current().design)
            return m_headline.setNextStep(tr("Try traffic with my settings"),
                                          tr("Leave these temporary settings, and run live traffic with “%1”").arg(own.title()));
        return m_headline.setNextStep(tr("Try live traffic"),
                                      tr("Let five clients send continuously while workers are killed at random points"));
    case Step::AddBackoff:
        return m_headline.setNextStep(tr("Compare with backoff"),
                                      tr("Repeat the traffic with a backoff that starts at %1 ms").arg(kStormBackoffMs));
    case Step::KillAnywhere:
        return m_headline.setNextStep(tr("Kill anywhere"), tr("Repeat the traffic with kills at every kill point"));
    case Step::StartLessons:
        return m_headline.setNextStep(tr("Start the course"), tr("Learn when it is safe to retry, step by step"));
    }
}

void NextStepController::tryFix()
{
    const auto fix = fixFor(m_playback.timeline());
    if (!fix)
        return;
    const Experiment &fixed = *fix;
    const bool restartsByItself = fixed.isTraffic() && !m_playback.timeline().latest().hasEnded();
    Experiment edited = m_settings.current();
    edited.design = fixed.design;
    edited.fault.place = fixed.fault.place;
    if (fixed.isTraffic()) // Its caption names this change.
        edited.receiverRecognises = fixed.receiverRecognises;
    if (edited == fixed && fixed.schedule.isEmpty())
        m_settings.edit([&fixed](Experiment &experiment) { experiment = fixed; });
    else // It has settings that the user has not chosen.
        m_settings.borrow(fixed, [] { return tr("Try the fix"); });
    if (!restartsByItself || edited != fixed)
        Q_EMIT runWanted();
}

void NextStepController::setUpTraffic()
{
    m_settings.giveBack();
    Experiment traffic = m_settings.current();
    traffic.fault.setCutsPower(false);
    const std::optional<Design> faulty = faultyDesignBefore(traffic.design);
    traffic.design = faulty.value_or(traffic.design);
    setClientsWithDefaults(traffic, 5, ClientMode::Continuous);
    if (faulty)
        m_settings.borrow(traffic, [] { return tr("Try traffic without the fix"); });
    else
        m_settings.edit([&traffic](Experiment &experiment) { experiment = traffic; });
}

void NextStepController::take()
{
    switch (choose()) {
    case Step::None: return;
    case Step::BackToResult: return m_playback.seek(m_playback.timeline().events().size());
    case Step::RaiseLevel: return m_durability.runAtDurableLevel();
    case Step::RunBreakingCut: return m_durability.runBreakingCut();
    case Step::StartLessons: return Q_EMIT lessonsWanted();
    case Step::TryFix: return tryFix();
    case Step::RaiseTrafficLevel: {
        Experiment raised = m_settings.current();
        raised.file.synchronous = durableLevel(raised.file.journal);
        raised.fault.place = summarizeTraffic(m_playback.timeline().latest()).experiment.fault.place;
        if (!raised.fault.cutsPower() || !raised.fault.place)
            raised.cutAfterRequests = acknowledgedBeforeCut(m_playback.timeline());
        m_settings.borrow(raised,
                          [level = raised.file.synchronous] { return tr("Run again with %1").arg(synchronousWord(level)); });
        break;
    }
    case Step::StartTraffic: setUpTraffic(); break;
    case Step::AddBackoff: m_settings.edit([](Experiment &experiment) { experiment.policy.backoffMs = kStormBackoffMs; }); break;
    case Step::KillAnywhere:
        m_settings.edit([](Experiment &experiment) { experiment.fault.place = FaultPlace::anywhere(); });
        break;
    }
    Q_EMIT runWanted();
}

} // namespace retrylab
