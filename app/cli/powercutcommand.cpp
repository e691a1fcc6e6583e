#include "cli/handlers.h"
#include "cli/progressline.h"
#include "cli/replacing.h"
#include "export/sheet/powercutsheets.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFileInfo>

namespace retrylab {

namespace {

/// Why the row of --keep-state cannot be saved; empty if it can, or if none was asked for.
QString problemOfKeepState(const Invocation &call)
{
    const QString typed = call.value(u"folder");
    if (!call.has(u"keep-state"))
        return call.has(u"folder") ? CommandLineText::tr("unexpected argument “%1”").arg(typed) : QString();
    if (typed.isEmpty())
        return CommandLineText::tr("--keep-state takes a row number and a folder");
    const QFileInfo folder(pathFromText(typed));
    if (folder.exists() && !folder.isDir())
        return CommandLineText::tr("--%1: “%2” is not a folder").arg(u"keep-state", typed);
    const auto allowed = checkLabFileNames({QDir(folder.filePath()).filePath(QStringLiteral("lab.sqlite"))}, call.has(u"force"));
    return allowed ? QString() : allowed.error().text();
}

Result<QList<Cut>> cutsFor(const Trace &trace, const QString &word)
{
    if (word == u"all")
        return everyCut(trace);
    bool ok = false;
    if (word.startsWith(u"ack")) {
        const int commit = word.mid(3).toInt(&ok);
        if (ok && commit >= 1 && commit <= trace.commits.size())
            return QList<Cut>{cutAfterCommit(trace, commit)};
    } else {
        const int operations = word.toInt(&ok);
        if (ok && operations >= 0 && operations <= trace.ops.size())
            return QList<Cut>{cutAfter(trace, operations)};
    }
    return badArgument(CommandLineText::tr("--cut: invalid value “%1”; expected all, ack1 to ack%2, or 0 to %3")
                           .arg(word).arg(trace.commits.size()).arg(trace.ops.size()));
}

} // namespace

int powerCutCommand(const Invocation &call, const Options &options)
{
    Workload workload;
    workload.settings = options.base.file;
    workload.transactions = call.integer(u"transactions");
    if (call.has(u"checkpoint")) {
        if (workload.settings.journal != Journal::Wal)
            return usageError(CommandLineText::tr("--checkpoint requires --journal WAL"));
        if (call.integer(u"checkpoint") > workload.transactions)
            return usageError(CommandLineText::tr("--%1: expected an integer from %3 to %4, got “%2”")
                                  .arg(u"checkpoint", call.value(u"checkpoint"), u"1", call.value(u"transactions")));
        workload.checkpointAfter = call.integer(u"checkpoint");
    }
    if (const QString problem = problemOfKeepState(call); !problem.isEmpty())
        return usageError(problem);
    const auto trace = record(workload);
    if (!trace)
        return runError(trace.error());
    if (call.has(u"operations")) {
        options.print(operationsSheet(*trace, workload));
        return ExitOk;
    }
    const auto cuts = cutsFor(*trace, call.value(u"cut"));
    if (!cuts)
        return usageError(cuts.error().text());
    ProgressLine progress;
    ExploreOptions how;
    how.statesPerCut = quint64(call.integer(u"states"));
    how.seed = quint32(call.integer(u"seed"));
    how.progress = [&progress](int done, int total, quint64 states) {
        progress.write(CommandLineText::tr("cuts: %1 of %2, disk states: %L3").arg(done).arg(total).arg(states));
    };
    const Exploration found = explore(*trace, *cuts, how);
    progress.clear();
    const int row = call.integer(u"keep-state");
    if (row > found.classes.size())
        return usageError(CommandLineText::tr("--keep-state: no such row; the last row is %1").arg(found.classes.size()));
    Sheet sheet = outcomesSheet(*trace, found, workload);
    sheet.facts[QStringLiteral("cut")] = call.value(u"cut");
    if (row > 0) {
        const auto written = writeState(found.classes[row - 1].example, pathFromText(call.value(u"folder")));
        if (!written)
            return runError(written.error());
        sheet.notes << CommandLineText::tr("Saved row %1 to %2.").arg(row).arg(QDir::toNativeSeparators(*written));
    }
    options.print(sheet);
    return ExitOk;
}

int powerCutTableCommand(const Invocation &call, const Options &options)
{
    ProgressLine progress;
    LevelTableOptions how;
    how.seed = quint32(call.integer(u"seed"));
    how.statesPerCut = quint64(call.integer(u"states"));
    how.progress = [&progress](int done, int total, const LevelCell &) { progress.showSettings(done, total); };
    const auto cells = measureLevels(how);
    progress.clear();
    if (!cells)
        return runError(cells.error());
    Sheet sheet = levelsSheet(*cells, QDir::tempPath());
    sheet.facts[QStringLiteral("seed")] = how.seed;
    options.print(sheet);
    return ExitOk;
}

} // namespace retrylab
