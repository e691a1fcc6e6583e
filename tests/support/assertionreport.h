#pragma once

#include <functional>

namespace retrylab {

/// Runs a test program's `main` with fatal assertions, in this process and in all that it starts. Returns its exit code, or 1 if
/// an assertion failed in another process, even one whose death the test expected.
int runWithFatalAssertions(const std::function<int()> &main);

} // namespace retrylab
