#include "views/explanation/storypanel.h"

#include "views/explanation/interleavingview.h"
#include "widgets/theme.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

namespace retrylab {

StoryPanel::StoryPanel(QWidget *parent)
    : QWidget(parent), m_title(new QLabel), m_legend(new QLabel), m_schedule(new QLabel), m_story(new InterleavingView),
      m_scroll(new QScrollArea), m_replay(new QPushButton), m_copy(new QPushButton)
{
    QFont bold = font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_story->setObjectName(QStringLiteral("story"));
    m_schedule->setObjectName(QStringLiteral("scheduleText"));
    m_replay->setObjectName(QStringLiteral("replay"));
    m_copy->setObjectName(QStringLiteral("copySchedule"));
    m_scroll->setWidget(m_story);
    m_scroll->setWidgetResizable(true);
    for (QLabel *text : {m_legend, m_schedule}) {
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
    layout->addWidget(m_scroll, 1);
    layout->addWidget(m_legend);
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
    m_story->setEnactment(story ? *story : Enactment());
    m_scroll->setAccessibleDescription(m_story->accessibleDescription());
    m_scroll->verticalScrollBar()->setValue(0);
    retranslate();
    for (QWidget *part : std::initializer_list<QWidget *>{m_schedule, m_copy})
        part->setVisible(run && !run->schedule.isEmpty());
    m_legend->setVisible(run.has_value());
    m_replay->setEnabled(run.has_value());
}

void StoryPanel::setPlaceholder(const QString &text)
{
    m_story->setPlaceholder(text);
    m_scroll->setAccessibleDescription(m_story->accessibleDescription());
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
    m_scroll->setAccessibleName(m_story->accessibleName());
    m_scroll->setAccessibleDescription(m_story->accessibleDescription());
    m_scroll->setWhatsThis(tr("The shortest recorded run with this outcome, with one column per worker."));
    m_replay->setText(tr("Replay step by step"));
    m_replay->setToolTip(
        tr("Open this run in “Crash and retry”, paused. Step advances one scheduling choice; Resume plays the rest."));
    m_replay->setIcon(glyphIcon(Glyph::Step, palette()));
    m_legend->setText(tr("Time runs downwards. Box: transaction. Padlock and thick border: write lock held. Hatching: waiting."));
    m_schedule->setText(m_shown ? tr("Schedule: %1").arg(scheduleText(m_shown->schedule)) : QString());
    m_schedule->setToolTip(scheduleSigns());
    m_copy->setText(tr("Copy"));
    m_copy->setToolTip(tr("Copy the schedule for retrylab run race DESIGN --schedule. Use the same design and settings."));
    QPalette dim = palette();
    dim.setColor(QPalette::WindowText, colorsOf(palette()).dim);
    m_legend->setPalette(dim);
    m_schedule->setPalette(dim);
}

} // namespace retrylab
