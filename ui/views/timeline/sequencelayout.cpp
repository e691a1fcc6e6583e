#include "views/timeline/sequencelayout.h"

#include "views/timeline/sequenceband.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr qreal kBandDistance = 0.9; ///< In lines of text.

struct PlacedItem
{
    SequenceBand::Extent extent;
    int band = 0;
    qreal now = 0; ///< See SequenceBand::now(). Just after the item.
};

/// They are hidden until `firstEvent` has happened.
void addLanes(const Sequence &sequence, const SequenceBand &band, const SceneFont &font, const SequenceFrame &frame, qreal width,
              int firstEvent, QList<SceneShape> &shapes)
{
    for (int i = 0; i < sequence.lanes.size(); ++i) {
        const Sequence::Lane &lane = sequence.lanes[i];
        const qreal y = band.laneY(i);
        if (lane.role == Sequence::Lane::Role::Service) {
            const qreal height = band.laneHeight(i) - font.em() * 0.1;
            shapes << SceneShape{.kind = SceneShape::Kind::Frame,
                                 .tone = Tone::Faint,
                                 .rect = QRectF(frame.titleWidth, y - height / 2, width - frame.titleWidth, height),
                                 .isDashed = true};
        } else {
            shapes << SceneShape{.kind = SceneShape::Kind::Line,
                                 .tone = Tone::Faint,
                                 .line = QLineF(frame.titleWidth, y, width, y),
                                 .lineWidth = 1};
        }
        const ShapeSource source = shapes.last().source = {.event = std::max(firstEvent, lane.firstEvent)};
        shapes << font.label(lane.titleSoFar.isEmpty() ? lane.title : lane.titleSoFar, Tone::Plain,
                             frame.titleWidth - font.em() * 0.5 - font.width(lane.title), y, source);
        shapes.last().toolTip = lane.toolTip;
    }
}

/// The span as far as the revealed items show it, and the number of those items.
std::pair<Sequence::Span, int> revealedPartOf(Sequence::Span span, const Sequence &sequence)
{
    const auto isLater = [&](const Sequence::Item &item) { return sequence.revealed && item.source.event >= *sequence.revealed; };
    const int count = int(std::ranges::find_if(sequence.items, isLater) - sequence.items.begin());
    if (span.last < count)
        return {span, count};
    span.last = -1;
    for (int i = span.first; i < count && span.kind == Sequence::Span::Kind::Transaction; ++i) {
        if (sequence.items[i].lane == span.lane && sequence.items[i].kind == Sequence::Item::Kind::Step)
            span.last = i;
    }
    return {span, count};
}

/// Adds one shape for each band that the span touches.
void addSpan(const Sequence::Span &whole, const Sequence &sequence, const QList<PlacedItem> &placed,
             const QList<SequenceBand> &bands, qreal em, qreal bandLeft, QList<SceneShape> &shapes)
{
    using Kind = Sequence::Span::Kind;
    const auto [span, itemCount] = revealedPartOf(whole, sequence);
    if (span.first >= itemCount)
        return;
    const PlacedItem &first = placed[span.first], &last = placed[span.last < 0 ? itemCount - 1 : span.last];
    const int lastBand = last.band;
    const ShapeSource source{.event = sequence.items[span.first].source.event};
    for (int i = first.band; i <= lastBand; ++i) {
        const SequenceBand &band = bands[i];
        const qreal left = i == first.band ? first.extent.left : bandLeft + em * 0.2, y = band.laneY(span.lane);
        qreal right = (i == lastBand ? last.now : band.now()) - em * 0.2;
        if (i == lastBand && span.last >= 0)
            right = span.kind == Kind::Transaction ? last.extent.right : last.extent.left - em * 0.3;
        if (i == first.band)
            right = std::max(right, first.extent.right);
        if (right <= left)
            continue;
        if (span.kind == Kind::InFlight) {
            shapes << SceneShape{.kind = SceneShape::Kind::Line,
                                 .tone = Tone::Dim,
                                 .source = source,
                                 .line = QLineF(left, y, right, y),
                                 .lineWidth = 2,
                                 .isDashed = true};
        } else if (span.kind == Kind::Wait) {
            shapes << SceneShape{
                SceneShape::Kind::Frame, Tone::Warn, QRectF(left, y - em * 0.6, right - left, em * 1.2), {}, source};
        } else {
            const qreal height = band.laneHeight(span.lane), margin = em * 0.18;
            const QRectF frame(left - margin, y - height / 2, right - left + 2 * margin, height);
            shapes << SceneShape{SceneShape::Kind::Frame, Tone::Transaction, frame, {}, source};
        }
    }
}

