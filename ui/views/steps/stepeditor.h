#pragma once

#include "model/design/design.h"
#include "views/steps/steplistlayout.h"
#include "widgets/accessibleitemlist.h"

#include <QWidget>

#include <optional>

class QPainter;

namespace retrylab {

/// A design's step list, in which the worker's steps can be moved and removed by mouse or keyboard. The relay's are only shown.
/// It reports each edit, and its owner then sets the changed design.
class StepEditor : public QWidget, public AccessibleItemList
{
    Q_OBJECT

public:
    /// The buttons at the right end of a row.
    enum class Tool { MoveUp, MoveDown, Remove };

    StepEditor();

    /// It may be unable to run. The step at fault is then marked.
    void setDesign(const Design &design);
    const Design &design() const { return m_design; }
    /// While a step is dragged, this is the design that dropping it would give.
    Design shownDesign() const;
    /// What a screen reader speaks before the editor's name.
    void setQuestion(const QString &question);
    /// -1 selects nothing.
    void select(int step);
    /// Inserts it after the selected step, but not after a final reply.
    void add(Step step);

    QRect toolRect(int step, Tool tool) const;
    int itemCount() const override { return int(m_design.steps.size()); }
    int currentItem() const override { return m_selected; }
    QString itemText(int step) const override;
    QRect itemRect(int step) const override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

Q_SIGNALS:
    void edited(const QList<retrylab::Step> &steps);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    StepListLayout listLayout() const;
    int rowAt(const QPoint &position) const;
    std::optional<Tool> toolAt(const QPoint &position) const;
    bool canUse(int step, Tool tool) const;
    void use(int step, Tool tool);
    void moveStep(int from, int to);
    void paintControls(QPainter &painter, int step) const;
    void describe();

    Design m_design;
    QString m_question;
    int m_selected = -1, m_hovered = -1;
    std::optional<int> m_dropRow; ///< Set while the selected step is held by the mouse.
};

} // namespace retrylab
