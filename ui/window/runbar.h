#pragma once

#include <QWidget>

class QToolButton;

namespace retrylab {

/// The buttons beside the tabs. Each keeps its place while it is hidden and when its text changes. If there is no room for the
/// texts, the buttons show only their icons.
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
    void fit();

    QList<Button> m_buttons;
};

} // namespace retrylab
