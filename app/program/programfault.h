#pragma once

#include "program/programworkspace.h"

#include <optional>

namespace retrylab {

/// What is wrong in the end.
enum class ProgramFault {
    Duplicate,   ///< More than one job for one request.
    Lost,        ///< The client was told that the job is done, and it is not.
    Half,        ///< A job without a record, or the reverse.
    Undone,      ///< ProgramResult again, and still nothing is done.
    Corrupt,     ///< SQLite cannot read the file any more.
    WrongAnswer, ///< All is there, but the client is told otherwise: NEW for an old request, or the reverse.
    NoAnswer,    ///< All is there, but whoever asks again is never told.
};

/// Of a request that came again. left: what was there before; first: what was answered when nothing happened.
std::optional<ProgramFault> faultAfterRetry(const requestfile::Contents &left, const std::optional<Reply> &first,
                                            const ProgramResult &again);
std::optional<ProgramFault> faultAfterRace(const RaceResult &together);

} // namespace retrylab
