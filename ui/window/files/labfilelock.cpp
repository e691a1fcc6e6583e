#include "window/files/labfilelock.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>

namespace retrylab {

namespace {

constexpr QLatin1StringView kLabLockPrefix("retrylab-open-");

/// Takes over the lock of a process that no longer exists.
std::unique_ptr<QLockFile> tryLabLock(const QString &name)
{
    auto lock = std::make_unique<QLockFile>(QDir::temp().filePath(name));
    lock->setStaleLockTime(0); // A window may be open for days.
    lock->tryLock(0);
    return lock;
}

} // namespace

void LabFileLock::acquire(const QString &labFile, const std::function<void()> &whenShared)
{
    m_task.restart([this, labFile, whenShared](const BackgroundTask::Context &context) {
        const QByteArray
            hash = QCryptographicHash::hash(QFileInfo(labFile).canonicalFilePath().toUtf8(), QCryptographicHash::Sha256).toHex();
        m_lock.reset();
        m_lock = tryLabLock(kLabLockPrefix + QString::fromLatin1(hash));
        if (m_lock->error() == QLockFile::LockFailedError)
            context.post(whenShared);
        // Taking and releasing a killed window's lock removes its file.
        for (const QString &name :
             QDir::temp().entryList({kLabLockPrefix + QString(hash.size(), u'?')}, QDir::Files | QDir::Writable))
            tryLabLock(name);
    });
}

} // namespace retrylab
