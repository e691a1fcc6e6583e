#include "figure/timelineblock.h"

#include "run/exportable.h"
#include "timeline/timelinepainter.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {
constexpr qreal kSlot = 1.75; ///< In line heights. Narrower slots lose their labels.
constexpr qreal kWidestSlot = 3.4;
constexpr qreal kFigureTitlesShare = 0.25;
constexpr int kLinesOfAPage = 12; ///< The most that fit on a page.
constexpr qreal kPage = 1.4;      ///< Page height divided by page width.
constexpr qreal kStrip = 1.5;     ///< The gap between two runs, in line heights.
constexpr qreal kWidest = 66;     ///< In line heights. Two runs up to this width are scaled down instead of wrapped.
}

TimelineBlock::TimelineBlock(const FigureLook &look, const Recording &recording, qsizetype position, const QString &fileName)
    : m_look(look), m_parts(1), m_position(position), m_fileName(fileName), m_gap(look.em() * 0.8)
{
    Part &only = m_parts.front();
    only.timeline.start(recording.experiment);
    for (const Event &event : recording.events)
        only.timeline.append(event);
    only.layout.setTimeline(&only.timeline);
}

TimelineBlock::TimelineBlock(const FigureLook &look, const TraceAlignment &clock, int columns, const QString &fileName)
    : m_look(look), m_parts(2), m_position(kNoPosition), m_fileName(fileName), m_sentence(clock.sentenceIn(columns)),
      m_gap(look.em() * 0.8)
{
    if (clock.divergence().value_or(columns) < columns)
        m_divergence = *clock.divergence();
    for (int run : {0, 1}) {
        Part &part = m_parts[std::size_t(run)];
        part.timeline = clock.runIn(run, columns);
        part.columns = {clock.columns(run), columns, columns, m_divergence}; // Later columns need no space.
        part.layout.setTimeline(&part.timeline);
    }
}

int TimelineBlock::columnCount() const
{
    const Part &first = m_parts.front();
    return first.columns.count > 0 ? first.columns.count : first.layout.slotCount();
}

qreal TimelineBlock::wantedWidth() const
{
    if (m_sentence.isEmpty())
        return 0;
    const qreal em = m_look.em();
    qreal whole = 0;
    for (const Part &part : m_parts)
        whole = std::max(whole, laneTitleWidth(part.layout, m_look.font, m_fileName));
    whole += columnCount() * em * kSlot + TimelineGeometry::fit(m_parts.front().layout, m_look.font, {}).trail() + 2;
    return std::max(divergenceLabelWidth(m_sentence, m_look.font) + 2, whole <= em * kWidest ? whole : 0);
}

qreal TimelineBlock::heightFor(qreal width)
{
    m_lines.clear();
    const int count = columnCount();
    if (count == 0)
        return 0;
    const qreal em = m_look.em();
    m_titles = 0;
    for (const Part &part : m_parts)
        m_titles = std::max(m_titles, std::min(laneTitleWidth(part.layout, m_look.font, m_fileName), width * kFigureTitlesShare));
    const qreal room = width - m_titles;
    const qreal trail = TimelineGeometry::fit(m_parts.front().layout, m_look.font, {room, 0}).trail();
    // Only the last line needs space for the labels after its last slot.
    const int lines = std::max(1, int(std::ceil((count * em * kSlot + trail) / room)));
    const int each = lines == 1 ? count : int(std::ceil((count + trail / (em * kSlot)) / lines));
    const qreal slotWidth = std::min((room - (lines == 1 ? trail : 0)) / each, em * kWidestSlot);
    m_height = m_sentence.isEmpty() ? 0 : em * kStrip;
    for (Part &part : m_parts) {
        // The preferred lane height, reduced if many lanes must share a page.
        const qreal height = std::min(em * (5.2 + 2.8 * part.layout.clientCount() + 4.1 * part.layout.workerCount()),
                                      width * kPage / qreal(m_parts.size()));
        const qreal outside = part.layout.outsideCount() * em * 2.1;
        part.geometry = TimelineGeometry::fit(part.layout, m_look.font, {room, height + outside}, slotWidth, part.columns);
        part.height = std::ceil(part.geometry.size().height());
        m_height += part.height;
    }
    const int most = std::clamp(int(width * kPage / m_height), 1, kLinesOfAPage);
    // If the run is too long for a page, show the lines up to the marked moment, or else the first lines. For two runs, show the
    // lines around the point where they diverge.
    const int last = m_divergence >= 0           ? m_divergence / each + most / 2
                     : m_position == kNoPosition ? 0
                                                 : std::max(0, m_parts.front().layout.slotsIn(m_position) - 1) / each;
    const int from = std::clamp(last - most + 1, 0, std::max(0, lines - most));
    for (int line = from; line < std::min(lines, from + most); ++line)
        m_lines.append({line * each, std::min(count, (line + 1) * each) - 1});
    return m_height * qreal(m_lines.size()) + m_gap * qreal(m_lines.size() - 1);
}

void TimelineBlock::paint(QPainter &painter, const QRectF &area)
{
    qreal y = area.top();
    for (const Line &line : m_lines) {
        const bool parts = m_divergence >= line.first && m_divergence <= line.last;
        const qreal divergence = area.left() + m_titles + (m_divergence - line.first) * m_parts.front().geometry.slotWidth;
        QRectF strip;
        for (const Part &part : m_parts) {
            if (&part != &m_parts.front()) {
                strip = QRectF(area.left(), y, area.width(), m_look.em() * kStrip);
                y = strip.bottom();
            }
            paintPart(painter, part, QRectF(area.left(), y, area.width(), part.height), line);
            y += part.height;
        }
        if (parts)
            paintDivergence(painter, divergence, strip.top(), strip.bottom(), m_look.colors());
        if (parts || (m_divergence < 0 && !m_sentence.isEmpty() && line.first == m_lines.constFirst().first))
            paintDivergenceLabel(painter, strip, parts ? divergence : -1, m_sentence, m_look.colors(), m_look.font);
        y += m_gap;
    }
}

void TimelineBlock::paintPart(QPainter &painter, const Part &part, const QRectF &room, const Line &line) const
{
    TimelineGeometry geometry = part.geometry;
    const qreal left = line.first * geometry.slotWidth;
    // Leave space after the last slot for its labels.
    const qreal right = line.last + 1 == columnCount() ? left + room.width() - m_titles : (line.last + 1) * geometry.slotWidth;
    geometry.wordsFrom = left;
    geometry.wordsTo = right;
    const QRectF visible(left, 0, right - left, room.height());
    painter.save();
    painter.translate(room.topLeft());
    paintLaneTitles(painter, part.layout, geometry, QRectF(0, 0, m_titles, room.height()), m_look.colors(), m_look.font,
                    m_fileName);
    painter.translate(m_titles - left, 0);
    painter.setClipRect(visible, Qt::IntersectClip);
    paintTimeline(painter, part.layout, geometry, visible, m_look.colors(), m_look.font, m_position);
    painter.restore();
}

} // namespace retrylab
