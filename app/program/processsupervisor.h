#pragma once

#include "base/error.h"

#include <QByteArray>
#include <QList>

#include <cerrno>
#include <memory>
#include <optional>
#include <vector>
#include <sys/types.h>

namespace retrylab {

/// Starts a program under the filter of syscallfilter.h, and ends it with everything that it has started: a process between
/// it and this one, to which its orphans come. It ends them too when this process dies, or the thread that started it.
class ProcessSupervisor
{
public:
    /// words: the program's path and its arguments; settings: "NAME=VALUE", besides the environment of this process; withLocks:
    /// as of syscallFilter().
    static Result<std::unique_ptr<ProcessSupervisor>> start(const QList<QByteArray> &words, const QList<QByteArray> &settings,
                                                            bool withLocks);
    /// Ends what is left of it.
    ~ProcessSupervisor();
    ProcessSupervisor(const ProcessSupervisor &) = delete;
    ProcessSupervisor &operator=(const ProcessSupervisor &) = delete;

    int calls() const { return m_calls; }        ///< Tells of held calls: seccomp_unotify(2).
    int said() const { return m_terminal; }      ///< What it prints: it believes in a terminal, so that it keeps no line back.
    int errorOutput() const { return m_errors; } ///< Its standard error.
    int news() const { return m_channel; }       ///< Readable when the program itself has ended.
    /// Waits for news. Nothing if the program could not even be started: errno is in notStarted, and its end follows.
    std::optional<int> takeStatus(int &notStarted); ///< As of waitpid(2).
    /// All processes that stem from the program, and are still there.
    std::vector<pid_t> processes() const;
    void endAll();

private:
    ProcessSupervisor() = default;
    pid_t m_pid = 0;
    int m_calls = -1;
    int m_terminal = -1;
    int m_slave = -1; ///< Open here too, so that the terminal is there until the end.
    int m_errors = -1;
    int m_errorsIn = -1; ///< Open here for the same reason.
    int m_channel = -1;
};

/// Calls again when a signal came between.
template<typename Call>
auto retryOnEintr(const Call &call)
{
    auto result = call();
    while (result < 0 && errno == EINTR)
        result = call();
    return result;
}

} // namespace retrylab
