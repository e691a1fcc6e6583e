#pragma once

#include "session/backgroundtask.h"
#include "window/recovery/unsavedwork.h"

#include <QHash>
#include <QLockFile>
#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>

namespace retrylab {

/// Locks a recovery folder against other windows. Null if a running window holds the lock.
std::shared_ptr<QLockFile> lockRecoveryFolder(const QString &path);

/// Keeps a window's unsaved work in a recovery folder of its own, which exists only while there is such work.
class RecoveryCopy : public QObject
{
    Q_OBJECT
public:
    explicit RecoveryCopy(std::function<UnsavedWork()> collect);

    /// Nothing is written until this is called. `roots` contain the recovery folders of all windows; the first writable one is
    /// used.
    void start(const QStringList &roots);
    /// Updates the copy shortly.
    void noteChange();
    /// Updates the copy now, and reports whether it holds all unsaved work.
    void write(const std::function<void(bool isComplete)> &done);
    /// Removes the copy and writes no more.
    void discard();

Q_SIGNALS:
    /// Emitted only for the first failure.
    void failed(const retrylab::Error &error);

private:
    BackgroundTask::Job jobFor(const UnsavedWork &work, const std::function<void(bool)> &done);
    QList<Error> store(const UnsavedWork &work, const QStringList &paths);
    QList<Error> storeIn(const UnsavedWork &work, const QString &path);

    std::function<UnsavedWork()> m_collect;
    QStringList m_paths;
    QTimer m_delay;
    bool m_hasFailed = false;
    bool m_mayExist = false;
    QHash<QString, std::shared_ptr<QLockFile>> m_locks; ///< By path. Belongs to the background thread.
    BackgroundTask m_task{QStringLiteral("recovery")};
};

} // namespace retrylab
