#include "export/sheet/guaranteesheet.h"

#include "guarantees/guaranteetext.h"
#include "support/i18n/contexts.h"

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

QVariant harmValue(const Guarantee &cell)
{
    if (!cell.failure)
        return {};
    return isBad(cell.failure->harm.verdict) ? harmIds(cell.failure->harm) : u"no-result"_s;
}

/// What the cure changes: "EXTRA", "receiver-recognises", or both.
QVariant cureValue(const Guarantee &cell, const GuaranteeSettings &settings)
{
    if (!cell.cure)
        return {};
    QStringList changes;
    if (cell.cure->synchronous != settings.synchronous)
        changes << synchronousWord(cell.cure->synchronous);
    if (cell.cure->receiverDeduplicates != settings.receiverDeduplicates)
        changes << u"receiver-recognises"_s;
    return changes.join(u' ');
}

} // namespace

Sheet guaranteeSheet(const GuaranteeTable &table)
{
    using For = Sheet::For;
    Sheet sheet;
    sheet.name = u"guarantees"_s;
    sheet.columns = {{u"design"_s, {}, For::Machines}, {u"title"_s, CommandLineText::tr("design"), For::People}};
    for (const FaultClass fault : kFaultClasses)
        sheet.columns << Sheet::Column{faultClassId(fault), {}, For::Machines}
                      << Sheet::Column{faultClassId(fault) + u"_text"_s, faultClassTitle(fault), For::People};
    for (const FaultClass fault : kFaultClasses) {
        for (const QString &suffix : {u"_harm"_s, u"_holds_with"_s, u"_runs"_s})
            sheet.columns.append({faultClassId(fault) + suffix, {}, For::Machines});
    }
    sheet.columns.append({u"power_cut_sampled"_s, {}, For::Machines});
    for (const DesignGuarantees &row : table.rows) {
        const GuaranteeSettings settings = table.settingsOf(row);
        QVariantList values{row.design.id,
                            row.receiverDeduplicates ? guaranteeRowTitle(table, row).simplified() : row.design.title()};
        for (const Guarantee &cell : row.cells) {
            const QString label = guaranteeLabel(cell);
            values << guaranteeStateId(cell.state) << (cell.cure ? u"%1 (%2)"_s.arg(label, cureText(cell, settings)) : label);
        }
        for (const Guarantee &cell : row.cells)
            values << harmValue(cell) << cureValue(cell, settings) << cell.runs;
        sheet.rows.append(values << row.under(FaultClass::PowerCut).isSampled);
    }
    sheet.notes << guaranteeLegend(table);
    const GuaranteeSettings &settings = table.settings;
    sheet.facts = {{u"journal"_s, journalWord(settings.journal)},
                   {u"synchronous"_s, synchronousWord(settings.synchronous)},
                   {u"receiver_recognises"_s, settings.receiverDeduplicates}};
    for (const QString &key : {u"journal"_s, u"synchronous"_s, u"receiver_recognises"_s})
        appendFactColumn(sheet, key);
    for (qsizetype row = 0; row < table.rows.size(); ++row)
        sheet.rows[row].last() = table.settingsOf(table.rows[row]).receiverDeduplicates;
    return sheet;
}

} // namespace retrylab
