#include "export/emojifilter.h"

#include "export/textprobe.h"
#include "widgets/glyphs.h"

#include <QPaintEngine>
#include <QPainter>
#include <QPainterPath>

namespace retrylab {

class EmojiFilter::Engine : public QPaintEngine
{
public:
    explicit Engine(QPainter &target) : QPaintEngine(AllFeatures), m_target(target), m_base(target.transform()) {}

    Type type() const override { return User; }
    bool begin(QPaintDevice *) override { return true; }
    bool end() override { return true; }

    void updateState(const QPaintEngineState &now) override
    {
        const DirtyFlags flags = now.state();
        m_target.setPen(now.pen());
        m_target.setBrush(now.brush());
        m_target.setOpacity(now.opacity());
        m_target.setRenderHint(QPainter::LosslessImageRendering);
        if (flags & DirtyTransform)
            m_target.setTransform(now.transform() * m_base);
        if (flags & DirtyClipPath)
            m_target.setClipPath(now.clipPath(), now.clipOperation());
        if (flags & DirtyClipRegion)
            m_target.setClipRegion(now.clipRegion(), now.clipOperation());
        if (flags & DirtyClipEnabled)
            m_target.setClipping(now.isClipEnabled());
    }

    void drawPath(const QPainterPath &path) override { m_target.drawPath(path); }
    void drawPixmap(const QRectF &area, const QPixmap &pixmap, const QRectF &source) override
    {
        m_target.drawPixmap(area, pixmap, source);
    }
    void drawPolygon(const QPointF *points, int count, PolygonDrawMode mode) override
    {
        if (mode == PolylineMode)
            m_target.drawPolyline(points, count);
        else
            m_target.drawPolygon(points, count, mode == WindingMode ? Qt::WindingFill : Qt::OddEvenFill);
    }

    /// Qt splits text into items with one font each.
    void drawTextItem(const QPointF &at, const QTextItem &item) override
    {
        const auto draw = [&](QPainter &painter) { painter.drawTextItem(at, item); };
        if (!TextProbe::of({1, 1}, draw)->hasColourText())
            return draw(m_target);
        const qreal margin = item.ascent() / 4; // A fallback font may be larger than the line.
        const QRectF area = QRectF(at.x(), at.y() - item.ascent(), item.width(), item.ascent() + item.descent())
                                .adjusted(-margin, -margin, margin, margin);
        m_target.drawImage(area, imageOfText(area, draw));
    }

private:
    QPainter &m_target;
    QTransform m_base;
};

EmojiFilter::EmojiFilter(QPainter &target, QSizeF size) : FigureDevice(size), m_engine(std::make_unique<Engine>(target)) {}

EmojiFilter::~EmojiFilter() = default;

QPaintEngine *EmojiFilter::paintEngine() const
{
    return m_engine.get();
}

} // namespace retrylab
