#pragma once

#include "handlers/tracing/tracedcommand.h"

#include <array>
#include <optional>

namespace retrylab {

/// Selects the calls of one run before which it can be preempted: its lock requests, its calls to a service, and its writes to
/// SQLite's files until it has requested a lock.
class PreemptionPoints
{
public:
    /// Pass every call, in order.
    bool includes(const InterceptedSyscall &call);

private:
    bool m_hasRequestedLock = false;
};

struct RaceSetup
{
    TracedCommand first, second;
    int point = 0;                      ///< The first run is paused before this preemption point (from 0).
    int sleeps = 0;                     ///< A run that sleeps more often than this is waiting for the other.
    int stallMs = 0;                    ///< So is a run that keeps its turn for this long.
    bool outlastsWaits = false;         ///< The pause is so long that the second run's lock timeouts expire.
    std::function<void()> onPause = {}; ///< Called before the second run starts.
};

struct ProgramRace
{
    std::array<Result<ProgramEnd>, 2> ends;
    std::optional<int> pausedCall = {}; ///< The index of the intercepted call, if the first run reached the preemption point.
    std::optional<InterceptedSyscall> paused = {}; ///< That call.
};

/// Runs two programs under a cooperative scheduler with one preemption. The second starts when the first is paused. A run that
/// waits for the other yields to it, and its sleeps are skipped. A run that never stops waiting is killed, as if its client had
/// timed out.
ProgramRace race(RaceSetup setup);

} // namespace retrylab
