#include "views/timeline/sequenceband.h"

#include <algorithm>
#include <tuple>

namespace retrylab {

namespace {
// In lines of text.
constexpr qreal kLabelGap = 1.15, kDenseLabelGap = 1, kEmptyGap = 0.55;
constexpr qreal kLabelMargin = 0.3;
constexpr qreal kBoxDistance = 0.2;
constexpr qreal kMessageSlant = 0.9;

qreal boxPaddingOf(const Sequence &sequence)
{
    return sequence.isDense ? 0.15 : 0.45;
}
} // namespace

SequenceBand::SequenceBand(const Sequence &sequence, const SceneFont &font, const SequenceFrame &frame, qreal top)
    : m_sequence(&sequence), m_font(&font), m_divergenceX(frame.divergenceX), m_edges{top},
      m_free(2 * sequence.lanes.size(), frame.titleWidth + font.em() * 0.3), m_now(m_free.constFirst())
{
    for (const Sequence::Lane &lane : sequence.lanes) {
        const bool isFirst = m_edges.size() == 1;
        qreal gap = !lane.hasLabelsAbove ? kEmptyGap : sequence.isDense ? kDenseLabelGap : kLabelGap, height = 0.5;
        switch (lane.role) {
        case Sequence::Lane::Role::Client: break;
        case Sequence::Lane::Role::Worker: height = sequence.stepLines + boxPaddingOf(sequence) + 2 * kBoxDistance; break;
        case Sequence::Lane::Role::Database: height = lane.title.contains(u'\n') ? 2.1 : 1.1 + boxPaddingOf(sequence); break;
        case Sequence::Lane::Role::Service:
            gap = 0.4; // It holds no labels.
            height = 2.1;
            break;
        }
        m_edges << m_edges.constLast() + gap * em() + (isFirst ? 0 : frame.extraGap);
        m_edges << m_edges.constLast() + height * em();
    }
}

qreal SequenceBand::usedWidth() const
{
    return std::max(m_now, *std::ranges::max_element(m_free));
}

qreal SequenceBand::freeIn(int from, int to) const
{
    return *std::max_element(m_free.cbegin() + std::min(from, to), m_free.cbegin() + std::max(from, to) + 1);
}

void SequenceBand::reserve(int from, int to, qreal x)
{
    for (int track = std::min(from, to); track <= std::max(from, to); ++track)
        m_free[track] = std::max(m_free[track], x);
}

void SequenceBand::addLabel(int track, qreal left, const QString &text, Tone tone, const ShapeSource &source,
                            QList<SceneShape> &shapes)
{
    shapes << m_font->label(text, tone, left, trackY(track), source);
    reserve(track, track, shapes.constLast().rect.right() + em() * 2 * kLabelMargin);
}

void SequenceBand::addLabelBeside(int track, Extent beside, bool prefersLeft, const QString &text, Tone tone,
                                  const ShapeSource &source, QList<SceneShape> &shapes)
{
    if (text.isEmpty())
        return;
    const qreal onLeft = beside.left - em() * kLabelMargin - m_font->width(text, tone);
    addLabel(track, prefersLeft && onLeft >= m_free[track] ? onLeft : beside.right + em() * kLabelMargin, text, tone, source,
             shapes);
}

QRectF SequenceBand::addBox(int lane, qreal left, const QString &text, Tone tone, const ShapeSource &source,
                            QList<SceneShape> &shapes)
{
    const int lines = m_sequence->lanes[lane].role == Sequence::Lane::Role::Worker ? m_sequence->stepLines : 1;
    const qreal height = em() * (lines + boxPaddingOf(*m_sequence));
    const QRectF box(left, laneY(lane) - height / 2, m_font->boxWidth(text, tone), height);
    shapes << SceneShape{SceneShape::Kind::Box, tone, box, text, source};
    reserve(laneTrack(lane), laneTrack(lane), box.right() + em() * kBoxDistance);
    return box;
}

SequenceBand::Extent SequenceBand::place(const Sequence::Item &item, QList<SceneShape> &shapes)
{
    using Kind = Sequence::Item::Kind;
    const int track = laneTrack(item.lane);
    const qreal left = std::max(m_now, m_free[track]);
    switch (item.kind) {
    case Kind::Step: return placeStep(item, shapes);
    case Kind::Message: return placeMessage(item, shapes);
    case Kind::LostMessage: return placeLostMessage(item, shapes);
    case Kind::Note:
    case Kind::Death: return placeSymbol(item, shapes);
    case Kind::PowerCut:
    case Kind::Divergence: return placeLine(item, shapes);
    case Kind::TimeJump: return placeTimeJump(item, shapes);
    case Kind::Wait: // Other lanes go on meanwhile.
        addLabel(track, left + em() * 0.5, item.text, item.tone, item.source, shapes);
        m_now = left;
        return {left, m_free[track] - em() * kBoxDistance};
    case Kind::Fold: {
        const QRectF box = addBox(item.lane, std::max(m_now - em() * 0.4, m_free[track]), QStringLiteral("…"), item.tone,
                                  item.source, shapes);
        shapes.last().toolTip = item.text;
        m_now = box.center().x();
        return {box.left(), box.right()};
    }
    case Kind::State:
    case Kind::Consequence: break;
    }
    return placeState(item, shapes);
}

/// Later events may follow from the middle of the box, but the next request reaches a worker only after it.
/// A consequence belongs to the steps before it, so its box is centred on its time, like the result of a commit.
SequenceBand::Extent SequenceBand::placeState(const Sequence::Item &item, QList<SceneShape> &shapes)
{
    const bool isConsequence = item.kind == Sequence::Item::Kind::Consequence;
    const qreal overhang = isConsequence ? m_font->boxWidth(item.text, item.tone) / 2 - em() * 0.5 : 0;
    const qreal left = std::max(m_now - overhang, m_free[laneTrack(item.lane)]);
    const QRectF box = addBox(item.lane, left, item.text, item.tone, item.source, shapes);
    if (!isConsequence)
        m_stateEnd = box.right();
    const qreal start = std::max(m_now, left);
    m_now = box.center().x();
    return {start, m_now};
}

/// A dashed line across all lanes, with its label at the top.
SequenceBand::Extent SequenceBand::placeTimeJump(const Sequence::Item &item, QList<SceneShape> &shapes)
{
    const qreal x = usedWidth() + em() * 0.3;
    shapes << SceneShape{.kind = SceneShape::Kind::Line,
                         .tone = item.tone,
                         .source = item.source,
                         .line = QLineF(x, top(), x, bottom()),
                         .isDashed = true};
    addLabel(0, x + em() * kLabelMargin, item.text, item.tone, item.source, shapes);
    m_now = x + em() * 0.5;
    reserve(0, int(m_free.size()) - 1, m_now);
    return {x, x};
}

SequenceBand::Extent SequenceBand::placeStep(const Sequence::Item &item, QList<SceneShape> &shapes)
{
    const int track = laneTrack(item.lane);
    const qreal width = m_font->boxWidth(item.text, item.tone), inset = em() * 0.5;
    qreal left = std::max(m_now, m_free[track]), arrowX = 0;
    if (item.target >= 0) {
        arrowX = std::max({left + width / 2, freeIn(track + 1, gapAbove(item.target)), m_free[laneTrack(item.target)] + inset});
        left = std::max(left, arrowX + inset - width);
    }
    const QRectF box = addBox(item.lane, left, item.text, item.tone, item.source, shapes);
    shapes.last().isDashed = item.isExternal;
    if (item.lookSoFar)
        std::tie(shapes.last().text, shapes.last().tone) = *item.lookSoFar;
    m_now = box.right() + em() * kBoxDistance;
    if (item.target >= 0) {
        const Sequence::Effect &effect = item.effect;
        const qreal resultLeft = std::max(m_free[laneTrack(item.target)],
                                          arrowX - m_font->boxWidth(effect.text, effect.tone) * 0.6);
        const QRectF result = addBox(item.target, resultLeft, effect.text, effect.tone, item.source, shapes);
        shapes << SceneShape{.kind = SceneShape::Kind::Arrow,
                             .tone = effect.arrowTone,
                             .source = item.source,
                             .line = QLineF(arrowX, box.bottom(), arrowX, result.top())};
        addLabelBeside(gapAbove(item.target), {arrowX - 1, arrowX + 1}, true, effect.arrowLabel, effect.arrowTone, item.source,
                       shapes);
        reserve(track + 1, gapAbove(item.target), arrowX + inset);
    }
    return {box.left(), box.right()};
}

SequenceBand::Extent SequenceBand::placeMessage(const Sequence::Item &item, QList<SceneShape> &shapes)
{
    const int from = laneTrack(item.lane), to = laneTrack(item.target);
    const qreal earliest = to > from ? std::max(m_now, m_stateEnd - em() * 0.2) : m_now;
    const qreal left = std::max(earliest, freeIn(from, to)) + em() * 0.2, right = left + em() * kMessageSlant;
    const QLineF line(left, laneY(item.lane), right, laneY(item.target));
    shapes << SceneShape{.kind = SceneShape::Kind::Arrow, .tone = item.tone, .source = item.source, .line = line};
    const int gap = gapAbove(std::min(item.lane, item.target) + 1); // Just below the client.
    const qreal xInGap = line.pointAt((trackY(gap) - line.y1()) / line.dy()).x();
    const qreal spread = std::abs(line.dx() / line.dy()) * em() / 2 + em() * 0.1;
    addLabelBeside(gap, {xInGap - spread, xInGap + spread}, item.target < item.lane, item.text, item.tone, item.source, shapes);
    m_now = right + em() * 0.35;
    reserve(from, to, m_now);
    return {left, right};
}

/// A dashed line that ends in a cross in the neighbouring gap.
SequenceBand::Extent SequenceBand::placeLostMessage(const Sequence::Item &item, QList<SceneShape> &shapes)
{
    const int from = laneTrack(item.lane), gap = item.target < item.lane ? from - 1 : from + 1;
    const qreal left = std::max(m_now, freeIn(from, gap)), radius = em() * 0.3;
    const QPointF end(left + em() * 0.6, trackY(gap));
    shapes << SceneShape{.kind = SceneShape::Kind::Line,
                         .tone = item.tone,
                         .source = item.source,
                         .line = QLineF(QPointF(left, laneY(item.lane)), end),
                         .isDashed = true};
    shapes << SceneShape{
        SceneShape::Kind::Cross, item.tone, QRectF(end.x() - radius, end.y() - radius, 2 * radius, 2 * radius), {}, item.source};
    addLabelBeside(gap, {left + em() * 0.2, end.x() + radius}, true, item.text, item.tone, item.source, shapes);
    m_now = end.x() + radius + em() * 0.2;
    reserve(from, gap, m_now);
    return {left, end.x()};
}

/// A dot with a label above it, or a cross with a label below it.
SequenceBand::Extent SequenceBand::placeSymbol(const Sequence::Item &item, QList<SceneShape> &shapes)
{
    const bool isDeath = item.kind == Sequence::Item::Kind::Death;
    const int track = laneTrack(item.lane), gap = isDeath ? track + 1 : track - 1;
    const qreal radius = em() * (isDeath ? 0.5 : 0.22);
    const qreal left = std::max(m_now, freeIn(track, gap)) + em() * kBoxDistance;
    const QRectF symbol(left, laneY(item.lane) - radius, 2 * radius, 2 * radius);
    shapes << SceneShape{isDeath ? SceneShape::Kind::Cross : SceneShape::Kind::Dot, item.tone, symbol, {}, item.source};
    const qreal labelLeft = std::max(m_free[gap], symbol.center().x() - m_font->width(item.text, item.tone) / 2);
    addLabel(gap, labelLeft, item.text, item.tone, item.source, shapes);
    if (isDeath) // Next to its cross, however high the gap is.
        shapes.last().rect.moveTop(m_edges[gap]);
    m_now = symbol.right() + em() * 0.1;
    reserve(track, track, m_now);
    return {symbol.left(), symbol.right()};
}

/// A vertical line across the server's lanes for a power cut, or across all lanes for a divergence.
SequenceBand::Extent SequenceBand::placeLine(const Sequence::Item &item, QList<SceneShape> &shapes)
{
    const bool isPowerCut = item.kind == Sequence::Item::Kind::PowerCut;
    const int from = isPowerCut ? gapAbove(item.lane) : 0, to = isPowerCut ? laneTrack(item.target) : int(m_free.size()) - 1;
    const qreal x = std::max(std::max(m_now, freeIn(from, to)) + em() * 0.3, isPowerCut ? 0 : m_divergenceX);
    shapes << SceneShape{.kind = SceneShape::Kind::Line,
                         .tone = item.tone,
                         .source = item.source,
                         .line = QLineF(x, isPowerCut ? trackY(from) : top(), x, m_edges[to + 1]),
                         .lineWidth = 2.4,
                         .isDashed = isPowerCut};
    addLabelBeside(to - 1, {x, x + em() * 0.2}, false, item.text, item.tone, item.source, shapes);
    m_now = x + em() * 0.5;
    reserve(from, to, m_now);
    return {x, x};
}

} // namespace retrylab
