#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// In the order of Assignment::rules.
QList<CheckResult::Status> ruleStatuses(const ProgramReport &report);
/// The rules that earn partial credit: all that passed, or none if the program does no better than the starter.
int creditedRules(const Assignment &assignment, const QList<CheckResult::Status> &statuses);

} // namespace retrylab
