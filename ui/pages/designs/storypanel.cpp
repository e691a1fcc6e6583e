#include "pages/designs/storypanel.h"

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
    : QWidget(parent), m_title(new QLabel), m_placeholder(new QLabel), m_story(new TimelineView), m_replay(new QPushButton),
      m_copy(new QPushButton)
{
    QFont bold = font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_story->setObjectName(QStringLiteral("story"));
    m_replay->setObjectName(QStringLiteral("replay"));
    m_copy->setObjectName(QStringLiteral("copySchedule"));
    m_placeholder->setAlignment(Qt::AlignCenter);
    m_placeholder->setTextFormat(Qt::PlainText);
    m_placeholder->setWordWrap(true);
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
    m_copy->setVisible(run && !run->schedule.isEmpty());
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
    m_replay->setText(tr("Play in the Lab"));
    m_replay->setToolTip(tr("Run this counterexample with real workers, and watch the tables"));
    m_replay->setIcon(glyphIcon(Glyph::Play, palette()));
    m_copy->setText(tr("Copy the schedule"));
    m_copy->setToolTip(tr("Copy the schedule for retrylab run race DESIGN --schedule. Use the same design and settings."));
    QPalette dim = palette();
    dim.setColor(QPalette::WindowText, colorsOf(palette()).dim);
    m_placeholder->setPalette(dim);
}

} // namespace retrylab
