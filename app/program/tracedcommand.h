#pragma once

#include "base/error.h"

#include <QByteArray>
#include <QList>
#include <QStringList>

#include <functional>
#include <optional>
#include <stop_token>

namespace retrylab {

/// A system call that the program is blocked in, before it takes effect. File names are relative to the watched folder.
struct InterceptedSyscall
{
    enum class Kind {
        Output, ///< A write to standard output, or a call on any other descriptor outside the folder.
        Write,  ///< To a file in the folder.
        Resize,
        Sync,       ///< fsync of a file, or of the folder itself if `file` is empty.
        SyncAll,    ///< sync or syncfs.
        Lock,       ///< Acquires, releases or queries a file lock. Only with `withLocks`.
        Sleep,      ///< By a main thread, or after a Lock or PathChange. Only with `withLocks`.
        PathChange, ///< Creates, truncates, renames or removes a file by path. `file` is not set.
    };
    Kind kind = Kind::Output;
    QString file = {};
    qint64 offset = -1;                      ///< Write: the offset, if known.
    qint64 bytes = 0;                        ///< Write: the size, if known.
    qsizetype outputSize = 0;                ///< Bytes of standard output so far.
    bool acquiresLock = false;               ///< Lock: not a release or query.
    bool mayBlock = false;                   ///< Lock: the kernel makes it wait if the lock is taken.
    std::optional<bool> holdsWriteLock = {}; ///< Lock: set if it takes or releases SQLite's write lock.
    bool isStandardOutput = false;
    int thread = 0; ///< The caller's thread ID.
};

/// The tracer's response to an intercepted call.
enum class SyscallAction {
    Allow,
    Skip,    ///< Report success without executing it.
    NoSpace, ///< Fail with ENOSPC.
    Kill,    ///< Kill the process tree before the call executes.
    Abort,   ///< Send SIGABRT, on which some interpreters print a traceback. Later calls are not reported.
};

struct TracedCommand
{
    QList<QByteArray> argv;                                                  ///< Begins with the program's path.
    QString folder;                                                          ///< The watched folder, as a canonical path.
    QList<QByteArray> extraEnvironment = {};                                 ///< "NAME=VALUE" overrides.
    std::function<SyscallAction(const InterceptedSyscall &)> onSyscall = {}; ///< Default: Allow. Allowed syncs are skipped.
    bool withLocks = false;                                                  ///< Also intercept locks and sleeps.
    std::stop_token stop = {};
    int timeoutMs = 20'000; ///< The longest time without output or an intercepted call.
    int totalMs = 120'000;  ///< The longest run, not counting the time spent in `onSyscall`.
};

/// How a traced run ended.
struct ProgramEnd
{
    enum class Reason {
        Exited,
        Signal,      ///< Crashed.
        Killed,      ///< By SyscallAction::Kill or SyscallAction::Abort.
        IdleTimeout, ///< No visible activity for TracedCommand::timeoutMs.
        TotalTimeout,
        WroteTooMuch,
        TooMuchOutput,
        TooManyProcesses,
        WrongArchitecture, ///< A 32-bit program, for example.
        Stopped,           ///< Through the stop token.
    };
    Reason reason = Reason::Exited;
    int code = 0;                ///< The exit code, the signal number, or the timeout in seconds.
    QByteArray output = {};      ///< Standard output.
    QByteArray errorOutput = {}; ///< Standard error.
    bool listens = false;        ///< It called listen(2), as a server does.
    QStringList otherFiles = {}; ///< Files outside the folder that it changed and that still exist.
    QStringList logs = {};       ///< Like otherFiles, but opened for appending.
};

/// Runs a program under seccomp user notification (seccomp_unotify(2)), then kills any processes it left behind. Fails on systems
/// other than Linux and where the kernel forbids it. Blocks; callable from any thread.
Result<ProgramEnd> runTraced(const TracedCommand &command);

} // namespace retrylab
