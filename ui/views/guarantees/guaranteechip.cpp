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
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setAttribute(Qt::WA_Hover);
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
    setText((cell.failure ? u"✕"_s : guaranteeSign(cell)) + u' ' + faultClassTitle(m_fault));
    updateGeometry();
    setAccessibleName(summary);
    setAccessibleDescription(details.join(u'\n'));
    setToolTip(summary + u'\n' + details.join(u'\n').replace(u". "_s, u".\n"_s));
    setCursor(cell.failure ? Qt::PointingHandCursor : Qt::ArrowCursor);
    update();
}

QSize GuaranteeChip::sizeHint() const
{
    return fontMetrics().size(0, u"… "_s + faultClassTitle(m_fault)) + QSize(4, 4);
}

void GuaranteeChip::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    QFont own = font();
    own.setUnderline(m_cell.failure && underMouse());
    painter.setFont(own);
    painter.setPen(verdictColors(guaranteeTone(m_cell), colorsOf(palette())).first);
    painter.drawText(rect().adjusted(1, 0, 0, 0), Qt::AlignVCenter, text());
    if (hasFocus())
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
}

void GuaranteeChip::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

} // namespace retrylab
