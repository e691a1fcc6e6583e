#pragma once

#include "support/sample.h"

#include <QTest>

// Qt's default of 5 s would be an assertion about the speed of the machine.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 30'000)
#define QTRY_VERIFY2(condition, message) QTRY_VERIFY2_WITH_TIMEOUT(condition, message, 30'000)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, 30'000)

namespace retrylab {

/// Registers a test suite under its file name. One executable holds many suites, because parsing Qt's headers dominates the build
/// time of each. PROGRAM tst_run [FUNCTION…] runs one of them.
class TestEntry
{
public:
    using Main = int (*)(int argc, char *argv[]);

    TestEntry(const char *sourceFile, Main main);
    /// Runs the suite named by the first argument and passes it the remaining arguments.
    static int run(int argc, char *argv[]);
};

} // namespace retrylab

/// Use instead of QTEST_MAIN.
#define RETRYLAB_TEST(Class)                                                               \
    static const retrylab::TestEntry entryOf##Class(__FILE__, [](int argc, char *argv[]) { \
        Class test;                                                                        \
        return retrylab::runSuite(test, argc, argv);                                       \
    });
