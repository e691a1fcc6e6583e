#pragma once

#include "simulation/worker/workertemplate.h"

#include <QByteArray>
#include <QObject>
#include <QSocketNotifier>

#include <memory>

namespace retrylab {

/// A worker that a template has forked: what QProcess is to one that was started.
class ForkedProcess : public QObject
{
    Q_OBJECT
public:
    /// Null if there is none to be had.
    static std::unique_ptr<ForkedProcess> from(const std::shared_ptr<WorkerTemplate> &parentTemplate);
    /// SIGKILL, and waits until the process is reaped.
    ~ForkedProcess() override;

    void write(const QByteArray &bytes);
    void kill();

Q_SIGNALS:
    void heard(const QByteArray &bytes);
    /// And reaped. signal is what ended it, 0 if it exited by itself.
    void ended(int signal);
    /// The template could not, or is none: the worker must be started.
    void forkFailed();

private:
    ForkedProcess(WorkerChannel channel, const std::shared_ptr<WorkerTemplate> &parentTemplate);
    QByteArray read();
    void listen();
    void send();
    int reap();

    std::weak_ptr<WorkerTemplate> m_template;
    WorkerChannel m_channel;
    QSocketNotifier m_readable;
    QSocketNotifier m_writable;
    QByteArray m_unsent;
    qint64 m_pid = 0;      ///< 0: not born yet, or reaped. Until it is reaped no other process can have its number.
    bool m_isOver = false; ///< The channel has ended.
    bool m_killPending = false;
};

} // namespace retrylab
