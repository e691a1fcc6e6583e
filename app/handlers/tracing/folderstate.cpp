#include "handlers/tracing/folderstate.h"

#include "support/files/ownfolder.h"
#include "support/files/writeerror.h"
#include "support/platform/startfailure.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>

#include <numeric>

namespace retrylab {

FolderState FolderState::read(const QString &folder, const FolderState &before)
{
    FolderState now;
    QDirIterator all(folder, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot | QDir::NoSymLinks,
                     QDirIterator::Subdirectories);
    while (all.hasNext()) {
        const QString path = all.next();
        const QString name = path.mid(folder.size() + 1);
        if (all.fileInfo().isDir()) {
            now.m_files.insert(name + u'/', QByteArray(""));
            continue;
        }
        QFile file(path);
        if (name.endsWith(u"-shm"))
            continue;
        const bool isOpen = file.open(QIODevice::ReadOnly | QIODevice::Unbuffered);
        const QByteArray bytes = isOpen ? file.readAll() : QByteArray();
        if (file.error() != QFileDevice::NoError && blamesMachine(file.errorString()))
            now.m_readError = ioError(path, file.errorString());
        if (!isOpen) // Deleted since listing.
            continue;
        const QByteArray known = before.file(name);
        now.m_files.insert(name, !known.isNull() && known == bytes ? known : bytes.isNull() ? QByteArray("") : bytes);
    }
    return now;
}

Result<> FolderState::write(const QString &folder) const
{
    if (m_readError)
        return *m_readError;
    if (!QDir::isAbsolutePath(folder)) // To QDir, an empty path is the user's current directory.
        return Error{ErrorCode::CannotCreate, folder, {}};
    for (const QFileInfo &old :
         QDir(folder).entryInfoList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot)) {
        if (old.isDir() && !old.isSymLink())
            removeOwnFolder(old.filePath());
        else if (QFile file(old.filePath()); !file.remove() && file.exists()) // A journal would be applied to the new database.
            return Error{ErrorCode::FileNotWritable, file.fileName(), file.errorString()};
    }
    for (auto one = m_files.cbegin(); one != m_files.cend(); ++one) { // Sorted, so a folder precedes its contents.
        const QString path = folder + u'/' + one.key();
        if (path.endsWith(u'/')) {
            if (auto created = createFolder(path); !created)
                return created;
            continue;
        }
        QFile file(path);
        if (!file.open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered) || !writeAll(file, *one))
            return writeError(path, file.errorString());
    }
    return Done{};
}

FolderState FolderState::without(const QStringList &names) const
{
    FolderState rest = *this;
    for (const QString &name : names)
        rest.m_files.remove(name);
    return rest;
}

qint64 FolderState::bytes() const
{
    return std::accumulate(m_files.begin(), m_files.end(), qint64(0),
                           [](qint64 sum, const QByteArray &one) { return sum + one.size(); });
}

} // namespace retrylab
