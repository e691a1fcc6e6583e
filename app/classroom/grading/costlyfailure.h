#pragma once

#include "classroom/grading/grader.h"

namespace retrylab {

/// A failure that may cost more points than the mistake behind it deserves.
struct CostlyFailure
{
    enum class Kind {
        LeavesUntested, ///< `parts` were not tested.
        SharesCause,    ///< `parts` failed, and nothing shows that their causes differ.
        CostsEverything ///< Some of the work may be right, but the score is all or nothing.
    };
    Kind kind;
    QList<qsizetype> parts = {}; ///< Indexes of the assignment's rules if it has any, and otherwise of its stages.
};

/// Empty if each lost point has a failure of its own, or the program is the unchanged starter.
std::optional<CostlyFailure> costlyFailureIn(const Grade &grade);
/// One translated sentence.
QString costlyFailureText(const CostlyFailure &failure, const Assignment &assignment);

} // namespace retrylab
