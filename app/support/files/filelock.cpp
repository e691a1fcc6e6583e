#include "support/files/filelock.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>
#include <QSysInfo>
#include <QTemporaryFile>

#ifdef Q_OS_UNIX
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <unistd.h>
#endif

namespace retrylab {

#ifdef Q_OS_UNIX

namespace {

/// The ID may have been reused, by another user or by another program. Only /proc shows the latter.
bool isLockOwnerRunning(qint64 processId, const QString &program)
{
    if (kill(pid_t(processId), 0) != 0)
        return false;
    const QString executable = QFile::symLinkTarget(QStringLiteral("/proc/%1/exe").arg(processId));
    if (executable.isEmpty())
        return true;
    return QFileInfo(executable).fileName().startsWith(program); // A replaced executable has the suffix " (deleted)".
}

bool removeIfStale(const QLockFile &lock, int staleMs)
{
    const QFileInfo file(lock.fileName());
    if (!file.isFile())
        return false;
    qint64 processId = 0;
    QString host, program;
    const bool isLocal = lock.getLockInfo(&processId, &host, &program) && host == QSysInfo::machineHostName();
    const bool isStale = isLocal ? !isLockOwnerRunning(processId, program)
                                 : qAbs(file.lastModified().msecsTo(QDateTime::currentDateTime())) >= staleMs;
    return isStale && QFile::remove(lock.fileName());
}

} // namespace

bool tryLockFile(QLockFile &lock, int waitMs)
{
    if (supportsDatabaseLocks(lock.fileName()))
        return lock.tryLock(waitMs);
    // Without file locks, Qt 6.4 never removes a stale lock, and newer versions remove an old one whose owner is running.
    const int staleMs = lock.staleLockTime();
    lock.setStaleLockTime(0);
    removeIfStale(lock, staleMs);
    const bool isLocked = lock.tryLock(waitMs) || (removeIfStale(lock, staleMs) && lock.tryLock(0));
    lock.setStaleLockTime(staleMs);
    return isLocked;
}

bool supportsDatabaseLocks(const QString &path)
{
    QTemporaryFile probe(QFileInfo(path).absolutePath() + QStringLiteral("/.retrylab-XXXXXX"));
    struct flock wholeFile = {};
    wholeFile.l_type = F_WRLCK;
    wholeFile.l_whence = SEEK_SET;
    if (!probe.open() || fcntl(probe.handle(), F_SETLK, &wholeFile) == 0)
        return true;
    return errno != ENOLCK && errno != ENOSYS && errno != EOPNOTSUPP && errno != EINVAL;
}

#else

// Windows cannot delete a file that is open, so QLockFile needs no file locks there.
bool tryLockFile(QLockFile &lock, int waitMs)
{
    return lock.tryLock(waitMs);
}

bool supportsDatabaseLocks(const QString &)
{
    return true;
}

#endif

} // namespace retrylab
