#pragma once

#include "handlers/report/diagnosis.h"

namespace retrylab {

/// For a failure whose last fault is this power cut.
ProgramDiagnosis powerDiagnosisOf(const ProgramFailure &failure, const PowerCutFinding &cut);

} // namespace retrylab
