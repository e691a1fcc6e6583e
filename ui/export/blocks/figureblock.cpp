#include "export/blocks/figureblock.h"

#include "widgets/documentfont.h"

#include <QApplication>
#include <QFontMetricsF>
#include <QPainter>
#include <QWidget>

#include <cmath>

namespace retrylab {

FigureLook::FigureLook(Scheme scheme, int fontPixels) : font(documentFont(QApplication::font())), palette(schemePalette(scheme))
{
    font.setPixelSize(fontPixels);
    font.setHintingPreference(QFont::PreferNoHinting);
    font.setStyleStrategy(QFont::NoSubpixelAntialias); // Its fringes have colours, which paper does not want.
    palette.setColor(QPalette::Window, palette.color(QPalette::Base));
}

qreal FigureLook::em() const
{
    return QFontMetricsF(font).height();
}

void FigureLook::dress(QWidget &panel) const
{
    panel.setFont(font);
    panel.setPalette(palette);
}

// ---- words ----

TextBlock::TextBlock(const FigureLook &look, QString text, Rank rank)
    : m_text(std::move(text)), m_font(look.font), m_ink(rank == Rank::Caption ? look.colors().dim : look.colors().text)
{
    m_font.setBold(rank == Rank::Title || rank == Rank::Heading);
    if (rank == Rank::Title)
        m_font.setPixelSize(int(std::lround(look.font.pixelSize() * 1.25)));
}

qreal TextBlock::heightFor(qreal width)
{
    return m_text.isEmpty() ? 0 : std::ceil(QFontMetricsF(m_font).boundingRect(QRectF(0, 0, width, 1e6), Qt::TextWordWrap, m_text).height());
}

void TextBlock::paint(QPainter &painter, const QRectF &area)
{
    painter.setFont(m_font);
    painter.setPen(m_ink);
    painter.drawText(area, int(Qt::TextWordWrap | Qt::TextDontClip), m_text);
}

// ---- a panel ----

PanelBlock::PanelBlock(const FigureLook &look, std::unique_ptr<QWidget> panel, std::function<int()> height, qreal wantedWidth)
    : m_panel(std::move(panel)), m_height(std::move(height)), m_wanted(wantedWidth)
{
    look.dress(*m_panel);
    m_panel->setAttribute(Qt::WA_DontShowOnScreen); // Laid out all the same.
    m_panel->show();
}

PanelBlock::~PanelBlock() = default;

qreal PanelBlock::heightFor(qreal width)
{
    m_panel->resize(int(width), m_panel->height()); // On which its height can depend.
    m_panel->resize(int(width), m_height                       ? m_height()
                        : m_panel->hasHeightForWidth() ? m_panel->heightForWidth(int(width))
                                                       : m_panel->sizeHint().height());
    return m_panel->height();
}

void PanelBlock::paint(QPainter &painter, const QRectF &area)
{
    painter.save();
    painter.translate(area.topLeft());
    m_panel->render(&painter, {}, {}, QWidget::DrawChildren);
    painter.restore();
}

// ---- side by side ----

RowBlock::RowBlock(const FigureLook &look, std::vector<std::unique_ptr<FigureBlock>> blocks)
    : m_gap(look.em() * 1.5), m_blocks(std::move(blocks))
{
}

qreal RowBlock::heightFor(qreal width)
{
    m_places.clear();
    // Text wraps to any width, but it still needs a column of its own.
    const auto widthOf = [this](std::size_t i) { return m_blocks[i]->wantedWidth() > 0 ? m_blocks[i]->wantedWidth() : m_gap * 12; };
    qreal height = 0;
    for (std::size_t first = 0; first < m_blocks.size(); first = m_places.size()) {
        std::size_t end = first + 1;
        qreal wanted = widthOf(first), room = width;
        for (; end < m_blocks.size() && wanted + widthOf(end) <= room - m_gap; ++end) {
            wanted += widthOf(end);
            room -= m_gap;
        }
        if (end - first > 2 && end + 1 == m_blocks.size()) { // Rather two and two than three and one.
            wanted -= widthOf(--end);
            room += m_gap;
        }
        const qreal top = first == 0 ? 0 : height + m_gap / 2;
        for (std::size_t i = first; i < end; ++i) {
            const qreal own = widthOf(i) * room / wanted;
            m_places.emplace_back(i == first ? 0 : m_places.back().right() + m_gap, top, own, m_blocks[i]->heightFor(own));
            height = std::max(height, m_places.back().bottom());
        }
    }
    return height;
}

qreal RowBlock::preferredWidth() const
{
    qreal widest = 0;
    for (const auto &block : m_blocks)
        widest = std::max(widest, block->wantedWidth());
    return widest;
}

void RowBlock::setDensity(FigureDensity density)
{
    for (const auto &block : m_blocks)
        block->setDensity(density);
}

void RowBlock::paint(QPainter &painter, const QRectF &area)
{
    for (std::size_t i = 0; i < m_blocks.size(); ++i)
        m_blocks[i]->paint(painter, m_places[i].translated(area.topLeft()));
}

} // namespace retrylab
