#include "figure/lecturecommand.h"

#include "cli/options.h"
#include "cli/output.h"
#include "cli/saverun.h"
#include "figure/lecturepages.h"
#include "files/typedpath.h"
#include "i18n/contexts.h"
#include "labfile/scratchfolder.h"
#include "lecture/chapterlecture.h"
#include "webpage/webpage.h"
#include "worker/workerpool.h"

#include <QDir>
#include <QEventLoop>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

Result<QList<SavedRun>> runSuppliedLecture()
{
    const ScratchFolder folder;
    if (!folder.isValid())
        return Error{ErrorCode::CannotCreate, folder.path(), folder.errorString()};
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    Result<QList<SavedRun>> runs = QList<SavedRun>();
    QEventLoop loop;
    const auto executor = recordChapterLecture(folder.path(), pool, [&](const Result<QList<SavedRun>> &result) {
        runs = result;
        loop.quit();
    });
    loop.exec();
    return runs;
}

/// Empty if the name does not tell.
QString lectureKindFor(const QString &output)
{
    const QString suffix = QFileInfo(output).suffix().toLower();
    return output == u"-" || suffix == u"pdf" ? u"slides"_s
           : isPageName(output)               ? u"page"_s
           : suffix == u"retrylab"            ? u"runs"_s
           : suffix.isEmpty()                 ? u"figures"_s
                                              : QString();
}

Result<> writeIfMade(const QString &output, const Result<QByteArray> &data)
{
    return data ? writeOutput(output, *data) : Result<>(data.error());
}

Result<> writeWorksheet(const QList<SavedRun> &runs, const QString &output)
{
    const auto key = pdfData(lectureAnswerKey(runs));
    if (!key)
        return key.error();
    if (auto written = writeIfMade(output, pdfData(lectureWorksheet(runs))); !written)
        return written;
    return writeOutput(output.chopped(output.endsWith(u".pdf", Qt::CaseInsensitive) ? 4 : 0) + u"-answers.pdf"_s, *key);
}

Result<> writeFigures(const QList<SavedRun> &runs, const QString &output, const QString &format, Scheme scheme)
{
    const QDir folder(QFileInfo(pathFromText(output)).absoluteFilePath());
    if (!folder.mkpath(u"."_s))
        return Error{ErrorCode::CannotCreate, output, {}};
    const int digits = std::max(2, int(QString::number(runs.size()).size()));
    for (qsizetype i = 0; i < runs.size(); ++i) {
        const QString name = u"run-%1.%2"_s.arg(QString::number(i + 1).rightJustified(digits, u'0'), format);
        if (auto written = writeIfMade(folder.filePath(name), figureData(lectureFigure(runs[i], scheme), format, 2)); !written)
            return written;
    }
    return Done{};
}

Result<> writeLecture(const QList<SavedRun> &runs, const QString &kind, const Invocation &call)
{
    const QString output = call.value(u"output"), theme = call.value(u"theme");
    const Scheme scheme = theme == u"dark" ? Scheme::Dark : theme == u"print" ? Scheme::Print : Scheme::Light;
    if (kind == u"worksheet")
        return writeWorksheet(runs, output);
    if (kind == u"figures")
        return writeFigures(runs, output, call.value(u"format"), scheme);
    if (kind == u"page")
        return writeIfMade(output, webPage(runs));
    if (kind == u"runs")
        return output == u"-" ? writeOutput(output, writeRuns(runs)) : saveRuns(runs, pathFromText(output));
    return writeIfMade(output, pdfData(lectureSlides(runs, scheme)));
}

} // namespace

int lectureCommand(const Invocation &call, const Options &)
{
    const QString output = call.value(u"output"), input = pathFromText(call.value(u"file"));
    const QString kind = call.has(u"as") ? call.value(u"as") : lectureKindFor(output);
    if (kind.isEmpty() || output.isEmpty())
        return usageError(CommandLineText::tr("cannot tell what to export from the name “%1”; use --as").arg(output));
    if (output == u"-" && (kind == u"worksheet" || kind == u"figures"))
        return usageError(CommandLineText::tr("only one file can go to standard output"));
    if (const QFileInfo file(input); file.exists() && file == QFileInfo(pathFromText(output)))
        return usageError(CommandLineText::tr("%1 is the input file and was not overwritten. Choose another name.").arg(output));
    if (const QString problem = kind == u"page" || kind == u"runs" ? problemOfSaveRun(output) : QString(); !problem.isEmpty())
        return usageError(problem);
    if (call.has(u"format") && kind != u"figures")
        warnIgnored(u"format"_s, u"--as "_s + kind);
    if (call.has(u"theme") && kind != u"figures" && kind != u"slides")
        warnIgnored(u"theme"_s, u"--as "_s + kind);

    const auto runs = call.has(u"file") ? loadRuns(input) : runSuppliedLecture();
    if (!runs)
        return call.has(u"file") ? usageError(runs.error().text()) : runError(runs.error());
    const Result<> written = writeLecture(*runs, kind, call);
    if (written)
        return ExitOk;
    return written.error().code == ErrorCode::BadArgument ? usageError(written.error().text()) : runError(written.error());
}

} // namespace retrylab
