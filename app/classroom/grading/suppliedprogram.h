#pragma once

#include "handlers/checks/assignment.h"

namespace retrylab {

/// The programs that Retry Lab itself gives to students.
enum class SuppliedProgram { None, Starter, Example };

/// Which of them the code is, whatever its comments and layout.
SuppliedProgram suppliedProgramIn(const QByteArray &code, const Assignment &assignment);

} // namespace retrylab
