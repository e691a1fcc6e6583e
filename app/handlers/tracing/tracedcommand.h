#pragma once

#include "handlers/sandbox/accessrefusal.h"
#include "handlers/tracing/folderstate.h"
#include "handlers/tracing/servicecall.h"
#include "handlers/tracing/sourceline.h"
#include "support/base/error.h"

#include <QByteArray>
#include <QList>
#include <QStringList>

#include <functional>
#include <optional>
#include <stop_token>

namespace retrylab {

class ShiftedClock;
class SpareRunner;
struct StepHooks;

/// How a program is observed.
enum class TracerKind {
    Python,  ///< By the runner in runner/, on every platform.
    Seccomp, ///< Any program, on Linux.
    None,    ///< Not at all: only its output and the files that it leaves are seen.
};

/// runner/retrylab_runner/channel.py has the same numbers.
enum class LockKind {
    Other,
    Shared,    ///< SQLite's lock for reading.
    Write,     ///< SQLite's RESERVED lock, or the write lock in WAL mode.
    Exclusive, ///< SQLite's lock for a commit in a rollback journal mode, which readers block.
    File,      ///< A lock of the program's own.
};
enum class SleepKind {
    Own,
    BusyHandler, ///< SQLite will request a lock again.
    Blocked,     ///< The Python runner polls a lock that the program is blocked on.
};

/// A system call that the program is blocked in, before it takes effect. File names are relative to the watched folder.
struct InterceptedSyscall
{
    enum class Kind {
        Output, ///< A write to standard output, or a call on any other descriptor outside the folder.
        Write,  ///< To a file in the folder.
        Resize,
        Sync,             ///< fsync of a file, or of the folder itself if `file` is empty.
        SyncAll,          ///< sync or syncfs.
        Lock,             ///< Acquires, releases or queries a file lock.
        Sleep,            ///< By a main thread, or after a Lock or PathChange.
        PathChange,       ///< Creates, truncates, renames or removes a file by path. Only the Python runner sets `file`.
        FailingStatement, ///< TracedCommand::failingStatement is about to fail.
        ServiceCall,      ///< To the module `services`.
    };
    Kind kind = Kind::Output;
    QString file = {};
    QString operation = {};                  ///< PathChange, from the Python runner: "open", "delete", "rename", …
    qint64 offset = -1;                      ///< Write: the offset, if known.
    qint64 bytes = 0;                        ///< Write: the size, if known.
    qsizetype outputSize = 0;                ///< Bytes of standard output so far.
    bool acquiresLock = false;               ///< Lock: not a release or query.
    LockKind lock = LockKind::Other;         ///< If `acquiresLock`.
    bool mayBlock = false;                   ///< Lock: it waits if the lock is taken.
    std::function<bool()> isBlocked = {};    ///< Set if it waits in the kernel. Reports whether it does so now.
    std::optional<bool> holdsWriteLock = {}; ///< Lock: set if it takes or releases SQLite's write lock.
    SleepKind sleep = SleepKind::Own;
    qint64 sleepUs = 0;
    std::optional<SourceLine> source = {}; ///< From the Python runner, without the text.
};

/// The tracer's response to an intercepted call.
enum class SyscallAction {
    Allow,
    Skip,      ///< Report success without executing it. A skipped sleep moves the clock.
    NoSpace,   ///< Fail with ENOSPC.
    Busy,      ///< Refuse a lock, as if another process held it.
    Kill,      ///< Kill the process tree before the call executes.
    Drop,      ///< A service call times out without arriving.
    LoseReply, ///< A service call arrives, and then times out.
};

struct TracedCommand
{
    TracerKind tracer = TracerKind::Seccomp;
    QStringList argv;               ///< Begins with the program's path.
    QStringList runnerRequest = {}; ///< For the Python runner: the epoch, the mode, the script or module, and its arguments.
    int failingStatement = -1;      ///< For the Python runner: this one of ProgramEnd::writeStatements fails.
    QString folder;                 ///< The watched folder, as a canonical path.
    ProgramSandbox sandbox = {};    ///< The watched folder is writable too.
    QStringList environment = {};   ///< "NAME=VALUE" overrides.
    ShiftedClock *clock = nullptr;  ///< Without one, the program sees the real time.
    bool checksClock = false;       ///< Find out ProgramEnd::readsShiftedClock, which is slow under seccomp.
    std::function<SyscallAction(const InterceptedSyscall &)> onSyscall = {}; ///< Default: Allow. Allowed syncs are skipped.
    const StepHooks *stepping = nullptr;                                     ///< For the Python runner.
    SpareRunner *spare = nullptr;                                            ///< For the Python runner.
    std::stop_token stop = {};
    int timeoutMs = 20'000; ///< The longest time without output or an intercepted call.
    int totalMs = 120'000;  ///< The longest run, not counting the time spent in `onSyscall`.
    int sleepSeconds = 120; ///< For the Python runner: the limit on allowed sleeps, in simulated time.
};

/// The limits of one run, under every tracer.
constexpr int kMaxProgramProcesses = 100; ///< Running at once.
constexpr int kMaxServiceCalls = 2000;
constexpr qint64 kMaxWrittenBytes = 64 << 20;
constexpr qsizetype kMaxOutputBytes = 1 << 20;
constexpr qint64 kMaxResidentBytes = 1 << 30;

/// One thing that a run did. Statements, output, exceptions and source lines come only from the Python runner.
struct TraceEntry
{
    enum class Kind {
        Statement,     ///< An SQL statement starts.
        FileOperation, ///< For example "write lab.sqlite-journal".
        Unlock,        ///< SQLite releases its write lock after a commit or rollback. `files` is set.
        LockWait,      ///< One or more consecutive sleeps while another connection has a lock.
        Sleep,
        Output,
        Service,     ///< `service` is set, and so is `files` if the call has had an effect.
        Uncommitted, ///< Only while stepping. `visibleRows` is set, unless the write transaction has ended.
        Exception,
        CaughtError, ///< An exception that did not end the program.
    };
    Kind kind = Kind::Statement;
    QString text = {};
    std::optional<SourceLine> source = {}; ///< Without the text.
    int call = 0;                          ///< The index of its own intercepted call, or else of the next one.
    quint64 order = 0;                     ///< Orders the entries of concurrent runs.
    FolderState files = {};
    std::optional<QStringList> rows = {};  ///< Statement: the first rows that the program fetched, if it tried to.
    std::optional<SourceLine> origin = {}; ///< Output: the `return` that produced the text.
    std::optional<ServiceCall> service = {};
    /// All rows that the open transaction sees. Each begins with the name of its table.
    std::optional<QList<QStringList>> visibleRows = {};
    qint64 changedRows = 0; ///< Statement: how many rows it inserted, updated or deleted, if that is known.
    qint64 timeUs = 0;      ///< Output: the simulated time. Sleep: its length.
};

/// How a traced run ended.
struct ProgramEnd
{
    enum class Reason {
        Exited,
        Signal,      ///< Crashed.
        Killed,      ///< By SyscallAction::Kill.
        IdleTimeout, ///< No visible activity for TracedCommand::timeoutMs.
        TotalTimeout,
        SleptTooLong, ///< In simulated time.
        WroteTooMuch,
        TooMuchOutput,
        TooManyProcesses,
        TooManyServiceCalls,
        TooMuchMemory,
        WrongArchitecture, ///< A 32-bit program, for example.
        Stopped,           ///< Through the stop token.
    };
    Reason reason = Reason::Exited;
    int code = 0;                              ///< The exit code, the signal number, or the timeout in seconds.
    QByteArray output = {};                    ///< Standard output.
    QByteArray errorOutput = {};               ///< Standard error.
    bool listens = false;                      ///< It called listen(2), as a server does.
    QStringList otherFiles = {};               ///< Files outside the folder that it changed and that still exist.
    QStringList logs = {};                     ///< Like otherFiles, but opened for appending.
    std::optional<AccessRefusal> refusal = {}; ///< The first one.
    bool lacksBytecode = false;                ///< As in RefusalLog.
    bool readsShiftedClock = false;
    QList<TraceEntry> trace = {};

    // From the Python runner.
    int writeStatements = 0;                           ///< INSERT, UPDATE and DELETE.
    std::optional<qint64> lastReadingUs = {};          ///< The clock's offset when the program last read it.
    std::optional<SourceLine> lastLine = {};           ///< Where the program was last seen running.
    std::optional<SourceLine> assumedTransaction = {}; ///< A `with` block or commit() in autocommit mode, without BEGIN.

    /// Whether a busy, suspended or exhausted computer could have caused this end.
    bool mayBeHostsFault() const;
};

/// Runs a program, then kills any processes it left behind. Fails with ErrorCode::CannotHold if this tracer cannot follow the
/// program on this system; the error's detail is then a sentence that says why. A disk error that was not injected is returned as
/// an error too, because the program's reaction to it says nothing about the planned faults. Blocks; callable from any thread.
Result<ProgramEnd> runTraced(TracedCommand command);

} // namespace retrylab
