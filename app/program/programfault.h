#pragma once

#include "program/programworkspace.h"

#include <optional>

namespace retrylab {

/// The property that a test's final state violates.
enum class ProgramFault {
    Duplicate,   ///< More than one job for one request.
    Lost,        ///< The request was acknowledged, but no job exists.
    Half,        ///< A job without a record, or the reverse.
    NotApplied,  ///< No job exists even after the retry.
    Corrupt,     ///< SQLite can no longer read the file.
    WrongAnswer, ///< The rows are correct but the reply is not: NEW for a duplicate, or the reverse.
    NoAnswer,    ///< The rows are correct, but the retry gets no reply.
};

/// Judges a retry. `left` is the state before it, and `first` is the reply of the run without faults.
std::optional<ProgramFault> faultAfterRetry(const requestfile::Contents &left, const std::optional<Reply> &first,
                                            const ProgramResult &retry);
std::optional<ProgramFault> faultAfterRace(const RaceResult &race);

} // namespace retrylab
