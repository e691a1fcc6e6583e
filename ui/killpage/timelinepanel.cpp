#include "killpage/timelinepanel.h"

#include "killpage/deliverybar.h"
#include "labstate/playbackmodel.h"
#include "killpage/racebar.h"
#include "presentation/rewindbar.h"
#include "narration/eventtext.h"
#include "timeline/timelineview.h"
#include "widgets/elidedlabel.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QPushButton>
#include <QSlider>

namespace retrylab {

TimelinePanel::TimelinePanel(PlaybackModel &playback, QWidget *parent)
    : QWidget(parent), m_playback(playback), m_heading(new QLabel),
      m_what(new ElidedLabel), // A long sentence must not widen the window.
      m_backToLive(new QPushButton), m_backToLecture(new QPushButton), m_resume(new QPushButton), m_add(new QPushButton),
      m_compare(new QPushButton), m_race(new RaceBar), m_messages(new DeliveryBar), m_timeline(new TimelineView),
      m_rewind(new RewindBar([this](int moment) { return m_timeline->itemText(moment); }))
{
    QFont bold = m_heading->font();
    bold.setBold(true);
    m_heading->setFont(bold);
    m_what->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_backToLive->hide();
    m_backToLecture->hide();
    m_backToLecture->setObjectName(QStringLiteral("backToLecture"));
    m_resume->hide();
    m_resume->setObjectName(QStringLiteral("resume"));
    m_add->setObjectName(QStringLiteral("addRun"));
    m_compare->setObjectName(QStringLiteral("comparePrevious"));
    for (QPushButton *button : {m_add, m_compare}) {
        button->setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
        button->hide();
    }
    m_rewind->slider().setObjectName(QStringLiteral("rewind"));

    auto *heading = new QHBoxLayout;
    heading->addWidget(m_heading);
    heading->addWidget(m_backToLive);
    heading->addWidget(m_backToLecture);
    heading->addWidget(m_resume);
    heading->addWidget(m_messages);
    heading->addWidget(m_what, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    layout->addLayout(heading);
    layout->addWidget(m_race);
    layout->addWidget(m_timeline, 1);
    auto *footer = new QHBoxLayout;
    footer->addWidget(m_rewind, 1);
    footer->addWidget(m_compare);
    footer->addWidget(m_add);
    layout->addLayout(footer);

    connect(m_backToLive, &QPushButton::clicked, &playback, &PlaybackModel::showLive);
    connect(m_backToLecture, &QPushButton::clicked, this, &TimelinePanel::lectureWanted);
    connect(m_add, &QPushButton::clicked, this, &TimelinePanel::addWanted);
    connect(m_compare, &QPushButton::clicked, this, &TimelinePanel::comparisonWanted);
    connect(m_resume, &QPushButton::clicked, this, &TimelinePanel::resumeRequested);
    connect(m_timeline, &TimelineView::positionPicked, &playback, &PlaybackModel::seek);
    connect(m_rewind, &RewindBar::picked, &playback, &PlaybackModel::seek);
    // This must be the first widget to hear of a new timeline: a resize would otherwise read events that no longer exist.
    connect(&playback, &PlaybackModel::timelineReplaced, this, [this] { m_timeline->setTimeline(&m_playback.timeline()); });
    connect(&playback, &PlaybackModel::eventsAdded, this, [this] {
        m_timeline->eventsAppended();
        m_rewind->setCount(int(m_playback.timeline().events().size()));
    });
    connect(&playback, &PlaybackModel::momentChanged, this, &TimelinePanel::showPosition);
    retranslate();
}

void TimelinePanel::showPosition(const Moment &moment)
{
    const Timeline &timeline = m_playback.timeline();
    const qsizetype position = m_playback.position(), count = timeline.events().size();
    const Event *last = m_playback.lastEvent();
    const bool onlyOpenedFile = last && last->kind == EventKind::RunEnded && moment.clients().isEmpty();
    const QString what = last && !onlyOpenedFile ? describe(*last, timeline.experiment()) : QString();
    m_rewind->setPosition(int(position));
    m_timeline->setPosition(position);
    m_resume->setVisible(position > 0 && (position < count || m_backToLive->isVisibleTo(this)));
    // In a presentation, the only counter is that of the lecture.
    const QString text = what.isEmpty() || m_playback.isPresenting()
                             ? what
                             : tr("%1 of %2").arg(position).arg(count) + QStringLiteral("  ·  ") + what;
    m_what->setText(text);
    m_what->setToolTip(text);
}

void TimelinePanel::setHeading(const QString &heading, bool offersLiveRun)
{
    m_heading->setText(heading);
    m_backToLive->setVisible(offersLiveRun);
}

void TimelinePanel::setLeftLecture(bool left)
{
    m_backToLecture->setVisible(left);
    m_heading->setVisible(!left); // With a large font, the event's description needs the room.
}

void TimelinePanel::setSliderShown(bool shown)
{
    m_rewind->setVisible(shown);
}

void TimelinePanel::setRunActions(bool canAdd, bool canCompare)
{
    m_add->setVisible(canAdd);
    m_compare->setVisible(canCompare);
}

void TimelinePanel::retranslate()
{
    m_add->setText(tr("Add to lecture"));
    m_add->setToolTip(tr("Add the finished run to the open lecture, or start a new lecture with it"));
    m_compare->setText(tr("Compare with previous run"));
    m_compare->setToolTip(tr("Show this run and the one before it side by side, with their first difference"));
    m_backToLecture->setText(tr("Back to the lecture"));
    m_backToLecture->setToolTip(tr("Return to the start of the lecture’s run that you left"));
    m_backToLive->setText(tr("Back to the live run"));
    m_backToLive->setToolTip(tr("Return to the latest point of the most recent run"));
    m_resume->setText(tr("Resume from here"));
    m_resume->setToolTip(tr(
        "Re-execute the run up to this point with real workers. You can then step, kill a worker or send a different request."));
}

void TimelinePanel::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
