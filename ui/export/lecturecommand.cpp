#include "export/lecturecommand.h"

#include "cli/options.h"
#include "cli/output.h"
#include "cli/progressline.h"
#include "cli/replacing.h"
#include "cli/saverun.h"
#include "export/lecture/chapterlecture.h"
#include "export/lecture/lecturehandout.h"
#include "export/lecture/lecturenotes.h"
#include "export/lecture/slide.h"
#include "export/lecturefiles.h"
#include "export/lecturepages.h"
#include "export/office/pandoc.h"
#include "export/runfile/runfile.h"
#include "export/webpage/webpage.h"
#include "simulation/worker/workerpool.h"
#include "storage/labfile/scratchfolder.h"
#include "support/base/parallel.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"
#include "widgets/glyphs.h"

#include <QDir>
#include <QEventLoop>
#include <QFileInfo>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

Result<QList<SavedRun>> runSuppliedLecture()
{
    const ScratchFolder folder;
    if (!folder.isValid())
        return folder.error();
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
           : suffix == u"pptx"                ? u"powerpoint"_s
           : suffix == u"docx"                ? u"word"_s
           : isPageName(output)               ? u"page"_s
           : suffix == u"retrylab"            ? u"runs"_s
           : suffix.isEmpty()                 ? u"figures"_s
                                              : QString();
}

/// Collects the files of an export. They are written only if every one of them could be generated.
class LectureOutput
{
public:
    /// The arguments apply to its figures.
    explicit LectureOutput(QString format = u"png"_s, int scale = 2) : m_format(std::move(format)), m_scale(scale) {}

    void add(const QString &typedPath, const Result<QByteArray> &data)
    {
        if (data)
            m_set.files.append({typedPath == u"-" ? typedPath : pathFromText(typedPath), *data});
        else if (data.error().code == ErrorCode::LettersMissing)
            m_missingCharacters << data.error().subject;
        else
            m_errors << data.error();
    }

    void addFigure(const QString &typedPath, const Figure &figure)
    {
        if (m_format != u"png")
            return add(typedPath, figureData(figure, m_format, m_scale));
        m_queuedPaths << typedPath;
        m_queuedFigures << figure;
        if (m_queuedFigures.size() == 2 * parallelThreadCount())
            finishFigures();
    }

    /// Adds the pages of a step's figure to a folder, and returns their names.
    QStringList addPages(const QString &folder, const QString &stem, const QList<Figure> &pages)
    {
        QStringList names;
        for (const Figure &page : pages) {
            names << stem + (names.isEmpty() ? QString() : u"-%1"_s.arg(names.size() + 1)) + u'.' + m_format;
            addFigure(folder.isEmpty() ? names.constLast() : QDir(folder).filePath(names.constLast()), page);
        }
        return names;
    }

    /// Call it after the last figure.
    void finishFigures()
    {
        for (const Result<QByteArray> &file : pngFiles(std::exchange(m_queuedFigures, {}), m_scale))
            add(m_queuedPaths.takeFirst(), file);
        m_progress.write(CommandLineText::tr("figures drawn: %1").arg(m_set.files.size()));
    }

    QList<Error> errors() const
    {
        constexpr qsizetype maxFiles = 20;
        QStringList missing = m_missingCharacters;
        missing.removeDuplicates();
        QList<Error> errors = m_errors;
        if (!missing.isEmpty())
            errors << Error{ErrorCode::LettersMissing, abridgedList(missing, maxFiles, u"; "), {}};
        return errors;
    }

    QList<Error> write(const Invocation &call, bool createsFolder)
    {
        if (!errors().isEmpty())
            return errors();
        if (const OutputFile &first = m_set.files.constFirst(); first.path == u"-") {
            const auto written = writeOutput(first.path, first.data);
            return written ? QList<Error>() : QList{written.error()};
        }
        m_set.createsFolders = createsFolder;
        return writeOutputs(m_set, {pathFromText(call.value(u"output"))}, call.has(u"force"));
    }

