#include "pages/break/storypanel.h"

#include "simulation/engine/enactment.h"
#include "views/timeline/timelineview.h"
#include "widgets/theme.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace retrylab {

StoryPanel::StoryPanel(QWidget *parent)
    : QWidget(parent), m_title(new QLabel), m_placeholder(new QLabel), m_schedule(new QLabel), m_story(new TimelineView),
      m_replay(new QPushButton), m_copy(new QPushButton)
{
    QFont bold = font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_story->setObjectName(QStringLiteral("story"));
    m_schedule->setObjectName(QStringLiteral("scheduleText"));
    m_replay->setObjectName(QStringLiteral("replay"));
    m_copy->setObjectName(QStringLiteral("copySchedule"));
    m_placeholder->setAlignment(Qt::AlignCenter);
    for (QLabel *text : {m_placeholder, m_schedule}) {
        text->setTextFormat(Qt::PlainText);
        text->setWordWrap(true);
    }
    m_schedule->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_schedule->setFocusPolicy(Qt::NoFocus);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_replay);
    buttons->addStretch();
    buttons->addWidget(m_copy);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(4, 0, 0, 0);
    layout->setSpacing(4);
    layout->addWidget(m_title);
    layout->addWidget(m_story, 1);
    layout->addWidget(m_placeholder, 1);
    layout->addWidget(m_schedule);
    layout->addLayout(buttons);
    connect(m_replay, &QPushButton::clicked, this, &StoryPanel::replayRequested);
    connect(m_copy, &QPushButton::clicked, this, [this] {
        if (m_shown)
            QGuiApplication::clipboard()->setText(scheduleText(m_shown->schedule));
    });
    show(nullptr);
    retranslate();
}

void StoryPanel::show(const Enactment *story)
{
    const auto run = story ? std::optional(story->recording.experiment) : std::nullopt;
    if (run && run == m_shown)
        return; // Keep the scroll position if nothing has changed.
    m_shown = run;
    m_run.start(run.value_or(Experiment()));
    for (const Event &event : story ? story->recording.events : QList<Event>())
        m_run.append(event);
    m_story->setTimeline(&m_run);
    retranslate();
    for (QWidget *part : std::initializer_list<QWidget *>{m_schedule, m_copy})
        part->setVisible(run && !run->schedule.isEmpty());
    m_story->setVisible(run.has_value());
    m_placeholder->setVisible(!run);
    m_replay->setEnabled(run.has_value());
}

void StoryPanel::setPlaceholder(const QString &text)
{
    m_placeholder->setText(text);
}

void StoryPanel::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    QWidget::changeEvent(event);
}

void StoryPanel::retranslate()
{
    m_title->setText(tr("Step by step"));
    m_replay->setText(tr("Replay step by step"));
    m_replay->setToolTip(
        tr("Open this run in “Crash and retry”, paused. Step advances one scheduling choice; Resume plays the rest."));
    m_replay->setIcon(glyphIcon(Glyph::Step, palette()));
    m_schedule->setText(m_shown ? tr("Schedule: %1").arg(scheduleText(m_shown->schedule)) : QString());
    m_schedule->setToolTip(scheduleSigns());
    m_copy->setText(tr("Copy"));
    m_copy->setToolTip(tr("Copy the schedule for retrylab run race DESIGN --schedule. Use the same design and settings."));
    QPalette dim = palette();
    dim.setColor(QPalette::WindowText, colorsOf(palette()).dim);
    m_placeholder->setPalette(dim);
    m_schedule->setPalette(dim);
}

} // namespace retrylab
