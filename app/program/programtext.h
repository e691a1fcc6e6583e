#pragma once

#include "program/programattack.h"
#include "sheet/sheet.h"

namespace retrylab {

/// What was done to the program: "killed before: create the journal", "another payload", …
QString programAttemptLabel(const ProgramFailure &weakness);
QString programAttemptId(ProgramAttempt kind); ///< The same in every language, as is
QString programFaultId(ProgramFault fault);    ///< "duplicate", "wrong-answer", …
QString programFaultWord(ProgramFault fault);  ///< With its sign, for people.

/// What happened, a line for each event.
QStringList storyOf(const ProgramFailure &weakness);
/// What was tried and what was not; and what is a fact and no weakness. Some sentences, each a line.
QStringList programSummary(const ProgramReport &report);
/// Why it could not be attacked, or not any further.
QString programErrorText(const ProgramError &trouble);

/// A row for each weakness.
Sheet programSheet(const ProgramReport &report, const ProgramCommand &command);

} // namespace retrylab
