#include "window/runbar.h"

#include "widgets/reservedplace.h"

#include <QAction>
#include <QEvent>
#include <QHBoxLayout>
#include <QToolButton>

#include <algorithm>

namespace retrylab {

RunBar::RunBar()
{
    setObjectName(QStringLiteral("tools"));
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(4);
    row->setSizeConstraint(QLayout::SetNoConstraint);
    row->setAlignment(Qt::AlignRight);
}

QToolButton *RunBar::addButton(QAction *action)
{
    auto *button = new QToolButton;
    button->setDefaultAction(action);
    reservePlace(*button);
    layout()->addWidget(button);
    m_buttons.append({button, {action}});
    return button;
}

QToolButton *RunBar::buttonFor(const QAction *action) const
{
    const auto found = std::ranges::find_if(m_buttons, [action](const Button &one) { return one.actions.contains(action); });
    return found == m_buttons.end() ? nullptr : found->widget;
}

void RunBar::sharePlace(const QAction *action, const QAction *alternative)
{
    std::ranges::find(m_buttons, buttonFor(action), &Button::widget)->actions << alternative;
}

QToolButton *RunBar::showAction(QAction *action)
{
    QToolButton *button = buttonFor(action);
    if (button->defaultAction() != action) {
        button->removeAction(button->defaultAction());
        button->setDefaultAction(action);
    }
    return button;
}

void RunBar::setTexts(QToolButton *button, const QStringList &texts)
{
    std::ranges::find(m_buttons, button, &Button::widget)->texts = texts;
    fit();
}

void RunBar::setReserved(QToolButton *button, bool isReserved)
{
    if (button->sizePolicy().retainSizeWhenHidden() == isReserved)
        return;
    reservePlace(*button, isReserved);
    fit();
}

int RunBar::widthOf(const Button &button, Qt::ToolButtonStyle style) const
{
    const int em = fontMetrics().height();
    int widest = 0;
    for (const QString &text : button.texts)
        widest = std::max(widest, fontMetrics().horizontalAdvance(text));
    const int arrow = button.widget->menu() ? em * 4 / 5 : 0;
    if (style == Qt::ToolButtonIconOnly)
        return arrow + 2 * em;
    return arrow + widest + em * (style == Qt::ToolButtonTextOnly ? 3 : 5) / 2;
}

int RunBar::widthFor(Qt::ToolButtonStyle style) const
{
    int total = -layout()->spacing();
    for (const Button &button : m_buttons) {
        if (!button.widget->isHidden() || button.widget->sizePolicy().retainSizeWhenHidden())
            total += widthOf(button, style) + layout()->spacing();
    }
    return std::max(0, total);
}

QSize RunBar::sizeHint() const
{
    return {widthFor(Qt::ToolButtonTextBesideIcon), fontMetrics().height() * 7 / 4};
}

QSize RunBar::minimumSizeHint() const
{
    return {widthFor(Qt::ToolButtonIconOnly), sizeHint().height()};
}

void RunBar::fit()
{
    const int em = fontMetrics().height();
    const Qt::ToolButtonStyle style = widthFor(Qt::ToolButtonTextBesideIcon) <= width() ? Qt::ToolButtonTextBesideIcon
                                      : widthFor(Qt::ToolButtonTextOnly) <= width()     ? Qt::ToolButtonTextOnly
                                                                                        : Qt::ToolButtonIconOnly;
    for (const Button &button : std::as_const(m_buttons)) {
        button.widget->setIconSize({em, em});
        button.widget->setToolButtonStyle(button.widget->icon().isNull() ? Qt::ToolButtonTextOnly : style);
        button.widget->setFixedSize(widthOf(button, style), em * 7 / 4);
    }
    updateGeometry();
}

void RunBar::resizeEvent(QResizeEvent *event)
{
    fit();
    QWidget::resizeEvent(event);
}

void RunBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::FontChange)
        fit();
    QWidget::changeEvent(event);
}

} // namespace retrylab
