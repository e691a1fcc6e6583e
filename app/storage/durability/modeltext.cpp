#include "storage/durability/modeltext.h"

#include "support/i18n/contexts.h"

namespace retrylab {

QString powerCutDisclaimer()
{
    return PowerCutText::tr("Simulated with a disk model; nothing is switched off. The disk states are possible outcomes, and "
                            "their counts are not probabilities.");
}

} // namespace retrylab
