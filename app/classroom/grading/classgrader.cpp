#include "classroom/grading/classgrader.h"

#include <algorithm>
#include <atomic>

namespace retrylab {

void gradeClass(const QList<Submission> &submissions, const GradingOptions &options, const ClassObserver &observer)
{
    const int atATime = options.isUnconfined ? 1 : int(std::clamp<qsizetype>(submissions.size(), 1, options.threads));
    const QList<ProgramCheck> checks = options.assignment->checks();
    std::atomic<qsizetype> reported = 0;
    const auto showProgress = [&](qsizetype index, int checksDone) {
        if (index == reported)
            observer.progress(index, checksDone);
    };
    const auto gradeOne = [&](qsizetype index) -> std::function<void()> {
        if (options.stop.stop_requested())
            return [] {};
        int checksDone = 0;
        GradingOptions own = options;
        own.threads = options.threads / atATime;
        own.checked = [&](const CheckResult &result) { // Testing can start over, and a result can change.
            checksDone = result.check == checks.constFirst() ? 1 : std::min(checksDone + 1, int(checks.size()));
            showProgress(index, checksDone);
        };
        showProgress(index, 0);
        return [&, index, grade = gradeSubmission(submissions[index], own)] {
            if (!options.stop.stop_requested())
                observer.graded(index, grade);
            ++reported;
        };
    };
    runAndReportInOrder(submissions.size(), gradeOne, atATime);
}

} // namespace retrylab
