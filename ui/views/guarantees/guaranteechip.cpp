#include "views/guarantees/guaranteechip.h"

#include "guarantees/guaranteetext.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QKeyEvent>
#include <QPainter>

using namespace Qt::StringLiterals;

namespace retrylab {

GuaranteeChip::GuaranteeChip(FaultClass fault) : m_fault(fault)
{
    setObjectName(u"guarantee-"_s + faultClassId(fault));
    setFocusPolicy(Qt::TabFocus); // After a click, Space must still reach the presentation.
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
}

void GuaranteeChip::setGuarantee(const Guarantee &cell, const GuaranteeSettings &settings, const QString &caveat)
{
    m_cell = cell;
    const QString summary = guaranteeSummary(cell, m_fault, settings);
    QStringList details{guaranteeBounds(cell, m_fault), guaranteeSettingsText(settings)};
    if (cell.failure)
        details << tr("Click to play the counterexample.");
    else if (!caveat.isEmpty())
        details.prepend(caveat);
    setText(guaranteeSign(cell) + u' ' + faultClassTitle(m_fault) + (cell.failure ? u" ▸"_s : QString()));
    setAccessibleName(summary);
    setAccessibleDescription(details.join(u'\n'));
    setToolTip(summary + u'\n' + details.join(u'\n').replace(u". "_s, u".\n"_s));
    setCursor(cell.failure ? Qt::PointingHandCursor : Qt::ArrowCursor);
    update();
}

QSize GuaranteeChip::sizeHint() const
{
    QFont bold = font();
    bold.setBold(true);
    const int line = fontMetrics().height();
    return {QFontMetrics(bold).horizontalAdvance(u"×2 %1 ▸"_s.arg(faultClassTitle(m_fault))) + line * 2 / 3, line + 2};
}

QSize GuaranteeChip::minimumSizeHint() const
{
    return {2 * fontMetrics().height(), sizeHint().height()};
}

void GuaranteeChip::paintEvent(QPaintEvent *)
{
    const Colors &colors = colorsOf(palette());
    const auto [ink, fill] = verdictColors(guaranteeTone(m_cell), colors);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal stroke = hasFocus() ? 2.5 : 1, radius = height() / 2.0;
    const bool isPending = m_cell.state == Guarantee::State::Pending;
    painter.setPen(QPen(hasFocus() ? colors.transaction : ink, stroke, isPending ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(fill);
    painter.drawRoundedRect(QRectF(rect()).adjusted(stroke / 2, stroke / 2, -stroke / 2, -stroke / 2), radius, radius);
    QFont own = font();
    own.setBold(m_cell.failure.has_value());
    painter.setFont(own);
    painter.setPen(ink);
    painter.drawText(rect(), Qt::AlignCenter, painter.fontMetrics().elidedText(text(), Qt::ElideRight, width() - 4));
}

void GuaranteeChip::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

} // namespace retrylab
