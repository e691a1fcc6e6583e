#include "window/files/givenfile.h"

#include "classroom/results/classfiles.h"
#include "course/progress/handinfile.h"
#include "export/runfile/runfile.h"
#include "support/files/filekind.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace retrylab {

namespace {

struct GivenFileText
{
    Q_DECLARE_TR_FUNCTIONS(GivenFile)
};

QString otherFileText(FileKind kind, QFile &file)
{
    if (kind == FileKind::Design)
        return GivenFileText::tr("%1 is a design. To open it, click “Open…” on the Designs page.");
    if (handInData(file.read(kHandInSizeLimit)))
        return GivenFileText::tr("%1 is a hand-in. To see its results, open its folder with Course › Class results.");
    return GivenFileText::tr("%1 is not a lab file, lecture, saved run or class download. It was not changed.");
}

} // namespace

Result<GivenFile> classifyGivenFile(const QString &path)
{
    const QFileInfo info(path);
    const QString suffix = info.suffix().toLower();
    if (info.isDir())
        return GivenFile::Class;
    if (!info.exists() && (suffix == u"zip" || suffix == u"html")) // It must not become a lab file.
        return Error{ErrorCode::FileMissing, path, {}};
    const FileKind kind = kindOfFile(path);
    if (kind == FileKind::Database || isRunFile(path)) // Closing a database file here would release the process's locks on it.
        return GivenFile::LabFileOrRuns;
    QFile file(path);
    if (suffix == u"sqlite" || !info.isFile() || !file.open(QIODevice::ReadOnly))
        return GivenFile::LabFileOrRuns;

    const bool isOfficeFile = suffix == u"docx" || suffix == u"pptx"; // These are zip files too.
    if (!isOfficeFile && isFolderOrZip(path))
        return GivenFile::Class;
    return Error{ErrorCode::BadArgument, otherFileText(kind, file).arg(QDir::toNativeSeparators(path)), {}};
}

} // namespace retrylab
