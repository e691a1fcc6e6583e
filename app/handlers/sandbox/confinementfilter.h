#pragma once

#include "handlers/sandbox/programsandbox.h"

#include <linux/filter.h>

#include <vector>

namespace retrylab {

/// A seccomp filter for what Landlock does not cover. A program of another architecture ends with SIGSYS. Built only on Linux.
std::vector<sock_filter> confinementFilter(const ProgramSandbox &sandbox);

} // namespace retrylab
