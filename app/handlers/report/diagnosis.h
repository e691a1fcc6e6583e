#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// What a failing run shows about its cause. Each part is empty unless the run supports it.
struct ProgramDiagnosis
{
    QString text = {};
    std::optional<SourceLine> source = {}; ///< The line to mark.
    QString lesson = {};                   ///< The ID of a lesson that the core path has before the failing stage.
};

/// In the current language.
ProgramDiagnosis diagnosisOf(const ProgramFailure &failure);

} // namespace retrylab
