#pragma once

#include <QtGlobal>

class QFont;
class QPainter;
class QRectF;
class QString;

namespace retrylab {

struct Colors;
struct TimelineGeometry;
class TimelineLayout;

/// Draws what lies in the visible rectangle, the events after the first position ones faded. For screen and figure.
/// Where the painter clips, what is beyond is not drawn in vain.
void paintTimeline(QPainter &painter, const TimelineLayout &layout, const TimelineGeometry &geometry, const QRectF &visible,
                   const Colors &colors, const QFont &font, qsizetype position);

/// Where two runs part: a line down through what is drawn.
void paintDivergence(QPainter &painter, qreal x, qreal top, qreal bottom, const Colors &colors);
/// What is said of it, in a strip between the two: at the line, or as near to it as there is room. x below 0: there is no line.
void paintDivergenceLabel(QPainter &painter, const QRectF &strip, qreal x, const QString &words, const Colors &colors,
                          const QFont &font);
/// The width that these words want.
qreal divergenceLabelWidth(const QString &words, const QFont &font);

/// "client reader-1", "worker 4121", the file's name.
QString laneTitle(const TimelineLayout &layout, int lane, const QString &fileName);
/// The titles, right-aligned in a column of this width beside lanes at the geometry's heights.
void paintLaneTitles(QPainter &painter, const TimelineLayout &layout, const TimelineGeometry &geometry, const QRectF &column,
                     const Colors &colors, const QFont &font, const QString &fileName);
/// The width that the titles want.
qreal laneTitleWidth(const TimelineLayout &layout, const QFont &font, const QString &fileName);

} // namespace retrylab
