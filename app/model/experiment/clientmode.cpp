#include "model/experiment/clientmode.h"

#include <algorithm>

namespace retrylab {

ClientMode clientModeOf(const Experiment &experiment)
{
    return experiment.isTraffic()     ? ClientMode::Continuous
           : experiment.sharedRequest ? ClientMode::SameRequest
                                      : ClientMode::DifferentRequests;
}

void setClients(Experiment &experiment, int count, ClientMode mode)
{
    const bool isTraffic = mode == ClientMode::Continuous;
    if (isTraffic != experiment.isTraffic())
        experiment.fault.target = isTraffic ? FaultTarget::share(FaultTarget().perMillion) : FaultTarget();
    experiment.clients = count;
    experiment.sharedRequest = mode == ClientMode::SameRequest && count > 1;
    experiment.workload = isTraffic                                ? ClientWorkload::Traffic
                          : count == 1 || experiment.sharedRequest ? ClientWorkload::Copies
                                                                   : ClientWorkload::Orders;
    experiment.workers = isTraffic                  ? trafficWorkers
                         : experiment.sharedRequest ? std::min(count, maxRacingWorkers)
                                                    : Experiment().workers;
}

} // namespace retrylab
