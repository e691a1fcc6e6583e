#pragma once

#include "classroom/grading/grader.h"

namespace retrylab {

/// The functions are called from any thread. An index refers to the list of submissions.
struct ClassObserver
{
    std::function<void(qsizetype index, int checksDone)> progress; ///< Of the first submission that has no grade yet.
    std::function<void(qsizetype index, const Grade &)> graded;    ///< In the order of the list, one at a time.
};

/// gradeSubmission() for each one. Confined programs cannot compete for a port or a file, so each core takes one of them. After a
/// stop request, no further grade is reported. Blocks.
void gradeClass(const QList<Submission> &submissions, const GradingOptions &options, const ClassObserver &observer);

} // namespace retrylab
