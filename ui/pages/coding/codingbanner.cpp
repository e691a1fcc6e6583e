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

CodingBanner::CodingBanner() : m_title(new FittedLabel), m_detail(new FittedLabel), m_words(new QVBoxLayout)
{
    QFont bold;
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setObjectName(QStringLiteral("codingTitle"));
    m_detail->setObjectName(QStringLiteral("codingDetail"));
    m_words->setSpacing(0);
    m_words->addWidget(m_title, 1);
    m_words->addWidget(m_detail, 1);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 4, 0, 5);
    row->addLayout(m_words, 1);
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

void CodingBanner::fitToWindow(int detailShare)
{
    const int usualHeight = std::clamp(window()->height() * 2 / 19, 64, 220);
    setFixedHeight(usualHeight * (1 + detailShare) / 2);
    m_words->setStretchFactor(m_detail, detailShare);
    const int least = std::min(fontInfo().pixelSize(), usualHeight * 4 / 25);
    m_title->setPixelRange(least, usualHeight * 7 / 20);
    m_detail->setPixelRange(least, usualHeight / 5);
}

void CodingBanner::applyColors()
{
    using enum CodingHeadline::Tone;
    const Colors &colors = colorsOf(palette());
    QPalette ink;
    ink.setColor(QPalette::WindowText, m_tone == Bad                                       ? colors.bad
                                       : m_tone == Warning || m_tone == PassedWithWarnings ? colors.warn
                                       : m_tone == Good                                    ? colors.good
                                                                                           : colors.text);
    m_title->setPalette(ink);
}

void CodingBanner::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(QRectF(0, height() - 1, width(), 1), colorsOf(palette()).line);
    painter.fillRect(QRectF(0, height() - 3, width() * m_progress, 3), colorsOf(palette()).transaction);
}

void CodingBanner::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        applyColors();
    QWidget::changeEvent(event);
}

} // namespace retrylab
