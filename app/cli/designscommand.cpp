#include "cli/handlers.h"
#include "model/design/builtin.h"
#include "support/i18n/contexts.h"

namespace retrylab {

int designsCommand(const Invocation &, const Options &options)
{
    Sheet sheet;
    sheet.name = QStringLiteral("designs");
    sheet.columns = {{QStringLiteral("id"), CommandLineText::tr("design"), Sheet::For::All},
                     {QStringLiteral("steps"), CommandLineText::tr("steps"), Sheet::For::All},
                     {QStringLiteral("title"), CommandLineText::tr("description"), Sheet::For::People}};
    for (const Design &design : designsInReleaseOrder()) {
        QStringList steps;
        for (Step step : design.steps)
            steps << stepId(step);
        sheet.rows.append({design.id, steps.join(u' '), design.title()});
    }
    for (const DesignGroup &group : designGroups())
        sheet.notes << QStringLiteral("%1. %2 %3").arg(group.title, group.use, group.ids.join(QStringLiteral(", ")));
    options.print(sheet);
    return ExitOk;
}

} // namespace retrylab
