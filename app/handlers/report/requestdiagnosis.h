#pragma once

#include "handlers/report/diagnosis.h"

namespace retrylab {

/// The mistake in handling the last request, if the trace shows it.
std::optional<ProgramDiagnosis> requestDiagnosisOf(const ProgramFailure &failure);

} // namespace retrylab
