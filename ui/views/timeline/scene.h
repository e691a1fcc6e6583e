#pragma once

#include "model/history/trafficscore.h"
#include "views/timeline/model/tone.h"

#include <QFont>
#include <QFontMetricsF>
#include <QHash>
#include <QLineF>
#include <QList>
#include <QRectF>
#include <QString>

namespace retrylab {

/// The part of the run that a shape shows.
struct ShapeSource
{
    int event = -1; ///< The shape is hidden until this event has happened. -1: always shown.
    int pick = -1;  ///< The event that a click selects, or -1.
    int client = -1;
    int tryNo = 0;
    int row = -1;        ///< The request that a click opens, or -1.
    int worker = -1;     ///< The worker that a click kills, or -1.
    bool isFold = false; ///< It stands for hidden steps, which a click shows.
};

struct SceneShape
{
    enum class Kind : quint8 {
        Box,   ///< A rounded rectangle, with optional text.
        Frame, ///< A background that groups other shapes.
        Cell,  ///< A small square-cornered box, with optional text.
        Bar,   ///< A solid rectangle, with optional text in the background colour.
        Area,  ///< Invisible. It only has a tooltip.
        Text,
        Link, ///< Text that leads back to the list of requests.
        Line,
        Arrow,
        Cross,
        Dot,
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

    bool isLine() const { return kind == Kind::Line || kind == Kind::Arrow; }
    QRectF bounds() const { return isLine() ? QRectF(line.p1(), line.p2()).normalized() : rect; }
};

/// Where an event is drawn.
struct SceneAnchor
{
    int event = 0;
    QPointF point;
    QLineF cursor; ///< The vertical line just after the event, as high as its band.
    bool isFold = false;
};

/// A laid-out diagram, ready to paint. Shapes are in scene units, which `scale` converts to pixels.
struct Scene
{
    QList<SceneShape> shapes;   ///< From back to front.
    QList<SceneAnchor> anchors; ///< In the order of events.
    QSizeF size;
    qreal scale = 1;
    qreal minHeight = 0; ///< What one band needs, if the run does not fit. With less, the scale is below the minimum.
    QRectF scrollArea;   ///< With Overflow::Scroll, if the scene is too wide: everything but the lane titles and the heading.
    int causeEvent = -1; ///< Where a finished run that scrolls should open. -1: at its end.
    int requestBelowCells = -1;   ///< Whose sequence diagram it shows below the cells of all requests.
    bool followsPosition = false; ///< It must be laid out again when the position changes.

    QSizeF pixelSize() const { return size * scale; }
    void translate(qreal dy);
    /// Removes whatever belongs to later events than the first `count`.
    void truncate(qsizetype count);
    /// The frontmost shape at a pixel position that can be clicked or has a tooltip, or null.
    const SceneShape *shapeAt(const QPointF &pixel) const;
    /// The event that is drawn closest to a pixel position, or -1.
    int eventNear(const QPointF &pixel) const;
    /// The last anchor among the first `count` events, or null.
    const SceneAnchor *anchorAt(qsizetype count) const;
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
    QString elided(const QString &text, qreal width, Qt::TextElideMode mode = Qt::ElideMiddle) const
    {
        return m_regularMetrics.elidedText(text, mode, width);
    }
    /// Breaks the text at spaces.
    QStringList wrapped(const QString &text, qreal maxWidth) const;
    /// A Text shape that starts at `left` and is centred vertically on `y`.
    SceneShape label(const QString &text, Tone tone, qreal left, qreal y, const ShapeSource &source = {}) const;
    /// Shortens the text at its end until it fits.
    QString fitted(const QString &text, Tone tone, qreal maxWidth) const;

private:
    QFont m_regular, m_bold;
    QFontMetricsF m_regularMetrics, m_boldMetrics;
    qreal m_em;
    mutable QHash<QString, qreal> m_regularWidths, m_boldWidths;
};

/// What becomes of a sequence diagram that does not fit.
enum class Overflow : quint8 {
    Scroll,       ///< One band, as wide as it needs to be.
    FoldOrScroll, ///< Folds the steps that matter least. Scrolls if even the essential ones do not fit.
    Fold,         ///< Folds whatever it has to.
};

struct TrafficOptions
{
    Baseline baseline = {};
    std::optional<bool> showsHistogram = {}; ///< By default, at the end of a run about backoff or jitter.
    bool canKill = false;                    ///< Makes each process a target for clicks.

    bool operator==(const TrafficOptions &) const = default;
};

/// The space and the state that a scene is laid out for.
struct SceneOptions
{
    QSizeF size;            ///< In pixels. A height of 0 lets the scene be as high as it needs.
    qsizetype position = 0; ///< The number of events that have happened.
    QString fileName = {};
    qreal maxScale = 1;
    bool isInteractive = false;   ///< Adds hints about clicking.
    bool showsProcessIds = false; ///< In the lane titles, unless the run is masked. For figures, which have no tooltips.
    qreal minScale = 0;           ///< A longer run is wrapped, or overflows. 0: whatever is legible.
    TrafficOptions traffic = {};
    bool keepsTransactionsWhole = false; ///< See SequenceFrame.
    Overflow overflow = Overflow::Fold;
    /// The run is presented to an audience. Its layout does not depend on the position, and shows nothing of later events.
    bool isRevealed = false;
    qreal wantedScale = 0;          ///< Steps share boxes, or wrap, if that achieves this scale or comes close to it.
    qsizetype expectedRequests = 0; ///< Of a presented run with many, whose cells then keep their places. 0: unknown.

    bool hasHeight() const { return size.height() > 0; }
};

} // namespace retrylab