    const QList<OutputFile> &files() const { return m_set.files; }

private:
    QString m_format;
    int m_scale;
    QStringList m_queuedPaths;
    QList<Figure> m_queuedFigures;
    ProgressLine m_progress;
    FileSet m_set;
    QStringList m_missingCharacters;
    QList<Error> m_errors;
};

/// Only their names suggest that they are ours, so they are not deleted.
void warnOfStaleFigures(const QString &typedFolder, const QList<OutputFile> &files)
{
    QStringList names;
    for (const QString &path : staleFigures(pathFromText(typedFolder), files))
        names << QFileInfo(path).fileName();
    if (!names.isEmpty())
        complain(CommandLineText::tr("warning: %1 also contains figures that are not part of this export, and they were kept: %2")
                     .arg(typedFolder, names.join(u", ")));
}

void warnOfShortenedTexts(const QList<SavedRun> &runs)
{
    for (qsizetype i = 0; i < runs.size(); ++i) {
        if (hasOverlongText(runs[i]))
            complain(CommandLineText::tr("warning: a text of step %1 was cut off after %L2 characters")
                         .arg(i + 1)
                         .arg(maxSlideTextLength));
    }
}

QString figureStem(qsizetype index, qsizetype count, NotesFigure which)
{
    return figureFileName(index + 1, count, {}, notesFigureId(which)).chopped(1);
}

bool isOfficeKind(const QString &kind)
{
    return kind == u"powerpoint" || kind == u"word";
}

Result<> checkLectureOutput(const QString &typedPath, const QString &kind, bool force)
{
    if (exportsFolder(kind))
        return Done{};
    if (kind == u"page" || kind == u"runs")
        return checkRunsOutput(typedPath, OutputKind::Lecture, force);
    return checkOutputName(typedPath, isOfficeKind(kind) ? OutputKind::Other : OutputKind::Figure, force);
}

ExitCode writeOfficeFile(const QList<SavedRun> &runs, OfficeFormat format, const QString &pandoc, const Invocation &call)
{
    const bool isDeck = format == OfficeFormat::PowerPoint;
    LectureOutput pictures, output;
    const auto addPicture = [&](qsizetype index, NotesFigure which) {
        const QSizeF size = (which == NotesFigure::Guarantees ? slideBodyArea : slidePictureArea).size();
        const QList<Figure> pages = isDeck ? slideFigures(runs[index], index + 1, which, Scheme::Light, size)
                                           : wordFigures(runs[index], index + 1, which);
        return pictures.addPages({}, figureStem(index, runs.size(), which), pages);
    };
    const QString markdown = (isDeck ? lectureDeck : lectureHandout)(runs, addPicture);
    pictures.finishFigures();
    if (!pictures.errors().isEmpty())
        return reportErrors(pictures.errors());
    const auto converted = convertWithPandoc(pandoc, format, markdown, pictures.files());
    if (!converted)
        return runError(converted.error());
    output.add(call.value(u"output"), converted);
    return reportErrors(output.write(call, false));
}

