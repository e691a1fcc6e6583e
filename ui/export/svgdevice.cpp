#include "export/svgdevice.h"

#include <QBuffer>
#include <QHash>
#include <QPaintEngine>
#include <QPainterPath>
#include <QPen>
#include <QPixmap>
#include <QTransform>

#include <cmath>

namespace retrylab {

namespace {

/// Hundredths are finer than any printer, and the same on every machine.
QByteArray number(qreal value)
{
    QByteArray text = QByteArray::number(value, 'f', 2);
    while (text.endsWith('0'))
        text.chop(1);
    if (text.endsWith('.'))
        text.chop(1);
    return text == "-0" ? "0" : text;
}

QByteArray point(qreal x, qreal y)
{
    return number(x) + ' ' + number(y);
}

QByteArray pathData(const QPainterPath &path)
{
    QByteArray data;
    for (int i = 0; i < path.elementCount(); ++i) {
        const QPainterPath::Element &e = path.elementAt(i);
        if (e.isMoveTo()) {
            data += 'M' + point(e.x, e.y);
        } else if (e.isLineTo()) {
            data += 'L' + point(e.x, e.y);
        } else { // A curve is one element with its two that follow.
            const auto &b = path.elementAt(i + 1), &c = path.elementAt(i + 2);
            data += 'C' + point(e.x, e.y) + ' ' + point(b.x, b.y) + ' ' + point(c.x, c.y);
            i += 2;
        }
    }
    return data;
}

QByteArray opacity(const char *name, const QColor &color, qreal more)
{
    const qreal whole = color.alphaF() * more;
    return whole > 0.999 ? QByteArray() : ' ' + QByteArray(name) + "=\"" + number(whole) + '"';
}

} // namespace

class SvgDevice::Engine : public QPaintEngine
{
public:
    Engine(QIODevice &out, QSizeF size, const QString &title, const QString &description)
        : QPaintEngine(AllFeatures & ~(PerspectiveTransform | ConicalGradientFill | PorterDuff | BlendModes)), m_out(out),
          m_size(size), m_title(title), m_description(description)
    {
    }

    Type type() const override { return User; }
    bool begin(QPaintDevice *) override { return m_out.isWritable(); }

    bool end() override
    {
        const auto text = [](const QString &plain) { return plain.toHtmlEscaped().toUtf8(); };
        m_out.write("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<svg xmlns=\"http://www.w3.org/2000/svg\" version=\"1.1\" role=\"img\" width=\""
                    + number(m_size.width() * kMmPerPixel) + "mm\" height=\"" + number(m_size.height() * kMmPerPixel)
                    + "mm\" viewBox=\"0 0 " + point(m_size.width(), m_size.height()) + "\">\n<title>" + text(m_title)
                    + "</title>\n<desc>" + text(m_description) + "</desc>\n<defs>\n" + m_definitions + "</defs>\n" + m_body + "</svg>\n");
        return true;
    }

    void updateState(const QPaintEngineState &now) override
    {
        const DirtyFlags flags = now.state();
        if (flags & DirtyTransform)
            m_transform = now.transform();
        if (flags & DirtyClipPath)
            clip(now.clipPath(), now.clipOperation());
        if (flags & DirtyClipRegion) {
            QPainterPath path;
            path.addRegion(now.clipRegion());
            clip(path, now.clipOperation());
        }
        if (flags & DirtyClipEnabled)
            m_isClipEnabled = now.isClipEnabled();
    }

    void drawPath(const QPainterPath &path) override { draw(path, state->brush()); }

    void drawPolygon(const QPointF *points, int count, PolygonDrawMode mode) override
    {
        QPainterPath path(points[0]);
        for (int i = 1; i < count; ++i)
            path.lineTo(points[i]);
        if (mode != PolylineMode)
            path.closeSubpath();
        path.setFillRule(mode == WindingMode ? Qt::WindingFill : Qt::OddEvenFill);
        draw(path, mode == PolylineMode ? QBrush(Qt::NoBrush) : state->brush());
    }

    void drawPixmap(const QRectF &target, const QPixmap &pixmap, const QRectF &source) override
    {
        QByteArray png;
        QBuffer buffer(&png);
        pixmap.copy(source.toRect()).save(&buffer, "PNG");
        const QRectF box = m_transform.mapRect(target);
        m_body += "<image x=\"" + number(box.x()) + "\" y=\"" + number(box.y()) + "\" width=\"" + number(box.width())
            + "\" height=\"" + number(box.height()) + "\" xmlns:xlink=\"http://www.w3.org/1999/xlink\""
            + " xlink:href=\"data:image/png;base64," + png.toBase64() + '"' + clipAttribute() + "/>\n";
    }

private:
    void clip(const QPainterPath &path, Qt::ClipOperation operation)
    {
        const QPainterPath mapped = m_transform.map(path);
        m_clip = operation == Qt::IntersectClip && m_hasClip ? m_clip.intersected(mapped) : mapped;
        m_hasClip = operation != Qt::NoClip;
        m_isClipEnabled = true;
    }

