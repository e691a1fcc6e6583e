#include "support/files/ownfolder.h"

#include "support/base/logging.h"
#include "support/files/writeerror.h"
#include "support/platform/datafolder.h"
#include "support/platform/fileoperations.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

#ifdef Q_OS_UNIX
#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace retrylab {

namespace {

QString markerPathIn(const QString &folder)
{
    return folder + u'/' + ownFolderMarker;
}

bool isFolderItself(const QFileInfo &entry)
{
    return entry.isDir() && !entry.isSymLink() && !entry.isJunction();
}

/// Another user can create a file of that name in a shared folder such as /tmp, so the owners must match.
bool hasMarker(const QString &folder)
{
    const QFileInfo marker(markerPathIn(folder));
    return marker.isFile() && !marker.isSymLink() && marker.ownerId() == QFileInfo(folder).ownerId();
}

bool isOwnFolder(const QString &canonicalPath)
{
    for (QString folder = canonicalPath; folder.contains(u'/'); folder.truncate(folder.lastIndexOf(u'/'))) {
        if (hasMarker(folder))
            return true;
    }
    return std::ranges::any_of(appFolders(), [&canonicalPath](const QString &folder) {
        const QString root = QFileInfo(folder).canonicalFilePath();
        return !root.isEmpty() && canonicalPath.startsWith(root + u'/');
    });
}

#ifdef Q_OS_UNIX

QList<QByteArray> entryNamesOf(DIR *folder)
{
    QList<QByteArray> names;
    while (const dirent *entry = readdir(folder)) {
        if (const QByteArray name(entry->d_name); name != "." && name != "..")
            names << name;
    }
    return names;
}

/// Uses descriptors instead of paths, so a program that is still running cannot redirect it with a link.
bool removeEntry(int parent, const char *name, int depth)
{
    constexpr int maxDepth = 200; // Each level holds a descriptor.
    constexpr int flags = O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
    if (unlinkat(parent, name, 0) == 0)
        return true;
    if (depth > maxDepth)
        return false;
    int descriptor = openat(parent, name, flags);
    if (descriptor < 0 && fchmodat(parent, name, S_IRWXU, AT_SYMLINK_NOFOLLOW) == 0)
        descriptor = openat(parent, name, flags);
    if (descriptor < 0)
        return false;
    DIR *folder = fdopendir(descriptor);
    if (!folder) {
        close(descriptor);
        return false;
    }
    fchmod(descriptor, S_IRWXU);
    QList<QByteArray> names = entryNamesOf(folder);
    const bool isMarked = names.removeOne(QByteArray(ownFolderMarker.data()));
    bool isEmpty = true;
    for (const QByteArray &entry : std::as_const(names))
        isEmpty = removeEntry(descriptor, entry.constData(), depth + 1) && isEmpty;
    if (isEmpty && isMarked)
        removeEntry(descriptor, ownFolderMarker.data(), depth + 1);
    closedir(folder);
    return unlinkat(parent, name, AT_REMOVEDIR) == 0;
}

bool removeTree(const QString &path)
{
    return removeEntry(AT_FDCWD, QFile::encodeName(path).constData(), 0);
}

#else

/// QDir::removeRecursively() would empty the target of a junction.
bool removeTree(const QString &path)
{
    if (!isFolderItself(QFileInfo(path))) // Windows removes a link to a folder as a folder, and refuses a read-only file.
        return QFile::remove(path) || QDir().rmdir(path) ||
               (QFile::setPermissions(path, QFile::WriteUser) && QFile::remove(path));
    QStringList names = QDir(path).entryList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot);
    const bool isMarked = names.removeOne(ownFolderMarker);
    bool isEmpty = true;
    for (const QString &name : std::as_const(names))
        isEmpty = removeTree(path + u'/' + name) && isEmpty;
    if (isEmpty && isMarked)
        removeTree(markerPathIn(path));
    return QDir().rmdir(path);
}

#endif

} // namespace

Result<> createOwnFolder(const QString &path)
{
    if (const QString cause = createDirectory(path, FolderAccess::Private); !cause.isEmpty())
        return writeError(path, cause);
    auto marked = markOwnFolder(path);
    if (!marked)
        QDir().rmdir(path);
    return marked;
}

Result<> markOwnFolder(const QString &path)
{
    if (!isFolderItself(QFileInfo(path)))
        return Error{ErrorCode::FileMissing, path, {}};
    QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    QFile marker(markerPathIn(path));
    if (hasMarker(path) || marker.open(QIODevice::WriteOnly | QIODevice::NewOnly))
        return Done{};
    return writeError(path, marker.errorString());
}

void releaseOwnFolder(const QString &path)
{
    QFile::remove(markerPathIn(path));
}

bool removeOwnFolder(const QString &path)
{
    const QFileInfo folder(QDir::cleanPath(path)); // With a final slash, a link would count as its target.
    if (!isFolderItself(folder))
        return false;
    const QString canonicalPath = folder.canonicalFilePath();
    if (isOwnFolder(canonicalPath))
        return removeTree(canonicalPath);
    qCDebug(fileLog) << "not deleting a folder without the marker:" << path;
    return false;
}

} // namespace retrylab
