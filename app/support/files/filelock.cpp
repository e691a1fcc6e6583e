#include "support/files/filelock.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>
#include <QSysInfo>
#include <QTemporaryFile>
#include <QThread>

#ifdef Q_OS_UNIX
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <sys/file.h>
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

bool hasNativeLock(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) && flock(file.handle(), LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
}

bool isOldLock(const QLockFile &lock)
{
    const QFileInfo file(lock.fileName());
    return file.exists() && qAbs(file.lastModified().msecsTo(QDateTime::currentDateTime())) >= lock.staleLockTime();
}

/// Without file locks, newer versions of Qt would take over an old lock even if its owner is running.
bool tryLockOnce(QLockFile &lock)
{
    const int staleMs = lock.staleLockTime();
    if (isOldLock(lock) && !supportsDatabaseLocks(lock.fileName()))
        lock.setStaleLockTime(0); // The age no longer counts.
    const bool isLocked = lock.tryLock(0);
    lock.setStaleLockTime(staleMs);
    return isLocked;
}

bool isStaleLock(const QLockFile &lock)
{
    const QFileInfo file(lock.fileName());
    qint64 processId = 0;
    QString host, program;
    const bool isLocal = lock.getLockInfo(&processId, &host, &program) && host == QSysInfo::machineHostName();
    const bool isAbandoned = isLocal ? !isLockOwnerRunning(processId, program) : isOldLock(lock);
    return isAbandoned && file.isFile() && !hasNativeLock(lock.fileName());
}

bool removeIfStale(const QLockFile &lock)
{
    if (!isStaleLock(lock))
        return false;
    // Without this guard, which Qt uses too, a second process could remove the lock that the first has just created.
    QLockFile guard(lock.fileName() + QStringLiteral(".rmlock"));
    guard.setStaleLockTime(lock.staleLockTime());
    return tryLockFile(guard, 0) && isStaleLock(lock) && QFile::remove(lock.fileName());
}

} // namespace

bool tryLockFile(QLockFile &lock, int waitMs)
{
    constexpr int kPollMs = 50;
    const QDeadlineTimer deadline(waitMs, Qt::PreciseTimer);
    for (;;) {
        const bool isLastAttempt = deadline.hasExpired();
        if (tryLockOnce(lock))
            return true;
        if (lock.error() != QLockFile::LockFailedError)
            return false;
        if (removeIfStale(lock))
            continue;
        if (isLastAttempt)
            return false;
        QThread::msleep(kPollMs);
    }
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
