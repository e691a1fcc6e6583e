#pragma once

#include "program/programreport.h"

namespace retrylab {

QString programFaultId(ProgramFault fault);   ///< Not translated: "duplicate", "wrong-answer", …
QString programFaultWord(ProgramFault fault); ///< Translated.

QString expectedText(const ProgramFailure &failure);
QString actualText(const ProgramFailure &failure);
/// The counterexample: its numbered steps, the expected and actual result, the error output and the lesson. One entry per line.
QStringList storyOf(const ProgramFailure &failure);

/// How a run without a reply ended, as a sentence.
QString endText(const ProgramEnd &end);

} // namespace retrylab
