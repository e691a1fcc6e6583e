#pragma once

#include "handlers/report/diagnosis.h"

namespace retrylab {

/// For a violation for which Violation::isAboutService() is true.
ProgramDiagnosis serviceDiagnosisOf(const ProgramFailure &failure);

} // namespace retrylab
