#pragma once

#include "classroom/gradebook/gradebookmatch.h"

namespace retrylab {

/// The encoding of a sheet that is not Unicode is a guess, and a wrong one still gives letters. This fails, naming a row,
/// if the download contradicts the guess, or if a name depends on it and nothing confirms it.
Result<> checkGuessedEncoding(const Gradebook &book, const QList<Submission> &submissions, const QList<StudentMatch> &matches);

} // namespace retrylab
