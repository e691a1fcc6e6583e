#include "storage/labfile/diskfiles.h"

#include <QFile>
#include <QFileInfo>

namespace retrylab {

QString DiskFiles::suffix(int index)
{
    switch (index) {
    case 1: return QStringLiteral("-journal");
    case 2: return QStringLiteral("-wal");
    case 3: return QStringLiteral("-shm");
    default: return {};
    }
}

DiskFiles DiskFiles::of(const QString &path)
{
    DiskFiles files;
    for (int i = 0; i < count; ++i) {
        const QFileInfo info(path + suffix(i));
        if (info.exists())
            files.bytes[std::size_t(i)] = info.size();
    }
    return files;
}

Result<> removeOrphanedSideFiles(const QString &path)
{
    for (int i = 1; i < DiskFiles::count; ++i) {
        // The database is checked last, in case another process is creating it.
        QFile side(path + DiskFiles::suffix(i));
        if (side.exists() && !QFileInfo::exists(path) && !side.remove() && side.exists())
            return Error{ErrorCode::FileNotWritable, side.fileName(), side.errorString()};
    }
    return Done{};
}

} // namespace retrylab
