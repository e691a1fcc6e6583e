#pragma once

#include "model/experiment/experiment.h"

// The settings under "More", other than the kill point and the number of clients, which the page always shows.
namespace retrylab {

void resetMoreSettings(Experiment &experiment);
/// Those that differ from their defaults and have an effect, each with its value.
QStringList changedMoreSettings(Experiment experiment);

} // namespace retrylab
