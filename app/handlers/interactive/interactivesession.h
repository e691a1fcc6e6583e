#pragma once

#include "handlers/interactive/interactivelauncher.h"
#include "handlers/interactive/interactivelog.h"
#include "handlers/tracing/shiftedclock.h"

#include <QElapsedTimer>

#include <array>
#include <memory>

namespace retrylab {

/// Runs a Python handler by hand on one SQLite file. Each command only starts its work: call settle() until it returns true.
/// Its functions block, and are called from one thread at a time. Destroying it kills its processes.
class InteractiveSession
{
public:
    explicit InteractiveSession(const Assignment &assignment = handlerAssignment()) : m_assignment(assignment) {}

    /// Optional. Creates the file and installs the runner, so that the first request is as quick as the others.
    void prepare(const InteractiveProgram &program) { launchFor(program); }
    /// Ignored if InteractiveRun::maxProcesses exist. See StepHooks for the last two arguments.
    void send(const InteractiveProgram &program, const Request &request, bool startsStepping = false, int killLine = 0);
    /// The same for a pass of the relay.
    void runRelay(const InteractiveProgram &program, bool startsStepping = false, int killLine = 0);
    /// These two may be called from any thread. After a lost reply, the service works again.
    void setServiceMode(ServiceMode mode) { m_serviceMode = mode; }
    ServiceMode serviceMode() const { return m_serviceMode; }
    /// Step and Continue are ignored unless the process is paused.
    void control(int process, StepAction action);
    void killAll();
    /// Also kills the processes, and removes any other files that they made.
    void emptyTables();

    /// Waits for up to a tenth of a second. Returns true once nothing more happens without a command.
    bool settle();
    InteractiveRun run() const;

private:
    struct Slot
    {
        std::unique_ptr<SteppedProcess> process; ///< Null once it has ended.
        qsizetype attempt = -1;
        bool mayProceed = false; ///< The other process has acted since this one last woke up.
    };

    Result<> createDatabase();
    std::optional<ProgramLaunch> launchFor(const InteractiveProgram &program);
    void start(const InteractiveProgram &program, const ProgramStep &step, bool startsStepping, int killLine);
    SyscallAction serve();
    const SteppedProcess::Status &statusOf(int process) const;
    bool isIn(int process, SteppedProcess::State state) const;
    void poll(int process, std::chrono::milliseconds timeout);
    bool wakeOne();

    const Assignment &m_assignment;
    std::atomic<ServiceMode> m_serviceMode = ServiceMode::Works;
    std::optional<InteractiveLauncher> m_launcher;
    std::unique_ptr<ScratchFolder> m_root;
    QString m_folder;
    bool m_hasWorkingDirectory = false;
    std::unique_ptr<InteractiveLog> m_log; ///< Null until the file exists.
    std::optional<Error> m_error;
    ShiftedClock m_clock;
    QElapsedTimer m_idle; ///< Since a process last ended.
    int m_lastWoken = 0;
    std::array<Slot, InteractiveRun::maxProcesses> m_slots;
};

} // namespace retrylab
