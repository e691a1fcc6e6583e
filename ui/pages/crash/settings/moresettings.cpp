#include "pages/crash/settings/moresettings.h"

#include "export/lecture/settingstext.h"
#include "model/experiment/clientmode.h"

namespace retrylab {

void resetMoreSettings(Experiment &experiment)
{
    const Experiment usual;
    experiment.retryDesign.reset();
    experiment.service = usual.service;
    experiment.receiverRecognises = usual.receiverRecognises;
    experiment.relays = usual.relays;
    experiment.request = usual.request;
    experiment.trafficRequests = usual.trafficRequests;
    experiment.cutAfterRequests = usual.cutAfterRequests;
    experiment.policy = defaultPolicy(experiment);
    experiment.file.lockWaitMs = usual.file.lockWaitMs;
    experiment.emptyFirst = usual.emptyFirst;
    experiment.requestsEach = usual.requestsEach;
    experiment.firstTryDelayMs = usual.firstTryDelayMs;
    experiment.keepSeconds.reset();
    experiment.retryAfterSeconds.reset();
}

QStringList changedMoreSettings(Experiment experiment)
{
    experiment.fault = {}; // Its target depends on the number of requests.
    Experiment reset = experiment;
    resetMoreSettings(reset);
    return differingSettings(experiment, reset);
}

} // namespace retrylab
