#include "views/explanation/answerbutton.h"

#include "widgets/theme.h"

#include <QEvent>
#include <QStyleOptionButton>
#include <QStylePainter>

namespace retrylab {

void AnswerButton::setChoice(QChar key, const QString &text)
{
    m_key = key;
    m_label = text.startsWith(key) ? text.sliced(1).trimmed() : text;
    setText(text);
    setShortcut(Qt::Key(key.unicode())); // After setText(), which resets the shortcut.
    updateGeometry();
    update();
}

QSize AnswerButton::keySize() const
{
    const int pixels = fontInfo().pixelSize();
    return {pixels * 11 / 10, pixels * 6 / 5};
}

int AnswerButton::labelWidth() const
{
    return m_label.isEmpty() ? 0 : fontMetrics().size(0, m_label).width() + keySize().width() / 3;
}

QSize AnswerButton::sizeHint() const
{
    return minimumSizeHint().expandedTo(QPushButton::sizeHint());
}

QSize AnswerButton::minimumSizeHint() const
{
    constexpr int padding = 5;
    return {keySize().width() + labelWidth() + 2 * padding, keySize().height() + padding};
}

/// QPushButton animates the click of a shortcut, and counts two quick presses as one vote.
bool AnswerButton::event(QEvent *event)
{
    if (event->type() != QEvent::Shortcut)
        return QPushButton::event(event);
    click();
    return true;
}

void AnswerButton::paintEvent(QPaintEvent *)
{
    QStylePainter painter(this);
    QStyleOptionButton option;
    initStyleOption(&option);
    option.text.clear();
    painter.drawControl(QStyle::CE_PushButton, option);

    const Colors &colors = colorsOf(palette());
    const QSize size = keySize();
    const QRect key(QPoint((width() - size.width() - labelWidth()) / 2, (height() - size.height()) / 2), size);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.dim);
    painter.drawRoundedRect(key, size.width() / 6.0, size.width() / 6.0);
    painter.setPen(colors.base);
    painter.drawText(key, int(Qt::AlignCenter) | Qt::TextDontClip, m_key);
    painter.setPen(palette().color(QPalette::ButtonText));
    painter.drawText(rect().adjusted(key.right() + size.width() / 3, 0, 0, 0), Qt::AlignVCenter, m_label);
}

} // namespace retrylab
