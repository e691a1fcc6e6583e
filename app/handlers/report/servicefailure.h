#pragma once

#include "handlers/report/failurereport.h"

namespace retrylab {

/// For a violation for which Violation::isAboutService() is true. `fault` is a phrase such as "A lost reply".
FailureReport serviceFailureReport(const ProgramFailure &failure, const QString &fault);
/// For a wrong or missing reply of submit() that follows an error of the service. An empty headline means the usual one.
std::optional<FailureReport> serviceErrorReport(const ProgramFailure &failure);

} // namespace retrylab
