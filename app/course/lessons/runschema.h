#pragma once

#include "model/experiment/experiment.h"

#include <QStringList>

namespace retrylab {

// The SQL that lessons show. It omits the column stored_at unless records expire or keys are reserved, so that it also works on
// the tables of a student's handler.

/// The CREATE TABLE statements of the lab file, without the tables that do not matter to the experiment.
QStringList schemaOf(const Experiment &experiment);
/// The statements of a step of `design`, which is one of the experiment's designs.
QStringList statementsOf(const Experiment &experiment, const Design &design, Step step);
/// The PRAGMA statements for the journal mode and synchronous level. Empty if both are the defaults and the power is not cut.
QStringList pragmasOf(const Experiment &experiment);

} // namespace retrylab
