#pragma once

#include "views/steps/steplistlayout.h"
#include "widgets/accessibleitemlist.h"

#include <QWidget>

namespace retrylab {

/// A vertical list of steps, like code with a breakpoint: its cut points are radio buttons. It only reports what the user picks,
/// and its owner then sets the marks. To put it into a figure, use a PanelBlock with the width of sizeHint().
class StepListView : public QWidget, public AccessibleItemList
{
    Q_OBJECT

public:
    StepListView();

    /// The arrow keys move from `currentPoint`.
    void setList(const StepList &list, int currentPoint = -1);
    QPoint pointCentre(int point) const { return listLayout().pointCentre(point).toPoint(); }
    QPoint stepCentre(int step) const { return listLayout().stepRect(step).center().toPoint(); }
    QRect noteRect(int point) const { return listLayout().pointNoteRect(point); }
    QString noteText(int point) const { return m_points.value(point).note.text; }

    /// The items are the cut points, or the steps if there are none.
    int itemCount() const override;
    int currentItem() const override { return m_current; }
    QString itemText(int item) const override;
    QSize minimumSizeHint() const override;
    QSize sizeHint() const override;

Q_SIGNALS:
    /// It may be the current one.
    void pointPicked(int point);
    /// The user has clicked this cut point's note, which is a link, or has pressed Enter there.
    void linkActivated(int point);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    StepListLayout listLayout() const { return {m_list, font(), size()}; }
    bool hasLink(int point) const { return m_points.value(point).note.style == StepList::Note::Style::Link; }
    QString toolTipAt(const QPoint &position) const;
    void setHovered(int point);

    StepList m_list;
    QList<StepList::CutPoint> m_points; ///< Of all sections.
    int m_current = -1, m_hovered = -1;
};

} // namespace retrylab
