#pragma once

#include "model/experiment/experiment.h"

#include <QStringList>

namespace retrylab {

/// The CREATE TABLE statements of the lab file, without the tables that do not matter to the experiment.
QStringList schemaOf(const Experiment &experiment);
/// The PRAGMA statements for the journal mode and synchronous level. Empty if both are the defaults and the power is not cut.
QStringList pragmasOf(const Experiment &experiment);

} // namespace retrylab
