#pragma once

#include "model/experiment/experiment.h"

#include <QJsonObject>

namespace retrylab {

/// What the user can choose, to have it again the next time. Not kept: a schedule, a kill within a step, and what
/// happened before the experiment; they belong to a run.
QJsonObject savedExperiment(const Experiment &experiment);
/// What is missing, wrong or beyond its limits stays as usual has it: an older version wrote it, or somebody by hand.
Experiment experimentFromSaved(const QJsonObject &saved, const Experiment &usual);

} // namespace retrylab