QList<Error> writeLecture(const QList<SavedRun> &runs, const QString &kind, const Invocation &call)
{
    const QString path = call.value(u"output"), theme = call.value(u"theme"), format = call.value(u"format");
    const Scheme scheme = theme == u"dark" ? Scheme::Dark : theme == u"print" ? Scheme::Print : Scheme::Light;
    const FigurePreset preset = figurePresetFromId(call.value(u"preset")).value_or(FigurePreset::Page);
    const int scale = kind == u"notes" || preset == FigurePreset::Column ? 3 : 2; // For a projector, or for small print.
    LectureOutput output(format, scale);
    if (kind == u"figures") {
        const auto hasFigure = [](const SavedRun &run) { return !run.isText() || run.commit; };
        if (std::ranges::none_of(runs, hasFigure))
            return {badArgument(CommandLineText::tr("the lecture has only text slides, so there are no figures"))};
        for (qsizetype number = 1; number <= runs.size(); ++number) {
            if (hasFigure(runs[number - 1]))
                output.addFigure(QDir(path).filePath(figureFileName(number, runs.size(), format)),
                                 lectureFigure(runs[number - 1], number, scheme, preset));
        }
        output.finishFigures();
    } else if (kind == u"notes") {
        QHash<QString, QStringList> names; // The slides and the handout can share a figure.
        const auto addFigure = [&](qsizetype index, NotesFigure which) {
            const QString stem = figureStem(index, runs.size(), which);
            if (!names.contains(stem))
                names[stem] = output.addPages(path, stem, notesFigures(runs[index], index + 1, which, scheme, preset));
            return names[stem];
        };
        const QString notes = lectureNotes(runs, addFigure), handout = lectureHandout(runs, addFigure);
        output.finishFigures();
        output.add(QDir(path).filePath(u"notes.md"_s), notes.toUtf8());
        output.add(QDir(path).filePath(u"handout.md"_s), handout.toUtf8());
    } else if (kind == u"worksheet") {
        output.add(path, pdfData(lectureWorksheet(runs)));
        output.add(answerKeyPath(path), pdfData(lectureAnswerKey(runs)));
    } else if (kind == u"page") {
        output.add(path, webPage(runs));
    } else if (kind == u"runs") {
        output.add(path, runFileData(runs, path));
    } else {
        output.add(path, pdfData(lectureSlides(runs, scheme)));
    }
    QList<Error> errors = output.write(call, exportsFolder(kind));
    if (errors.isEmpty() && kind == u"figures")
        warnOfStaleFigures(path, output.files());
    if (errors.isEmpty() && (kind == u"slides" || kind == u"worksheet"))
        warnOfShortenedTexts(runs);
    return errors;
}

} // namespace

int lectureCommand(const Invocation &call, const Options &options)
{
    const QString output = call.value(u"output"), input = pathFromText(call.value(u"file"));
    const QString kind = call.has(u"as") ? call.value(u"as") : lectureKindFor(output);
    if (kind.isEmpty() || output.isEmpty())
        return usageError(CommandLineText::tr("cannot tell what to export from the name “%1”; use --as").arg(output));
    if (output == u"-" && (kind == u"worksheet" || exportsFolder(kind)))
        return usageError(CommandLineText::tr("only one file can go to standard output"));
    if (const QFileInfo file(input); file.exists() && file == QFileInfo(pathFromText(output)))
        return usageError(CommandLineText::tr("%1 is the input file and was not overwritten. Choose another name.").arg(output));
    if (const auto allowed = checkLectureOutput(output, kind, options.force); !allowed)
        return reportErrors({allowed.error()});
    for (const QString &option : {u"format"_s, u"preset"_s}) {
        if (call.has(option) && !exportsFolder(kind))
            warnIgnored(option, u"--as "_s + kind);
    }
    if (call.has(u"theme") && !exportsFolder(kind) && kind != u"slides")
        warnIgnored(u"theme"_s, u"--as "_s + kind);

    const Result<QString> pandoc = isOfficeKind(kind) ? findPandoc() : QString();
    if (!pandoc)
        return runError(pandoc.error());

    auto runs = call.has(u"file") ? loadRuns(input) : runSuppliedLecture();
    if (!runs)
        return call.has(u"file") ? usageError(runs.error().text()) : runError(runs.error());
    if (kind == u"slides" || kind == u"notes" || kind == u"page" || isOfficeKind(kind))
        runs = withComputedSlides(*runs);
    else if (kind == u"figures") // The other kinds leave out text slides.
        runs = withCommitPictures(*runs);
    if (!runs)
        return runError(runs.error());
    const OfficeFormat format = kind == u"word" ? OfficeFormat::Word : OfficeFormat::PowerPoint;
    return isOfficeKind(kind) ? writeOfficeFile(*runs, format, *pandoc, call) : reportErrors(writeLecture(*runs, kind, call));
}

} // namespace retrylab
