#pragma once

#include "handlers/report/diagnosis.h"

namespace retrylab {

/// The mistake that the injected fault exposed, if the trace shows it.
std::optional<ProgramDiagnosis> faultDiagnosisOf(const ProgramFailure &failure);

} // namespace retrylab
