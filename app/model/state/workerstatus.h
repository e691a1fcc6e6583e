#pragma once

#include "model/events/event.h"

#include <algorithm>

namespace retrylab {

/// The state of a worker or relay, as the events of its run show it. After an attempt or a crash, it still describes that
/// attempt.
struct WorkerStatus
{
    enum class Phase { Idle, AtStep, Blocked, Dead };

    qint64 pid = 0;
    Phase phase = Phase::Idle;
    int client = -1;
    int tryNo = 0;
    Request request;
    int step = -1;                ///< The next step, or the one in progress.
    int op = -1;                  ///< The file operation of the step before which it is paused.
    std::optional<FileOp> nextOp; ///< That operation.
    QList<FileOp> opsDone;        ///< The step's earlier file operations.
    bool inTransaction = false;
    protocol::TxnState txn = protocol::TxnState::None;
    QList<bool> done;                   ///< For each step, whether this attempt has completed it.
    int failed = -1;                    ///< The step that returned an error.
    std::optional<bool> found;          ///< The result of this attempt's latest lookup.
    bool replied = false;               ///< The client has received this attempt's reply.
    bool hasMadeExternalEffect = false; ///< A service has sent an email or made a charge for this attempt.
    QList<JobRow> ghostJobs;            ///< Inserted but not committed, as are the next two.
    QList<RecordRow> ghostRecords;
    QList<OutboxRow> ghostMessages;
    bool relay = false;                 ///< Its steps are those of Design::relay.
    std::optional<protocol::Call> call; ///< The service call that it is waiting for.
    QStringList remembered = {};        ///< The request IDs in its memory.

    bool isWorking() const { return phase == Phase::AtStep || phase == Phase::Blocked; }
    /// Of the rows that its current attempt inserts. `number` is the worker's.
    Origin origin(int number) const { return {number, pid, client, tryNo, request.scope, request.rid, {}, 0, request.payload}; }
    /// The steps of its current attempt.
    const QList<Step> &steps(const Experiment &experiment) const
    {
        return relay ? experiment.design.relay : experiment.designOfTry(tryNo).steps;
    }
    /// Whether this attempt has completed a step for which matches(step) is true.
    bool hasDone(const Experiment &experiment, const auto &matches) const
    {
        const QList<Step> &all = steps(experiment);
        for (qsizetype i = 0; i < std::min(all.size(), done.size()); ++i) {
            if (done[i] && matches(all[i]))
                return true;
        }
        return false;
    }
    bool operator==(const WorkerStatus &) const = default;
};

} // namespace retrylab
