#pragma once

#include "handlers/checks/programhistory.h"

#include <functional>

namespace retrylab {

struct RandomHistorySetup
{
    quint32 seed = 1;
    std::function<Request(int scope, int rid, int payload)> request; ///< Variants of the example, each 0 or 1.
    bool variesIds = true;
    bool variesScopes = true;
    bool hasConflicts = true;
    bool waits = true;
    // The points at which each kind of fault can be injected. 0 leaves that kind out.
    int killPoints = 0;
    int writes = 0;
    int preemptions = 0;
};

/// Mixtures of requests and faults. Empty if no kind of fault is allowed.
QList<PlannedHistory> generateRandomHistories(const RandomHistorySetup &setup);

} // namespace retrylab
