#include "support/platform/nativepath.h"

#include <QFile>

#ifdef Q_OS_WIN
#include <QDir>
#include <QElapsedTimer>
#include <windows.h>
#endif

namespace retrylab {

#ifdef Q_OS_WIN

QString nativePath(const QString &path)
{
    const QString native = QDir::toNativeSeparators(QDir::cleanPath(QDir(path).absolutePath()));
    constexpr int maxPlainLength = 259 - 8; // SQLite adds "-journal".
    if (native.size() <= maxPlainLength || native.startsWith(QStringLiteral(R"(\\?\)")))
        return native;
    return native.startsWith(QStringLiteral(R"(\\)")) ? QStringLiteral(R"(\\?\UNC)") + native.mid(1)
                                                      : QStringLiteral(R"(\\?\)") + native;
}

void removeFile(const QString &path)
{
    constexpr int timeoutMs = 5000; // A process that holds the file longer is not about to close it.
    QElapsedTimer waiting;
    waiting.start();
    while (!QFile::remove(path) && QFile::exists(path) && waiting.elapsed() < timeoutMs)
        Sleep(1);
}

#else

QString nativePath(const QString &path)
{
    return path;
}

void removeFile(const QString &path)
{
    QFile::remove(path);
}

#endif

} // namespace retrylab
