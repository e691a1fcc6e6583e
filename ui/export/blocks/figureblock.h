#pragma once

#include "export/blocks/pagination.h"
#include "widgets/theme.h"

#include <QFont>
#include <QPalette>
#include <QRectF>

#include <functional>
#include <memory>
#include <vector>

class QPainter;
class QWidget;

namespace retrylab {

/// How every part of a figure is drawn. Lengths in figures are pixels of 1/96 inch.
struct FigureLook
{
    explicit FigureLook(Scheme scheme, int fontPixels = 12);

    QFont font;       ///< Measures the same at every resolution.
    QPalette palette; ///< Its windows are of the figure's paper, too.
    const Colors &colors() const { return colorsOf(palette); }
    qreal em() const; ///< Height of a line of text.
    /// The same look for a panel.
    void dress(QWidget &panel) const;
};

/// What a figure gives up to become lower. It never leaves anything out.
enum class FigureDensity {
    Usual,
    Tight,      ///< The rows of traces and tables are closer together.
    TwoColumns, ///< Tight, and blocks stand beside a trace even if its captions then wrap.
};

/// One part of a figure, as high as it must be for its width.
class FigureBlock
{
public:
    virtual ~FigureBlock() = default;
    /// Lays itself out; paint() has an area of this width and height then.
    virtual qreal heightFor(qreal width) = 0;
    /// The width in which nothing of it is cut; 0: any.
    virtual qreal wantedWidth() const { return 0; }
    /// The width below which its content has to wrap.
    virtual qreal preferredWidth() const { return wantedWidth(); }
    /// Lowers wantedWidth(), if the block can wrap or stack its content.
    virtual void makeNarrow() {}
    /// A trace spaces its rows, and an overview scales itself, to come close to this height. 0: any.
    virtual void setWantedHeight(qreal) {}
    virtual void setDensity(FigureDensity) {}
    virtual void paint(QPainter &painter, const QRectF &area) = 0;

    /// After heightFor(), in ascending order.
    virtual QList<PageBreak> pageBreaks() const { return {}; }
    /// Paints what lies between two of them, in its usual place. They are measured from the top of `area`.
    virtual void paintPart(QPainter &painter, const QRectF &area, qreal /*top*/, qreal /*bottom*/) { paint(painter, area); }
};

/// Words that wrap: a title, a caption, a sentence.
class TextBlock : public FigureBlock
{
public:
    enum class Rank { Title, Heading, Plain, Caption };
    TextBlock(const FigureLook &look, QString text, Rank rank);
    qreal heightFor(qreal width) override;
    void paint(QPainter &painter, const QRectF &area) override;

private:
    QString m_text;
    QFont m_font;
    QColor m_ink;
};

/// A panel of the window that paints itself, drawn by its own painter.
class PanelBlock : public FigureBlock
{
public:
    /// The panel is shown nowhere. Its height is that for its width, if it has one, else its size hint's, or what is asked.
    PanelBlock(const FigureLook &look, std::unique_ptr<QWidget> panel, std::function<int()> height = {}, qreal wantedWidth = 0);
    ~PanelBlock() override;
    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override { return m_wanted; }
    void paint(QPainter &painter, const QRectF &area) override;

private:
    std::unique_ptr<QWidget> m_panel;
    std::function<int()> m_height;
    qreal m_wanted;
};

/// Blocks side by side. Those that have no room continue on the next line.
class RowBlock : public FigureBlock
{
public:
    RowBlock(const FigureLook &look, std::vector<std::unique_ptr<FigureBlock>> blocks);
    qreal heightFor(qreal width) override;
    qreal preferredWidth() const override;
    void setDensity(FigureDensity density) override;
    void paint(QPainter &painter, const QRectF &area) override;

private:
    qreal m_gap;
    std::vector<std::unique_ptr<FigureBlock>> m_blocks;
    std::vector<QRectF> m_places; ///< From the upper left corner.
};

} // namespace retrylab
