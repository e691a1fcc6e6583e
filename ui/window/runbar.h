#pragma once

#include <QWidget>

class QToolButton;

namespace retrylab {

/// The run controls. Each button can keep its place while it is hidden, and does so when its text changes. If there is not
/// enough room, the buttons drop their icons, or else their texts.
class RunBar : public QWidget
{
    Q_OBJECT
public:
    RunBar();

    /// Appends a button for the action.
    QToolButton *addButton(QAction *action);
    /// The action's button, or null.
    QToolButton *buttonFor(const QAction *action) const;
    /// Gives an action's button a second one. showAction() switches between them, and returns the button.
    void sharePlace(const QAction *action, const QAction *alternative);
    QToolButton *showAction(QAction *action);
    /// Makes the button wide enough for each of these texts.
    void setTexts(QToolButton *button, const QStringList &texts);

    /// Whether the button keeps its place while it is hidden.
    void setReserved(QToolButton *button, bool isReserved);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    struct Button
    {
        QToolButton *widget;
        QList<const QAction *> actions;
        QStringList texts = {};
    };
    int widthOf(const Button &button, Qt::ToolButtonStyle style) const;
    int widthFor(Qt::ToolButtonStyle style) const;
    void fit();

    QList<Button> m_buttons;
};

} // namespace retrylab
