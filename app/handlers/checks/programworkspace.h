#pragma once

#include "handlers/checks/assignment.h"
#include "handlers/files/crashstateclass.h"
#include "handlers/checks/programhistory.h"
#include "handlers/checks/replyreader.h"
#include "handlers/tracing/programlaunch.h"
#include "handlers/tracing/shiftedclock.h"
#include "handlers/tracing/sparerunner.h"

namespace retrylab {

/// How long a client waits for the program.
struct RunLimits
{
    int replyMs = 0;             ///< For a reply that is due. Exceeding it is a hang.
    int blockedMs = 0;           ///< While a fault may be blocking the program. Giving up early is harmless: it is one more kill.
    int sleeps = 0;              ///< Of a run without faults. A program that sleeps more often is waiting for something.
    bool repeatsTimeouts = true; ///< A step that ends as ProgramEnd::mayBeHostsFault() runs once more.
};

/// A run without faults, with the points at which faults can be injected.
struct Observation
{
    ObservedRun trace;
    StepResult result;
    std::vector<CrashStateClass> classes = {};
    QList<bool> preemptions = {}; ///< For each preemption point, whether the program already holds SQLite's write lock.
    int writes = 0;               ///< File operations that can fail.
    int locks = 0;                ///< Lock requests that can time out.
    int sleeps = 0;

    /// The result of a kill in this snapshot. A kill loses nothing but the process, so the snapshot is what it leaves.
    StepResult killedAt(const ProgramStep &kill, const ReplyReader &reader) const;
};

/// Runs a program in a folder of its own. Each call first restores the given state. Use it from one thread at a time.
class ProgramWorkspace
{
public:
    enum class Patience { Unlimited, ReplyDue, MayBeBlocked };

    ProgramWorkspace(ProgramLaunch launch, TracerKind tracer, const Assignment &assignment);
    /// Creates the folder, the program's private folders next to it, and its clock. Call it first.
    Result<> prepare(const QString &folder);

    void setLimits(RunLimits limits) { m_limits = limits; }
    void setStopToken(std::stop_token stop) { m_stop = std::move(stop); }
    void disablePreloading() { m_preloading.clear(); }
    void setReplyReader(ReplyReader reader) { m_replyReader = std::move(reader); }
    const Assignment &assignment() const { return m_assignment; }
    const ReplyReader &replyReader() const { return m_replyReader; }
    const ProgramSandbox &sandbox() const { return m_sandbox; }
    /// The first one in any run.
    const std::optional<AccessRefusal> &refusal() const { return m_refusal; }

    Result<FolderState> createDatabase(Journal journal);
    Result<FolderState> withoutRecords(const FolderState &files);
    /// Runs the step's request without a fault, except for its `timedOutLock`.
    Result<Observation> observe(const ProgramState &state, const ProgramStep &step, Patience patience);
    /// For every kind of step that runs the program, except Kill.
    Result<StepResult> execute(const ProgramState &state, const ProgramStep &step, Patience patience);

private:
    Result<Observation> observeOnce(const ProgramState &state, const ProgramStep &step, Patience patience);
    Result<StepResult> executeOnce(const ProgramState &state, const ProgramStep &step, Patience patience);
    bool shouldRepeat(const StepResult &result) const;
    Result<> restore(const ProgramState &state);
    TracedCommand commandFor(const ProgramStep &step, Patience patience);
    ProgramRun runOf(const ProgramStep &step, ProgramEnd end);
    Result<StepResult> resultOf(QList<ProgramRun> runs) const;
    Result<StepResult> send(const ProgramStep &step, Patience patience);
    Result<StepResult> runRace(const ProgramStep &step);
    Result<StepResult> cutPower(const ProgramStep &step);

    QString m_folder, m_file;
    ProgramSandbox m_sandbox;
    std::optional<AccessRefusal> m_refusal;
    bool m_needsBytecodeCache = false;
    ProgramLaunch m_launch;
    TracerKind m_tracer;
    const Assignment &m_assignment;
    ShiftedClock m_clock;
    SpareRunner m_spare;
    QStringList m_preloading; ///< The environment that gives a program under seccomp the shifted clock.
    int m_zone = 0;
    ReplyReader m_replyReader;
    RunLimits m_limits;
    std::stop_token m_stop;
};

} // namespace retrylab
