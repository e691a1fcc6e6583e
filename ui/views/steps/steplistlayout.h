#pragma once

#include "views/steps/steplist.h"

#include <QFont>
#include <QRectF>

namespace retrylab {

/// Where the parts of a step list are at one size. Cut points are on the left, and notes on the right. The rows grow with the
/// height, up to a limit. Unless the notes are final, that of a cut point never changes the layout, so it can arrive later.
class StepListLayout
{
public:
    StepListLayout(StepList list, const QFont &font, QSizeF size);

    const StepList &list() const { return m_list; }
    const QFont &font() const { return m_font; }
    const QFont &stepFont() const { return m_stepFont; }
    qreal lineHeight() const { return m_lineHeight; }
    qreal rowHeight() const { return m_rowHeight; }

    /// Neither depends on the size that was passed.
    qreal minimumHeight() const;
    /// At this size, no step is shortened.
    QSizeF preferredSize() const;

    QRectF titleRect(int section) const;
    QRectF stepRect(int step) const;
    QRectF stepTextRect(int step) const;
    QRect stepNoteRect(int step) const;
    QPointF pointCentre(int point) const;
    QRect pointNoteRect(int point) const;
    /// Where the steps end and the notes begin.
    qreal stepsRight() const { return m_width - m_noteWidth; }

    /// Both return -1 if there is none.
    int stepAt(const QPointF &position) const;
    int pointAt(qreal y) const;

private:
    void placeRows();
    qreal widthOfNotes() const;
    QRect noteRect(qreal centreY) const;
    qreal roomOfNote(const StepList::Step &step) const;

    StepList m_list;
    QFont m_font, m_stepFont;
    qreal m_width, m_lineHeight;
    qreal m_stepsLeft = 0, m_noteWidth = 0, m_minRowHeight = 0, m_rowHeight = 0;
    // In rows, from the top.
    QList<qreal> m_sectionTops, m_stepTops, m_pointCentres;
    qreal m_rowCount = 0;
};

} // namespace retrylab
