#pragma once

#include "model/state/lostrows.h"
#include "model/state/networkstate.h"

namespace retrylab {

/// The progress and the uncommitted rows of each worker and relay.
class WorkerStates
{
public:
    /// Replies go to `network`, and rolled-back rows to `lost`.
    void apply(const Event &event, const Experiment &experiment, NetworkState &network, LostRows &lost);

    const QList<WorkerStatus> &all() const { return m_workers; }
    /// An idle worker if there is none with this number. The reference is valid until the next apply().
    const WorkerStatus &at(int number) const;

private:
    WorkerStatus &worker(int number);
    void endTransaction(int number, bool isRolledBack, LostRows &lost);
    void endProcess(int number, LostRows &lost);

    QList<WorkerStatus> m_workers;
};

} // namespace retrylab
