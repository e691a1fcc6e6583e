#pragma once

#include "views/timeline/diagramscene.h"
#include "widgets/accessibleitemlist.h"

#include <QPointer>
#include <QVariantAnimation>
#include <QWidget>

class QMenu;

namespace retrylab {

/// The live diagram of clients, workers and the file. It reports what the user chooses, and changes nothing itself.
class DiagramView final : public QWidget, public AccessibleItemList
{
    Q_OBJECT

public:
    struct State
    {
        DiagramOffers offers = {};
        int selectedClient = -1;
        bool isFolded = false, canFold = false;
        bool showsControls = true;
        bool isPresented = false;
        bool fillsSlide = false; ///< Its smallest text must be legible from the back row.
    };

    DiagramView();

    /// With `moves`, messages and rows travel from their places in the previous diagram, if that was shortly before.
    void setDiagram(const SystemDiagram &diagram, const State &state, bool moves);
    const SystemDiagram &diagram() const { return m_diagram; }
    bool isFolded() const { return m_state.isFolded; }
    bool isMoving() const { return m_motion.state() == QAbstractAnimation::Running; }
    int foldedHeight() const;
    /// It gets no more than that.
    void setWantedHeight(int height);
    QSize sizeHint() const override { return {0, m_wantedHeight}; }
    /// Opens a menu of everything that can be done now.
    void showAllActions();
    /// Its actions may belong to another run.
    void closeMenu();

    const DiagramScene &scene() const;
    QRect rectOf(const DiagramTarget &target) const;

    /// The items are the targets, except buttons.
    int itemCount() const override { return int(items().size()); }
    int currentItem() const override { return std::min(m_currentItem, itemCount() - 1); }
    QString itemText(int item) const override;
    QRect itemRect(int item) const override { return rectOf(items().value(item)); }

Q_SIGNALS:
    void actionChosen(const retrylab::DiagramAction &action);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QList<DiagramTarget> items() const;
    QPointF origin() const;
    DiagramTarget targetAt(const QPointF &position) const;
    void showMenu(const QList<DiagramAction> &actions, const QPoint &position);
    void setPointer(std::optional<QPointF> position);
    void invalidate();
    void retranslate();

    SystemDiagram m_diagram, m_before;
    State m_state;
    SceneFont m_font;
    mutable std::optional<DiagramScene> m_scene;
    QVariantAnimation m_motion;
    QPointer<QMenu> m_menu;
    std::optional<QPointF> m_pointer;
    int m_currentItem = 0, m_wantedHeight = 0;
};

} // namespace retrylab
