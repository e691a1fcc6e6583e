#pragma once

#include "handlers/tracing/tracedcommand.h"

#include <QStringList>

#include <cerrno>
#include <memory>
#include <optional>
#include <vector>
#include <sys/types.h>

namespace retrylab {

/// Starts a program under syscallFilter() and kills its whole process tree. An intermediate process is the subreaper
/// (PR_SET_CHILD_SUBREAPER) for orphans. It also kills the tree if this process or the starting thread dies (PR_SET_PDEATHSIG).
class ProcessSupervisor
{
public:
    /// Uses the command's arguments, sandbox, environment and clock.
    static Result<std::unique_ptr<ProcessSupervisor>> start(const TracedCommand &command);
    /// Kills any remaining processes.
    ~ProcessSupervisor();
    ProcessSupervisor(const ProcessSupervisor &) = delete;
    ProcessSupervisor &operator=(const ProcessSupervisor &) = delete;

    int listenerFd() const { return m_listener; } ///< Reports intercepted calls; see seccomp_unotify(2).
    int outputFd() const { return m_terminal; }   ///< Standard output: a pseudoterminal, so that it is line-buffered.
    int errorFd() const { return m_errors; }      ///< Standard error.
    int statusFd() const { return m_channel; }    ///< Readable once the main process has exited.
    /// Blocks for the next message. If the program could not start, returns nothing and sets `startErrno`; its exit follows.
    std::optional<int> readStatus(int &startErrno); ///< A waitpid(2) status.
    /// The program and all its descendants that still exist.
    QList<qint64> processes() const;
    void killAll();

private:
    ProcessSupervisor() = default;
    pid_t m_pid = 0;
    int m_listener = -1;
    int m_terminal = -1;
    int m_slave = -1; ///< Kept open so that the pseudoterminal does not hang up early.
    int m_errors = -1;
    int m_errorsWriteEnd = -1; ///< Kept open for the same reason.
    int m_channel = -1;
};

/// Repeats a system call that a signal interrupted.
template<typename Call>
auto retryOnEintr(const Call &call)
{
    auto result = call();
    while (result < 0 && errno == EINTR)
        result = call();
    return result;
}

} // namespace retrylab
