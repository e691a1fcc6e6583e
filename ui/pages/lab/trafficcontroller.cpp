#include "pages/lab/trafficcontroller.h"

#include "advice/fixes.h"
#include "export/lecture/trafficcaption.h"
#include "model/experiment/tellinggap.h"
#include "narration/scoretext.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/settingstracker.h"
#include "pages/lab/tracecolumn.h"
#include "session/labsession.h"
#include "views/timeline/requestscene.h"
#include "views/timeline/timelineview.h"
#include "widgets/choicebutton.h"

#include <utility>

#include <QMenu>
#include <QToolButton>

namespace retrylab {

namespace {

constexpr qsizetype kMaxEarlierRuns = 5;

/// With more than one difference, a pair would not show which of them mattered.
bool differsInOneThing(const TrafficSummary &before, const Moment &now)
{
    TrafficSummary after{now.experiment(), totalsOf(now)};
    const Experiment &earlier = before.experiment;
    Experiment moved = earlier;
    changeDesign(moved, after.experiment.design);
    const FaultPlace place = after.experiment.fault.place;
    if (earlier.design == moved.design || (place != moved.fault.place && place != samePlaceIn(moved.design, earlier)))
        return differenceCount(before, after) == 1;
    // The design is the one difference. Its corresponding kill point and its receiver belong to it.
    after.experiment.design = earlier.design;
    after.experiment.fault.place = earlier.fault.place;
    after.experiment.receiverRecognises = earlier.receiverRecognises;
    return differenceCount(before, after) == 0;
}

} // namespace

TrafficController::TrafficController(LabSession &session, const ExperimentModel &settings, const SettingsTracker &tracker,
                                     PlaybackModel &playback, TraceColumn &panel)
    : m_session(session), m_settings(settings), m_tracker(tracker), m_playback(playback), m_panel(panel)
{
    connect(&settings, &ExperimentModel::edited, this, &TrafficController::onEdited);
    connect(&session, &LabSession::timelineReset, this, &TrafficController::onNewRun);
    connect(&session, &LabSession::aboutToResetTimeline, this, [this] {
        if (const Timeline &run = m_session.timeline();
            run.experiment().isTraffic() && run.latest().assessment().requestCount() > 0)
            m_replaced = std::make_shared<const TrafficSummary>(summarizeTraffic(run.latest(), run.events()));
    });
    connect(&playback, &PlaybackModel::timelineReplaced, this, [this] { m_showsHistogram.reset(); });
    connect(&panel.histogramButton(), &QAbstractButton::clicked, this, [this](bool isChecked) {
        m_showsHistogram = isChecked;
        m_playback.selectRequest(-1);
        m_playback.refresh();
    });
    panel.earlierRunsButton().setMenu(new QMenu(&panel));
    panel.earlierRunsButton().setPopupMode(QToolButton::InstantPopup);
    connect(panel.earlierRunsButton().menu(), &QMenu::aboutToShow, this, &TrafficController::fillMenu);
    connect(&session, &LabSession::stateChanged, this, [this](LabSession::State state) {
        if (state == LabSession::State::Idle && std::exchange(m_restartsWhenIdle, false) && m_settings.current().isTraffic())
            QMetaObject::invokeMethod(this, &TrafficController::runWanted, Qt::QueuedConnection);
    });
    connect(&playback, &PlaybackModel::momentChanged, this, &TrafficController::updateView);
}

QList<TrafficSummary> TrafficController::scoreboard() const
{
    const TrafficSummary shown = summarizeTraffic(m_playback.moment());
    if (!m_playback.isLive())
        return withBaseline(m_playback.baseline(), shown);
    QList<TrafficSummary> rows;
    for (const Baseline &run : m_earlier)
        rows << *run;
    return rows << shown;
}

bool TrafficController::isLiveTraffic() const
{
    return m_playback.subject() == PageSubject::LiveRun && m_session.timeline().experiment().isTraffic() &&
           m_session.state() != LabSession::State::Idle;
}

void TrafficController::onEdited()
{
    const bool hasStarted = m_session.timeline().latest().assessment().requestCount() > 0;
    if (!isLiveTraffic() || !hasStarted || !m_tracker.differFromShownRun())
        return;
    m_restartsWhenIdle = true;
    m_session.stopTraffic();
}

void TrafficController::onNewRun()
{
    m_restartsWhenIdle = false;
    const Baseline last = std::exchange(m_replaced, {});
    const bool wasPresented = std::exchange(m_isLivePresented, false);
    const Experiment &next = m_session.timeline().experiment();
    const auto hasOtherSettings = [&next](const Baseline &run) {
        Experiment settings = run->experiment;
        settings.cutOutcome = next.cutOutcome;
        settings.emptyFirst = next.emptyFirst;
        return settings != next;
    };
    if (next.clients == 0) { // The tables were reset, or another file was opened.
        m_earlier.clear();
    } else if (last && (hasOtherSettings(last) || last->experiment.cutOutcome == next.cutOutcome)) {
        m_earlier << last;
        m_presented += wasPresented ? 1 : 0;
        if (m_earlier.size() > kMaxEarlierRuns)
            m_earlier.removeFirst();
    }
    // A rehearsal would give the result away.
    QList<Baseline> known = m_playback.isPresenting() ? m_earlier.last(std::min(m_presented, m_earlier.size())) : m_earlier;
    known.removeIf([](const Baseline &run) { return !run->score.hasEnded; });
    const auto isPair = [&session = m_session](const Baseline &run) {
        return run && differsInOneThing(*run, session.timeline().latest());
    };
    const auto found = std::find_if(known.crbegin(), known.crend(),
                                    [&](const Baseline &run) { return hasOtherSettings(run) && isPair(run); });
    // The latest run becomes a pair if the user repeats its power cut or deletion.
    const Baseline baseline = found == known.crend() ? known.value(known.size() - 1) : *found;
    m_playback.setLiveBaseline(baseline, [isPair, baseline] { return isPair(baseline); });
}

void TrafficController::updateView(const Moment &now)
{
    if (!m_playback.isPresenting())
        m_presented = 0;
    m_isLivePresented = m_playback.isPresenting() && (m_isLivePresented || m_playback.isLive());
    const Baseline baseline = m_playback.baseline();
    m_panel.timeline().setTrafficOptions({baseline, m_showsHistogram});
    m_panel.earlierRunsButton().setEnabled(!m_earlier.isEmpty());
    m_panel.histogramButton().setChecked(
        m_showsHistogram.value_or(now.hasEnded() && !hasFewRequests(now.experiment()) &&
                                  isAboutRetryTiming(withBaseline(baseline, {now.experiment(), {}}))));
}

void TrafficController::fillMenu()
{
    QMenu *menu = m_panel.earlierRunsButton().menu();
    menu->clear();
    const auto add = [&](QString text, const Baseline &run) {
        QAction *action = menu->addAction(text.replace(u'&', QStringLiteral("&&")), this,
                                          [this, run] { m_playback.chooseBaseline(run); });
        makeExclusive(*action, run == m_playback.baseline());
    };
    const QList<TrafficSummary> all = scoreboard();
    for (const Baseline &run : std::as_const(m_earlier)) {
        const TrafficCaption caption = trafficCaptions({*run}).constFirst();
        add(QStringList{inOneLine(caption.title, 60), distinguishingSettings(*run, all), caption.result}.join(u" · "), run);
    }
    add(tr("No comparison"), {});
}

} // namespace retrylab
