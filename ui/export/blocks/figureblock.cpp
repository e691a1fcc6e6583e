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
    const qreal gaps = m_gap * qreal(m_blocks.size() - 1);
    // Text wraps to any width, but it still needs a column of its own.
    const auto widthOf = [this](const FigureBlock &block) { return block.wantedWidth() > 0 ? block.wantedWidth() : m_gap * 12; };
    qreal wanted = gaps;
    for (const auto &block : m_blocks)
        wanted += widthOf(*block);
    const bool beside = wanted <= width;
    qreal x = 0, y = 0, height = 0;
    for (const auto &block : m_blocks) {
        const qreal own = beside ? widthOf(*block) * (width - gaps) / (wanted - gaps) : width;
        const QRectF place(x, y, own, block->heightFor(own));
        m_places.push_back(place);
        height = std::max(height, place.bottom());
        if (beside)
            x = place.right() + m_gap;
        else
            y = place.bottom() + m_gap / 2;
    }
    return height;
}

void RowBlock::paint(QPainter &painter, const QRectF &area)
{
    for (std::size_t i = 0; i < m_blocks.size(); ++i)
        m_blocks[i]->paint(painter, m_places[i].translated(area.topLeft()));
}

} // namespace retrylab
