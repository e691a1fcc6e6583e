#include "support/files/sqliteheader.h"

#include "support/platform/nativepath.h"

#include <QFileInfo>

#include <sqlite3.h>

#include <cstddef>
#include <vector>

namespace retrylab {

QByteArray headerOf(const QString &path)
{
    return firstBytesOf(path, int(sqliteHeaderSize));
}

QByteArray firstBytesOf(const QString &path, int count)
{
    sqlite3_vfs *vfs = sqlite3_vfs_find(nullptr);
    const QByteArray absolute = nativePath(QFileInfo(path).absoluteFilePath()).toUtf8();
    auto *name = sqlite3_create_filename(absolute.constData(), "", "", 0, nullptr);
    std::vector<std::max_align_t> storage(std::size_t(vfs->szOsFile) / sizeof(std::max_align_t) + 1);
    auto *file = reinterpret_cast<sqlite3_file *>(storage.data());
    QByteArray header;
    if (name && vfs->xOpen(vfs, name, file, SQLITE_OPEN_MAIN_DB | SQLITE_OPEN_READONLY, nullptr) == SQLITE_OK) {
        header.resize(count);
        const int read = file->pMethods->xRead(file, header.data(), count, 0);
        if (read != SQLITE_OK)
            header = read == SQLITE_IOERR_SHORT_READ ? QByteArray("") : QByteArray();
    }
    if (file->pMethods)
        file->pMethods->xClose(file);
    sqlite3_free_filename(name);
    return header;
}

} // namespace retrylab
