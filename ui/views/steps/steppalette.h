#pragma once

#include "model/design/design.h"

#include <QToolButton>
#include <QWidget>

class QGridLayout;
class QLabel;

namespace retrylab {

class StepChip;

/// Steps that a design can be built from: clicked, or dragged to where they are wanted.
class StepPalette : public QWidget
{
    Q_OBJECT
public:
    explicit StepPalette(const QList<Step> &steps = stepsToBuildFrom(), QWidget *parent = nullptr);

Q_SIGNALS:
    void added(retrylab::Step step);
    /// While the mouse drags it; at: on the screen.
    void dragged(retrylab::Step step, const QPoint &at);
    void dropped(const QPoint &at);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    void arrange();

    QGridLayout *m_grid;
    QList<StepChip *> m_chips;
    QLabel *m_ghost; ///< Follows the mouse.
    int m_columns = 0;
};

/// One step to add.
class StepChip : public QToolButton
{
    Q_OBJECT
public:
    explicit StepChip(Step step);
    Step step() const { return m_step; }

Q_SIGNALS:
    void dragged(const QPoint &at);
    void dropped(const QPoint &at);

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;

private:
    Step m_step;
    QPoint m_pressed;
    bool m_drags = false;
};

} // namespace retrylab
