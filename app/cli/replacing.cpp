#include "cli/replacing.h"

#include "export/runfile/runfile.h"
#include "storage/labfile/labfile.h"
#include "support/files/atomicwrite.h"
#include "support/files/filekind.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

constexpr qsizetype kFigureSignatureBytes = 1024;

bool hasFigureSignature(const QByteArray &bytes)
{
    static const QRegularExpression signature(
        QStringLiteral(R"(\A(%PDF-|\x89PNG|\xff\xd8\xff|GIF8[79]a|BM....\0\0|RIFF....WEBP|II\*\0|MM\0\*|)"
                       R"((\xef\xbb\xbf)?\s*((<\?xml|<!--|<!DOCTYPE svg)[^>]*>\s*)*<svg\b))"),
        QRegularExpression::DotMatchesEverythingOption);
    return signature.match(QString::fromLatin1(bytes.left(kFigureSignatureBytes))).hasMatch();
}

bool hasSlideTexts(const SavedRun &run)
{
    return run.isText() || !(run.name + run.words + run.question + run.answerTitle + run.conclusion).isEmpty();
}

bool holdsRuns(FileKind kind)
{
    return kind == FileKind::Runs || kind == FileKind::Page;
}

bool holdsRuns(OutputKind kind)
{
    return kind == OutputKind::Runs || kind == OutputKind::Lecture;
}

OutputKind kindOfNewOutput(const QByteArray &bytes)
{
    if (holdsRuns(kindOfContent(bytes)))
        return OutputKind::Lecture;
    return hasFigureSignature(bytes) ? OutputKind::Figure : OutputKind::Other;
}

/// Runs that cannot be read, for example those of a newer version, count as a lecture.
OutputKind kindOfOldOutput(const QString &path)
{
    const FileKind kind = kindOfFile(path);
    if (holdsRuns(kind)) {
        const auto runs = loadRuns(path);
        return runs && std::ranges::none_of(*runs, hasSlideTexts) ? OutputKind::Runs : OutputKind::Lecture;
    }
    QFile file(path);
    const bool isReadable = kind == FileKind::Other && file.open(QIODevice::ReadOnly);
    return isReadable && hasFigureSignature(file.read(kFigureSignatureBytes)) ? OutputKind::Figure : OutputKind::Other;
}

bool mayReplaceAtTypedName(OutputKind old, OutputKind next)
{
    return (old == OutputKind::Figure && next == OutputKind::Figure) || (old == OutputKind::Runs && holdsRuns(next));
}

bool needsForce(const OutputFile &file, bool isTyped)
{
    if (!changesExistingFile(file))
        return false;
    if (!isTyped)
        return true;
    return QFileInfo(file.path).size() > 0 && !mayReplaceAtTypedName(kindOfOldOutput(file.path), kindOfNewOutput(file.data));
}

/// Names each folder only once.
Error forceRefusal(const QStringList &paths)
{
    QStringList names;
    QString folder;
    for (const QString &path : paths) {
        const QFileInfo file(path);
        names << (file.path() == folder ? file.fileName() : QDir::toNativeSeparators(path));
        folder = file.path();
    }
    const QString text = CommandLineText::tr(
        "Nothing was written, because the output would replace %1. Choose another name, or use --force.");
    return {ErrorCode::BadArgument, text.arg(names.join(u", ")), {}};
}

} // namespace

Result<> checkOutputName(const QString &typedPath, OutputKind kind, bool force)
{
    const QString path = pathFromText(typedPath);
    if (typedPath == u"-" || !QFileInfo::exists(path))
        return Done{};
    const bool replacesRunsByRuns = holdsRuns(kind) && holdsRuns(kindOfFile(path));
    if (auto allowed = replacesRunsByRuns ? Done{} : checkReplaceable(path, {}); !allowed)
        return allowed;
    if (force || QFileInfo(path).size() == 0)
        return Done{};
    const OutputKind old = kindOfOldOutput(path);
    const bool mayBeEqual = old == kind;
    return mayBeEqual || mayReplaceAtTypedName(old, kind) ? Result<>(Done{}) : forceRefusal({path});
}

bool changesExistingFile(const OutputFile &file)
{
    QFile old(file.path);
    if (!QFileInfo(old).isFile())
        return false;
    return old.size() != file.data.size() || !old.open(QIODevice::ReadOnly) || old.readAll() != file.data;
}

QList<Error> writeOutputs(const FileSet &set, const QStringList &namedPaths, bool force)
{
    if (force)
        return writeFiles(set);
    if (QList<Error> refusals = refusalsOf(set); !refusals.isEmpty()) // --force would not help.
        return refusals;
    QStringList endangered;
    for (const OutputFile &file : set.files) {
        if (needsForce(file, namedPaths.contains(file.path)))
            endangered << file.path;
    }
    return endangered.isEmpty() ? writeFiles(set) : QList{forceRefusal(endangered)};
}

Result<> checkLabFileNames(const QStringList &paths, bool force)
{
    QStringList existing;
    for (const QString &path : paths) {
        if (!QFileInfo::exists(path))
            continue;
        if (auto allowed = LabFile::inspect(path) ? Done{} : checkReplaceable(path, {}); !allowed)
            return allowed;
        existing << path;
    }
    return force || existing.isEmpty() ? Result<>(Done{}) : forceRefusal(existing);
}

} // namespace retrylab
