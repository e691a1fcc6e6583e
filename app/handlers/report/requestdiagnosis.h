#pragma once

#include "handlers/report/diagnosis.h"

namespace retrylab {

/// The mistake in handling the last request of a history without faults, if the trace shows it.
std::optional<ProgramDiagnosis> requestDiagnosisOf(const ProgramFailure &failure);
/// For a run that abandonsWrites().
ProgramDiagnosis missingCommitDiagnosis();

} // namespace retrylab
