#include "cli/handlers.h"
#include "cli/progressline.h"
#include "export/runfile/guaranteestore.h"
#include "export/sheet/guaranteesheet.h"
#include "guarantees/checkrunner.h"
#include "guarantees/guaranteetext.h"
#include "model/design/builtin.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

Result<GuaranteeTable> searchWithProgress(const GuaranteeTable &pending, StoredResults stored)
{
    ProgressLine progress;
    return findGuarantees(pending, stored, [&progress](const GuaranteeTable &table) {
        const qsizetype total = table.rows.size() * qsizetype(kFaultClasses.size());
        qsizetype left = 0;
        for (const DesignGuarantees &row : table.rows)
            left += std::ranges::count(row.cells, Guarantee::State::Pending, &Guarantee::state);
        progress.write(CommandLineText::tr("cells decided: %1 of %2").arg(total - left).arg(total));
    });
}

} // namespace

int guaranteesCommand(const Invocation &call, const Options &options)
{
    QList<Design> designs;
    for (const QString &argument : call.values(u"designs")) {
        const auto design = readDesignArgument(argument);
        if (!design)
            return usageError(design.error().text());
        designs << *design;
    }
    const GuaranteeSettings settings = GuaranteeSettings::of(options.base);
    const auto table = searchWithProgress(GuaranteeTable::of(designs.isEmpty() ? designsInReleaseOrder() : designs, settings),
                                          call.has(u"search-again") ? StoredResults::Replace : StoredResults::Use);
    if (!table)
        return runError(table.error());
    Sheet sheet = guaranteeSheet(*table);
    if (designs.size() == 1) {
        for (const FaultClass fault : kFaultClasses) {
            const Guarantee &cell = table->rows.constFirst().under(fault);
            sheet.notes << guaranteeSummary(cell, fault, settings) + u' ' + guaranteeBounds(cell, fault);
        }
    }
    options.print(sheet);
    return ExitOk;
}

} // namespace retrylab
