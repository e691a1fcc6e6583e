#include "program/programrace.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>

namespace retrylab {

namespace {

class RaceScheduler
{
public:
    explicit RaceScheduler(int lock) : m_locksLeft(lock) {}

    SyscallAction onSyscall(int process, const InterceptedSyscall &call)
    {
        using Kind = InterceptedSyscall::Kind;
        if (call.kind == Kind::Output || call.kind == Kind::Sync || call.kind == Kind::SyncAll)
            return SyscallAction::Allow;
        std::unique_lock lock(m_mutex);
        ++m_calls;
        waitForTurn(process, lock);
        if (process == 0 && call.kind == Kind::Lock && call.acquiresLock && m_locksLeft-- == 0) {
            m_wasPreempted = true;
            yield(process, lock);
        }
        if (call.kind != Kind::LockWait)
            return SyscallAction::Allow;
        yield(process, lock);
        return SyscallAction::Skip;
    }
    void onExit(int process)
    {
        const std::lock_guard lock(m_mutex);
        m_hasEnded[std::size_t(process)] = true;
        m_turn = 1 - process;
        m_changed.notify_all();
    }
    bool wasPreempted() const { return m_wasPreempted; }

private:
    void yield(int process, std::unique_lock<std::mutex> &lock)
    {
        m_turn = 1 - process;
        m_changed.notify_all();
        waitForTurn(process, lock);
    }
    /// The other process may block where the tracer cannot see it, such as on a lock in the kernel. After a timeout both run
    /// freely, which is also a valid interleaving.
    void waitForTurn(int process, std::unique_lock<std::mutex> &lock)
    {
        constexpr std::chrono::seconds kStallTimeout{2};
        const auto mayProceed = [&] { return m_turn == process || m_hasEnded[std::size_t(1 - process)]; };
        for (int calls = m_calls; !m_changed.wait_for(lock, kStallTimeout, mayProceed); calls = m_calls) {
            if (calls == m_calls)
                m_turn = process;
        }
    }

    std::mutex m_mutex;
    std::condition_variable m_changed;
    int m_turn = 0;
    int m_calls = 0;
    int m_locksLeft;
    std::array<bool, 2> m_hasEnded{};
    bool m_wasPreempted = false;
};

} // namespace

ProgramRace race(TracedCommand first, TracedCommand second, int lock)
{
    RaceScheduler scheduler(lock);
    ProgramRace race{{ProgramEnd(), ProgramEnd()}};
    const auto run = [&](int process, TracedCommand &one) {
        one.withLocks = true;
        one.onSyscall = [&scheduler, process](const InterceptedSyscall &call) { return scheduler.onSyscall(process, call); };
        race.ends[std::size_t(process)] = runTraced(one);
        scheduler.onExit(process);
    };
    std::thread other(run, 1, std::ref(second));
    run(0, first);
    other.join();
    race.wasPreempted = scheduler.wasPreempted();
    return race;
}

} // namespace retrylab
