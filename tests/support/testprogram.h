#pragma once

#include "support/sample.h"
#include "support/waitlimit.h"

#include <QDeadlineTimer>
#include <QTest>

// Qt's macros give up after 5 s, and then wait twice as long again to see whether that would have helped.
#define RETRYLAB_TRY(condition, check)                                                                             \
    do {                                                                                                           \
        const QDeadlineTimer tryLimit(retrylab::waitLimitMs());                                                    \
        for (int pauseMs = 0; !(condition) && !tryLimit.hasExpired() && !QTest::currentTestFailed(); pauseMs = 50) \
            QTest::qWait(pauseMs);                                                                                 \
        check;                                                                                                     \
    } while (false)
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) RETRYLAB_TRY(condition, QVERIFY(condition))
#define QTRY_VERIFY2(condition, message) RETRYLAB_TRY(condition, QVERIFY2(condition, message))
#define QTRY_COMPARE(actual, expected) RETRYLAB_TRY((actual) == (expected), QCOMPARE(actual, expected))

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
