#include "handlers/tracing/folderstate.h"

#include "support/files/writeerror.h"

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
        if (name.endsWith(u"-shm") || !file.open(QIODevice::ReadOnly | QIODevice::Unbuffered)) // Deleted since listing.
            continue;
        QByteArray bytes = file.readAll();
        const QByteArray known = before.file(name);
        now.m_files.insert(name, !known.isNull() && known == bytes ? known : bytes.isNull() ? QByteArray("") : bytes);
    }
    return now;
}

Result<> FolderState::write(const QString &folder) const
{
    for (const QFileInfo &old :
         QDir(folder).entryInfoList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot)) {
        if (old.isDir() && !old.isSymLink())
            QDir(old.filePath()).removeRecursively();
        else
            QFile::remove(old.filePath());
    }
    for (auto one = m_files.cbegin(); one != m_files.cend(); ++one) { // Sorted, so a folder precedes its contents.
        const QString path = folder + u'/' + one.key();
        if (path.endsWith(u'/')) {
            QDir().mkpath(path);
            continue;
        }
        QFile file(path);
        if (!file.open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered) || !writeAll(file, *one)) {
            const bool isFull = file.error() == QFileDevice::ResourceError;
            return Error{isFull ? ErrorCode::DiskFull : ErrorCode::CannotCreate, path, file.errorString()};
        }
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
