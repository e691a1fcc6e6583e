#include "views/trace/tracelayout.h"

#include "support/i18n/contexts.h"
#include "trace/tracecaptions.h"

#include <QRegularExpression>
#include <QTextBoundaryFinder>

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>

namespace retrylab {

namespace {

using TraceStyle = TraceFont::Style;

// In units of the font size.
constexpr qreal kTraceLine = 1.25, kTraceHeader = 1.55, kTraceTextGap = 0.6, kCaptionIndent = 0.95, kThinLanePitch = 1.05;
constexpr qreal kLaneTitleGap = 0.8, kRoomyCaption = 21, kMaxLaneSpread = 2.2, kChangePadding = 0.9;
constexpr qreal kShortTitleGap = 0.22, kMaxThinLanesShare = 0.4;
constexpr qreal kMinThirdColumn = 13, kColumnGap = 0.25, kColumnBarInset = 0.9, kColumnBarPitch = 0.8, kColumnArrowRoom = 1.3;

int fittingColumnCount(const RunTrace &trace, qreal widthInUnits)
{
    return std::min(int(trace.columns.size()), std::max(2, int(widthInUnits / kMinThirdColumn)));
}

qreal laneWidth(const TraceLane &lane, const TraceFont &font)
{
    const qreal title = font.width(lane.title) + font.size() * kLaneTitleGap;
    if (!lane.storesData())
        return std::max(title, 2.2 * font.size());
    const QString usual = lane.kind == TraceLane::Kind::Database ? rowCountText({2, 2}) : chargeCountText(2);
    return std::max(title, font.width(usual, TraceStyle::Bold) + font.size() * (kChangePadding + 0.4));
}

TraceStyle captionStyle(const TraceRow &row)
{
    using Kind = TraceRow::Kind;
    const bool isBold = row.isMessage() || row.kind == Kind::Kill || row.kind == Kind::PowerCut || row.kind == Kind::Group ||
                        row.kind == Kind::Others;
    return isBold ? TraceStyle::Bold : row.kind == Kind::Step ? TraceStyle::Code : TraceStyle::Regular;
}

/// Fills lines with texts, from left to right.
class TextFlow
{
public:
    TextFlow(const TraceFont &font, qreal left, qreal firstRight, qreal right, qreal firstCentre)
        : m_font(font), m_left(left), m_right(right), m_limit(firstRight), m_x(left), m_centre(firstCentre)
    {
    }

    /// Keeps the text together if any line has room for it.
    void add(TraceLayout::Text text)
    {
        if (m_x > m_left && m_x + widthOf(text) > m_limit)
            breakLine();
        while (m_x + widthOf(text) > m_limit && text.text.size() > 1) {
            TraceLayout::Text head = text;
            head.text.truncate(fittingLength(text));
            text.text = text.text.sliced(head.text.size()).trimmed();
            place(head);
            if (text.text.isEmpty())
                return;
            breakLine();
        }
        place(text);
    }
    void advanceTo(qreal x) { m_x = std::max(m_x, x); }
    void breakLine()
    {
        ++m_lines;
        m_x = m_left;
        m_limit = m_right;
        m_centre += m_font.size() * kTraceLine;
    }

    const QList<TraceLayout::Text> &texts() const { return m_texts; }
    int lines() const { return m_lines; }
    QPointF end() const { return {m_x, m_centre}; }

private:
    qreal widthOf(const TraceLayout::Text &text) const { return m_font.width(text.text, text.style); }

    /// A duration stays with its unit.
    static bool isSpaceForBreak(const QString &rest)
    {
        static const QRegularExpression unit(QStringLiteral("^ (ms|s|min|h|d)\\b"));
        return rest.startsWith(u' ') && !unit.match(rest).hasMatch();
    }

