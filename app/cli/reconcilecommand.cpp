#include "cli/handlers.h"
#include "cli/saverun.h"
#include "cli/scratchrun.h"
#include "model/design/designfile.h"
#include "model/history/reconciliation.h"
#include "support/i18n/contexts.h"

namespace retrylab {

int reconcileCommand(const Invocation &call, const Options &options)
{
    Experiment experiment = options.base;
    experiment.fault.place = FaultPlace::beforeStep(killPointFromId(experiment.design, call.value(u"kill")));
    const bool kills = call.value(u"kill") != u"none";
    if (kills && !experiment.fault.place.step())
        return usageError(noKillPointText(call.value(u"kill"), experiment.design.id, experiment.design, false));

    const auto scratch = ScratchRun::make(experiment, QStringLiteral("reconcile"), options);
    if (!scratch)
        return runError(scratch.error());
    using For = Sheet::For;
    Sheet sheet;
    sheet.name = QStringLiteral("reconcile");
    sheet.columns = {{QStringLiteral("when"), {}, For::Machines},
                     {QStringLiteral("what"), CommandLineText::tr("event"), For::People},
                     {QStringLiteral("jobs"), CommandLineText::tr("jobs"), For::All},
                     {QStringLiteral("records"), CommandLineText::tr("records"), For::All},
                     {QStringLiteral("charges"), CommandLineText::tr("charges"), For::All},
                     {QStringLiteral("differences"), CommandLineText::tr("differences"), For::All}};
    const auto row = [&](const QString &when, const QString &what) {
        const Moment &now = (*scratch)->now();
        const QList<Difference> differences = reconciliationOf(now);
        sheet.rows.append({when, what, now.counts().jobs, now.counts().records, now.chargeCount(), differences.size()});
        for (const Difference &difference : differences)
            sheet.notes << describe(difference);
    };
    (*scratch)->run().start();
    bool ok = (*scratch)->wait();
    row(QStringLiteral("before"), kills ? CommandLineText::tr("after the kill and the retry") : CommandLineText::tr("before reconciliation"));
    for (const auto &[when, what] : {std::pair(QStringLiteral("mended"), CommandLineText::tr("after reconciliation")),
                                     std::pair(QStringLiteral("again"), CommandLineText::tr("after reconciling again"))}) {
        if (!ok)
            break;
        (*scratch)->run().reconcile();
        ok = (*scratch)->wait();
        row(when, what);
    }
    if (!ok)
        return runError(*(*scratch)->now().error());
    options.print(sheet);
    const bool isSaved = saveRequestedRuns(options, {(*scratch)->run().recording()});
    if (!options.meetsExpectation(sheet.name, (*scratch)->now().counts()))
        return ExitUnexpected;
    return isSaved ? ExitOk : ExitCouldNotRun;
}

} // namespace retrylab
