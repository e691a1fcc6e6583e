#include "views/timeline/scenepainter.h"

#include "views/timeline/scene.h"
#include "widgets/theme.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {

/// Returns an opaque colour, because translucent fills are much slower in Qt's raster engine.
QColor blended(const QColor &ink, const QColor &background, qreal share)
{
    const auto mix = [share](int a, int b) { return int(std::lround(a * share + b * (1 - share))); };
    return {mix(ink.red(), background.red()), mix(ink.green(), background.green()), mix(ink.blue(), background.blue())};
}

class ScenePainter
{
public:
    ScenePainter(QPainter &painter, const SceneFont &font, const Colors &colors)
        : m_painter(painter), m_font(font), m_colors(colors)
    {
    }

    void paint(const Scene &scene)
    {
        for (const SceneShape &shape : scene.shapes)
            paintShape(shape);
    }

private:
    std::pair<QColor, QColor> inkAndFill(const SceneShape &shape) const
    {
        const Colors &c = m_colors;
        std::pair colors(c.text, c.base);
        switch (shape.tone) {
        case Tone::Plain: break;
        case Tone::Dim: colors = {c.dim, c.base}; break;
        case Tone::Faint: colors = {c.line, c.window}; break;
        case Tone::Transaction: colors = {c.transaction, c.transactionFill}; break;
        case Tone::Good: colors = {c.good, c.goodFill}; break;
        case Tone::Warn: colors = {c.warn, c.warnFill}; break;
        case Tone::Bad: colors = {c.bad, c.badFill}; break;
        }
        return colors;
    }

    void paintShape(const SceneShape &shape)
    {
        const auto [ink, fill] = inkAndFill(shape);
        const bool highlighted = shape.isOutlined;
        const Qt::PenStyle style = shape.isDashed ? Qt::DashLine : Qt::SolidLine;
        const qreal radius = m_font.em() * 0.25;
        switch (shape.kind) {
        case SceneShape::Kind::Box:
            m_painter.setPen(QPen(ink, shape.tone == Tone::Bad ? 1.5 : 1, style));
            if (highlighted)
                m_painter.setPen(QPen(m_colors.transaction, 2.5));
            m_painter.setBrush(fill);
            m_painter.drawRoundedRect(shape.rect, radius, radius);
            break;
        case SceneShape::Kind::Button:
        case SceneShape::Kind::Pill:
            m_painter.setPen(QPen(ink, 1));
            m_painter.setBrush(shape.kind == SceneShape::Kind::Pill ? ink : m_colors.base);
            m_painter.drawRoundedRect(shape.rect, radius, radius);
            break;
        case SceneShape::Kind::Cylinder: paintCylinder(shape.rect, ink, fill); break;
        case SceneShape::Kind::Padlock: paintPadlock(m_painter, shape.rect.center(), shape.rect.width() / 2, ink); break;
        case SceneShape::Kind::Frame:
            m_painter.setPen(QPen(blended(ink, fill, shape.tone == Tone::Faint ? 1 : 0.5), 1, style));
            m_painter.setBrush(fill);
            m_painter.drawRoundedRect(shape.rect, radius * 1.4, radius * 1.4);
            break;
        case SceneShape::Kind::Cell: {
            const qreal border = std::max(highlighted ? 3.0 : 1.0, 1 / m_painter.transform().m11()); // At least one pixel.
            const bool isQuiet = shape.tone == Tone::Good && shape.text.isEmpty();
            fillSharp(shape.rect, highlighted ? m_colors.text : isQuiet ? blended(ink, fill, 0.35) : ink);
            fillSharp(shape.rect.adjusted(border, border, -border, -border), fill);
            break;
        }
        case SceneShape::Kind::Bar:
            if (highlighted)
                fillSharp(shape.rect, m_colors.text);
            fillSharp(highlighted ? shape.rect.adjusted(2.5, 2.5, -2.5, -2.5) : shape.rect, ink);
            break;
        case SceneShape::Kind::Area:
        case SceneShape::Kind::Text:
        case SceneShape::Kind::Link: break;
        case SceneShape::Kind::Line:
            m_painter.setPen(QPen(ink, shape.lineWidth, style, Qt::FlatCap));
            m_painter.drawLine(shape.line);
            break;
        case SceneShape::Kind::Arrow: paintArrow(shape, QPen(ink, shape.lineWidth, style, Qt::FlatCap)); break;
        }
        const bool isFilled = shape.kind == SceneShape::Kind::Bar || shape.kind == SceneShape::Kind::Pill;
        if (!shape.text.isEmpty())
            paintText(shape, isFilled ? m_colors.base : ink);
        if (shape.isStruck) {
            m_painter.setPen(QPen(ink, 1.2));
            m_painter.drawLine(QLineF(shape.rect.left(), shape.rect.center().y(), shape.rect.right(), shape.rect.center().y()));
        }
    }

