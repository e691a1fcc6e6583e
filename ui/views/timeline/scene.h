#pragma once

#include "model/history/trafficscore.h"
#include "views/timeline/tone.h"

#include <QFont>
#include <QFontMetricsF>
#include <QHash>
#include <QLineF>
#include <QList>
#include <QRectF>
#include <QString>

namespace retrylab {

/// What a click on a shape selects.
struct ShapeSource
{
    int row = -1; ///< The request that it opens, or -1.
};

struct SceneShape
{
    enum class Kind : quint8 {
        Box, ///< A rounded rectangle, with optional text.
        Button,
        Pill, ///< A filled Box, with its text in the background colour.
        Cylinder,
        Padlock,
        Frame, ///< A background that groups other shapes.
        Cell,  ///< A small square-cornered box, with optional text.
        Bar,   ///< A solid rectangle, with optional text in the background colour.
        Area,  ///< Invisible. It only has a tooltip.
        Text,
        Link, ///< Text that leads back to the list of requests.
        Line,
        Arrow,
    };
    Kind kind = Kind::Box;
    Tone tone = Tone::Plain;
    QRectF rect = {};
    QString text = {}; ///< Centred in `rect`. May have several lines.
    ShapeSource source = {};
    QLineF line = {}; ///< For Line and Arrow, instead of `rect`.
    qreal lineWidth = 1.5;
    bool isDashed = false;
    QString toolTip = {};
    qreal textScale = 1;
    bool isOutlined = false; ///< As if it were selected.
    bool isBold = false, isStruck = false;

    static constexpr qreal cylinderLid = 0.7; ///< In lines of text.

    /// The tone whose font its text has.
    Tone weight() const { return isBold ? Tone::Bad : tone; }
    bool isLine() const { return kind == Kind::Line || kind == Kind::Arrow; }
    QRectF bounds() const { return isLine() ? QRectF(line.p1(), line.p2()).normalized() : rect; }
};

/// A laid-out picture, ready to paint. Shapes are in scene units, which `scale` converts to pixels.
struct Scene
{
    QList<SceneShape> shapes; ///< From back to front.
    QSizeF size;
    qreal scale = 1;
    qreal minHeight = 0; ///< With less, the scale is below the minimum.

    QSizeF pixelSize() const { return size * scale; }
    /// The frontmost shape at a pixel position that can be clicked or has a tooltip, or null.
    const SceneShape *shapeAt(const QPointF &pixel) const;
    QStringList texts() const;
};

/// The fonts of a scene, with cached text sizes.
class SceneFont
{
public:
    explicit SceneFont(const QFont &font);

    const QFont &font(Tone tone) const { return tone == Tone::Bad ? m_bold : m_regular; }
    /// The height of a line of text.
    qreal em() const { return m_em; }
    qreal ascent() const { return m_regularMetrics.ascent(); }
    /// The width of the longest line.
    qreal width(const QString &text, Tone tone = Tone::Plain) const;
    /// The width of a box around the text.
    qreal boxWidth(const QString &text, Tone tone = Tone::Plain) const { return width(text, tone) + m_em * 0.7; }
    /// Breaks the text at spaces.
    QStringList wrapped(const QString &text, qreal maxWidth) const;
    /// A Text shape that starts at `left` and is centred vertically on `y`.
    SceneShape label(const QString &text, Tone tone, qreal left, qreal y, const ShapeSource &source = {}) const;
    /// Shortens the text at its end until it fits.
    QString fitted(const QString &text, Tone tone, qreal maxWidth) const;
    /// The first text that fits, or else the last one, shortened.
    QString firstFitting(const QStringList &texts, Tone tone, qreal maxWidth) const;

private:
    QFont m_regular, m_bold;
    QFontMetricsF m_regularMetrics, m_boldMetrics;
    qreal m_em;
    mutable QHash<QString, qreal> m_regularWidths, m_boldWidths;
};

struct TrafficOptions
{
    Baseline baseline = {};
    std::optional<bool> showsHistogram = {}; ///< By default, at the end of a run about backoff or jitter.

    bool operator==(const TrafficOptions &) const = default;
};

/// The space and the state that a scene is laid out for.
struct SceneOptions
{
    QSizeF size;            ///< In pixels. A height of 0 lets the scene be as high as it needs.
    qsizetype position = 0; ///< The number of events that have happened.
    qreal maxScale = 1;
    bool isInteractive = false; ///< Adds hints about clicking.
    bool isPresented = false;
    qreal minScale = 0; ///< 0: whatever is legible.
    TrafficOptions traffic = {};
    qreal wantedScale = 0;          ///< For an audience.
    qsizetype expectedRequests = 0; ///< Of a presented run with many, whose cells then keep their places. 0: unknown.

    bool hidesOutcomes = false; ///< A question is open, so the cells above a trace have no state.
    bool omitsCells = false;    ///< Above a trace.

    bool hasHeight() const { return size.height() > 0; }
};

} // namespace retrylab
