#pragma once

#include "simulation/engine/run.h"

#include <QStringList>

#include <functional>

namespace retrylab {

/// A generated run, and what a user has done with it so far.
struct RandomSession
{
    int seed = 0;
    const Run *run = nullptr;
    QString labFile; ///< The path with which the run started.
    QStringList actions;

    /// The seed, the settings and the actions, for a failure message.
    QString description() const;
};

/// Plays one seed on a new, temporary lab file. Calls onSettled when the run has settled and after each manual action, until
/// it returns false.
void playRandomSession(int seed, WorkerPool &pool, const std::function<bool(const RandomSession &)> &onSettled);

} // namespace retrylab
