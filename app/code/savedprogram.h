#pragma once

#include "code/codelanguage.h"
#include "experiment/experiment.h"

namespace retrylab {

/// One file that needs only its language with SQLite: a server of experiment.design that handles experiment.request in a process
/// of its own, is killed at the experiment's kill point, or at one after the other if it has none, and is asked again. It
/// prints what the lab finds. Refuses a kill point to which no first try ever comes.
Result<QString> savedProgram(const Experiment &experiment, CodeLanguage language);

} // namespace retrylab
