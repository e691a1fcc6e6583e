#include "durability/modeltext.h"

#include "i18n/contexts.h"

namespace retrylab {

QString powerCutDisclaimer()
{
    return PowerCutText::tr("Simulated under a model of the disk, without switching anything off. "
                            "Numbers of disk states are no frequencies: how likely each is, the model does not say.");
}

} // namespace retrylab
