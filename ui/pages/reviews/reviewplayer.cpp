#include "pages/reviews/reviewplayer.h"

#include "widgets/card.h"

#include <QLabel>

#include <algorithm>

namespace retrylab {

namespace {
constexpr int kMillisecondsPerRow = 500;
}

ReviewPlayer::ReviewPlayer() : m_caption(new QLabel)
{
    m_caption->setObjectName(QStringLiteral("reviewCaption"));
    m_caption->setTextFormat(Qt::PlainText);
    m_caption->setWordWrap(true);
    m_viewer.timelineView()->omitDiagram();
    QVBoxLayout *layout = makeColumnLayout(*this);
    layout->addWidget(m_caption);
    layout->addWidget(m_viewer.timelineView(), 1);
    layout->addWidget(m_viewer.slider());
    layout->addWidget(m_viewer.tables());
    m_timer.setInterval(kMillisecondsPerRow);
    connect(&m_timer, &QTimer::timeout, this, &ReviewPlayer::advance);
    connect(&m_viewer, &RunViewer::positionPicked, this, [this](qsizetype position) {
        m_timer.stop();
        moveTo(position);
    });
}

void ReviewPlayer::play(const Recording &run)
{
    m_viewer.showRecording(run);
    m_viewer.setPosition(0);
    m_timer.start();
    advance();
}

void ReviewPlayer::setCaption(const QString &text, const QString &toolTip)
{
    m_caption->setText(text);
    m_caption->setToolTip(toolTip);
}

void ReviewPlayer::advance()
{
    const QList<qsizetype> rows = m_viewer.timelineView()->rowPositions();
    const auto next = std::ranges::upper_bound(rows, m_viewer.position());
    if (next == rows.end())
        m_timer.stop();
    moveTo(next == rows.end() ? m_viewer.eventCount() : *next);
}

void ReviewPlayer::moveTo(qsizetype position)
{
    const Moment moment = m_viewer.timeline().at(position);
    m_viewer.setPosition(position, moment);
    m_viewer.timelineView()->setExplanation(moment.hasEnded() ? std::optional(explain(moment)) : std::nullopt);
    Q_EMIT moved(moment, position > 0 ? m_viewer.timeline().events()[position - 1].worker : -1);
}

void ReviewPlayer::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange && !isHidden())
        moveTo(m_viewer.position());
    QWidget::changeEvent(event);
}

void ReviewPlayer::hideEvent(QHideEvent *event)
{
    m_timer.stop();
    QWidget::hideEvent(event);
}

} // namespace retrylab
