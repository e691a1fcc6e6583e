#include "window/recoverycopy.h"

#include <QDir>
#include <QFileInfo>
#include <QRandomGenerator>

#include <utility>

namespace retrylab {

std::shared_ptr<QLockFile> lockRecoveryFolder(const QString &path)
{
    auto lock = std::make_shared<QLockFile>(path + QStringLiteral(".lock"));
    // QLockFile never removes a lock that a running process holds. A process ID alone would not show that a lock is stale once
    // a portable drive has moved to another computer.
    lock->setStaleLockTime(1);
    return lock->tryLock(0) || lock->error() != QLockFile::LockFailedError ? lock : nullptr;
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

void RecoveryCopy::start(const QString &root)
{
    const QString time = QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd-HHmmss-zzz");
    m_path = QDir(root).filePath(QStringLiteral("%1-%2").arg(time).arg(QRandomGenerator::system()->generate(), 0, 16));
    noteChange();
}

void RecoveryCopy::noteChange()
{
    if (!m_path.isEmpty() && !m_delay.isActive()) // Restarting it would let continuous typing postpone the copy.
        m_delay.start();
}

void RecoveryCopy::write(const std::function<void(bool)> &done)
{
    if (m_path.isEmpty())
        return done(false);
    m_delay.stop();
    m_task.discard();
    m_task.queueAlways(jobFor(m_collect(), done));
}

void RecoveryCopy::discard()
{
    m_delay.stop();
    m_task.discard();
    if (m_mayExist && !m_path.isEmpty())
        m_task.queueAlways(jobFor({}, [](bool) {}));
    m_path.clear();
}

BackgroundTask::Job RecoveryCopy::jobFor(const UnsavedWork &work, const std::function<void(bool)> &done)
{
    m_mayExist = m_mayExist || !work.isEmpty();
    return [this, work, done, path = m_path](const BackgroundTask::Context &context) {
        context.post([this, done, errors = store(work, path)] {
            if (!errors.isEmpty() && !std::exchange(m_hasFailed, true)) {
                QStringList text{tr("The recovery copy cannot be written, so a crash would lose your unsaved work.")};
                for (const Error &error : errors)
                    text << error.text();
                Q_EMIT failed({ErrorCode::BadArgument, text.join(u' '), {}});
            }
            done(errors.isEmpty());
        });
    };
}

QList<Error> RecoveryCopy::store(const UnsavedWork &work, const QString &path)
{
    if (work.isEmpty()) {
        QDir(path).removeRecursively();
        m_lock.reset();
        return {};
    }
    if (!m_lock || !m_lock->isLocked()) { // Before the folder exists, so that no other window offers it.
        QDir().mkpath(QFileInfo(path).absolutePath());
        m_lock = lockRecoveryFolder(path);
    }
    return writeRecoveryFolder(work, path);
}

} // namespace retrylab
