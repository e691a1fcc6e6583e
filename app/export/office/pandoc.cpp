#include "export/office/pandoc.h"

#include "storage/labfile/scratchfolder.h"
#include "support/files/writeerror.h"
#include "support/platform/boundprocess.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QVersionNumber>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct PandocText
{
    Q_DECLARE_TR_FUNCTIONS(Pandoc)
};

constexpr int kPandocMinutes = 5;

Error pandocError(const QString &reason)
{
    constexpr qsizetype maxReasonLength = 500;
    return {ErrorCode::BadArgument,
            PandocText::tr("Pandoc failed, so nothing was written: %1").arg(reason.simplified().right(maxReasonLength)),
            {}};
}

/// Returns its standard output.
Result<QByteArray> runPandocIn(const QString &directory, const QString &program, const QStringList &arguments)
{
    BoundProcess process;
    process.setWorkingDirectory(directory);
    if (const auto launched = process.launch(program, arguments); !launched)
        return launched.error();
    if (!process.waitForFinished(kPandocMinutes * 60'000))
        return pandocError(PandocText::tr("it did not finish in %1 minutes").arg(kPandocMinutes));
    const QString complaint = QString::fromUtf8(process.readAllStandardError());
    if (process.exitStatus() != QProcess::NormalExit)
        return pandocError(complaint + u' ' + process.errorString());
    if (process.exitCode() != 0)
        return pandocError(complaint.isEmpty() ? PandocText::tr("exit code %1").arg(process.exitCode()) : complaint);
    return process.readAllStandardOutput();
}

/// Returns the content of `output`, a file name in the folder.
Result<QByteArray> runPandoc(const QString &program, const ScratchFolder &folder, const QString &output,
                             const QStringList &arguments)
{
    if (const Result<QByteArray> ran = runPandocIn(folder.path(), program, QStringList{u"-o"_s, output} + arguments); !ran)
        return ran.error();
    QFile file(folder.filePath(output));
    const QByteArray data = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    return data.startsWith("PK") ? Result<QByteArray>(data) : pandocError(PandocText::tr("it produced no document"));
}

/// Without syncs, because they are temporary.
Result<> writeInputs(const ScratchFolder &folder, const QList<OutputFile> &files)
{
    for (const OutputFile &input : files) {
        QFile file(folder.filePath(QFileInfo(input.path).fileName()));
        if (!file.open(QIODevice::WriteOnly) || file.write(input.data) != input.data.size() || !file.flush())
            return writeError(file.fileName(), file.errorString());
    }
    return Done{};
}

/// Before 2.15, Pandoc puts each picture on a slide of its own. A version that cannot be read is tried.
Result<QString> checkedPandoc(const QString &program)
{
    static const QRegularExpression number(uR"(\A\S+ (\d+(?:\.\d+)+))"_s);
    const QVersionNumber oldest(2, 15);
    const Result<QByteArray> output = runPandocIn({}, program, {u"--version"_s});
    if (!output)
        return output.error();
    const QVersionNumber version = QVersionNumber::fromString(number.match(QString::fromUtf8(*output)).captured(1));
    if (version.isNull() || version >= oldest)
        return program;
    return Error{ErrorCode::BadArgument,
                 PandocText::tr("Pandoc %1 is too old for this export. Install version %2 or later from "
                                "https://pandoc.org/installing.html, and export again.")
                     .arg(version.toString(), oldest.toString()),
                 {}};
}

} // namespace

Result<QString> findPandoc()
{
    QString program = QStandardPaths::findExecutable(u"pandoc"_s);
#ifdef Q_OS_WIN
    for (const char *variable :
         {"LOCALAPPDATA", "ProgramFiles"}) { // Its installer changes PATH only for programs that start later.
        if (program.isEmpty() && qEnvironmentVariableIsSet(variable))
            program = QStandardPaths::findExecutable(u"pandoc"_s, {qEnvironmentVariable(variable) + u"/Pandoc"_s});
    }
#endif
    if (!program.isEmpty())
        return checkedPandoc(program);
    return Error{
        ErrorCode::BadArgument,
        PandocText::tr("Exporting to PowerPoint or Word needs Pandoc, a free converter. Install it from "
                       "https://pandoc.org/installing.html (on Debian or Ubuntu: sudo apt install pandoc), and export again."),
        {}};
}

Result<QByteArray> convertWithPandoc(const QString &program, OfficeFormat format, const QString &markdown,
                                     const QList<OutputFile> &pictures)
{
    const ScratchFolder folder;
    if (!folder.isValid())
        return folder.error();
    const QString suffix = format == OfficeFormat::PowerPoint ? u".pptx"_s : u".docx"_s;
    const QString source = u"lecture.md"_s, reference = u"reference"_s + suffix;
    Result<QByteArray> styles = runPandoc(program, folder, u"default"_s + suffix, {u"--print-default-data-file"_s, reference});
    if (styles)
        styles = restyledReference(format, *styles);
    if (!styles)
        return styles;
    if (const auto written = writeInputs(folder, pictures + QList<OutputFile>{{source, markdown.toUtf8()}, {reference, *styles}});
        !written)
        return written.error();
    const Result<QByteArray> converted = runPandoc(program, folder, u"lecture"_s + suffix,
                                                   {u"--reference-doc"_s, reference, u"--slide-level=1"_s, source});
    return converted ? finishedDocument(format, *converted) : converted;
}

} // namespace retrylab
