#pragma once

#include "simulation/engine/decisionlog.h"
#include "simulation/engine/scheduler.h"

namespace retrylab {

/// The parts of a run whose state determines its future.
struct RunState
{
    const EventLog &log;
    const Clients &clients;
    const Network &network;
    const Workers &workers;
    const ServiceDispatcher &services;
    const Scheduler &scheduler;
};

/// A canonical encoding for state caching: runs with equal keys have the same futures, up to renumbering of workers and
/// clients (symmetry reduction). Also returns the permutation that maps this run to the key.
std::pair<QByteArray, SymmetryPermutation> stateKey(const RunState &run, KillHistory killHistory);

} // namespace retrylab
