#include "window/recovery/recoverycopy.h"

#include "support/base/errorhistory.h"
#include "support/files/atomicwrite.h"
#include "support/files/filelock.h"
#include "support/files/ownfolder.h"

#include <QDir>
#include <QFileInfo>
#include <QRandomGenerator>

#include <utility>

namespace retrylab {

std::shared_ptr<QLockFile> lockRecoveryFolder(const QString &path)
{
    auto lock = std::make_shared<QLockFile>(path + QStringLiteral(".lock"));
    // A lock that a running process holds is never stale. A process ID alone would not show that a lock is stale once
    // a portable drive has moved to another computer.
    lock->setStaleLockTime(1);
    return tryLockFile(*lock, 0) || lock->error() != QLockFile::LockFailedError ? lock : nullptr;
}

RecoveryCopy::RecoveryCopy(std::function<UnsavedWork()> collect) : m_collect(std::move(collect))
{
    m_delay.setSingleShot(true);
    m_delay.setInterval(250);
    connect(&m_delay, &QTimer::timeout, this, [this] {
        if (const UnsavedWork work = m_collect(); m_mayExist || !work.isEmpty())
            m_task.restart(jobFor(work, [](bool) {})); // On a slow disk, only the latest state is written.
    });
}

void RecoveryCopy::start(const QStringList &roots)
{
    const QString time = QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd-HHmmss-zzz");
    const QString name = QStringLiteral("%1-%2").arg(time).arg(QRandomGenerator::system()->generate(), 0, 16);
    for (const QString &root : roots)
        m_paths << QDir(root).filePath(name);
    noteChange();
}

void RecoveryCopy::noteChange()
{
    if (!m_paths.isEmpty() && !m_delay.isActive()) // Restarting it would let continuous typing postpone the copy.
        m_delay.start();
}

void RecoveryCopy::write(const std::function<void(bool)> &done)
{
    if (m_paths.isEmpty())
        return done(false);
    m_delay.stop();
    m_task.discard();
    m_task.queueAlways(jobFor(m_collect(), done));
}

void RecoveryCopy::discard()
{
    m_delay.stop();
    m_task.discard();
    if (m_mayExist && !m_paths.isEmpty())
        m_task.queueAlways(jobFor({}, [](bool) {}));
    m_paths.clear();
}

BackgroundTask::Job RecoveryCopy::jobFor(const UnsavedWork &work, const std::function<void(bool)> &done)
{
    m_mayExist = m_mayExist || !work.isEmpty();
    return [this, work, done, paths = m_paths](const BackgroundTask::Context &context) {
        context.post([this, done, errors = store(work, paths)] {
            if (!errors.isEmpty() && !std::exchange(m_hasFailed, true)) {
                QStringList text{tr("The recovery copy cannot be written, so a crash would lose your unsaved work.")};
                for (const Error &error : errors)
                    text << recordError(error);
                Q_EMIT failed({ErrorCode::BadArgument, text.join(u' '), {}});
            }
            done(errors.isEmpty());
        });
    };
}

/// Returns the errors of the preferred folder if none can be written.
QList<Error> RecoveryCopy::store(const UnsavedWork &work, const QStringList &paths)
{
    QList<Error> firstErrors;
    for (const QString &path : paths) {
        const QList<Error> errors = storeIn(work, path);
        if (errors.isEmpty()) {
            for (const QString &other : paths) {
                if (other != path && m_locks.contains(other))
                    storeIn({}, other);
            }
            return {};
        }
        if (firstErrors.isEmpty())
            firstErrors = errors;
    }
    return firstErrors;
}

QList<Error> RecoveryCopy::storeIn(const UnsavedWork &work, const QString &path)
{
    if (work.isEmpty()) {
        removeOwnFolder(path);
        m_locks.remove(path);
        return {};
    }
    if (auto &lock = m_locks[path]; !lock || !lock->isLocked()) { // Before the folder exists, so that no other window offers it.
        static_cast<void>(createDurableFolder(QFileInfo(path).absolutePath())); // The write reports a failure.
        lock = lockRecoveryFolder(path);
    }
    return writeRecoveryFolder(work, path);
}

} // namespace retrylab
