#pragma once

#include "support/base/error.h"

#include <QProcess>

#include <array>
#include <functional>
#include <memory>

namespace retrylab {

/// A process that works for the app. On Linux and Windows, it and its descendants are killed when the app ends, even by SIGKILL.
/// They also end with this object, except on Unix for those that have left the process group.
///
/// Launch it only once, never with start(), and from a thread that outlives it (PR_SET_PDEATHSIG).
class BoundProcess : public QProcess
{
public:
    BoundProcess() = default;
    ~BoundProcess() override;
    Q_DISABLE_COPY_MOVE(BoundProcess)

    /// The number of processes that may run at once. Only Windows enforces it.
    void setProcessLimit(int limit) { m_processLimit = limit; }
    /// Blocks until the program runs. Fails with ErrorCode::CannotStart. On Unix, the child calls `beforeExec` just before
    /// execve().
    Result<> launch(const QString &program, const QStringList &arguments, const std::function<void()> &beforeExec = {});
    /// If it succeeds, the start can still fail, which errorOccurred() reports.
    Result<> launchAsync(const QString &program, const QStringList &arguments, const std::function<void()> &beforeExec = {});
    /// The error after QProcess::FailedToStart.
    Error startError() const;
    /// Kills the process and what it has left running, and waits for the process.
    void killAndWait();

private:
    int m_processLimit = 0;
    std::shared_ptr<void> m_job; ///< The handle of a job object on Windows.
    /// On Linux, a pipe whose closing kills the process group, as closing a job object does on Windows.
    [[maybe_unused]] std::array<int, 2> m_lifeline{-1, -1};
};

/// For a process with a child modifier, which must then only make system calls. Newer versions of Qt would call fork() for it,
/// and that child waits for the app before it runs the modifier, for ever if the app is killed just then.
void avoidFork(QProcess &process);

/// Starts a program of the user's, which survives the app and Ctrl+C in its terminal. Blocks until it runs.
bool startIndependentProcess(const QString &program, const QStringList &arguments);

} // namespace retrylab
