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
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // It takes the width that the tabs leave.
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(4);
    row->addStretch();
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

void RunBar::fit()
{
    const QFontMetrics metrics = fontMetrics();
    const int em = metrics.height(), iconOnly = 2 * em, spacing = layout()->spacing();
    const auto widthOf = [&](const Button &button) {
        int widest = 0;
        for (const QString &text : button.texts)
            widest = std::max(widest, metrics.horizontalAdvance(text));
        return widest + iconOnly + em / 2;
    };
    int total = 0, least = 0;
    for (const Button &button : std::as_const(m_buttons)) {
        const bool hasPlace = !button.widget->isHidden() || button.widget->sizePolicy().retainSizeWhenHidden();
        total += hasPlace ? widthOf(button) + spacing : 0;
        least += hasPlace ? iconOnly + spacing : 0;
    }
    setMinimumWidth(least);
    const bool showsTexts = total <= width();
    for (const Button &button : std::as_const(m_buttons)) {
        button.widget->setIconSize({em, em});
        button.widget->setToolButtonStyle(showsTexts ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
        button.widget->setFixedSize(showsTexts ? widthOf(button) : iconOnly, em * 7 / 4);
    }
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
