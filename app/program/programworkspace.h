#pragma once

#include "program/crashstateclass.h"
#include "program/programcommand.h"
#include "program/programhistory.h"
#include "program/shiftedclock.h"

namespace retrylab {

/// How long a client waits for the program.
struct RunLimits
{
    int replyMs = 0;   ///< For a reply that is due. Exceeding it is a hang.
    int blockedMs = 0; ///< While a fault may be blocking the program. Giving up early is harmless: it is one more kill.
    int sleeps = 0;    ///< A program that sleeps more often than this is blocked.
};

/// A run without faults, with the points at which faults can be injected.
struct Observation
{
    ObservedRun trace;
    StepResult result;
    std::vector<CrashStateClass> classes = {};
    QList<bool> preemptions = {}; ///< For each preemption point, whether the program already holds SQLite's write lock.
    int writes = 0;               ///< File operations that can fail.
    int sleeps = 0;
    bool readsShiftedClock = false;
    bool isPython = false;

    /// The result of a kill in this snapshot. A kill loses nothing but the process, so the snapshot is what it leaves.
    StepResult killedAt(const ProgramStep &kill) const;
};

/// Runs a program in a folder of its own. Each call first restores the given state. Use it from one thread at a time.
class ProgramWorkspace
{
public:
    enum class Patience { Unlimited, ReplyDue, MayBeBlocked };

    /// Creates the folder, and files next to it.
    ProgramWorkspace(const QString &folder, ProgramCommand command);

    void setLimits(RunLimits limits) { m_limits = limits; }
    void setStopToken(std::stop_token stop) { m_stop = std::move(stop); }
    void disableClock() { m_usesClock = false; }

    Result<FolderState> createDatabase(Journal journal);
    Result<FolderState> withoutRecords(const FolderState &files);
    Result<Observation> observe(const ProgramState &state, const Request &request, Patience patience);
    /// For every kind of step except Wait and Kill.
    Result<StepResult> execute(const ProgramState &state, const ProgramStep &step, Patience patience);
    /// Repeats a request and finds the source line of an intercepted call: number `call`, or else the first write or the reply.
    /// Only for Python, whose faulthandler prints a traceback on SIGABRT.
    std::optional<SourceLine> locate(const ProgramState &state, const Request &request, std::optional<int> call);

private:
    Result<> restore(const ProgramState &state);
    TracedCommand commandFor(const Request &request, Patience patience) const;
    StepResult resultOf(QList<ProgramRun> runs) const;
    Result<StepResult> send(const ProgramStep &step, Patience patience);
    Result<StepResult> runRace(const ProgramStep &step, int hours);
    Result<StepResult> cutPower(const ProgramStep &step);

    QString m_folder, m_file;
    ProgramCommand m_command;
    ShiftedClock m_clock;
    bool m_usesClock = true;
    RunLimits m_limits;
    std::stop_token m_stop;
};

} // namespace retrylab
