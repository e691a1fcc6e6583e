#pragma once

#include "handlers/tracing/stephooks.h"

#include <QSet>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>

namespace retrylab {

/// One run of a Python program, in a thread of its own, that goes on only when it is told to. Use it from one thread at a time.
class SteppedProcess
{
public:
    enum class State {
        Running,
        Paused,   ///< Before the statement at RunProgress::line.
        Sleeping, ///< Until wake().
        Ended,
    };
    struct Status
    {
        State state = State::Running;
        RunProgress progress = {};
        std::optional<LockKind> awaitedLock = {}; ///< Sleeping: not set for the program's own sleep.
        bool wasKilledBeforeLine = false;         ///< As opposed to during it.
        ProgramEnd end = {};
        std::optional<Error> error = {}; ///< Why it could not be run to its end.
    };

    /// The command's `onSyscall` gets only the calls to a service.
    SteppedProcess(TracedCommand command, bool startsStepping, int killLine);
    /// Kills the process.
    ~SteppedProcess();
    Q_DISABLE_COPY_MOVE(SteppedProcess)

    /// Returns early once the process is no longer running.
    Status wait(std::chrono::milliseconds timeout);
    /// Ignored unless it is paused.
    void resume(StepAction action);
    /// Ends a sleep. One that `counts` brings the process closer to ProgramEnd::Reason::SleptTooLong.
    void wake(bool counts);
    /// Returns when the process is gone.
    void kill();

private:
    void run(TracedCommand command, int killLine, const std::stop_token &stop);
    StepAction onStatement(bool isKillPoint, const std::stop_token &stop);
    SyscallAction onSyscall(const InterceptedSyscall &call, const std::stop_token &stop);
    bool suspend(State state, std::unique_lock<std::mutex> &lock, const std::stop_token &stop);

    std::mutex m_mutex;
    std::condition_variable_any m_changed;
    Status m_status;
    StepAction m_action;
    LockKind m_lastLock = LockKind::Other;
    QSet<int> m_sleptLines;
    bool m_sleepCounts = true;
    std::jthread m_thread;
};

} // namespace retrylab
