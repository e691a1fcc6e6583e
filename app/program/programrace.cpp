#include "program/programrace.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>

namespace retrylab {

namespace {

class Turns
{
public:
    explicit Turns(int lock) : m_locksLeft(lock) {}

    SyscallAction hold(int who, const InterceptedSyscall &call)
    {
        using Kind = InterceptedSyscall::Kind;
        if (call.kind == Kind::Output || call.kind == Kind::Sync || call.kind == Kind::SyncAll)
            return SyscallAction::Pass;
        std::unique_lock lock(m_mutex);
        ++m_calls;
        waitForTurn(who, lock);
        if (who == 0 && call.kind == Kind::Lock && call.takes && m_locksLeft-- == 0) {
            m_wasHeld = true;
            letOther(who, lock);
        }
        if (call.kind != Kind::Waits)
            return SyscallAction::Pass;
        letOther(who, lock);
        return SyscallAction::Skip;
    }
    void ended(int who)
    {
        const std::lock_guard lock(m_mutex);
        m_hasEnded[std::size_t(who)] = true;
        m_turn = 1 - who;
        m_changed.notify_all();
    }
    bool wasHeld() const { return m_wasHeld; }

private:
    void letOther(int who, std::unique_lock<std::mutex> &lock)
    {
        m_turn = 1 - who;
        m_changed.notify_all();
        waitForTurn(who, lock);
    }
    /// The other may wait in a way that cannot be seen, as in the kernel for a lock. Then both go on as they would without
    /// the lab: that too is an order that can happen.
    void waitForTurn(int who, std::unique_lock<std::mutex> &lock)
    {
        constexpr std::chrono::seconds kLongest{2};
        const auto isMine = [&] { return m_turn == who || m_hasEnded[std::size_t(1 - who)]; };
        for (int calls = m_calls; !m_changed.wait_for(lock, kLongest, isMine); calls = m_calls) {
            if (calls == m_calls)
                m_turn = who;
        }
    }

    std::mutex m_mutex;
    std::condition_variable m_changed;
    int m_turn = 0;
    int m_calls = 0;
    int m_locksLeft;
    std::array<bool, 2> m_hasEnded{};
    bool m_wasHeld = false;
};

} // namespace

ProgramRace race(TracedCommand first, TracedCommand second, int lock)
{
    Turns turns(lock);
    ProgramRace race{{ProgramEnd(), ProgramEnd()}};
    const auto run = [&](int who, TracedCommand &one) {
        one.withLocks = true;
        one.hold = [&turns, who](const InterceptedSyscall &call) { return turns.hold(who, call); };
        race.ends[std::size_t(who)] = runTraced(one);
        turns.ended(who);
    };
    std::thread other(run, 1, std::ref(second));
    run(0, first);
    other.join();
    race.wasHeld = turns.wasHeld();
    return race;
}

} // namespace retrylab
