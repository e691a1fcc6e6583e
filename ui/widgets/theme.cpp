#include "widgets/theme.h"

#include "widgets/style.h"

#include <QApplication>
#include <QIconEngine>
#include <QPainter>
#include <QPainterPath>

#include <cmath>
#include <utility>

namespace retrylab {

namespace {

const Colors kLight{
    .text = QColor(0x1b1f24), .dim = QColor(0x57606a), .line = QColor(0xc4cad1), .base = QColor(0xffffff),
    .window = QColor(0xf5f6f8), .transaction = QColor(0x0b5cad), .transactionFill = QColor(0xdceafa),
    .good = QColor(0x00705a), .goodFill = QColor(0xdbf3ea), .bad = QColor(0x980020), .badFill = QColor(0xfde3dd),
    .warn = QColor(0xa05a00), .warnFill = QColor(0xfbeccb), .ghost = QColor(0x68717b), .dark = false};

const Colors kDark{
    .text = QColor(0xe6e9ee), .dim = QColor(0xa5adb8), .line = QColor(0x4a525d), .base = QColor(0x1b1f25),
    .window = QColor(0x24292f), .transaction = QColor(0x79b8ff), .transactionFill = QColor(0x1d3756),
    .good = QColor(0x56d3ac), .goodFill = QColor(0x173d33), .bad = QColor(0xff7468), .badFill = QColor(0x4f211c),
    .warn = QColor(0xf0b849), .warnFill = QColor(0x463512), .ghost = QColor(0x98a1ac), .dark = true};

const Colors kBrightContrast{
    .text = QColor(Qt::black), .dim = QColor(0x2b3036), .line = QColor(0x868f99), .base = QColor(0xffffff),
    .window = QColor(0xffffff), .transaction = QColor(0x003f80), .transactionFill = QColor(0xd3e5fa),
    .good = QColor(0x004d3e), .goodFill = QColor(0xcdf0e3), .bad = QColor(0x900f08), .badFill = QColor(0xfdd6ce),
    .warn = QColor(0x5c3b00), .warnFill = QColor(0xfae3b0), .ghost = QColor(0x454d56), .dark = false};

const Colors kDarkContrast{
    .text = QColor(0xffffff), .dim = QColor(0xd6dbe2), .line = QColor(0x808a96), .base = QColor(Qt::black),
    .window = QColor(0x0d1014), .transaction = QColor(0xa9d2ff), .transactionFill = QColor(0x12345c),
    .good = QColor(0x7ff0ca), .goodFill = QColor(0x0c3a2e), .bad = QColor(0xffb3a8), .badFill = QColor(0x5a1a13),
    .warn = QColor(0xffd37a), .warnFill = QColor(0x47320a), .ghost = QColor(0xc3cad3), .dark = true};

/// Greys alone: what is bad has the darkest ground, what is good has none.
const Colors kPrint{
    .text = QColor(Qt::black), .dim = QColor(0x3c3c3c), .line = QColor(0xa0a0a0), .base = QColor(0xffffff),
    .window = QColor(0xffffff), .transaction = QColor(0x262626), .transactionFill = QColor(0xededed),
    .good = QColor(Qt::black), .goodFill = QColor(0xffffff), .bad = QColor(0x101010), .badFill = QColor(0xcdcdcd),
    .warn = QColor(0x1c1c1c), .warnFill = QColor(0xdedede), .ghost = QColor(0x5c5c5c), .dark = false};

/// Those that go with a desktop of high contrast, once there is one.
Colors desktopContrast;

/// Pure colours alone, on black or white: no everyday theme has a window like that.
bool isOfHighContrast(const QPalette &desktop)
{
    const auto isPure = [](const QColor &color) {
        return color.red() % 255 == 0 && color.green() % 255 == 0 && color.blue() % 255 == 0;
    };
    const QColor paper = desktop.color(QPalette::Window);
    return (paper == QColor(Qt::black) || paper == QColor(Qt::white)) && isPure(desktop.color(QPalette::WindowText));
}

QPalette paletteOf(const Colors &c)
{
    const QColor button = c.dark ? QColor(0x30363e) : QColor(0xfcfcfd);
    const QColor highlight = c.dark ? QColor(0x3876c0) : QColor(0x0b5cad);
    QPalette p;
    p.setColor(QPalette::Window, c.window);
    p.setColor(QPalette::WindowText, c.text);
    p.setColor(QPalette::Base, c.base);
    p.setColor(QPalette::AlternateBase, c.dark ? QColor(0x20252b) : QColor(0xf7f8fa));
    p.setColor(QPalette::Text, c.text);
    p.setColor(QPalette::PlaceholderText, c.dim);
    p.setColor(QPalette::Button, button);
    p.setColor(QPalette::ButtonText, c.text);
    p.setColor(QPalette::BrightText, c.bad);
    p.setColor(QPalette::Highlight, highlight);
    p.setColor(QPalette::HighlightedText, Qt::white);
    p.setColor(QPalette::ToolTipBase, button);
    p.setColor(QPalette::ToolTipText, c.text);
    p.setColor(QPalette::Link, c.transaction);
    p.setColor(QPalette::Light, c.dark ? QColor(0x3a414a) : QColor(0xffffff));
    p.setColor(QPalette::Midlight, c.dark ? QColor(0x343a42) : QColor(0xeceef1));
    p.setColor(QPalette::Mid, c.line);
    p.setColor(QPalette::Dark, c.dark ? QColor(0x14171b) : QColor(0xa8afb8));
    p.setColor(QPalette::Shadow, c.dark ? QColor(Qt::black) : QColor(0x6e7781));
    const QColor off = c.dark ? QColor(0x6e7781) : QColor(0x9aa2ac);
    for (auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
        p.setColor(QPalette::Disabled, role, off);
    p.setColor(QPalette::Disabled, QPalette::Highlight, c.line);
    return p;
}

/// Paints one glyph into any rectangle, in the text colour of a palette; without one, of the application's of the moment.
class GlyphEngine : public QIconEngine
{
public:
    explicit GlyphEngine(Glyph glyph, const std::optional<QPalette> &palette = {}) : m_glyph(glyph), m_chosen(palette) {}

    void paint(QPainter *painter, const QRect &rect, QIcon::Mode mode, QIcon::State) override
    {
        const QPalette palette = m_chosen.value_or(QGuiApplication::palette());
        const Colors &c = colorsOf(palette);
        QColor ink = mode == QIcon::Disabled ? palette.color(QPalette::Disabled, QPalette::ButtonText) : c.text;
        if (mode != QIcon::Disabled) {
            if (mode == QIcon::Selected) // On the primary button.
                ink = c.base;
            else if (m_glyph == Glyph::Kill)
                ink = c.bad;
        }
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->translate(rect.topLeft());
        painter->scale(rect.width() / 16.0, rect.height() / 16.0);
        const QPen pen(ink, 1.8, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin);
        const auto triangle = [&](qreal x, qreal w) {
            QPainterPath path(QPointF(x, 3));
            path.lineTo(x + w, 8);
            path.lineTo(x, 13);
            path.closeSubpath();
            painter->fillPath(path, ink);
        };
        switch (m_glyph) {
        case Glyph::Play:
        case Glyph::Run: triangle(4, 9); break;
        case Glyph::RunAll: triangle(2, 6); triangle(8, 6); break;
        case Glyph::More:
            painter->setPen(pen);
            painter->drawPolyline(QPolygonF{{4, 4}, {8, 8}, {4, 12}});
            painter->drawPolyline(QPolygonF{{8.5, 4}, {12.5, 8}, {8.5, 12}});
            break;
        case Glyph::Step: triangle(3, 7); painter->fillRect(QRectF(11, 3, 2.2, 10), ink); break;
        case Glyph::Pause:
            painter->fillRect(QRectF(4, 3, 3, 10), ink);
            painter->fillRect(QRectF(9, 3, 3, 10), ink);
            break;
        case Glyph::Kill:
            painter->setPen(QPen(ink, 2.4, Qt::SolidLine, Qt::RoundCap));
            painter->drawLine(QPointF(4, 4), QPointF(12, 12));
            painter->drawLine(QPointF(12, 4), QPointF(4, 12));
            break;
        case Glyph::Retry:
        case Glyph::Reset: {
            if (m_glyph == Glyph::Reset) {
                painter->translate(16, 0);
                painter->scale(-1, 1);
            }
            painter->setPen(pen);
            painter->drawArc(QRectF(3, 3, 10, 10), 30 * 16, m_glyph == Glyph::Retry ? 250 * 16 : 300 * 16);
            QPainterPath head(QPointF(14.6, 3.0));
            head.lineTo(13.6, 7.6);
            head.lineTo(9.6, 5.4);
            head.closeSubpath();
            painter->fillPath(head, ink);
            break;
        }
        case Glyph::Delete:
            painter->setPen(pen);
            painter->drawLine(QPointF(3, 4.5), QPointF(13, 4.5));
            painter->drawLine(QPointF(6.5, 2.5), QPointF(9.5, 2.5));
            painter->drawPolyline(QPolygonF{{4.5, 5}, {5.2, 13.5}, {10.8, 13.5}, {11.5, 5}});
            break;
        case Glyph::Stop:
            painter->fillRect(QRectF(3.5, 3.5, 9, 9), ink);
            break;
        case Glyph::Lock:
            paintPadlock(*painter, QPointF(8, 8), 6, ink);
            break;
        case Glyph::Wait:
            painter->setPen(pen);
            painter->drawPolyline(QPolygonF{{4, 2.5}, {12, 2.5}, {4, 13.5}, {12, 13.5}, {4, 2.5}});
            break;
        case Glyph::Open:
            painter->setPen(pen);
            painter->drawPolyline(QPolygonF{{2.5, 12.5}, {2.5, 4}, {6.5, 4}, {8, 5.5}, {13.5, 5.5}, {13.5, 12.5},
                                            {2.5, 12.5}});
            break;
        }
        painter->restore();
    }
    QPixmap pixmap(const QSize &size, QIcon::Mode mode, QIcon::State state) override
    {
        QPixmap map(size);
        map.fill(Qt::transparent);
        QPainter painter(&map);
        paint(&painter, QRect(QPoint(), size), mode, state);
        return map;
    }
    QIconEngine *clone() const override { return new GlyphEngine(*this); }

private:
    Glyph m_glyph;
    std::optional<QPalette> m_chosen;
};

} // namespace

const Colors &colorsOf(const QPalette &palette)
{
    for (const Colors *colors : {&kLight, &kDark, &kBrightContrast, &kDarkContrast, &kPrint, &std::as_const(desktopContrast)}) {
        if (palette.color(QPalette::BrightText) == colors->bad) // Each has a red of its own.
            return *colors;
    }
    return palette.color(QPalette::Window).lightness() < 128 ? kDark : kLight;
}

QPalette systemPalette(const QPalette &desktop, bool highContrast)
{
    const bool dark = colorsOf(desktop).dark;
    const Colors &strong = dark ? kDarkContrast : kBrightContrast;
    if (!isOfHighContrast(desktop))
        return paletteOf(highContrast ? strong : dark ? kDark : kLight);
    Colors &c = desktopContrast = strong;
    c.text = c.dim = c.line = c.ghost = desktop.color(QPalette::WindowText);
    c.base = desktop.color(QPalette::Base);
    c.window = desktop.color(QPalette::Window);
    c.bad.setBlue(c.bad.blue() + 1); // By it they are known.
    QPalette kept = desktop;
    kept.setColor(QPalette::BrightText, c.bad);
    return kept;
}

QPalette schemePalette(Scheme scheme, bool highContrast)
{
    static const QPalette desktop = QApplication::palette();
    if (scheme == Scheme::Print)
        return paletteOf(kPrint);
    if (scheme == Scheme::System)
        return systemPalette(desktop, highContrast);
    const bool dark = scheme == Scheme::Dark;
    return paletteOf(highContrast ? (dark ? kDarkContrast : kBrightContrast) : dark ? kDark : kLight);
}

void applyScheme(Scheme scheme, bool highContrast)
{
    const QPalette palette = schemePalette(scheme, highContrast); // Before the style, which brings one of its own.
    if (!dynamic_cast<Style *>(QApplication::style()))
        QApplication::setStyle(new Style);
    if (palette != QApplication::palette())
        QApplication::setPalette(palette);
}

void paintPadlock(QPainter &painter, const QPointF &centre, qreal r, const QColor &ink)
{
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(ink, r * 0.3));
    painter.drawArc(QRectF(centre.x() - r * 0.5, centre.y() - r * 0.9, r, r * 1.4), 0, 180 * 16);
    painter.fillRect(QRectF(centre.x() - r * 0.8, centre.y() - r * 0.15, r * 1.6, r * 1.1), ink);
}

QIcon glyphIcon(Glyph glyph, const QPalette &palette)
{
    return QIcon(new GlyphEngine(glyph, palette));
}

QIcon glyphIcon(Glyph glyph)
{
    return QIcon(new GlyphEngine(glyph));
}

} // namespace retrylab
