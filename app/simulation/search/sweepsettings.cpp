#include "simulation/search/sweepsettings.h"

namespace retrylab {

Experiment sweepSettings(Experiment settings)
{
    settings.fault = settings.fault.crashAt({});
    settings.cutOutcome = 0;
    settings.script = {};
    settings.emptyFirst = true;
    settings.madeFor.clear();
    settings.forgetSchedule();
    return withoutTraffic(settings);
}

} // namespace retrylab
