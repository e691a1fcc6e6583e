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
    if (!isTraffic && experiment.fault.place.isAnywhere())
        experiment.fault.place = withoutTraffic(experiment).fault.place;
    experiment.clients = count;
    experiment.sharedRequest = mode == ClientMode::SameRequest && count > 1;
    experiment.workload = isTraffic                                ? ClientWorkload::Traffic
                          : count == 1 || experiment.sharedRequest ? ClientWorkload::Copies
                                                                   : ClientWorkload::Orders;
    experiment.workers = isTraffic                  ? trafficWorkers
                         : experiment.sharedRequest ? std::min(count, maxRacingWorkers)
                                                    : Experiment().workers;
}

void setClientsWithDefaults(Experiment &experiment, int count, ClientMode mode)
{
    constexpr ClientPolicy usual, ofTraffic{.tries = limits::tries.high, .timeoutMs = 200, .backoffMs = 20};
    constexpr int killPercent = 30;
    const bool wasTraffic = experiment.isTraffic();
    setClients(experiment, count, mode);
    if (experiment.isTraffic() == wasTraffic)
        return;
    for (const auto field : {&ClientPolicy::tries, &ClientPolicy::timeoutMs, &ClientPolicy::backoffMs}) {
        if (experiment.policy.*field == (wasTraffic ? ofTraffic : usual).*field)
            experiment.policy.*field = (wasTraffic ? usual : ofTraffic).*field;
    }
    if (!wasTraffic) {
        experiment.fault.place = FaultPlace::anywhere();
        experiment.fault.target = FaultTarget::share(FaultTarget::million / 100 * killPercent);
    }
}

} // namespace retrylab
