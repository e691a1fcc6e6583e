#include "handlers/checks/programrace.h"

#include "handlers/files/observedrun.h"

#include <QDeadlineTimer>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>

namespace retrylab {

namespace {

class RaceScheduler
{
public:
    explicit RaceScheduler(const RaceSetup &setup) : m_setup(setup), m_pointsLeft(setup.point) {}

    SyscallAction onSyscall(std::size_t process, const InterceptedSyscall &call)
    {
        using Kind = InterceptedSyscall::Kind;
        constexpr int kMaxSleeps = 400; // SQLite's busy handler sleeps about 110 times in 10 s.
        std::unique_lock lock(m_mutex);
        Process &self = m_processes[process];
        ++self.calls;
        self.isBlocked = {};
        if (call.kind == Kind::Output || call.kind == Kind::Sync || call.kind == Kind::SyncAll)
            return SyscallAction::Allow;
        waitForTurn(process, lock);
        if (process == 0 && m_points.includes(call) && m_pointsLeft-- == 0) {
            m_paused = call;
            m_pausedCall = self.calls - 1;
            yield(process, lock);
        }
        self.isBlocked = call.isBlocked;
        if (call.kind != Kind::Sleep)
            return SyscallAction::Allow;
        if (++self.sleeps > m_setup.sleeps + kMaxSleeps)
            return SyscallAction::Kill;
        const bool isWaiting = call.sleep == SleepKind::BusyHandler || self.sleeps > m_setup.sleeps;
        if (m_pausedCall && (call.sleep == SleepKind::Blocked || (isWaiting && (process == 0 || !m_setup.outlastsWaits))))
            yield(process, lock);
        return SyscallAction::Skip;
    }
    void waitForStart()
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait(lock, [this] { return m_pausedCall || m_processes[0].hasEnded; });
        if (m_setup.onPause)
            m_setup.onPause();
    }
    void onExit(std::size_t process)
    {
        const std::lock_guard lock(m_mutex);
        m_processes[process].hasEnded = true;
        m_turn = 1 - process;
        m_changed.notify_all();
    }
    std::optional<int> pausedCall() const { return m_pausedCall; }
    std::optional<InterceptedSyscall> paused() const { return m_paused; }

private:
    struct Process
    {
        int calls = 0;
        int sleeps = 0;
        std::function<bool()> isBlocked; ///< Set if its last call was a lock request that waits in the kernel.
        bool hasEnded = false;
    };

    void yield(std::size_t process, std::unique_lock<std::mutex> &lock)
    {
        m_turn = 1 - process;
        m_changed.notify_all();
        waitForTurn(process, lock);
    }
    /// Takes the turn back if the other process is blocked without sleeping. Taking it too early is still a valid interleaving.
    void waitForTurn(std::size_t process, std::unique_lock<std::mutex> &lock)
    {
        constexpr std::chrono::milliseconds kPollInterval{10};
        const Process &other = m_processes[1 - process];
        const QDeadlineTimer stall(m_setup.stallMs);
        while (!m_changed.wait_for(lock, kPollInterval, [&] { return m_turn == process || other.hasEnded; })) {
            if (stall.hasExpired() || (other.isBlocked && other.isBlocked()))
                m_turn = process;
        }
    }

    const RaceSetup &m_setup;
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::array<Process, 2> m_processes;
    std::size_t m_turn = 0;
    PreemptionPoints m_points;
    int m_pointsLeft;
    std::optional<InterceptedSyscall> m_paused;
    std::optional<int> m_pausedCall;
};

} // namespace

bool PreemptionPoints::includes(const InterceptedSyscall &call)
{
    m_hasRequestedLock = m_hasRequestedLock || call.acquiresLock;
    return call.acquiresLock || call.kind == InterceptedSyscall::Kind::ServiceCall ||
           (!m_hasRequestedLock && call.kind == InterceptedSyscall::Kind::Write && fileOpOf(call));
}

ProgramRace race(RaceSetup setup)
{
    RaceScheduler scheduler(setup);
    ProgramRace result{{ProgramEnd(), ProgramEnd()}};
    const auto run = [&](std::size_t process, TracedCommand &command) {
        command.onSyscall = [&scheduler, process](const InterceptedSyscall &call) { return scheduler.onSyscall(process, call); };
        result.ends[process] = runTraced(command);
        scheduler.onExit(process);
    };
    std::thread second([&] {
        scheduler.waitForStart();
        run(1, setup.second);
    });
    run(0, setup.first);
    second.join();
    result.pausedCall = scheduler.pausedCall();
    result.paused = scheduler.paused();
    return result;
}

} // namespace retrylab