    void paintCylinder(const QRectF &rect, const QColor &ink, const QColor &fill)
    {
        const QRectF lid(rect.topLeft(), QSizeF(rect.width(), m_font.em() * SceneShape::cylinderLid));
        QPainterPath body({lid.left(), lid.center().y()});
        body.arcTo(lid.translated(0, rect.height() - lid.height()), 180, 180);
        body.lineTo(lid.right(), lid.center().y());
        m_painter.setPen(QPen(ink, 1));
        m_painter.setBrush(fill);
        m_painter.drawPath(body);
        m_painter.drawEllipse(lid);
    }

    /// Faster than an antialiased fill, which matters for hundreds of cells.
    void fillSharp(const QRectF &rect, const QColor &color)
    {
        m_painter.setRenderHint(QPainter::Antialiasing, false);
        m_painter.fillRect(rect, color);
        m_painter.setRenderHint(QPainter::Antialiasing);
    }

    void paintArrow(const SceneShape &shape, const QPen &pen)
    {
        const QLineF &line = shape.line;
        const QLineF unit = line.unitVector();
        const qreal size = m_font.em() * 0.5;
        const QPointF along = QPointF(unit.dx(), unit.dy()) * size, across = QPointF(-unit.dy(), unit.dx()) * size * 0.45;
        m_painter.setPen(pen);
        m_painter.drawLine(line.p1(), line.p2() - along * 0.8);
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(pen.color());
        m_painter.drawPolygon(QPolygonF{line.p2(), line.p2() - along + across, line.p2() - along - across});
    }

    void paintText(const SceneShape &shape, const QColor &ink)
    {
        m_painter.setPen(ink);
        m_painter.setFont(m_font.font(shape.weight()));
        const bool isScaled = !qFuzzyCompare(shape.textScale, 1);
        const QTransform unscaled = m_painter.transform();
        if (const QPointF centre = shape.rect.center(); isScaled)
            m_painter.setTransform(QTransform(unscaled)
                                       .translate(centre.x(), centre.y())
                                       .scale(shape.textScale, shape.textScale)
                                       .translate(-centre.x(), -centre.y()));
        const QStringList lines = shape.text.split(u'\n');
        qreal baseline = shape.rect.center().y() - m_font.em() * qreal(lines.size()) / 2 + m_font.ascent();
        for (const QString &line : lines) {
            m_painter.drawText(QPointF(shape.rect.center().x() - m_font.width(line, shape.weight()) / 2, baseline), line);
            baseline += m_font.em();
        }
        if (isScaled)
            m_painter.setTransform(unscaled);
    }

    QPainter &m_painter;
    const SceneFont &m_font;
    const Colors &m_colors;
};

} // namespace

void paintScene(QPainter &painter, const Scene &scene, const SceneFont &font, const Colors &colors)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setLayoutDirection(Qt::LeftToRight);
    painter.scale(scene.scale, scene.scale);
    ScenePainter(painter, font, colors).paint(scene);
    painter.restore();
}

} // namespace retrylab
