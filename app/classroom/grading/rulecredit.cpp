#include "classroom/grading/rulecredit.h"

#include "handlers/checks/programstage.h"

namespace retrylab {

QList<CheckResult::Status> ruleStatuses(const ProgramReport &report)
{
    QList<CheckResult::Status> statuses;
    for (const TaskRule &rule : report.assignment->rules)
        statuses << ruleStatus(report.checks, rule);
    return statuses;
}

int creditedRules(const Assignment &assignment, const QList<CheckResult::Status> &statuses)
{
    for (qsizetype i = 0; i < statuses.size(); ++i) {
        if (statuses[i] == CheckResult::Status::Passed && assignment.rules[i].showsProgress)
            return int(statuses.count(CheckResult::Status::Passed));
    }
    return 0;
}

} // namespace retrylab
