#pragma once

#include "model/experiment/experiment.h"
#include "simulation/engine/attempt.h"
#include "simulation/worker/protocol.h"

namespace retrylab {

/// What a run knows about one worker or relay process.
struct WorkerState
{
    enum class Phase { Starting, Opening, Idle, Running, Calling, AtStep, Blocked, Closing, Dying, Dead };

    Phase phase = Phase::Starting;
    qint64 pid = 0; ///< Set when it dies, so that its process object can be released.
    bool isRelay = false;
    bool hasOpenedFile = false;
    bool hasUnreadFile = false; ///< The file was locked when the worker opened it.
    std::optional<Attempt> attempt;
    int step = 0;
    int op = -1;              ///< The file operation of the step before which it waits.
    qsizetype opsTraced = 0;  ///< The file operations of the step that it has reported so far.
    int until = 0;            ///< It may run up to this step without waiting.
    qint64 startSeconds = 0;  ///< The time that it was given with its request.
    qint64 seenStoredAt = -1; ///< Of the reserved record that it found or inserted; it can only update that one.
    bool dies = false;        ///< It is killed when it reaches its kill point.
    FaultPlace::Index killPoint;
    bool isKilledByUser = false;
    bool isSteppedInto = false; ///< It stops before each file operation only so that the user can watch.
    protocol::TxnState txn = protocol::TxnState::None;
    bool isStale = false;        ///< Another worker has committed since txn began.
    bool isLockReleased = false; ///< While Blocked: another worker has released a lock since the last try.
    qint64 lockDeadline = -1;    ///< On the lab clock; set when the step first blocks.
    QByteArray history;          ///< The results of its steps, for the state key.
    qint64 lastTurn = 0;
    std::optional<qint64> newestKeySeconds; ///< When it last stored a key in its memory.
    bool hasExpiredMemory = false;          ///< It empties its memory before its next request.

    bool isWaiting() const { return phase == Phase::AtStep || phase == Phase::Blocked; }
    bool isGone() const { return phase == Phase::Dying || phase == Phase::Dead; }
    bool isStarting() const { return phase == Phase::Starting || phase == Phase::Opening; }
    /// The run is waiting to hear from the process.
    bool isBusy() const { return !isWaiting() && phase != Phase::Idle && phase != Phase::Dead; }

    const Design &design(const Experiment &experiment) const
    {
        return isRelay ? experiment.design : experiment.designOfTry(attempt->number);
    }
    const QList<Step> &steps(const Experiment &experiment) const
    {
        return isRelay ? experiment.design.relay : design(experiment).steps;
    }
    /// The step before or in which it is killed, or -1.
    int killStep() const { return dies ? killPoint.value_or(-1) : -1; }
    int killOp(const Experiment &experiment) const { return isRelay ? -1 : experiment.fault.place.fileOp().value_or(-1); }
};

} // namespace retrylab
