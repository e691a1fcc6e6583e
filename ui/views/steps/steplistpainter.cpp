#include "views/steps/steplistpainter.h"

#include "views/steps/steplistlayout.h"
#include "widgets/signpainting.h"
#include "widgets/theme.h"

#include <QPainter>

#include <algorithm>

namespace retrylab {

namespace {

class StepListPainter
{
public:
    StepListPainter(QPainter &painter, const StepListLayout &layout, const Colors &colors)
        : m_painter(painter), m_layout(layout), m_colors(colors)
    {
    }

    void paint(int hoveredPoint) const
    {
        const QList<StepList::Section> &sections = m_layout.list().sections;
        int firstStep = 0, firstPoint = 0;
        for (int index = 0; index < sections.size(); ++index) {
            const StepList::Section &section = sections[index];
            const int pointCount = int(section.cutPoints.size());
            paintTitle(section.title, m_layout.titleRect(index));
            paintLine(firstPoint, pointCount);
            paintBoxes(section, firstStep);
            for (const StepList::Step &step : section.steps)
                paintStep(step, firstStep++);
            for (const StepList::CutPoint &point : section.cutPoints) {
                paintCutPoint(point, firstPoint, firstPoint == hoveredPoint);
                ++firstPoint;
            }
        }
    }

private:
    using Mark = StepList::CutPoint::Mark;
    using Style = StepList::Note::Style;

    void paintTitle(const QString &title, const QRectF &room) const
    {
        m_painter.setFont(m_layout.font());
        m_painter.setPen(m_colors.dim);
        paintElided(title, room, Qt::AlignLeft);
    }

    /// Connects the cut points of a section.
    void paintLine(int firstPoint, int pointCount) const
    {
        if (pointCount < 2)
            return;
        m_painter.setPen(QPen(m_colors.line, 2));
        m_painter.drawLine(m_layout.pointCentre(firstPoint).toPoint(),
                           m_layout.pointCentre(firstPoint + pointCount - 1).toPoint());
    }

    void paintBoxes(const StepList::Section &section, int firstStep) const
    {
        QColor outline = m_colors.transaction;
        outline.setAlphaF(0.7F);
        m_painter.setPen(outline);
        m_painter.setBrush(m_colors.transactionFill);
        const int lastStep = int(section.steps.size()) - 1;
        for (const StepList::Box &box : section.boxes) {
            const QRectF top = m_layout.stepRect(firstStep + std::max(box.first, 0));
            const int last = firstStep + std::min(box.last, lastStep);
            const QRectF steps = top.united(m_layout.stepRect(last)).united(m_layout.stepTextRect(last));
            const qreal inset = std::max(2.0,
                                         top.height() / 9); // Two commits must not look like one, even with a kill between them.
            if (box.first >= 0 && box.last <= lastStep)
                m_painter.drawRoundedRect(steps.adjusted(0, inset, 0, -inset), 2 * inset, 2 * inset);
            else
                paintOpenBox(steps, box.first<0, box.last> lastStep);
        }
    }

    void paintOpenBox(const QRectF &steps, bool isOpenAbove, bool isOpenBelow) const
    {
        const QRectF box = steps.adjusted(0, isOpenAbove ? 0 : 2, 0, 0);
        m_painter.fillRect(box, m_colors.transactionFill);
        m_painter.drawLine(box.topLeft(), box.bottomLeft());
        m_painter.drawLine(box.topRight(), box.bottomRight());
        if (!isOpenAbove)
            m_painter.drawLine(box.topLeft(), box.topRight());
        if (!isOpenBelow)
            m_painter.drawLine(box.bottomLeft(), box.bottomRight());
    }

    void paintStep(const StepList::Step &step, int number) const
    {
        const QRectF room = m_layout.stepTextRect(number);
        const bool fits = QFontMetricsF(m_layout.stepFont()).horizontalAdvance(step.text) <= room.width();
        QFont font = fits ? m_layout.stepFont() : m_layout.font(); // The proportional font is narrower.
        if (step.emphasis == StepList::Step::Emphasis::Strong)
            font.setBold(true);
        if (step.emphasis == StepList::Step::Emphasis::StruckOut)
            font.setStrikeOut(true);
        if (step.emphasis == StepList::Step::Emphasis::OutsideBox) {
            m_painter.setPen(QPen(m_colors.dim, 1, Qt::DashLine));
            m_painter.setBrush(m_colors.base);
            m_painter.drawRoundedRect(m_layout.stepRect(number).adjusted(2.5, 2, -2.5, -2), 3, 3);
        }
        m_painter.setFont(font);
        m_painter.setPen(font.strikeOut() ? m_colors.dim : m_colors.text);
        paintElided(step.text, room, Qt::AlignLeft);
        const qreal textRight = room.left() + QFontMetricsF(font).horizontalAdvance(step.text);
        QRect noteRoom = m_layout.stepNoteRect(number);
        if (step.emphasis == StepList::Step::Emphasis::Lost)
            return paintLoss(step.note, textRight, noteRoom);
        if (font.strikeOut()) { // Under the outcome of a cut point, it would read as part of that.
            const qreal width = QFontMetricsF(m_layout.font()).horizontalAdvance(step.note.text) + m_layout.lineHeight() / 2;
            noteRoom.setLeft(std::min(noteRoom.left(), int(textRight)));
            noteRoom.setRight(std::min(noteRoom.right(), int(textRight + width)));
        }
        paintNote(step.note, noteRoom, false);
    }

