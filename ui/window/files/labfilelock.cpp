#include "window/files/labfilelock.h"

#include "support/files/filelock.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>

#include <utility>

namespace retrylab {

namespace {

constexpr QLatin1StringView kLabLockPrefix("retrylab-open-");

/// Takes over the lock of a process that no longer exists.
std::unique_ptr<QLockFile> tryLabLock(const QString &name)
{
    auto lock = std::make_unique<QLockFile>(QDir::temp().filePath(name));
    // A lock that a running process holds is never stale. Only the age shows that an empty one, left by a crash, is.
    lock->setStaleLockTime(2'000);
    tryLockFile(*lock, 0);
    return lock;
}

} // namespace

void LabFileLock::acquire(const QString &labFile, const std::function<void(bool)> &done)
{
    m_task.restart([this, labFile, done](const BackgroundTask::Context &context) {
        const QFileInfo file(labFile);
        const QString path = file.exists() ? file.canonicalFilePath() : file.absoluteFilePath();
        const QByteArray hash = QCryptographicHash::hash(path.toUtf8(), QCryptographicHash::Sha256).toHex();
        if (std::exchange(m_path, path) != path || !m_lock || !m_lock->isLocked())
            m_lock = tryLabLock(kLabLockPrefix + QString::fromLatin1(hash));
        context.post([done, isShared = m_lock->error() == QLockFile::LockFailedError] { done(isShared); });
        // Taking and releasing a killed window's lock removes its file.
        for (const QString &name :
             QDir::temp().entryList({kLabLockPrefix + QString(hash.size(), u'?')}, QDir::Files | QDir::Writable))
            tryLabLock(name);
    });
}

} // namespace retrylab
