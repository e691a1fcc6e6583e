#pragma once

#include "session/backgroundtask.h"
#include "support/base/error.h"

#include <QMap>
#include <QTimer>

#include <optional>

namespace retrylab {

/// Writes files in the background as soon as it can. A write that fails is retried with the next one, every few seconds, and on
/// destruction.
class SaveQueue : public QObject
{
    Q_OBJECT
public:
    using Write = std::function<Result<>()>; ///< It must capture what it uses by value.

    SaveQueue();
    /// Waits for the remaining writes.
    ~SaveQueue() override;
    Q_DISABLE_COPY_MOVE(SaveQueue)

    /// Replaces a waiting write with the same key.
    void add(const QString &key, const Write &write);
    /// Retries the failed writes now.
    void retry();
    /// Runs a job in the same thread as the writes, so that its result arrives in order with written().
    void read(BackgroundTask::Job job) { m_task.queue(std::move(job)); }
    /// Set while a write that has failed remains.
    const std::optional<Error> &error() const { return m_error; }
    bool isIdle() const { return m_waiting.isEmpty() && m_unfinished.isEmpty(); }

Q_SIGNALS:
    /// The last write with this key has succeeded.
    void written(const QString &key);
    void errorChanged();
    /// Every write has been tried.
    void finished();

private:
    void start();
    void finish(const QMap<QString, Write> &failed, const std::optional<Error> &error);

    QMap<QString, Write> m_waiting;
    QMap<QString, Write> m_unfinished; ///< They are running, or have failed.
    bool m_isRunning = false;
    std::optional<Error> m_error;
    QTimer m_retryTimer;
    BackgroundTask m_task{QStringLiteral("save grades")};
};

} // namespace retrylab
