#pragma once

#include "program/programattack.h"
#include "sheet/sheet.h"

namespace retrylab {

/// A short description of the test that failed: "reply lost", "disk full", …
QString programAttemptLabel(const ProgramFailure &failure);
QString programAttemptId(ProgramAttempt kind); ///< Not translated: "kill", "race", …
QString programFaultId(ProgramFault fault);    ///< Not translated: "duplicate", "wrong-answer", …
QString programFaultWord(ProgramFault fault);  ///< Translated, with the verdict's symbol.

/// The counterexample, one line per event.
QStringList storyOf(const ProgramFailure &failure);
/// What was and was not tested, followed by findings that are not failures. One statement per line.
QStringList programSummary(const ProgramReport &report);
/// Why testing could not start or continue.
QString programErrorText(const ProgramError &error);

/// One row per failure.
Sheet programSheet(const ProgramReport &report, const ProgramCommand &command);

} // namespace retrylab
