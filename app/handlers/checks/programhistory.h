#pragma once

#include "handlers/checks/programpowercut.h"
#include "handlers/files/requestfile.h"
#include "handlers/checks/specification.h"
#include "handlers/tracing/folderstate.h"
#include "handlers/tracing/servicefault.h"
#include "handlers/tracing/sourceline.h"
#include "handlers/tracing/tracedcommand.h"
#include "storage/labfile/fileop.h"

#include <memory>

namespace retrylab {

/// One operation in a test of a user's program.
struct ProgramStep
{
    enum class Kind {
        Send,           ///< If an earlier fault excuses a missing reply, the client waits an hour and retries.
        Wait,           ///< `point` hours pass.
        Kill,           ///< In snapshot number `point`.
        WriteError,     ///< File operation number `point` fails.
        FullDisk,       ///< Every write fails.
        Race,           ///< The process is paused before preemption point number `point` while `rival` is handled.
        SlowRace,       ///< Like Race, and an hour passes during the pause.
        PowerCut,       ///< The files are replaced by those in `cut`.
        LockTimeout,    ///< Lock request number `point` times out, and the lock is then released.
        LockHeld,       ///< Like LockTimeout, but the lock stays held until the program exits.
        StatementError, ///< Writing statement number `point` fails, and its transaction stays open.
        TimeZone,       ///< From now on, the server's local time is `point` hours ahead of UTC.
        ServiceFault,   ///< The service fails as `service` says.
    };
    Kind kind = Kind::Send;
    Request request = {};
    int point = 0;
    Request rival = {};
    bool isReplyLost = false; ///< Kill: even a reply that was already printed does not reach the client.
    std::shared_ptr<const PowerCutFinding> cut = {};
    int timeouts = 1;               ///< How often a lock request times out before the lock is released.
    int timedOutLock = -1;          ///< Kill: this lock request times out first, as in LockTimeout.
    bool mayBeRefused = false;      ///< Send: a value is so unusual that the program may reject the request and change nothing.
    bool hasIdleConnection = false; ///< Observations: another connection has the database open.
    EntryPoint entry = EntryPoint::Submit, rivalEntry = EntryPoint::Submit;
    ServiceFault service = {};
    /// One process calls the entry point this often. Each call becomes an ExecutedStep, whose `point` is its number from 1.
    /// Of more than two orders, only two with the same key are traced, or else the last.
    int repeats = 1;
    int idleHours = 0; ///< If set, the process has placed an untraced order and then been idle for this long.
    /// If set, one process runs a search of runner/retrylab_runner/keysearch.py: its name, and then its arguments.
    QStringList keySearch = {};
    /// The relay runs once an hour, up to this many times. It stops early once its `rule` holds.
    int hourlyRuns = 1;
    EffectRule rule = nullptr; ///< Must hold after this step, in addition to the assignment's invariant.
    /// The step may violate the invariant: another check has shown that, or it can only earn a warning.
    bool checksOnlyRule = false;
    bool setsClockBack = false; ///< During the second call to the service, the wall clock is set back by an hour.

    ProgramStep withoutFault() const { return {.request = request, .entry = entry}; }
    bool isRace() const { return kind == Kind::Race || kind == Kind::SlowRace; }
    bool isLockWait() const { return kind == Kind::LockTimeout || kind == Kind::LockHeld; }
    bool runsProgram() const { return kind != Kind::Wait && kind != Kind::TimeZone; }
    bool isFault() const { return kind != Kind::Send && runsProgram(); }
};

/// Steps that run in order, starting with an empty database.
using ProgramHistory = QList<ProgramStep>;

struct PlannedHistory
{
    ProgramHistory steps;
    int faultPoints = 0; ///< The kill points, failing operations or interleavings that it stands for.
};

/// Everything that a step depends on.
struct ProgramState
{
    FolderState files;
    int hours = 0;        ///< The clock's offset.
    int zone = 0;         ///< Hours ahead of UTC.
    qint64 elapsedUs = 0; ///< In addition to `hours`. It grows only when the program reads its clock.
};

/// One execution of the program.
struct ProgramRun
{
    Exchange exchange;
    ProgramEnd end = {};

    /// False if the checker had to stop it.
    bool endedByItself() const { return end.reason == ProgramEnd::Reason::Exited || end.reason == ProgramEnd::Reason::Signal; }
};

struct StepResult
{
    QList<ProgramRun> runs; ///< In a race, the paused process is last.
    FolderState files = {};
    requestfile::Contents contents = {};
    std::optional<FileOp> op =
        {};                       ///< The operation that was prevented, failed or delayed, if it concerned one of SQLite's files.
    std::optional<int> call = {}; ///< The index of the intercepted call at which the fault was injected.
    std::optional<InterceptedSyscall> target = {};   ///< That call.
    std::optional<InterceptedSyscall> timedOut = {}; ///< The lock request that timed out.
    int timeouts = 0;                                ///< How often it did.
    bool keepsWriteLock = false; ///< The fault was over, but the program neither ended nor released SQLite's write lock.
};

struct ExecutedStep
{
    ProgramStep step;
    ProgramState before;
    StepResult result;
    std::optional<SourceLine> source = {}; ///< Where the fault was injected, or else what the program was doing.
};

/// In order. Of a race, the second process comes first.
inline QList<Exchange> exchangesOf(const QList<ExecutedStep> &steps)
{
    QList<Exchange> exchanges;
    for (const ExecutedStep &step : steps) {
        for (const ProgramRun &run : step.result.runs)
            exchanges << run.exchange;
    }
    return exchanges;
}

/// A history as it ran, up to the first violation. It includes the waits and retries that clients added.
struct HistoryResult
{
    QList<ExecutedStep> steps;
    std::optional<Violation> violation = {};
    QList<Request> refused = {}; ///< See ProgramStep::mayBeRefused.
    bool isHang = false;         ///< The violation is a run that exceeded a limit in real time.
    bool needsClock = false;     ///< Inconclusive: time had to pass, and the program's clock cannot be moved.
};

} // namespace retrylab
