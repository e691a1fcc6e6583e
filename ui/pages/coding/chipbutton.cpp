#include "pages/coding/chipbutton.h"

#include "widgets/theme.h"

#include <QPainter>
#include <QStyleOptionButton>

namespace retrylab {

ChipButton::ChipButton(const char *name, Look look) : m_look(look)
{
    setObjectName(QLatin1String(name));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setAttribute(Qt::WA_Hover);
    setAutoDefault(true); // Enter presses it while it has the focus.
}

void ChipButton::setLook(Look look)
{
    m_look = look;
    update();
}

QSize ChipButton::sizeHint() const
{
    QFont widest = font();
    widest.setBold(isCheckable());
    return QFontMetrics(widest).size(0, text()) + (m_look == Look::Link ? QSize(10, 6) : QSize(22, 10));
}

void ChipButton::paintEvent(QPaintEvent *)
{
    const Colors &colors = colorsOf(palette());
    QStyleOptionButton option;
    initStyleOption(&option);
    const bool isLink = m_look == Look::Link;
    const bool showsFocus = hasFocus() && option.state.testFlag(QStyle::State_KeyboardFocusChange);
    const QColor ink = !isEnabled()              ? colors.dim
                       : m_look == Look::Good    ? colors.good
                       : m_look == Look::Warning ? colors.warn
                       : m_look == Look::Bad     ? colors.bad
                       : isLink && !isChecked()  ? colors.transaction
                                                 : colors.text;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (!isLink || showsFocus) {
        const qreal width = showsFocus ? 2 : 1;
        painter.setPen(QPen(showsFocus ? palette().color(QPalette::Highlight) : isChecked() ? ink : colors.line, width));
        painter.setBrush(m_look == Look::Good      ? colors.goodFill
                         : m_look == Look::Warning ? colors.warnFill
                         : m_look == Look::Bad     ? colors.badFill
                                                   : colors.base);
        painter.drawRoundedRect(QRectF(rect()).adjusted(width / 2, width / 2, -width / 2, -width / 2), 4, 4);
    }
    QFont face = font();
    face.setBold(isChecked());
    face.setUnderline(isEnabled() && underMouse() && !isChecked());
    painter.setFont(face);
    painter.setPen(ink);
    painter.drawText(rect(), Qt::AlignCenter, text());
}

} // namespace retrylab
