#include "storage/labfile/diskstate.h"

#include "storage/labfile/diskfiles.h"
#include "support/files/sqliteheader.h"
#include "support/files/writeerror.h"

#include <QDir>
#include <QFile>

#include <algorithm>

namespace retrylab {

namespace {

const std::array<QString, kFileRoles> &suffixes()
{
    static const std::array<QString, kFileRoles> all{QString(), QStringLiteral("-journal"), QStringLiteral("-wal")};
    return all;
}

} // namespace

Result<QString> writeState(const DiskState &state, const QString &folder, const QString &name)
{
    if (const auto created = createFolder(folder); !created)
        return created.error();
    const QString path = QDir(folder).filePath(name);
    // Removed, not overwritten, so that a process that still has the old file open does not see it change.
    if (QFile old(path); old.exists() && !old.remove())
        return Error{ErrorCode::FileNotWritable, path, old.errorString()};
    if (const auto removed = removeOrphanedSideFiles(path); !removed)
        return removed.error();
    QStringList written;
    for (size_t role = 0; role < suffixes().size(); ++role) {
        QFile file(path + suffixes()[role]);
        if (!state.files[role])
            continue;
        const bool opened = file.open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered);
        if (opened)
            written << file.fileName();
        if (opened && writeAll(file, *state.files[role]))
            continue;
        const Error why = writeError(file.fileName(), file.errorString());
        file.close();
        for (const QString &part : written) // A part of a state would be another state.
            QFile::remove(part);
        return why;
    }
    return path;
}

QString freeName(const QString &folder, const QString &base)
{
    for (int n = 1;; ++n) {
        const QString name = (n == 1 ? base : QStringLiteral("%1-%2").arg(base).arg(n)) + QStringLiteral(".sqlite");
        if (DiskFiles::of(QDir(folder).filePath(name)) == DiskFiles())
            return name;
    }
}

Result<DiskState> readState(const QString &path)
{
    DiskState state;
    for (size_t role = 0; role < suffixes().size(); ++role) {
        QFile file(path + suffixes()[role]);
        if (!file.exists())
            continue;
        QByteArray bytes;
        if (FileRole(role) == FileRole::Database)
            bytes = firstBytesOf(path, int(file.size()));
        else if (file.open(QIODevice::ReadOnly))
            bytes = file.readAll();
        else if (!file.exists()) // Another process has just deleted it.
            continue;
        if (file.error() != QFileDevice::NoError || (bytes.isNull() && file.size() > 0 && !file.isOpen()))
            return ioError(file.fileName());
        state.files[role] = bytes;
    }
    return state;
}

} // namespace retrylab