    /// Up to a space if possible, and never zero.
    qsizetype fittingLength(const TraceLayout::Text &text) const
    {
        QTextBoundaryFinder finder(QTextBoundaryFinder::Grapheme, text.text);
        qsizetype length = finder.toNextBoundary(), word = 0;
        while (finder.toNextBoundary() > 0 && m_x + m_font.width(text.text.first(finder.position()), text.style) <= m_limit) {
            length = finder.position();
            if (isSpaceForBreak(text.text.sliced(length)))
                word = length;
        }
        return word > 0 ? word : length;
    }

    void place(TraceLayout::Text text)
    {
        const qreal height = m_font.size() * kTraceLine;
        text.rect = QRectF(m_x, m_centre - height / 2, widthOf(text), height);
        m_x = text.rect.right() + m_font.size() * kTraceTextGap;
        m_texts << text;
    }

    const TraceFont &m_font;
    qreal m_left, m_right, m_limit, m_x, m_centre;
    int m_lines = 1;
    QList<TraceLayout::Text> m_texts;
};

} // namespace

TraceLayout::TraceLayout(RunTrace trace, TraceFont font, qreal width, qreal pitch, const RunTrace &expected, qreal captionRoom)
    : m_trace(std::move(trace)), m_font(std::move(font)), m_width(width), m_rowHeight(std::floor(pitch * m_font.size())),
      m_columnCount(fittingColumnCount(m_trace, width / m_font.size())),
      m_isThin(m_columnCount == 0 && width < wideWidth(m_trace.lanes, m_font, captionRoom)), m_rowTops{0}
{
    m_namesActors = m_isThin && std::ranges::count_if(m_trace.lanes, std::not_fn(&TraceLane::storesData)) > 2;
    m_actorWidth = m_font.width(TimelineText::tr("worker %1").arg(8));
    m_headerHeight = std::ceil(kTraceHeader * m_font.size());
    m_laneX.resize(m_trace.lanes.size());
    if (m_columnCount > 0) {
        placeColumns();
    } else {
        placeLanes();
        placeHeader();
    }
    const bool hasSameLanes = expected.lanes.size() == m_trace.lanes.size() && expected.columns == m_trace.columns;
    for (int index = 0; index < m_trace.rows.size(); ++index) {
        const int later = hasSameLanes && index < expected.rows.size() ? layOutRow(expected.rows[index]).lines : 1;
        m_rowTops << m_rowTops.constLast() + m_rowHeight +
                         std::ceil((std::max(isShort(m_trace.rows.at(index)) ? 1 : row(index).lines, later) - 1) * m_font.size() *
                                   kTraceLine);
    }
}

qreal TraceLayout::wideWidth(const QList<TraceLane> &lanes, const TraceFont &font, qreal captionRoom)
{
    qreal width = captionRoom * font.size();
    for (const TraceLane &lane : lanes)
        width += laneWidth(lane, font);
    return width;
}

qreal TraceLayout::pitchFor(qreal height) const
{
    const qreal spare = (height - this->height()) / qreal(std::max<qsizetype>(1, m_trace.rows.size()));
    return std::clamp((std::floor(m_rowHeight + spare) + 0.01) / m_font.size(), minPitch, maxPitch);
}

bool TraceLayout::isInColumn(int lane) const
{
    const int column = m_trace.lanes[lane].column;
    return column >= 0 && column < m_columnCount;
}

TraceLayout::Cell TraceLayout::cellOf(const TraceRow &row) const
{
    if (m_columnCount == 0)
        return {.right = m_width, .markerX = m_laneX[row.lane]};
    const int column = m_trace.columnOf(row);
    if (column < 0 || column >= m_columnCount)
        return {.right = m_width, .markerX = kColumnBarInset * m_font.size(), .isAcross = true};
    const qreal gap = column + 1 < m_columnCount ? kColumnGap * m_font.size() : 0;
    return {.left = columnLeft(column), .right = columnLeft(column + 1) - gap, .markerX = m_laneX[row.lane]};
}

/// A column begins with the bars of its workers, side by side. Its client has no line, and shares the place of the first.
void TraceLayout::placeColumns()
{
    const qreal unit = m_font.size();
    int titleLines = 1;
    for (int column = 0; column < m_columnCount; ++column) {
        const qreal firstBar = columnLeft(column) + kColumnBarInset * unit;
        int bars = 0;
        for (int lane = 0; lane < m_trace.lanes.size(); ++lane) {
            if (m_trace.lanes[lane].column != column)
                continue;
            m_laneX[lane] = firstBar + bars * kColumnBarPitch * unit;
            bars += m_trace.lanes[lane].kind == TraceLane::Kind::Client ? 0 : 1;
        }
        m_columnTextX << firstBar + (std::max(0, bars - 1) * kColumnBarPitch + kCaptionIndent) * unit;
        const qreal right = columnLeft(column + 1);
        TextFlow title(m_font, m_columnTextX.constLast(), right, right, kTraceLine * unit / 2);
        title.add({.text = m_trace.columns[column], .style = TraceStyle::Bold});
        m_header += title.texts();
        titleLines = std::max(titleLines, title.lines());
    }
    m_headerHeight += std::ceil((titleLines - 1) * kTraceLine * unit);
}

void TraceLayout::placeLanes()
{
    const QList<TraceLane> &lanes = m_trace.lanes;
    const qreal unit = m_font.size();
    for (const TraceLane &lane : lanes)
        m_laneWidths << laneWidth(lane, m_font);
    if (m_isThin)
        return placeThinLanes();
    // Room that the captions do not need makes the arrows longer.
    const auto actors = std::ranges::count_if(lanes, std::not_fn(&TraceLane::storesData));
    const qreal spare = m_width - wideWidth(lanes, m_font, kRoomyCaption);
    const qreal spread = std::clamp(spare / qreal(std::max<qsizetype>(1, actors)), 0.0, kMaxLaneSpread * unit);
    qreal left = 0.2 * unit, right = m_width;
    for (int lane = 0; lane < actors; ++lane) {
        m_laneX[lane] = left + m_laneWidths[lane] / 2;
        left += m_laneWidths[lane] + spread;
    }
    for (qsizetype lane = lanes.size() - 1; lane >= actors; --lane) {
        m_laneX[lane] = right - m_laneWidths[lane] / 2;
        right -= m_laneWidths[lane];
    }
}

/// If there is room, each is as wide as its short title. That of a service extends to the right instead.
void TraceLayout::placeThinLanes()
{
    const qreal unit = m_font.size();
    QList<qreal> widths;
    for (const TraceLane &lane : std::as_const(m_trace.lanes)) {
        const qreal title = lane.kind == TraceLane::Kind::Service ? 0 : m_font.width(lane.shortTitle());
        widths << std::max(kThinLanePitch * unit, title + 1.5 * kShortTitleGap * unit);
    }
    const qreal squeeze = std::min(1.0, kMaxThinLanesShare * m_width / std::accumulate(widths.cbegin(), widths.cend(), 1.0));
    qreal left = std::max(0.2 * unit, widths.value(0) * (1 - squeeze) / 2);
    for (int lane = 0; lane < widths.size(); ++lane) {
        m_laneX[lane] = left + widths[lane] * squeeze / 2;
        left += widths[lane] * squeeze;
    }
}

void TraceLayout::placeHeader()
{
    const qreal unit = m_font.size();
    if (m_isThin)
        return placeShortTitles();
    for (int index = 0; index < m_trace.lanes.size(); ++index) {
        const TraceLane &lane = m_trace.lanes[index];
        const qreal width = m_font.width(lane.title);
        if (lane.isShown)
            m_header << Text{.text = lane.title, .rect = {m_laneX[index] - width / 2, 0, width, kTraceLine * unit}};
    }
}

/// A title that would touch the one before it goes on a further line.
void TraceLayout::placeShortTitles()
{
    const qreal unit = m_font.size(), height = kTraceLine * unit;
    QList<qreal> lineEnds{-unit};
    for (int index = 0; index < m_trace.lanes.size(); ++index) {
        const TraceLane &lane = m_trace.lanes[index];
        const QString title = lane.shortTitle();
        const qreal width = m_font.width(title);
        const qreal left = std::max(0.0, m_laneX[index] - (lane.kind == TraceLane::Kind::Service ? 0.35 * unit : width / 2));
        const auto hasRoom = [&](qreal end) { return end + kShortTitleGap * unit <= left; };
        const qsizetype line = std::ranges::find_if(std::as_const(lineEnds), hasRoom) - lineEnds.cbegin();
        lineEnds.resize(std::max(lineEnds.size(), line + 1));
        lineEnds[line] = left + width;
        if (lane.isShown)
            m_header << Text{.text = title, .rect = {left, qreal(line) * height, width, height}};
    }
    m_headerHeight += std::ceil(qreal(lineEnds.size() - 1) * height);
    placeKeyToShortTitles(std::ranges::max(lineEnds) + 1.5 * unit);
}

/// "C = client", above the captions, as far as there is room.
void TraceLayout::placeKeyToShortTitles(qreal left)
{
    const qreal unit = m_font.size();
    const auto withoutNumber = [](QString text) { return text.removeIf([](QChar one) { return one.isDigit(); }).trimmed(); };
    QStringList entries;
    for (const TraceLane &lane : std::as_const(m_trace.lanes)) {
        const QString entry = withoutNumber(lane.shortTitle()) + QStringLiteral(" = ") + withoutNumber(lane.title);
        const qreal width = m_font.width(entry);
        if (!lane.isShown || lane.storesData() || entries.contains(entry) || left + width > m_width)
            continue;
        entries << entry;
        m_header << Text{.text = entry, .rect = {left, 0, width, kTraceLine * unit}};
        left += width + 1.5 * unit;
    }
}

qreal TraceLayout::captionX(const TraceRow &row) const
{
    if (m_columnCount > 0) {
        const Cell cell = cellOf(row);
        const qreal left = cell.isAcross ? cell.markerX + kCaptionIndent * m_font.size() : m_columnTextX[m_trace.columnOf(row)];
        return left + (row.isMessage() && row.arrow != TraceRow::Arrow::None ? kColumnArrowRoom * m_font.size() : 0);
    }
    const QList<TraceLane> &lanes = m_trace.lanes;
    int lane = row.isMessage() ? std::max(row.lane, row.target) : row.lane;
    if (m_isThin)
        lane = int(lanes.size()) - 1;
    else if (lanes[lane].storesData() || row.kind == TraceRow::Kind::State || row.kind == TraceRow::Kind::PowerCut)
        lane = std::min(1, int(lanes.size()) - 1);
    for (const TraceBar &bar : row.bars) { // No text lies over another process.
        if (std::max(bar.above, bar.below) != TraceBar::State::Idle)
            lane = std::max(lane, bar.lane);
    }
    return m_laneX[lane] + kCaptionIndent * m_font.size();
}

bool TraceLayout::namesActor(const TraceRow &row) const
{
    return !row.actor.isEmpty() && (m_namesActors || cellOf(row).isAcross);
}

/// It is centred on its lane, or else ends with its cell. It grows to the left if its text is long.
QRectF TraceLayout::changeBox(const TraceRow &row) const
{
    if (row.change.isEmpty())
        return {};
    const qreal unit = m_font.size(), height = std::min(m_rowHeight - 2, 1.5 * unit);
    const qreal needed = m_font.width(row.change,
                                      row.changeKind == TraceRow::Change::Harmful ? TraceStyle::Bold : TraceStyle::Regular) +
                         kChangePadding * unit;
    const qreal usual = hasStoreLanes() ? m_laneWidths[row.target] - 0.4 * unit : 0;
    const qreal right = hasStoreLanes() ? m_laneX[row.target] + usual / 2 : cellOf(row).right - 0.2 * unit;
    const qreal width = std::max(needed, usual);
    return {right - width, (m_rowHeight - height) / 2, width, height};
}

QList<TraceLayout::Text> TraceLayout::textsOf(const TraceRow &row) const
{
    QList<Text> texts{{namesActor(row) ? row.actor : QString()},
                      {row.line > 0 ? TimelineText::tr("line %1").arg(row.line) : QString()},
                      {row.caption, Text::Role::Caption, captionStyle(row)},
                      {row.detail, Text::Role::Detail},
                      {row.proof, Text::Role::Proof}};
    texts.removeIf([](const Text &text) { return text.text.isEmpty(); });
    return texts;
}

/// A quick test for the many rows that plainly need one line.
bool TraceLayout::isShort(const TraceRow &row) const
{
    if (row.line > 0 || (row.change.isEmpty() && m_trace.lanes[std::max(row.lane, row.target)].storesData()))
        return false;
    const qreal unit = m_font.size();
    const qreal actor = namesActor(row) ? std::max(m_font.width(row.actor), m_actorWidth) : 0;
    const qreal texts = m_font.width(row.caption, captionStyle(row)) + m_font.width(row.detail) + m_font.width(row.proof);
    return captionX(row) + actor + texts + (3 * kTraceTextGap + 0.4) * unit <=
           (row.change.isEmpty() ? cellOf(row).right : changeBox(row).left());
}

TraceLayout::Row TraceLayout::layOutRow(const TraceRow &row) const
{
    const qreal unit = m_font.size(), left = captionX(row), right = cellOf(row).right - 0.2 * unit;
    QList<Text> texts = textsOf(row);
    Row result{.texts = {}, .change = changeBox(row)};
    if (!result.change.isNull() && !hasStoreLanes() && result.change.left() < left - 0.5 * unit) { // A box cannot wrap.
        result.change = {};
        texts.append({QStringLiteral("→ ") + row.change, Text::Role::Caption,
                      row.changeKind == TraceRow::Change::Harmful ? TraceStyle::Bold : TraceStyle::Regular});
    }
    qreal firstRight = right;
    if (!result.change.isNull())
        firstRight = result.change.left() - 0.4 * unit;
    else if (const int store = std::max(row.lane, row.target); hasStoreLanes() && row.kind != TraceRow::Kind::State &&
                                                               row.kind != TraceRow::Kind::PowerCut &&
                                                               m_trace.lanes[store].storesData())
        firstRight = m_laneX[store] - 3 * unit; // An unanswered call, or a crash of the service.
    const bool isCrowded = !texts.isEmpty() &&
                           left + m_font.width(texts.constFirst().text, texts.constFirst().style) > firstRight;
    TextFlow flow(m_font, left, isCrowded ? right : firstRight, right, m_rowHeight / 2);
    for (const Text &text : texts) {
        flow.add(text);
        if (namesActor(row) && &text == &texts.constFirst()) // The captions then start in one column.
            flow.advanceTo(left + m_actorWidth + kTraceTextGap * unit);
    }
    if (isCrowded && !result.change.isNull()) { // The box goes below the text.
        if (flow.end().x() > result.change.left())
            flow.breakLine();
        result.change.translate(0, flow.end().y() - m_rowHeight / 2);
    }
    result.texts = flow.texts();
    result.lines = flow.lines();
    return result;
}

int TraceLayout::endOfRows(int first, qreal height) const
{
    const auto beyond = std::ranges::upper_bound(m_rowTops, m_rowTops[first] + height + 0.01);
    return std::min(std::max(int(beyond - m_rowTops.begin()) - 1, first + 1), int(m_trace.rows.size()));
}

} // namespace retrylab
