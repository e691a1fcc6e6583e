#include "cli/handlers.h"
#include "cli/progressline.h"
#include "cli/saverun.h"
#include "cli/workfolder.h"
#include "export/sheet/searchsheets.h"
#include "export/sheet/story.h"
#include "simulation/search/attack.h"
#include "support/i18n/contexts.h"

#include <QEventLoop>

namespace retrylab {

namespace {

AttackReport attack(const Experiment &base, const AttackOptions &options, const QString &folder, WorkerPool &pool)
{
    AttackReport report;
    Attack all(base, options, folder, pool);
    QEventLoop loop;
    ProgressLine progress;
    QObject::connect(&all, &Attack::progressed, &loop, [&progress, &options](AttackKind kind, int runs, int open) {
        const int parts = int(AttackKind::RaceAndKill) + 1 + options.messages + options.powerCuts;
        progress.show(runs, open, kind == AttackKind::PowerCut ? parts : int(kind) + 1, parts);
    });
    QObject::connect(&all, &Attack::finished, &loop, [&](const AttackReport &found) {
        report = found;
        QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    all.start();
    loop.exec();
    return report;
}

} // namespace

int attackCommand(const Invocation &call, const Options &options)
{
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    pool.startAhead(2);
    const auto folder = WorkFolder::make(options.keep);
    if (!folder)
        return runError(folder.error());
    const AttackReport report = attack(options.base, {.messages = call.has(u"messages"), .powerCuts = call.has(u"power-cut")},
                                       (*folder)->path(), pool);
    pool.clear(); // Before the folder goes, in which they may still be closing files.
    if (report.error)
        return runError(*report.error);
    Sheet sheet = attackSheet(report, options.base);
    sheet.notes << CommandLineText::tr("Run with real processes and real files; SQLite %1.").arg(sqliteVersion());
    if (!report.weaknesses.isEmpty()) {
        const Weakness &first = report.weaknesses.constFirst();
        sheet.notes << CommandLineText::tr("Counterexample: %1").arg(attackLabel(first)) + u'\n'
                           + storyOf(first.shortest.recording).join(u'\n') + u'\n' + endingOf(endOf(first.shortest.recording));
    }
    if (!report.isComplete() && options.format == Format::Csv) // CSV has no notes.
        complain(incompleteSearchText());
    options.print(sheet, true);
    QList<Recording> runs;
    for (const Weakness &one : report.weaknesses)
        runs.append(one.shortest.recording);
    return saveRequestedRuns(options, runs) ? ExitOk : ExitCouldNotRun;
}

} // namespace retrylab
