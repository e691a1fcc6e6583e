#pragma once

#include "export/codegen/codelanguage.h"
#include "model/experiment/experiment.h"

namespace retrylab {

/// A standalone program that needs only the language and SQLite. It handles experiment.request with experiment.design in a child
/// process, kills the child at the experiment's kill point (at each in turn if none is set), retries, and prints the same
/// results as the lab. Fails if the first attempt never reaches the kill point.
Result<QString> savedProgram(const Experiment &experiment, CodeLanguage language);

} // namespace retrylab
