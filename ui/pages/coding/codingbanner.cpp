#include "pages/coding/codingbanner.h"

#include "widgets/fittedlabel.h"
#include "widgets/screenreader.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

namespace retrylab {

CodingBanner::CodingBanner() : m_title(new FittedLabel), m_detail(new FittedLabel)
{
    QFont bold;
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setObjectName(QStringLiteral("codingTitle"));
    m_detail->setObjectName(QStringLiteral("codingDetail"));
    auto *words = new QVBoxLayout;
    words->setSpacing(0);
    words->addWidget(m_title, 1);
    words->addWidget(m_detail, 1);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(16, 4, 12, 5);
    row->addLayout(words, 1);
}

void CodingBanner::showHeadline(const CodingHeadline &headline)
{
    m_tone = headline.tone;
    m_title->setText(headline.title);
    m_detail->setText(headline.detail);
    applyColors();
    speak(*this, QStringList{headline.title, headline.spoken, headline.detail}.join(u' ').simplified(),
          m_progress > 0 ? Speak::Debounced : Speak::AtOnce);
}

void CodingBanner::setProgress(qreal fraction)
{
    m_progress = fraction;
    update();
}

QPushButton *CodingBanner::addButton(const char *name)
{
    auto *button = new QPushButton(this);
    button->setObjectName(QLatin1String(name));
    button->setAutoDefault(true); // Enter presses it while it has the focus.
    button->hide();
    layout()->addWidget(button);
    return button;
}

void CodingBanner::offer(QPushButton &button, bool isOffered, const QString &text)
{
    button.setText(text);
    button.setVisible(isOffered);
}

void CodingBanner::fitToWindow()
{
    setFixedHeight(std::clamp(window()->height() * 2 / 19, 64, 220));
    const int least = std::min(fontInfo().pixelSize(), height() * 4 / 25);
    m_title->setPixelRange(least, height() * 7 / 20);
    m_detail->setPixelRange(least, height() / 5);
}

std::pair<QColor, QColor> CodingBanner::inkAndFill() const
{
    const Colors &colors = colorsOf(palette());
    switch (m_tone) {
    case CodingHeadline::Tone::Good: return {colors.good, colors.goodFill};
    case CodingHeadline::Tone::Warning: return {colors.warn, colors.warnFill};
    case CodingHeadline::Tone::Bad: return {colors.bad, colors.badFill};
    case CodingHeadline::Tone::Neutral: break;
    }
    return {colors.text, colors.base};
}

void CodingBanner::applyColors()
{
    QPalette text;
    text.setColor(QPalette::WindowText, inkAndFill().first);
    m_title->setPalette(text);
    m_detail->setPalette(text);
    update();
}

void CodingBanner::paintEvent(QPaintEvent *)
{
    const auto [ink, fill] = inkAndFill();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(ink, 1.6));
    painter.setBrush(fill);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
    painter.fillRect(QRectF(6, height() - 6, (width() - 12) * m_progress, 3), colorsOf(palette()).transaction);
}

void CodingBanner::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        applyColors();
    QWidget::changeEvent(event);
}

} // namespace retrylab
