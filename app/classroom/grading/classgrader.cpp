#include "classroom/grading/classgrader.h"

#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>

namespace retrylab {

namespace {

/// Holds a grade back until those before it have been reported.
class OrderedGrades
{
public:
    OrderedGrades(qsizetype count, const ClassObserver &observer) : m_count(count), m_observer(observer) {}

    void showProgress(qsizetype index, int checksDone)
    {
        const std::lock_guard lock(m_mutex);
        if (index == m_next)
            m_observer.progress(index, checksDone);
    }

    void add(qsizetype index, Grade grade)
    {
        const std::lock_guard lock(m_mutex);
        m_waiting.emplace(index, std::move(grade));
        while (const auto next = m_waiting.extract(m_next)) {
            m_observer.graded(m_next, next.mapped());
            if (++m_next < m_count)
                m_observer.progress(m_next, 0);
        }
    }

private:
    std::mutex m_mutex;
    qsizetype m_count;
    const ClassObserver &m_observer;
    qsizetype m_next = 0;
    std::map<qsizetype, Grade> m_waiting;
};

} // namespace

void gradeClass(const QList<Submission> &submissions, const GradingOptions &options, const ClassObserver &observer)
{
    const int atATime = options.isUnconfined ? 1 : int(std::clamp<qsizetype>(submissions.size(), 1, options.threads));
    const QList<ProgramCheck> checks = options.assignment->checks();
    OrderedGrades grades(submissions.size(), observer);
    std::atomic<qsizetype> next = 0;
    runOnThreads(atATime, [&](int) {
        for (qsizetype index = next++; index < submissions.size() && !options.stop.stop_requested(); index = next++) {
            int checksDone = 0;
            GradingOptions own = options;
            own.threads = options.threads / atATime;
            own.checked = [&](const CheckResult &result) { // Testing can start over, and a result can change.
                checksDone = result.check == checks.constFirst() ? 1 : std::min(checksDone + 1, int(checks.size()));
                grades.showProgress(index, checksDone);
            };
            grades.showProgress(index, 0);
            Grade grade = gradeSubmission(submissions[index], own);
            if (!options.stop.stop_requested())
                grades.add(index, std::move(grade));
        }
    });
}

} // namespace retrylab