    bool clips() const { return m_hasClip && m_isClipEnabled; }

    QByteArray clipAttribute()
    {
        if (!clips())
            return {};
        return " clip-path=\"url(#" + define("clipPath", {}, "<path d=\"" + pathData(m_clip) + "\"/>") + ")\"";
    }

    /// The id of a definition, written once.
    QByteArray define(const QByteArray &tag, const QByteArray &attributes, const QByteArray &content)
    {
        QByteArray &id = m_ids[tag + attributes + content];
        if (id.isEmpty()) {
            id = "d" + QByteArray::number(m_ids.size());
            m_definitions += '<' + tag + " id=\"" + id + '"' + attributes + '>' + content + "</" + tag + ">\n";
        }
        return id;
    }

    /// Hatchings are the only patterns in use.
    QByteArray fill(const QBrush &brush)
    {
        if (brush.style() == Qt::NoBrush)
            return " fill=\"none\"";
        const QColor color = brush.color();
        const QByteArray ink = color.name().toLatin1();
        if (brush.style() == Qt::SolidPattern)
            return " fill=\"" + ink + '"' + opacity("fill-opacity", color, state->opacity());
        const QByteArray lines = "<path d=\"M-2 10L10 -2M-2 2L2 -2M6 10L10 6\" stroke=\"" + ink + "\" stroke-width=\"1\""
            + opacity("stroke-opacity", color, state->opacity()) + "/>";
        return " fill=\"url(#" + define("pattern", " width=\"8\" height=\"8\" patternUnits=\"userSpaceOnUse\"", lines) + ")\"";
    }

    QByteArray stroke(const QPen &pen) const
    {
        if (pen.style() == Qt::NoPen)
            return {};
        const qreal scale = pen.isCosmetic() ? 1 : std::sqrt(std::abs(m_transform.determinant()));
        const qreal width = (pen.widthF() > 0 ? pen.widthF() : 1) * scale;
        QByteArray text = " stroke=\"" + pen.color().name().toLatin1() + "\" stroke-width=\"" + number(width) + '"'
            + opacity("stroke-opacity", pen.color(), state->opacity());
        if (pen.capStyle() != Qt::FlatCap)
            text += pen.capStyle() == Qt::RoundCap ? " stroke-linecap=\"round\"" : " stroke-linecap=\"square\"";
        if (pen.joinStyle() != Qt::MiterJoin)
            text += pen.joinStyle() == Qt::RoundJoin ? " stroke-linejoin=\"round\"" : " stroke-linejoin=\"bevel\"";
        QByteArrayList dashes;
        for (qreal dash : pen.dashPattern())
            dashes << number(dash * width);
        return dashes.isEmpty() ? text : text + " stroke-dasharray=\"" + dashes.join(' ') + '"';
    }

    void draw(const QPainterPath &path, const QBrush &brush)
    {
        const bool filled = brush.style() != Qt::NoBrush && brush.color().alpha() > 0;
        if ((!filled && state->pen().style() == Qt::NoPen) || path.isEmpty() || (clips() && m_clip.isEmpty()))
            return;
        const QPainterPath mapped = m_transform.map(path);
        m_body += "<path d=\"" + pathData(mapped) + '"' + fill(filled ? brush : QBrush(Qt::NoBrush))
            + (filled && path.fillRule() == Qt::OddEvenFill ? " fill-rule=\"evenodd\"" : "") + stroke(state->pen()) + clipAttribute()
            + "/>\n";
    }

    QIODevice &m_out;
    QSizeF m_size;
    QString m_title, m_description;
    QByteArray m_definitions, m_body;
    QHash<QByteArray, QByteArray> m_ids;
    QTransform m_transform;
    QPainterPath m_clip; ///< In pixels of the document.
    bool m_hasClip = false;
    bool m_isClipEnabled = true; ///< A painter can set it aside for a while.
};

SvgDevice::SvgDevice(QIODevice &out, QSizeF size, const QString &title, const QString &description)
    : FigureDevice(size), m_engine(std::make_unique<Engine>(out, size, title, description))
{
}

SvgDevice::~SvgDevice() = default;

QPaintEngine *SvgDevice::paintEngine() const
{
    return m_engine.get();
}

} // namespace retrylab
