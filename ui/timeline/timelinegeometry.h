#pragma once

#include "timeline/timelinelayout.h"

#include <QLineF>
#include <QRectF>

#include <cmath>
#include <limits>

class QFont;

namespace retrylab {

/// The columns in which the slots of a run stand that shares a clock with another: see TraceAlignment. Without any, one slot stands
/// beside the other.
struct SlotColumns
{
    QList<int> ofSlots; ///< Also of those that are still to come.
    int count = 0;      ///< In all.
    int now = 0;        ///< So many are over.
    int divergence = -1;   ///< Before this one a line says that the two part; -1: none.
};

/// Where slots and lanes lie, in pixels; the origin is the upper left corner of the first slot.
struct TimelineGeometry
{
    int clients = 0;
    int workers = 0;
    int outside = 0; ///< Lanes of services, 0 or 1.
    int slotCount = 0;
    SlotColumns columns;
    qreal em = 0; ///< Height of a line of text.
    qreal slotWidth = 0;
    qreal top = 0;
    qreal clientPitch = 0;
    qreal workerPitch = 0;
    qreal filePitch = 0; ///< With the lane of the services above the file's: both are always in view.
    qreal lifted = 0;
    /// Words stay between these. On screen they may reach beyond the edge, as one can scroll there; on paper not.
    qreal wordsFrom = 0;
    qreal wordsTo = std::numeric_limits<qreal>::max();

    /// Fills the space that there is, as long as it stays readable; larger than that otherwise.
    /// A slotWidth above 0 is kept as it is.
    static TimelineGeometry fit(const TimelineLayout &layout, const QFont &font, const QSizeF &available, qreal slotWidth = 0,
                                const SlotColumns &columns = {});
    /// With less, the lanes have to be scrolled.
    static qreal leastHeight(const TimelineLayout &layout, const QFont &font);
    static qreal smallestSlot(const QFont &font);
    static qreal largestSlot(const QFont &font);

    int columnCount() const { return columns.count > 0 ? columns.count : slotCount; }
    int columnOf(int slot) const { return columns.ofSlots.value(slot, columns.count > 0 ? columns.count : slot); }
    qreal x(int slot) const { return (columnOf(slot) + 0.5) * slotWidth; } ///< Middle of a slot.
    qreal edge(int slotsBefore) const;
    int slotAt(qreal x) const; ///< Or the last before it.
    qreal clientY(int client) const { return top + (client + 0.6) * clientPitch; }
    qreal workerY(int worker) const { return top + clients * clientPitch + (worker + 0.38) * workerPitch; }
    qreal fileTop() const { return top + clients * clientPitch + workers * workerPitch - lifted; }
    qreal outsideBand() const { return outside * em * 2.1; }
    qreal outsideY() const { return fileTop() + em * 1.05; }
    qreal fileY() const { return fileTop() + outsideBand() + 0.42 * (filePitch - outsideBand()); }
    /// With the file's lane at the lower edge of what is visible, if it would be below: what the file holds is always
    /// in view.
    TimelineGeometry pinned(const QRectF &visible) const;
    qreal laneY(int lane) const;
    int laneNear(qreal y) const; ///< -1: none.
    qreal pitchOf(int lane) const { return lane < clients ? clientPitch : lane < clients + workers ? workerPitch : filePitch; }
    int laneCount() const { return clients + workers + outside + 1; }
    qreal blockHeight() const { return em * 1.2; }
    qreal markRadius() const { return em * 0.32; }
    /// Room beside the last slot for the words of its marks.
    qreal trail() const { return em * 6.5; }
    QSizeF size() const;
    /// Where an item is, without its words.
    QRectF bounds(const TimelineLayout::Item &item) const;
    QLineF halfWay(const QPointF &from, qreal laneY) const;
    /// Both ends of an arrow.
    QLineF arrow(const TimelineLayout::Item &item) const;
};

} // namespace retrylab
