#include "cli/saverun.h"

#include "cli/handlers.h"
#include "export/lecture/chapterlecture.h"
#include "export/runfile/runfile.h"
#include "export/webpage/webpage.h"
#include "model/history/masked.h"
#include "support/files/atomicwrite.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"

#include <QFileInfo>

namespace retrylab {

namespace {

struct RunsOutput
{
    bool isPage;
    QString typedPath;
    QList<SavedRun> runs;
};

/// Writes all the outputs or none.
ExitCode saveAndReport(const QList<RunsOutput> &outputs, bool force)
{
    QStringList paths, messages;
    FileSet set;
    QByteArray standardOutput;
    for (const auto &[isPage, typedPath, runs] : outputs) {
        if (typedPath.isEmpty())
            continue;
        if (runs.isEmpty()) {
            complain(CommandLineText::tr("%1 was not written, because there is no run to save.").arg(typedPath));
            continue;
        }
        const QString path = typedPath == u"-" ? typedPath : pathFromText(typedPath);
        const auto data = isPage ? webPage(runs) : runFileData(runs, path);
        if (!data)
            return runError(data.error());
        if (typedPath == u"-") {
            standardOutput = *data;
        } else {
            set.files.removeIf([&path](const OutputFile &file) { return file.path == path; });
            set.files.append({path, *data});
            paths << path;
            messages << (isPage ? CommandLineText::tr("Web page saved. Open it in a browser: %1").arg(typedPath)
                                : CommandLineText::tr("Runs saved. To view them: retrylab %1").arg(shellWord(typedPath)));
        }
    }
    if (const QList<Error> errors = writeOutputs(set, paths, force); !errors.isEmpty())
        return reportErrors(errors);
    for (const QString &message : std::as_const(messages))
        complain(message);
    return standardOutput.isEmpty() || writeOutput(QStringLiteral("-"), standardOutput) ? ExitOk : ExitCouldNotRun;
}

} // namespace

Result<> checkRunsOutput(const QString &typedPath, OutputKind kind, bool force)
{
    if (typedPath.isEmpty() || typedPath == u"-")
        return Done{};
    if (!QFileInfo(QFileInfo(pathFromText(typedPath)).absolutePath()).isDir())
        return badArgument(CommandLineText::tr("the folder for “%1” does not exist").arg(typedPath));
    return checkOutputName(typedPath, kind, force);
}

bool isPageName(const QString &typedPath)
{
    return typedPath.endsWith(u".html", Qt::CaseInsensitive) || typedPath.endsWith(u".htm", Qt::CaseInsensitive);
}

bool saveRequestedRuns(const Options &options, const QList<Recording> &runs)
{
    QList<SavedRun> recorded, forPage;
    for (const Recording &run : runs) {
        recorded.append({run});
        forPage.append({options.masksPage ? masked(run) : run});
    }
    const QList<RunsOutput> outputs{{isPageName(options.saveRun), options.saveRun, recorded}, {true, options.page, forPage}};
    return saveAndReport(outputs, options.force) == ExitOk;
}

int pageCommand(const Invocation &call, const Options &options)
{
    const QString path = pathFromText(call.value(u"file"));
    // The only command whose input and output can be the same kind of file, which writeWhole() allows.
    if (const QFileInfo input(path); input.exists() && input == QFileInfo(pathFromText(options.page)))
        return usageError(
            CommandLineText::tr("%1 is the input file and was not overwritten. Choose another name.").arg(options.page));
    const auto runs = loadRuns(path);
    if (!runs)
        return usageError(runs.error().text());
    const auto steps = withComputedSlides(*runs);
    if (!steps)
        return runError(steps.error());
    return saveAndReport({{true, options.page, *steps}}, options.force);
}

} // namespace retrylab
