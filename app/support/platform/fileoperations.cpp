#include "support/platform/fileoperations.h"

#include "support/platform/nativepath.h"

#include <cerrno>
#include <cstdio>
#include <string>

#ifdef Q_OS_WIN
#include <windows.h>
#else
#include <fcntl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace retrylab {

// Without an argument, qt_error_string() describes errno, or GetLastError() on Windows.
#ifdef Q_OS_WIN

QString renameFile(const QString &from, const QString &to)
{
    const std::wstring source = nativePath(from).toStdWString(), target = nativePath(to).toStdWString();
    return MoveFileExW(source.c_str(), target.c_str(), MOVEFILE_REPLACE_EXISTING) ? QString() : qt_error_string();
}

QString createDirectory(const QString &path, FolderAccess)
{
    const std::wstring name = nativePath(path).toStdWString();
    return CreateDirectoryW(name.c_str(), nullptr) ? QString() : qt_error_string();
}

void makePrivate(const QString &) {}

#else

QString renameFile(const QString &from, const QString &to)
{
    const QByteArray source = QFile::encodeName(from), target = QFile::encodeName(to);
    return std::rename(source.constData(), target.constData()) == 0 ? QString() : qt_error_string();
}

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

#ifdef O_TMPFILE

std::unique_ptr<QFile> openUnnamedFile(const QString &folder)
{
    if (access("/proc/self/fd", F_OK) != 0) // nameFile() needs it.
        return nullptr;
    const int descriptor = open(QFile::encodeName(folder).constData(), O_TMPFILE | O_WRONLY | O_CLOEXEC, 0666);
    if (descriptor < 0)
        return nullptr;
    auto file = std::make_unique<QFile>();
    rlimit limit{};
    const bool hasRoom = getrlimit(RLIMIT_NOFILE, &limit) == 0 && rlim_t(descriptor) < limit.rlim_cur / 2;
    if (hasRoom && file->open(descriptor, QIODevice::WriteOnly | QIODevice::Unbuffered, QFile::AutoCloseHandle))
        return file;
    close(descriptor);
    return nullptr;
}

QString nameFile(const QFile &unnamed, const QString &path)
{
    const QByteArray from = "/proc/self/fd/" + QByteArray::number(unnamed.handle()), to = QFile::encodeName(path);
    return linkat(AT_FDCWD, from.constData(), AT_FDCWD, to.constData(), AT_SYMLINK_FOLLOW) == 0 ? QString()
                                                                                                : qt_error_string(errno);
}

#else

std::unique_ptr<QFile> openUnnamedFile(const QString &)
{
    return nullptr;
}

QString nameFile(const QFile &, const QString &)
{
    return QStringLiteral("not supported");
}

#endif

} // namespace retrylab
