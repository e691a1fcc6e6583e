#pragma once

#include "simulation/worker/protocol.h"

#include <QObject>
#include <QProcess>
#include <QTimer>

#include <memory>

namespace retrylab {

class ForkedProcess;
class WorkerTemplate;

/// The app's end of one worker. Lives in the lab's thread; no call but the destructor waits.
class WorkerProcess : public QObject
{
    Q_OBJECT
public:
    explicit WorkerProcess(const QString &program, QObject *parent = nullptr);
    /// SIGKILL, then waits until the process is reaped: no worker outlives its object.
    ~WorkerProcess() override;

    /// With a template it is forked, where that can be; otherwise, and without a word, the program is started.
    void start(const std::shared_ptr<WorkerTemplate> &parentTemplate = {});
    bool isReady() const { return m_ready; }
    bool hasEnded() const { return m_ended; } ///< Or is of no use and ending.
    qint64 pid() const { return m_hello.pid; } ///< As the worker says itself; 0 before ready().
    const protocol::Hello &hello() const { return m_hello; }

    void send(const protocol::Command &command);
    /// SIGKILL (TerminateProcess on Windows); ended() follows once the system has reaped it.
    void kill();

Q_SIGNALS:
    void ready();
    void message(const retrylab::protocol::Message &message);
    /// signal is what ended it, 0 if it exited by itself.
    void ended(int signal);
    /// It could not begin, or is of another version: no other will do better. Or it spoke nonsense
    /// (ErrorCode::Protocol), and is killed: ended() follows.
    void failed(const retrylab::Error &error);

private:
    void startProgram();
    void couldNotStart();
    void hear(const QByteArray &bytes);
    void refuse(ErrorCode code, const QString &why);

    std::unique_ptr<ForkedProcess> m_forked; ///< Instead of m_process.
    QProcess m_process;
    bool m_wasKilled = false;
    QTimer m_again;   ///< Until it is started once more.
    QString m_limitError; ///< Set if a system limit prevented the last start.
    int m_starts = 0; ///< Of the program.
    QByteArray m_heard; ///< What is no whole line yet.
    protocol::Hello m_hello;
    bool m_ready = false;
    bool m_ended = false;
    int m_said = 0; ///< Messages since the last command.
};

} // namespace retrylab
