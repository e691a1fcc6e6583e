#include "cli/handlers.h"
#include "cli/progressline.h"
#include "cli/saverun.h"
#include "cli/workfolder.h"
#include "export/sheet/searchsheets.h"
#include "export/sheet/story.h"
#include "simulation/search/chaos.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"

#include <QEventLoop>

namespace retrylab {

namespace {

ChaosReport chaosOf(const Experiment &base, int kills, const QString &folder, WorkerPool &pool)
{
    ChaosReport report;
    Chaos chaos(base, kills, folder, pool);
    QEventLoop loop;
    ProgressLine progress;
    QObject::connect(&chaos, &Chaos::progressed, &loop, [&](const ChaosTotals &totals) {
        progress.write(CommandLineText::tr("kills: %1 of %2, retries: %3, requests: %4, failures: %5")
                           .arg(totals.kills).arg(kills).arg(totals.retries).arg(totals.requests).arg(totals.bad()));
    });
    QObject::connect(&chaos, &Chaos::finished, &loop, [&](const ChaosReport &found) {
        report = found;
        QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    chaos.start();
    loop.exec();
    return report;
}

/// The command line that repeats the round with this seed.
QString commandToReproduce(const Invocation &call, const Options &options, int seed)
{
    QString line = QStringLiteral("retrylab chaos --design %1 --clients %2 --journal %3 --seed %4 --kills 1")
                       .arg(shellWord(call.value(u"design")), call.value(u"clients"), journalWord(options.base.file.journal), QString::number(seed));
    const QList<QStringView> above{u"clients", u"journal", u"seed"};
    for (const Option &option : call.command().options) {
        if (!call.has(option.name) || above.contains(option.name) || (!option.field && option.name != u"messages"))
            continue;
        line += QStringLiteral(" --") + option.name;
        if (option.takesValue())
            line += u' ' + shellWord(call.value(option.name));
    }
    return options.format == Format::Table ? line.replace(u' ', QChar::Nbsp) : line; // So that wrapping leaves it whole.
}

} // namespace

int chaosCommand(const Invocation &call, const Options &options)
{
    Experiment base = options.base;
    base.messages = call.has(u"messages");
    WorkerPool pool(WorkerPool::defaultProgram(), 3, true);
    pool.forkWorkers();
    const auto folder = WorkFolder::make({});
    if (!folder)
        return runError(folder.error());
    const ChaosReport report = chaosOf(base, call.integer(u"kills"), (*folder)->path(), pool);
    pool.clear(); // Before the folder goes, in which they may still be closing files.
    if (report.error)
        return runError(*report.error);
    Sheet sheet = chaosSheet(report, base);
    const QLocale locale;
    const ChaosTotals &totals = report.totals;
    sheet.notes << CommandLineText::tr("Kills: %1 (%2 between the file operations of a step); service crashes: %3; requests: "
                                       "%4; retries: %5; rounds with real processes and files: %6.")
                       .arg(locale.toString(totals.kills), locale.toString(totals.killsInside), locale.toString(totals.serviceDeaths),
                            locale.toString(totals.requests), locale.toString(totals.retries), locale.toString(totals.rounds));
    QList<Recording> runs;
    for (const ChaosFinding &one : report.findings) {
        runs.append(one.story.recording);
        sheet.notes << CommandLineText::tr("%1, shortest counterexample (to reproduce: %2):")
                               .arg(verdictLabel(one.verdict), commandToReproduce(call, options, one.seed))
                           + u'\n' + storyOf(one.story.recording).join(u'\n') + u'\n' + endingOf(endOf(one.story.recording));
    }
    sheet.notes << (report.findings.isEmpty() ? CommandLineText::tr("No failures found.")
                                              : CommandLineText::tr("Schedule notation: %1").arg(scheduleSigns()));
    if (report.findings.isEmpty())
        sheet.notes << CommandLineText::tr("Random testing samples the possible runs, so it can miss a failure.");
    options.print(sheet);
    return saveRequestedRuns(options, runs) ? ExitOk : ExitCouldNotRun;
}

} // namespace retrylab
