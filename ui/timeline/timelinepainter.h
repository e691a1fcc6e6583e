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

/// Draws the visible rectangle, for the screen or a figure. Events after `position` are faded. Anything outside the painter's
/// clip region is skipped.
void paintTimeline(QPainter &painter, const TimelineLayout &layout, const TimelineGeometry &geometry, const QRectF &visible,
                   const Colors &colors, const QFont &font, qsizetype position);

/// Draws the vertical line where two runs diverge.
void paintDivergence(QPainter &painter, qreal x, qreal top, qreal bottom, const Colors &colors);
/// Draws the label of the divergence in the strip between the runs, as close to the line as it fits. A negative `x` means that
/// there is no line.
void paintDivergenceLabel(QPainter &painter, const QRectF &strip, qreal x, const QString &words, const Colors &colors,
                          const QFont &font);
/// The width that the label needs.
qreal divergenceLabelWidth(const QString &words, const QFont &font);

/// For example "client reader-1", "worker 4121" or the file name.
QString laneTitle(const TimelineLayout &layout, int lane, const QString &fileName);
/// Draws the lane titles, right-aligned in a column of the given width.
void paintLaneTitles(QPainter &painter, const TimelineLayout &layout, const TimelineGeometry &geometry, const QRectF &column,
                     const Colors &colors, const QFont &font, const QString &fileName);
/// The width that the titles need.
qreal laneTitleWidth(const TimelineLayout &layout, const QFont &font, const QString &fileName);

} // namespace retrylab
