#include "export/webpage/pageguarantees.h"

#include "guarantees/guaranteetext.h"
#include "support/i18n/contexts.h"

namespace retrylab {

QList<QList<PageCell>> pageCellsOf(const GuaranteeTable &table)
{
    QList<QList<PageCell>> rows{{{WebPageText::tr("Design")}}};
    for (const FaultClass fault : kFaultClasses)
        rows.first().append({faultClassTitle(fault) + u'\n' + faultClassSubtitle(fault, table.settings)});
    for (const DesignGuarantees &row : table.rows) {
        rows.append({{guaranteeRowTitle(table, row)}});
        for (const Guarantee &cell : row.cells) {
            const QString text = guaranteeLabel(cell) + u'\n' + cureText(cell, table.settingsOf(row));
            rows.last().append({text.trimmed(), guaranteeStateId(cell.state)});
        }
    }
    return rows;
}

} // namespace retrylab
