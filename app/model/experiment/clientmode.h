#pragma once

#include "model/experiment/experiment.h"

namespace retrylab {

/// What the Clients control offers.
enum class ClientMode { DifferentRequests, SameRequest, Continuous };

/// The clients of a race each get a worker, up to this number.
inline constexpr int maxRacingWorkers = 10;
inline constexpr int trafficWorkers = 3;

ClientMode clientModeOf(const Experiment &experiment);
/// Also sets the number of workers. Starting or leaving traffic gives the fault the usual target of the new mode.
void setClients(Experiment &experiment, int count, ClientMode mode);
/// setClients() for the window. Its traffic starts with kills anywhere, and with clients that retry soon and for long enough.
/// Retry settings that the user has changed are kept.
void setClientsWithDefaults(Experiment &experiment, int count, ClientMode mode);
/// The window's default for this kind of run.
ClientPolicy defaultPolicy(const Experiment &experiment);
/// The window's default. A power cut hits a late request, so that there are commits to lose.
FaultTarget defaultTarget(const Experiment &experiment);
/// Gives the settings under the window's "More" their defaults, except the kill point and the number of clients.
void resetMoreSettings(Experiment &experiment);

} // namespace retrylab
