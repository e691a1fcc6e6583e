#include "support/platform/fileoperations.h"

#include "support/platform/nativepath.h"

#include <QFile>

#include <cerrno>
#include <string>

#ifdef Q_OS_WIN
#include <windows.h>
#else
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace retrylab {

// Without an argument, qt_error_string() describes errno, or GetLastError() on Windows.
#ifdef Q_OS_WIN

QString createDirectory(const QString &path, FolderAccess)
{
    const std::wstring name = nativePath(path).toStdWString();
    return CreateDirectoryW(name.c_str(), nullptr) ? QString() : qt_error_string();
}

void makePrivate(const QString &) {}

#else

QString createDirectory(const QString &path, FolderAccess access)
{
    const QByteArray name = QFile::encodeName(path);
    const mode_t mode = access == FolderAccess::Private ? S_IRWXU : 0777;
    return mkdir(name.constData(), mode) == 0 ? QString() : qt_error_string();
}

void makePrivate(const QString &folder)
{
    const QByteArray name = QFile::encodeName(folder);
    struct stat status = {};
    if (stat(name.constData(), &status) == 0 && (status.st_mode & (S_IRWXG | S_IRWXO)) != 0)
        chmod(name.constData(), status.st_mode & S_IRWXU); // Some file systems have no permissions.
}

#endif

QString writeAndSync(QFileDevice &file, QByteArrayView data)
{
    while (!data.isEmpty()) { // A short write sets no error. The next write fails and reports the cause.
        const qint64 written = file.write(data.data(), data.size());
        if (written <= 0)
            return file.errorString();
        data = data.sliced(written);
    }
#ifdef Q_OS_UNIX
    if (fsync(file.handle()) != 0 && (errno == ENOSPC || errno == EDQUOT || errno == EIO)) // Not every file system can sync.
        return qt_error_string(errno);
#endif
    return {};
}

} // namespace retrylab
