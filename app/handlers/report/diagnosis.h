#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// What a failing run shows about its cause. Each part is empty unless the run supports it.
struct ProgramDiagnosis
{
    QString cause = {};
    QString remedy = {};                   ///< Every cause has one. Some symptoms have one although their cause is unknown.
    std::optional<SourceLine> source = {}; ///< The line that must change. A line that merely ran or raised an error is not one.
    QString lesson = {};                   ///< The ID of a lesson that the core path has before the failing stage.
};

/// For a wrong reply or wrong jobs. In the current language.
ProgramDiagnosis diagnosisOf(const ProgramFailure &failure);

} // namespace retrylab
