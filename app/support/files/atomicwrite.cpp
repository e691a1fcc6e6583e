#include "support/files/atomicwrite.h"

#include "support/base/logging.h"
#include "support/files/filekind.h"
#include "support/files/writeerror.h"
#include "support/platform/fileoperations.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSaveFile>
#include <QSet>

#include <list>

#ifdef Q_OS_UNIX
#include <fcntl.h>
#include <unistd.h>
#endif

namespace retrylab {

namespace {

struct WholeFileText
{
    Q_DECLARE_TR_FUNCTIONS(WholeFile)
};

/// A message with %1 for the path; empty if the data may replace the file.
QString overwriteRefusal(const QString &path, const QByteArray &data)
{
    const FileKind kind = kindOfFile(path);
    if (kind == FileKind::Database)
        return WholeFileText::tr("%1 belongs to a lab or another SQLite database and was not overwritten. Choose another name.");
    if (kind == FileKind::Other || kind == kindOfContent(data))
        return {};
    if (kind == FileKind::Page)
        return WholeFileText::tr("%1 is a web page with saved runs and was not overwritten. Choose another name.");
    return kind == FileKind::Design ? WholeFileText::tr("%1 is a design file and was not overwritten. Choose another name.")
                                    : WholeFileText::tr("%1 is a run file and was not overwritten. Choose another name.");
}

/// The file that writing to this path changes, because QSaveFile follows links.
QString resolvedTarget(const QString &path)
{
    const QFileInfo info(path);
    if (info.exists())
        return info.canonicalFilePath();
    return info.isSymbolicLink() ? info.symLinkTarget() : info.absoluteFilePath();
}

Result<> saveTogether(const QList<OutputFile> &outputs, FileAccess access)
{
    std::list<QSaveFile> files;
    for (const auto &[path, data] : outputs) {
        qCDebug(fileLog) << "writing" << data.size() << "bytes to" << path;
        QSaveFile &file = files.emplace_back(path);
        // Unbuffered, because commit() ignores a failure to flush the last bytes.
        if (!file.open(QIODevice::WriteOnly | QIODevice::Unbuffered))
            return writeError(path, file.errorString());
        if (access == FileAccess::Private) // This fails on a file system without permissions, such as FAT.
            file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner);
        if (const QString cause = writeAndSync(file, data); !cause.isEmpty())
            return writeError(path, cause);
    }
    for (QSaveFile &file : files) {
        if (!file.commit())
            return writeError(file.fileName(), file.errorString());
    }
    for (const OutputFile &output : outputs)
        syncFolderOf(resolvedTarget(output.path));
    return Done{};
}

/// Adds the folders that were missing to `newFolders`, outermost first.
Result<> createFoldersFor(const QList<OutputFile> &files, QStringList &newFolders)
{
    for (const OutputFile &file : files) {
        const QFileInfo target(resolvedTarget(file.path));
        newFolders += missingFoldersOf(target.filePath());
        if (auto created = createDurableFolder(target.path()); !created)
            return created;
    }
    return Done{};
}

QList<Error> removeObsoleteFiles(const QStringList &paths)
{
    QList<Error> errors;
    for (const QString &path : paths) {
        if (QFile file(path); QFileInfo(path).isFile() && !file.remove())
            errors << Error{ErrorCode::FileNotWritable, path, file.errorString()};
    }
    return errors;
}

} // namespace

Result<> checkReplaceable(const QString &path, const QByteArray &data)
{
    const QFileInfo info(path);
    if (info.exists() && !info.isFile())
        return Error{ErrorCode::CannotCreate, path, WholeFileText::tr("a folder, device or pipe has that name")};
    if (const QString why = overwriteRefusal(path, data); !why.isEmpty())
        return Error{ErrorCode::BadArgument, why.arg(path), {}};
    if (info.exists() && !info.isWritable())
        return Error{ErrorCode::CannotCreate, path, WholeFileText::tr("the existing file is read-only")};
    return Done{};
}

Result<> writeWhole(const QString &path, const QByteArray &data, FileAccess access)
{
    if (auto allowed = checkReplaceable(path, data); !allowed)
        return allowed;
    return saveTogether({{path, data}}, access);
}

QList<Error> refusalsOf(const FileSet &set)
{
    QList<Error> errors;
    QSet<QString> targets;
    for (const OutputFile &file : set.files) {
        const QString target = resolvedTarget(file.path);
        if (const auto allowed = checkReplaceable(file.path, file.data); !allowed)
            errors << allowed.error();
        else if (targets.contains(target))
            errors << Error{ErrorCode::CannotCreate, file.path, WholeFileText::tr("it is a link to another file of this export")};
        targets << target;
    }
    return errors;
}

QList<Error> writeFiles(const FileSet &set)
{
    if (QList<Error> refusals = refusalsOf(set); !refusals.isEmpty())
        return refusals;
    QStringList newFolders;
    Result<> written = set.createsFolders ? createFoldersFor(set.files, newFolders) : Done{};
    for (qsizetype first = 0; written && first < set.files.size(); first += maxOpenOutputFiles)
        written = saveTogether(set.files.mid(first, maxOpenOutputFiles), FileAccess::Usual);
    if (written)
        return removeObsoleteFiles(set.obsolete);
    while (!newFolders.isEmpty())
        QDir().rmdir(newFolders.takeLast());
    return {written.error()};
}

void syncFolderOf(const QString &path)
{
#ifdef Q_OS_UNIX
    const int folder = open(QFile::encodeName(QFileInfo(path).absolutePath()).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0)
        return;
    fsync(folder); // Some file systems neither support nor need this, so errors are ignored.
    close(folder);
#else
    Q_UNUSED(path)
#endif
}

Result<> createDurableFolder(const QString &path)
{
    const QStringList missing = missingFoldersOf(QDir(path).absolutePath() + QStringLiteral("/file"));
    if (auto created = createFolder(path); !created)
        return created;
    for (const QString &folder : missing)
        syncFolderOf(folder);
    return Done{};
}

} // namespace retrylab
