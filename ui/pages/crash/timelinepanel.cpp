#include "pages/crash/timelinepanel.h"

#include "model/history/timeline.h"
#include "pages/crash/deliverybar.h"
#include "pages/crash/paneltoggles.h"
#include "pages/crash/racebar.h"
#include "pages/crash/state/playbackmodel.h"
#include "views/run/runviewer.h"
#include "views/timeline/requestscene.h"
#include "widgets/reservedplace.h"

#include <QAction>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>

namespace retrylab {

TimelinePanel::TimelinePanel(PlaybackModel &playback, const PanelToggles &toggles, const RunViewer &viewer)
    : m_playback(playback), m_heading(new QLabel), m_backToLive(new QPushButton), m_backToLecture(new QPushButton),
      m_resume(new QPushButton), m_add(new QPushButton), m_compare(new QPushButton), m_earlier(new QPushButton),
      m_histogram(new QPushButton), m_race(new RaceBar), m_messages(new DeliveryBar), m_timeline(viewer.diagram()),
      m_rewind(viewer.slider()), m_footer(new QWidget), m_forward(new QAction(this)), m_replay(new QAction(this))
{
    QFont bold = m_heading->font();
    bold.setBold(true);
    m_heading->setFont(bold);
    m_heading->setWordWrap(true);
    m_heading->setTextFormat(Qt::PlainText);
    m_backToLive->hide();
    m_backToLecture->hide();
    m_backToLecture->setObjectName(QStringLiteral("backToLecture"));
    m_resume->setObjectName(QStringLiteral("resume"));
    m_add->setObjectName(QStringLiteral("addRun"));
    m_compare->setObjectName(QStringLiteral("comparePrevious"));
    m_forward->setObjectName(QStringLiteral("stepForward"));
    m_replay->setObjectName(QStringLiteral("watchDeath"));
    m_earlier->setObjectName(QStringLiteral("earlierRuns"));
    m_histogram->setObjectName(QStringLiteral("histogram"));
    m_histogram->setCheckable(true);
    for (QPushButton *button : {m_add, m_compare, m_earlier, m_histogram})
        button->setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
    m_timeline->offerMessageFaults();

    auto *heading = new QHBoxLayout;
    heading->setSpacing(2);
    heading->addWidget(m_heading, 1);
    heading->addWidget(m_backToLive);
    heading->addWidget(m_backToLecture);
    for (QAction *toggle : toggles.actions().first(PanelToggles::Guarantees)) { // That row needs no button here.
        auto *button = new QToolButton;
        button->setDefaultAction(toggle);
        button->setAutoRaise(true);
        m_toggles << button;
    }
    // The first two appear only while their panels are open, so they go where they move no other button.
    for (const auto panel :
         {PanelToggles::Details, PanelToggles::Outcomes, PanelToggles::Explanation, PanelToggles::Code, PanelToggles::Storage})
        heading->addWidget(m_toggles[panel]);

    auto *footer = new QHBoxLayout(m_footer);
    footer->setContentsMargins(0, 0, 0, 0);
    footer->addWidget(m_rewind, 1);
    for (QPushButton *button : {m_resume, m_histogram, m_earlier, m_compare, m_add})
        footer->addWidget(button);
    reservePlace(*m_rewind);
    reservePlace(*m_resume);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    layout->addLayout(heading);
    layout->addWidget(m_race);
    layout->addWidget(m_timeline, 1);
    layout->addWidget(m_messages, 0, Qt::AlignLeft); // Below, where it moves no row when it appears.
    layout->addWidget(m_footer);

    connect(&toggles, &PanelToggles::changed, this, &TimelinePanel::updateButtons);
    connect(m_forward, &QAction::triggered, this, [this] { m_playback.step(1); });
    connect(m_replay, &QAction::triggered, &playback, &PlaybackModel::replayCrash);
    connect(m_backToLive, &QPushButton::clicked, &playback, &PlaybackModel::showLive);
    connect(m_backToLecture, &QPushButton::clicked, this, &TimelinePanel::lectureWanted);
    connect(m_add, &QPushButton::clicked, this, &TimelinePanel::addWanted);
    connect(m_compare, &QPushButton::clicked, this, &TimelinePanel::comparisonWanted);
    connect(m_resume, &QPushButton::clicked, this, [this] {
        window()->setFocus(); // The button disappears, and Space would press the next one.
        Q_EMIT resumeRequested();
    });
    connect(&playback, &PlaybackModel::momentChanged, this, &TimelinePanel::showPosition);
    retranslate();
}

void TimelinePanel::showPosition()
{
    const Timeline &timeline = m_playback.timeline();
    const qsizetype position = m_playback.position(), count = timeline.events().size();
    m_forward->setEnabled(position < count);
    const PageSubject subject = m_playback.subject();
    m_replay->setEnabled((subject == PageSubject::LiveRun || subject == PageSubject::Recording) && timeline.latest().hasEnded() &&
                         m_playback.crashPosition() > 0);
    updateButtons();
}

void TimelinePanel::updateButtons()
{
    const bool hasRun = m_playback.isOfRun(), isPresenting = m_playback.isPresenting();
    const qsizetype position = m_playback.position(), count = m_playback.timeline().events().size();
    const bool canResume = position > 0 && (position < count || !m_backToLive->isHidden());
    m_rewind->setVisible(hasRun || count > 2); // Opening the file takes two events.
    m_resume->setVisible(canResume);
    reservePlace(*m_add, m_playback.source() != PlaybackModel::Source::Saved); // A saved run is already in the lecture.
    m_add->setVisible(m_canAdd);
    const Experiment &run = m_playback.timeline().experiment();
    reservePlace(*m_compare, !run.isTraffic());
    m_compare->setVisible(m_canCompare);
    m_earlier->setVisible(run.isTraffic());
    m_histogram->setVisible(hasTrafficPicture(run));
    for (int panel = 0; panel < m_toggles.size(); ++panel) {
        const bool isOffered = panel == PanelToggles::Code || (panel == PanelToggles::Explanation && hasRun);
        m_toggles[panel]->setVisible(!m_isInLecture && (panel == PanelToggles::Storage || isOffered ||
                                                        (!isPresenting && m_toggles[panel]->defaultAction()->isChecked())));
    }
    reservePlace(*m_toggles[PanelToggles::Explanation], !m_isInLecture);
    m_heading->setVisible(!m_isInLecture || !m_backToLecture->isHidden() || !m_backToLive->isHidden());
}

void TimelinePanel::setInLecture(bool inLecture)
{
    m_isInLecture = inLecture;
    updateButtons();
}

void TimelinePanel::setHeading(const QString &heading, bool offersLiveRun)
{
    m_heading->setText(heading);
    m_backToLive->setVisible(offersLiveRun);
    updateButtons();
}

void TimelinePanel::setLeftLecture(bool left)
{
    m_backToLecture->setVisible(left);
    updateButtons();
}

void TimelinePanel::setControlsShown(bool shown)
{
    m_footer->setVisible(shown);
}

void TimelinePanel::setRunActions(bool canAdd, bool canCompare)
{
    m_canAdd = canAdd;
    m_canCompare = canCompare;
    updateButtons();
}

void TimelinePanel::retranslate()
{
    m_add->setText(tr("Add to lecture"));
    m_add->setToolTip(tr("Add the finished run to the open lecture, or start a new lecture with it"));
    m_earlier->setText(tr("Earlier runs"));
    m_earlier->setToolTip(tr("Choose the run that is shown beside this one"));
    m_histogram->setText(tr("Histogram"));
    m_histogram->setToolTip(tr("Show when the first attempts and the retries were sent"));
    m_compare->setText(tr("Compare"));
    m_compare->setAccessibleName(tr("Compare with previous run"));
    m_compare->setToolTip(tr("Show this run and the one before it side by side, with their first difference"));
    m_backToLecture->setText(tr("Back to the lecture"));
    m_backToLecture->setToolTip(tr("Return to the moment at which you left the lecture"));
    m_backToLive->setText(tr("Back to the live run"));
    m_backToLive->setToolTip(tr("Return to the latest point of the most recent run"));
    m_resume->setText(tr("Resume from here"));
    m_resume->setToolTip(tr(
        "Re-execute the run up to this point with real workers. You can then step, kill a worker or send a different request."));
    m_heading->setToolTip(tr("The messages and steps of the run, in order from top to bottom"));
    m_forward->setText(tr("Step forward"));
    m_forward->setToolTip(tr("After rewinding, go to the next row"));
    m_replay->setText(tr("Replay the crash"));
    m_replay->setToolTip(tr("Rewind every panel to the moment of the crash"));
    updateButtons();
}

void TimelinePanel::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
