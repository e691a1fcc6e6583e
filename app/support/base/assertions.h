// Included before every source (see CMakeLists.txt), so these macros also replace those in Qt's containers. Unlike Qt's own,
// they are compiled into every build, and the program decides at run time whether a failure is fatal.
#pragma once

namespace retrylab {

/// The environment variable that makes assertions fatal. The tests set it to a file, to which a process appends its failure.
inline constexpr char kAssertionReportVariable[] = "RETRYLAB_ASSERTION_REPORT";

/// True in a test run. Assertions that are too slow for users depend on it.
bool areAssertionsFatal() noexcept;

/// Aborts in a test run. Otherwise logs the first failure of the process, and returns.
#ifdef __clang_analyzer__
__attribute__((analyzer_noreturn)) void reportFailedAssertion(const char *description) noexcept;
#else
[[gnu::cold]] void reportFailedAssertion(const char *description) noexcept;
#endif

} // namespace retrylab

#define RETRYLAB_QUOTE(text) #text
#define RETRYLAB_LOCATION(line) __FILE_NAME__ ":" RETRYLAB_QUOTE(line) ": "
#define Q_ASSERT(condition) \
    ((condition) ? static_cast<void>(0) : ::retrylab::reportFailedAssertion(RETRYLAB_LOCATION(__LINE__) #condition))
#define Q_ASSERT_X(condition, where, what) \
    ((condition) ? static_cast<void>(0) : ::retrylab::reportFailedAssertion(RETRYLAB_LOCATION(__LINE__) #what))
