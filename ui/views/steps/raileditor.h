#pragma once

#include "views/steps/railview.h"

namespace retrylab {

/// The rail of a design that is being built. Its steps are dragged to another place or off the rail, further ones are
/// dragged onto it, and all of that shows at once; the same by keys. What cannot run is told above the step in the wrong.
class RailEditor : public RailView
{
    Q_OBJECT
public:
    explicit RailEditor(QWidget *parent = nullptr);

    /// Emits nothing.
    void setDraft(const Design &design);
    /// The question that a screen reader speaks before the editor's name.
    void setQuestion(const QString &question);
    int selected() const { return m_selected; } ///< -1: none.
    void select(int step);
    /// Behind the selected step, or before the reply.
    void add(Step step);

    /// A step from elsewhere is dragged to this place of the widget, inside or outside.
    void dragOver(Step step, const QPoint &at);
    void drop(const QPoint &at);
    void cancelDrag();

    QPoint stepCentre(int step) const; ///< For clicks.

    /// The steps: this rail has no kill points.
    int itemCount() const override { return int(m_draft.steps.size()); }
    int currentItem() const override { return m_selected; }
    QString itemText(int place) const override;

Q_SIGNALS:
    /// The user wants these steps.
    void edited(const QList<retrylab::Step> &steps);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    struct Drag
    {
        Step step;
        int from = -1; ///< -1: it comes from elsewhere.
        QPoint pressed;
        bool hasBegun = false;
    };
    int stepAt(const QPoint &at) const;
    QList<Step> stepsWith(const QPoint &at, int &place) const;
    void preview(const QPoint &at);
    void moveStep(int from, int to);
    void describe();
    void paintProblem(QPainter &p, const Colors &c) const;
    qreal em() const;

    QString m_question;
    Design m_draft;
    std::optional<DesignProblem> m_problem;
    int m_selected = -1;
    std::optional<Drag> m_drag;
};

} // namespace retrylab
