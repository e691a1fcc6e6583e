#pragma once

#include "handlers/report/diagnosis.h"

namespace retrylab {

/// All that is said about a failure, in the current language. Its steps are the events of its Playback.
struct FailureReport
{
    QString headline; ///< The fault and its effect: "A crash before line 19 creates a duplicate job."
    ProgramDiagnosis diagnosis = {};
    QStringList observations = {};      ///< Sentences about the run that may help, but are not known to be the cause.
    QString expected = {}, actual = {}; ///< Empty if the headline says both.
    /// The only line to mark as a mistake: the cause, or else where an error in Python or SQL stopped the program.
    std::optional<SourceLine> lineAtFault = {};

    static FailureReport of(const ProgramFailure &failure);
    /// The paragraph below the headline: the cause, or else the expected and actual result, and then the remedy.
    QString explanation() const;
};

QString programFaultId(ProgramFault fault); ///< Not translated: "duplicate", "wrong-answer", …

} // namespace retrylab
