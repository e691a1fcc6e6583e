#include "pages/lecture/editor/slidepreview.h"

#include <QEvent>
#include <QPainter>

namespace retrylab {

namespace {

// Each is longer than the gap between two keys, when one is held and when the user types.
constexpr int kSelectionPauseMs = 50, kTypingPauseMs = 250;

QImage paintedPage(const SlidePreview::Painting &painting, QSize pixels)
{
    QImage image(pixels, QImage::Format_ARGB32_Premultiplied); // With an alpha channel, text has no coloured fringes.
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal scale = qreal(pixels.width()) / SlidePreview::pageSize.width();
    painter.scale(scale, scale);
    if (painting)
        painting(painter);
    return image;
}

} // namespace

SlidePreview::SlidePreview(Renderer renderer) : m_renderer(std::move(renderer))
{
    setObjectName(QStringLiteral("slidePreview"));
    m_delay.setSingleShot(true);
    m_delay.callOnTimeout(this, &SlidePreview::layOutPages);
}

void SlidePreview::setSide(const std::optional<SlideSide> &side)
{
    const bool isSameSide = side && m_side && side->row == m_side->row && side->isAnswer == m_side->isAnswer;
    m_side = side;
    m_page = isSameSide ? m_page : 0;
    m_delay.start(isSameSide ? kTypingPauseMs : kSelectionPauseMs);
}

void SlidePreview::layOutPages()
{
    if (!isVisible())
        return;
    m_pages = m_side ? m_renderer(*m_side, Scheme::Light) : QList<Painting>();
    setAccessibleName(tr("Preview of the slide"));
    setPage(std::min(m_page, std::max(0, pageCount() - 1)));
}

void SlidePreview::setPage(int page)
{
    m_page = page;
    m_image = {};
    update();
    Q_EMIT pageShown();
}

QImage SlidePreview::fullPicture() const
{
    if (!m_side)
        return {};
    return paintedPage(m_renderer(*m_side, Scheme::Light).value(m_page), pageSize * 1.5).convertToFormat(QImage::Format_RGB32);
}

void SlidePreview::paintEvent(QPaintEvent *)
{
    QRect area({}, pageSize.scaled(size() - QSize(2, 2), Qt::KeepAspectRatio));
    area.moveTopLeft({(width() - area.width()) / 2, 1});
    const Colors &colors = colorsOf(palette());
    if (const QSize pixels = area.size() * devicePixelRatioF(); m_image.size() != pixels)
        m_image = paintedPage(m_pages.value(m_page), pixels);
    QPainter painter(this);
    painter.fillRect(area.adjusted(-1, -1, 1, 1), colors.line);
    painter.drawImage(area, m_image);
}

void SlidePreview::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        m_delay.start(0);
    QWidget::changeEvent(event);
}

void SlidePreview::showEvent(QShowEvent *)
{
    m_pages.clear(); // They may be of another slide, or show an answer that the class must not see.
    m_image = {};
    m_delay.start(0);
}

} // namespace retrylab
