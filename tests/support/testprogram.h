#pragma once

#include <QTest>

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
        return QTest::qExec(&test, argc, argv);                                            \
    });
