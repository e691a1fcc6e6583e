#pragma once

#include "support/base/error.h"

#include <QProcess>

#include <array>

namespace retrylab {

/// A process that works for the app. On Linux and Windows, it and its descendants are killed when the app ends, even by SIGKILL.
/// On Unix, they also end with this object, except for those that have left the process group.
///
/// Launch it only once, never with start(), and from a thread that outlives it (PR_SET_PDEATHSIG).
class BoundProcess : public QProcess
{
public:
    /// On Unix, the child calls `beforeExec` just before execve().
    explicit BoundProcess(void (*beforeExec)() = nullptr);
    ~BoundProcess() override;
    Q_DISABLE_COPY_MOVE(BoundProcess)

    /// Blocks until the program runs. Fails with ErrorCode::CannotStart.
    Result<> launch(const QString &program, const QStringList &arguments);
    /// If it succeeds, the start can still fail, which errorOccurred() reports.
    Result<> launchAsync(const QString &program, const QStringList &arguments);
    /// The error after QProcess::FailedToStart.
    Error startError() const;
    /// Kills the process and what it has left running, and waits for the process.
    void killAndWait();

private:
    [[maybe_unused]] void (*m_beforeExec)();
    /// On Linux, a pipe whose closing kills the process group, as closing a job object does on Windows.
    [[maybe_unused]] std::array<int, 2> m_lifeline{-1, -1};
};

/// For a process with a child modifier, which must then only make system calls. Newer versions of Qt would call fork() for it,
/// and that child waits for the app before it runs the modifier, for ever if the app is killed just then.
void avoidFork(QProcess &process);

/// Starts a program of the user's, which survives the app and Ctrl+C in its terminal. Blocks until it runs.
bool startIndependentProcess(const QString &program, const QStringList &arguments);

} // namespace retrylab
