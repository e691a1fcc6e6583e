#include "widgets/fittedlabel.h"

#include "widgets/linebreaks.h"

#include <QFontMetrics>
#include <QPainter>
#include <QStyle>
#include <QtMath>

#include <algorithm>

namespace retrylab {

FittedLabel::FittedLabel(QWidget *parent) : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setWordWrap(true);
    setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void FittedLabel::setPixelRange(int least, int most)
{
    if (least == m_minPixels && most == m_maxPixels)
        return;
    m_minPixels = least;
    m_maxPixels = most;
    fit();
}

void FittedLabel::setText(const QString &text)
{
    if (text == QLabel::text())
        return;
    QLabel::setText(text);
    fit();
}

/// text() keeps its ordinary spaces.
void FittedLabel::paintEvent(QPaintEvent *event)
{
    const QString shown = withNoBreakSpaces(text());
    if (shown == text())
        return QLabel::paintEvent(event);
    QPainter painter(this);
    const int flags = int(alignment()) | (wordWrap() ? Qt::TextWordWrap : 0);
    style()->drawItemText(&painter, contentsRect(), flags, palette(), isEnabled(), shown, foregroundRole());
}

void FittedLabel::resizeEvent(QResizeEvent *event)
{
    QLabel::resizeEvent(event);
    fit();
}

void FittedLabel::showEvent(QShowEvent *event)
{
    QLabel::showEvent(event);
    fit();
}

/// Each font size has to be loaded separately. So first estimate the size with one font, by scaling the box instead of the text,
/// and then try only the real sizes from there down.
void FittedLabel::fit()
{
    const QRect room = contentsRect();
    if (!isVisible()) // It has no size yet.
        return;
    const int most = std::max(m_maxPixels, m_minPixels);
    const QString shown = withNoBreakSpaces(text());
    QFont candidate = font();
    candidate.setPixelSize(most);
    const auto fits = [&](qreal scale) {
        const QRect place(0, 0, qCeil(room.width() * scale), 100'000);
        const QRect needed = QFontMetrics(candidate).boundingRect(place, Qt::TextWordWrap, shown);
        return needed.width() <= place.width() && needed.height() <= qCeil(room.height() * scale);
    };
    int pixels = most;
    while (pixels > m_minPixels && !fits(qreal(most) / pixels))
        --pixels;
    for (; pixels >= m_minPixels; --pixels) {
        candidate.setPixelSize(pixels);
        m_isWhole = fits(1);
        if (m_isWhole)
            break;
    }
    if (candidate != font())
        setFont(candidate);
}

} // namespace retrylab
