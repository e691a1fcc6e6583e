#include "views/steps/steplistlayout.h"

#include "widgets/codefont.h"

#include <QFontMetrics>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {

// In line heights.
constexpr qreal kMinStepRow = 1.35, kPreferredStepRow = 1.7, kMaxStepRow = 2.1;
constexpr qreal kStepRowForTwoNotes = 2; ///< A step's note is half a row away from that of a cut point.
constexpr qreal kCutPointCentre = 0.7, kCutPointColumn = 1.6, kNoteColumn = 5.6, kGapBeforeNote = 0.7, kStepTextLeft = 0.33;

// In pixels.
constexpr qreal kStepTextRight = 2, kStepListEdge = 2;

} // namespace

StepListLayout::StepListLayout(StepList list, const QFont &font, QSizeF size)
    : m_list(std::move(list)), m_font(font), m_stepFont(font), m_width(size.width()), m_lineHeight(QFontMetrics(font).height())
{
    if (!m_list.isProse)
        m_stepFont.setFamilies(codeFont().families());
    placeRows();
    const bool hasCutPoints = !m_pointCentres.isEmpty();
    const bool hasStepNotes = std::ranges::any_of(m_list.steps(), [](const auto &step) { return !step.note.text.isEmpty(); });
    m_stepsLeft = hasCutPoints ? m_lineHeight * kCutPointColumn : kStepListEdge;
    m_noteWidth = hasCutPoints || hasStepNotes ? m_lineHeight * kNoteColumn : kStepListEdge;
    if (m_list.hasFinalNotes)
        m_noteWidth = widthOfNotes();
    m_minRowHeight = m_lineHeight * (hasCutPoints && (hasStepNotes || m_list.isProse) ? kStepRowForTwoNotes : kMinStepRow);
    m_rowHeight = std::min(size.height() / std::max(m_rowCount, 1.0), m_lineHeight * kMaxStepRow);
}

/// A title and a step each take a row. A cut point lies on the border of two rows, and needs half a row at an end of its section.
void StepListLayout::placeRows()
{
    for (const StepList::Section &section : std::as_const(m_list.sections)) {
        m_sectionTops << m_rowCount;
        const QList<StepList::CutPoint> &points = section.cutPoints;
        if (!section.title.isEmpty())
            m_rowCount += 1;
        if (!points.isEmpty() && points.first().stepsBefore == 0)
            m_rowCount += 0.5;
        for (const StepList::CutPoint &point : points)
            m_pointCentres << m_rowCount + point.stepsBefore;
        for (qsizetype step = 0; step < section.steps.size(); ++step)
            m_stepTops << m_rowCount++;
        if (!points.isEmpty() && points.last().stepsBefore == section.steps.size())
            m_rowCount += 0.5;
    }
}

qreal StepListLayout::widthOfNotes() const
{
    QFont bold = m_font;
    bold.setBold(true);
    const QFontMetricsF metrics(bold);
    qreal widest = 0;
    for (const StepList::CutPoint &point : m_list.cutPoints())
        widest = std::max(widest, metrics.horizontalAdvance(point.note.text));
    for (const StepList::Step &step : m_list.steps())
        widest = std::max(widest, metrics.horizontalAdvance(step.note.text));
    return widest > 0 ? std::ceil(widest + m_lineHeight * kGapBeforeNote) + kStepListEdge : kStepListEdge;
}

qreal StepListLayout::minimumHeight() const
{
    return m_rowCount * m_minRowHeight;
}

QSizeF StepListLayout::preferredSize() const
{
    const QFontMetricsF stepMetrics(m_stepFont), titleMetrics(m_font);
    qreal width = 0;
    for (const StepList::Section &section : m_list.sections) {
        width = std::max(width, titleMetrics.horizontalAdvance(section.title) + 2 * kStepListEdge);
        for (const StepList::Step &step : section.steps) {
            const qreal text = std::ceil(stepMetrics.horizontalAdvance(step.text));
            width = std::max(width, m_stepsLeft + m_lineHeight * kStepTextLeft + text + kStepTextRight + roomOfNote(step));
        }
    }
    return {width, m_rowCount * std::max(m_minRowHeight, m_lineHeight * kPreferredStepRow)};
}

QRectF StepListLayout::titleRect(int section) const
{
    return {kStepListEdge, m_sectionTops[section] * m_rowHeight, m_width - kStepListEdge, m_rowHeight};
}

QRectF StepListLayout::stepRect(int step) const
{
    return {m_stepsLeft, m_stepTops[step] * m_rowHeight, stepsRight() - m_stepsLeft, m_rowHeight};
}

QRectF StepListLayout::stepTextRect(int step) const
{
    return stepRect(step).adjusted(m_lineHeight * kStepTextLeft, 0,
                                   m_noteWidth - roomOfNote(m_list.steps().at(step)) - kStepTextRight, 0);
}

qreal StepListLayout::roomOfNote(const StepList::Step &step) const
{
    return m_list.isProse ? QFontMetricsF(m_font).horizontalAdvance(step.note.text) + 2 * kStepListEdge : m_noteWidth;
}

QRect StepListLayout::stepNoteRect(int step) const
{
    QRect room = noteRect(stepRect(step).center().y());
    room.setLeft(int(stepTextRect(step).right() + kStepTextRight));
    return room;
}

QPointF StepListLayout::pointCentre(int point) const
{
    return {m_lineHeight * kCutPointCentre, m_pointCentres[point] * m_rowHeight};
}

QRect StepListLayout::pointNoteRect(int point) const
{
    return noteRect(pointCentre(point).y());
}

QRect StepListLayout::noteRect(qreal centreY) const
{
    return QRectF(stepsRight(), centreY - m_rowHeight / 2, m_noteWidth - kStepListEdge, m_rowHeight).toRect();
}

int StepListLayout::stepAt(const QPointF &position) const
{
    for (int step = 0; step < m_stepTops.size(); ++step) {
        if (stepRect(step).contains(position))
            return step;
    }
    return -1;
}

int StepListLayout::pointAt(qreal y) const
{
    for (int point = 0; point < m_pointCentres.size(); ++point) {
        if (std::abs(pointCentre(point).y() - y) <= m_rowHeight / 2)
            return point;
    }
    return -1;
}

} // namespace retrylab
