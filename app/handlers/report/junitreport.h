#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// JUnit XML with one test case per check, named by its ID. If the program could not be tested, the first check that was not run
/// is an error.
QByteArray junitReport(const ProgramReport &report, const QString &suiteName);

} // namespace retrylab
