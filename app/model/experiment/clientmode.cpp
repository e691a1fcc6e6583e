#include "model/experiment/clientmode.h"

#include <algorithm>
#include <tuple>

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

ClientPolicy defaultPolicy(const Experiment &experiment)
{
    return experiment.isTraffic() ? ClientPolicy{.tries = limits::tries.high, .timeoutMs = 200, .backoffMs = 20} : ClientPolicy();
}

void setClientsWithDefaults(Experiment &experiment, int count, ClientMode mode)
{
    const bool wasTraffic = experiment.isTraffic();
    const ClientPolicy before = defaultPolicy(experiment);
    setClients(experiment, count, mode);
    if (experiment.isTraffic() == wasTraffic)
        return;
    for (const auto field : {&ClientPolicy::tries, &ClientPolicy::timeoutMs, &ClientPolicy::backoffMs}) {
        if (experiment.policy.*field == before.*field)
            experiment.policy.*field = defaultPolicy(experiment).*field;
    }
    if (!wasTraffic && !experiment.fault.losesReply)
        experiment.fault.place = FaultPlace::anywhere();
    experiment.fault.target = defaultTarget(experiment);
}

FaultTarget defaultTarget(const Experiment &experiment)
{
    constexpr int targetedPercent = 30, requestsUntilCut = 20;
    const bool cutsPower = experiment.fault.cutsPower();
    if (experiment.isTraffic())
        return cutsPower ? FaultTarget::onlyRequest(requestsUntilCut)
                         : FaultTarget::share(FaultTarget::million / 100 * targetedPercent);
    // The later copies of a shared request may skip the work, and with it the kill point.
    const int last = experiment.sharedRequest ? 1 : experiment.plannedRequests();
    return cutsPower && last > 1 ? FaultTarget::onlyRequest(last) : FaultTarget();
}

void resetMoreSettings(Experiment &experiment)
{
    Experiment reset;
    const auto inRow = [](Experiment &e) {
        return std::tie(e.design, e.fault, e.clients, e.workers, e.sharedRequest, e.workload, e.file.synchronous);
    };
    const auto withoutControls = [](Experiment &e) {
        return std::tie(e.script, e.schedule, e.messages, e.labSeconds, e.file.checkpointsEachCommit);
    };
    inRow(reset) = inRow(experiment);
    withoutControls(reset) = withoutControls(experiment);
    reset.policy = defaultPolicy(experiment);
    experiment = reset;
}

} // namespace retrylab
