#include "pages/durability/commitcolumn.h"

#include "views/durability/commitviewer.h"
#include "views/durability/filesettingsfield.h"
#include "widgets/card.h"
#include "widgets/style.h"
#include "widgets/textwidgets.h"

#include <QEvent>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr int kCommitColumnWidth = 285, kLeastCommitColumnWidth = 255; ///< In pixels, with a font of 12 pixels.
constexpr int kPlayedStepMs = 1200, kPlayedOperationMs = 500;

} // namespace

CommitColumn::CommitColumn(CommitViewer &viewer)
    : m_viewer(viewer), m_stepsTitle(new SectionTitle), m_walNote(new NoteLabel), m_settings(new FileSettingsField(Qt::Vertical)),
      m_scroll(new QScrollArea), m_operations(new LinkButton("singleOperations")), m_play(new QPushButton)
{
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    m_scroll->setWidget(viewer.steps());
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_walNote->setWordWrap(true);
    m_walNote->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_operations->setCheckable(true);
    m_play->setObjectName(u"playCommit"_s);
    m_play->setProperty(kPrimaryProperty, true);
    m_play->setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
    m_play->setAutoDefault(true);         // Enter presses it while it has the focus.

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(kPageMargin, kPageMargin - 2, kPageMargin, kPageMargin);
    column->setSpacing(3);
    column->addWidget(m_settings);
    column->addSpacing(kPageMargin - 3);
    column->addWidget(m_stepsTitle);
    column->addWidget(m_scroll, 1);
    column->addWidget(m_walNote);
    column->addWidget(m_operations);
    column->addWidget(m_play);

    connect(m_operations, &QToolButton::toggled, &viewer, &CommitViewer::setListsOperations);
    connect(m_operations, &QToolButton::toggled, this, &CommitColumn::stopPlaying);
    connect(m_settings, &FileSettingsField::picked, this, &CommitColumn::settingsPicked);
    connect(m_play, &QPushButton::clicked, this, &CommitColumn::togglePlaying);
    connect(viewer.steps(), &CommitStepList::cutPicked, this, &CommitColumn::stopPlaying);
    connect(&viewer, &CommitViewer::changed, this, &CommitColumn::retranslate);
    connect(&viewer, &CommitViewer::changed, this, &CommitColumn::revealCut, Qt::QueuedConnection); // After the list's layout.
    connect(m_scroll->verticalScrollBar(), &QScrollBar::rangeChanged, this, &CommitColumn::revealCut, Qt::QueuedConnection);
    m_player.callOnTimeout(this, [this] {
        if (!m_viewer.turnFrame(1) || !m_viewer.shown().moment)
            stopPlaying();
    });
    retranslate();
}

void CommitColumn::setSettings(const FileSettings &settings)
{
    m_settings->setSettings(settings);
    m_isExtra = settings.synchronous == Synchronous::Extra;
    m_walNote->setVisible(settings.journal == Journal::Wal && settings.synchronous != Synchronous::Off);
    m_player.stop();
    retranslate();
}

void CommitColumn::setOffersAllModes(bool offers)
{
    m_settings->setOffersAllModes(offers);
}

void CommitColumn::togglePlaying()
{
    if (isPlaying() || !m_viewer.shown().analysis)
        return stopPlaying();
    if (!m_viewer.shown().moment)
        m_viewer.rewind();
    m_player.start(m_viewer.shown().listsOperations ? kPlayedOperationMs : kPlayedStepMs);
    showPlayState();
}

/// It must not use the viewer, which is gone when the page is hidden by its destruction.
void CommitColumn::stopPlaying()
{
    m_player.stop();
    showPlayState();
}

void CommitColumn::showPlayState()
{
    m_play->setText(isPlaying() ? tr("Pause") : tr("Play the commit"));
    m_play->setIcon(glyphIcon(isPlaying() ? Glyph::Pause : Glyph::Play));
}

void CommitColumn::revealCut()
{
    if (const int point = m_viewer.steps()->currentItem(); point >= 0)
        m_scroll->ensureVisible(0, m_viewer.steps()->pointCentre(point).y(), 0, 3 * fontMetrics().height());
}

void CommitColumn::retranslate()
{
    m_stepsTitle->setText(m_viewer.shown().moment ? m_viewer.steps()->accessibleName() : tr("Cut the power during a commit"));
    const QString ofHeader = tr("Starting or restarting a WAL also syncs its header.");
    m_walNote->setText(m_isExtra ? tr("In WAL mode, EXTRA is the same as FULL.") + u' ' + ofHeader : ofHeader);
    m_operations->setText(m_operations->isChecked() ? tr("Group the operations into steps") : tr("Show each file operation"));
    m_operations->setToolTip(tr("With single operations, the power can also be cut inside a step"));
    showPlayState();
    m_play->setToolTip(tr("Show the steps one by one, and then cut the power. Page Down shows one step."));
    m_play->setFixedHeight(fontMetrics().height() * 9 / 4);
    QFont bold;
    bold.setBold(true);
    m_play->setFont(bold);
}

QSize CommitColumn::sizeHint() const
{
    return minimumSizeHint().expandedTo({kCommitColumnWidth * fontInfo().pixelSize() / 12, 0});
}

QSize CommitColumn::minimumSizeHint() const
{
    const int needed = m_settings->sizeHint().width() + 2 * kPageMargin;
    return {std::max(needed, kLeastCommitColumnWidth * fontInfo().pixelSize() / 12), layout()->minimumSize().height()};
}

void CommitColumn::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        retranslate();
    QWidget::changeEvent(event);
}

void CommitColumn::hideEvent(QHideEvent *)
{
    stopPlaying();
}

void CommitColumn::paintEvent(QPaintEvent *)
{
    QPainter(this).fillRect(width() - 1, 0, 1, height(), colorsOf(palette()).line);
}

} // namespace retrylab
