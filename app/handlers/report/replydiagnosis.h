#pragma once

#include "handlers/report/diagnosis.h"

namespace retrylab {

/// A reply that came before its commit, or in spite of an error, if the trace shows one.
std::optional<ProgramDiagnosis> replyDiagnosisOf(const ProgramFailure &failure);

/// What to do after an error of the database.
QString remedyForError();
/// Whether the line is inside an `except` or `finally` block. False if its code is unknown.
bool isInErrorHandler(const ProgramFailure &failure, const std::optional<SourceLine> &source);

} // namespace retrylab