    void paintLoss(const StepList::Note &note, qreal textRight, QRectF room) const
    {
        const qreal em = m_layout.lineHeight();
        paintCrash({textRight + em * 0.9, room.center().y()}, em * 0.5);
        room.setLeft(textRight + em * 1.7);
        QFont font = m_layout.font();
        font.setBold(true);
        m_painter.setFont(font);
        m_painter.setPen(colorOf(note.style));
        paintElided(note.text, room, Qt::AlignLeft);
    }

    void paintCutPoint(const StepList::CutPoint &point, int number, bool isHovered) const
    {
        const QPointF centre = m_layout.pointCentre(number);
        const qreal em = m_layout.lineHeight();
        if (point.mark == Mark::Here || isHovered) {
            m_painter.setPen(QPen(point.mark == Mark::Here ? m_colors.bad : m_colors.dim, 1.2, Qt::DashLine));
            m_painter.drawLine(centre, QPointF(m_layout.stepsRight() + 2, centre.y()));
        }
        switch (point.mark) {
        case Mark::None: paintRing(centre, isHovered); break;
        case Mark::Possible: paintCrash(centre, em * 0.4); break;
        case Mark::Here: paintCrash(centre, em * 0.6); break;
        case Mark::InsideNextStep:
            paintRing(centre, isHovered);
            paintCrash(centre + QPointF(0, m_layout.rowHeight() / 2), em * 0.45);
            break;
        }
        paintNote(point.note, m_layout.pointNoteRect(number), isHovered);
    }

    void paintRing(const QPointF &centre, bool isHovered) const
    {
        const qreal radius = m_layout.lineHeight() * 0.4;
        m_painter.setPen(QPen(isHovered ? m_colors.transaction : m_colors.dim, 1.5));
        m_painter.setBrush(m_colors.base);
        m_painter.drawEllipse(centre, radius, radius);
    }

    void paintCrash(const QPointF &centre, qreal radius) const
    {
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(m_colors.bad);
        m_painter.drawEllipse(centre, radius, radius);
        m_painter.setPen(roundPen(m_colors.base, radius * 0.28));
        paintCross(m_painter, centre, radius * 0.4);
    }

    void paintNote(const StepList::Note &note, const QRect &room, bool isHovered) const
    {
        if (note.text.isEmpty())
            return;
        QFont font = m_layout.font();
        font.setBold(note.style == Style::Bad);
        font.setUnderline(note.style == Style::Link && isHovered);
        if (QFontMetrics(font).horizontalAdvance(note.text) > room.width())
            font.setBold(false);
        m_painter.setFont(font);
        m_painter.setPen(colorOf(note.style));
        if (m_layout.list().hasFinalNotes)
            paintElided(note.text, room.adjusted(int(m_layout.lineHeight() / 2), 0, 0, 0), Qt::AlignLeft);
        else
            paintElided(note.text, room, Qt::AlignRight);
    }

    void paintElided(const QString &text, const QRectF &room, Qt::Alignment side) const
    {
        m_painter.drawText(room, int(side | Qt::AlignVCenter),
                           m_painter.fontMetrics().elidedText(text, Qt::ElideRight, int(room.width())));
    }

    QColor colorOf(Style style) const
    {
        switch (style) {
        case Style::Dim: break;
        case Style::Good: return m_colors.good;
        case Style::Warning: return m_colors.warn;
        case Style::Bad: return m_colors.bad;
        case Style::Link: return m_colors.transaction;
        }
        return m_colors.dim;
    }

    QPainter &m_painter;
    const StepListLayout &m_layout;
    const Colors &m_colors;
};

} // namespace

void paintStepList(QPainter &painter, const StepListLayout &layout, const Colors &colors, int hoveredPoint)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    StepListPainter(painter, layout, colors).paint(hoveredPoint);
    painter.restore();
}

} // namespace retrylab
