#include "cli/reconcileverb.h"

#include "cli/casesverb.h"
#include "cli/scratchrun.h"
#include "history/reconciliation.h"
#include "i18n/contexts.h"

namespace retrylab {

int reconcileVerb(const QStringList &arguments)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(CommandLineText::tr("Kills a worker that is processing a payment, compares the payment "
                                                         "service's charges with the records, and fixes the differences."));
    Options::declare(parser);
    const auto help = parser.addHelpOption();
    const QCommandLineOption design(QStringLiteral("design"), CommandLineText::tr("A payment design: payment-no-key, payment-with-key or "
                                                                                  "payment-after-commit."),
                                    QStringLiteral("DESIGN"), QStringLiteral("payment-no-key"));
    const QCommandLineOption kill(QStringLiteral("kill"), CommandLineText::tr("Use only this kill point: before-STEP, after-STEP or an "
                                                                              "index starting at 0."),
                                  QStringLiteral("POINT"), QStringLiteral("before-commit"));
    parser.addOptions({design, kill, {QStringLiteral("lang"), CommandLineText::tr("Language: en or ko."), QStringLiteral("LANGUAGE")}});
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    if (parser.isSet(help)) {
        QTextStream(stdout) << helpOf(parser, QStringLiteral("run reconcile"));
        return ExitOk;
    }
    const auto options = Options::read(parser);
    if (!options)
        return wrong(options.error().text());
    if (!parser.positionalArguments().isEmpty())
        return wrong(CommandLineText::tr("reconcile takes only options"));
    Experiment experiment = options->base;
    const Design *chosen = findDesign(parser.value(design));
    if (!chosen || !chosen->charges())
        return wrong(CommandLineText::tr("--design: “%1” is not a payment design").arg(parser.value(design)));
    experiment.design = *chosen;
    experiment.killGap = killPointFromId(*chosen, parser.value(kill));
    if (!experiment.killGap)
        return wrong(noKillPointText(parser.value(kill), chosen->id, *chosen, false));

    const auto scratch = ScratchRun::make(experiment, QStringLiteral("reconcile"), *options);
    if (!scratch) {
        complain(scratch.error().text());
        return ExitCouldNotRun;
    }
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
    row(QStringLiteral("before"), CommandLineText::tr("after the kill and the retry"));
    for (const auto &[when, what] : {std::pair(QStringLiteral("mended"), CommandLineText::tr("after reconciliation")),
                                     std::pair(QStringLiteral("again"), CommandLineText::tr("after reconciling again"))}) {
        if (!ok)
            break;
        (*scratch)->run().reconcile();
        ok = (*scratch)->wait();
        row(when, what);
    }
    if (!ok) {
        complain((*scratch)->now().error()->text());
        return ExitCouldNotRun;
    }
    QTextStream out(stdout);
    print(sheet, options->format, out);
    out.flush();
    if (options->expect && (*scratch)->now().counts() != *options->expect) {
        complain(CommandLineText::tr("%1: expected %2, got %3")
                     .arg(sheet.name, countsText(options->expect), countsText((*scratch)->now().counts())));
        return ExitUnexpected;
    }
    return ExitOk;
}

} // namespace retrylab
