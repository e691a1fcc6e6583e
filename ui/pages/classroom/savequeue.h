#pragma once

#include "session/backgroundtask.h"
#include "support/base/error.h"

#include <QMap>

#include <optional>

namespace retrylab {

/// Writes files in the background as soon as it can. A write that fails is tried again with the next one, and on destruction.
class SaveQueue : public QObject
{
    Q_OBJECT
public:
    using Write = std::function<Result<>()>; ///< It must capture what it uses by value.

    SaveQueue() = default;
    /// Waits for the remaining writes.
    ~SaveQueue() override;
    Q_DISABLE_COPY_MOVE(SaveQueue)

    /// Replaces a waiting write with the same key.
    void add(const QString &key, const Write &write);
    /// Set while a write that has failed remains.
    const std::optional<Error> &error() const { return m_error; }
    bool isIdle() const { return m_waiting.isEmpty() && m_unfinished.isEmpty(); }

Q_SIGNALS:
    void errorChanged();

private:
    void start();
    void finish(const QMap<QString, Write> &failed, const std::optional<Error> &error);

    QMap<QString, Write> m_waiting;
    QMap<QString, Write> m_unfinished; ///< They are running, or have failed.
    bool m_isRunning = false;
    std::optional<Error> m_error;
    BackgroundTask m_task{QStringLiteral("save grades")};
};

} // namespace retrylab