/// Whether the items from `first` to `last` fit into what is left of the band.
bool fitsInBand(SequenceBand band, const Sequence &sequence, qsizetype first, qsizetype last, qreal width)
{
    QList<SceneShape> unused;
    for (qsizetype i = first; i <= last && band.usedWidth() <= width; ++i)
        band.place(sequence.items[i], unused);
    return band.usedWidth() <= width;
}

/// Whether a transaction begins at this item that only a new band would keep whole. The request that starts it moves with it.
bool needsNewBand(const SequenceBand &band, const Sequence &sequence, qsizetype item, const SceneFont &font,
                  const SequenceFrame &frame)
{
    const bool isMessage = sequence.items[item].kind == Sequence::Item::Kind::Message;
    return std::ranges::any_of(sequence.spans, [&](const Sequence::Span &span) {
        const bool begins = span.first == item ||
                            (isMessage && span.first == item + 1 && sequence.items[item].target == span.lane);
        return span.kind == Sequence::Span::Kind::Transaction && begins && span.last >= 0 &&
               !fitsInBand(band, sequence, item, span.last, frame.width) &&
               fitsInBand(SequenceBand(sequence, font, frame, 0), sequence, item, span.last, frame.width);
    });
}

} // namespace

qreal laneTitleWidth(const Sequence &sequence, const SceneFont &font)
{
    qreal widest = 0;
    for (const Sequence::Lane &lane : sequence.lanes)
        widest = std::max(widest, font.width(lane.title));
    return widest + font.em() * 0.6;
}

SequenceLayout layOutSequence(const Sequence &sequence, const SceneFont &font, const SequenceFrame &frame)
{
    SequenceLayout layout;
    QList<SequenceBand> bands{SequenceBand(sequence, font, frame, 0)};
    layout.bandHeight = bands.constFirst().bottom() + font.em() * kBandDistance;
    QList<SceneShape> foreground;
    QList<PlacedItem> placed;
    for (const Sequence::Item &item : sequence.items) {
        const qsizetype shapeCount = foreground.size();
        SequenceBand band = bands.constLast();
        const bool breaksEarly = frame.keepsTransactionsWhole && needsNewBand(band, sequence, placed.size(), font, frame);
        SequenceBand::Extent extent = band.place(item, foreground);
        // At the start of a band, "gives up" would seem to belong to the next attempt.
        const bool endsAttempt = item.kind == Sequence::Item::Kind::Note && item.role == Sequence::Item::Role::Result;
        if ((band.usedWidth() > frame.width || breaksEarly) && !placed.isEmpty() && !endsAttempt) {
            foreground.resize(shapeCount);
            band = bands.emplace_back(sequence, font, frame, layout.bandHeight * qreal(bands.size()));
            extent = band.place(item, foreground);
        }
        bands.last() = band;
        placed.append({extent, int(bands.size()) - 1, band.now()});
        layout.usedWidth = std::max(layout.usedWidth, band.usedWidth());
        if (item.kind == Sequence::Item::Kind::Divergence) {
            layout.divergenceX = extent.left;
        } else {
            layout.scene.anchors.append({item.source.event, QPointF((extent.left + extent.right) / 2, band.laneY(item.lane)),
                                         QLineF(band.now() - 1, band.top(), band.now() - 1, band.bottom()), item.source.isFold});
        }
    }
    layout.usedWidth = std::max(layout.usedWidth, bands.constLast().usedWidth());
    layout.bandCount = int(bands.size());
    Scene &scene = layout.scene;
    scene.size = QSizeF(std::max(frame.width, layout.usedWidth), bands.constLast().bottom());
    for (int i = 0; i < bands.size(); ++i) {
        const qsizetype firstItem = std::ranges::find(placed, i, &PlacedItem::band) - placed.begin();
        const int firstEvent = i > 0 && sequence.revealed ? sequence.items[firstItem].source.event : -1;
        addLanes(sequence, bands[i], font, frame, scene.size.width() - 1, firstEvent, scene.shapes);
        const qreal y = bands[i].top() - font.em() * 0.2;
        if (i > 0) {
            scene.shapes << SceneShape{.kind = SceneShape::Kind::Line,
                                       .tone = Tone::Dim,
                                       .source = {.event = firstEvent},
                                       .line = QLineF(0, y, scene.size.width() - 1, y),
                                       .lineWidth = 0.7,
                                       .isDashed = true};
        }
    }
    for (const Sequence::Span &span : sequence.spans) {
        addSpan(span, sequence, placed, bands, font.em(), frame.titleWidth, scene.shapes);
        if (span.kind == Sequence::Span::Kind::Transaction && span.last >= 0 && placed[span.first].band != placed[span.last].band)
            layout.splitsTransaction = true;
    }
    scene.shapes += foreground;
    return layout;
}

} // namespace retrylab
