#include "simulation/search/sweepsettings.h"

namespace retrylab {

Experiment sweepSettings(Experiment settings)
{
    settings.fault.place = {};
    settings.cutOutcome = 0;
    settings.script = {};
    settings.emptyFirst = true;
    settings.madeFor.clear();
    settings.forgetSchedule();
    return withoutTraffic(settings);
}

} // namespace retrylab
