#include "support/base/assertions.h"
#include "support/terminal.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QCoreApplication>

#include <cstdio>

using namespace retrylab;

namespace {

/// Violates a precondition of one of Qt's containers, but reads no memory that it does not own.
void violateAPrecondition()
{
    const QString text = "abc";
    static_cast<void>(QStringView(text).first(2).first(3));
}

/// With this variable, the test program stands in for the app: it fails an assertion before any test code runs.
const bool isChild = [] {
    if (!qEnvironmentVariableIsSet("RETRYLAB_FAIL_AN_ASSERTION"))
        return false;
    violateAPrecondition();
    violateAPrecondition();
    std::puts("continued");
    std::fflush(stdout);
    std::_Exit(0);
}();

} // namespace

/// Assertions end a test, but not the app that users run.
class TestAssertions : public QObject
{
    Q_OBJECT

    static Ended runChild()
    {
        const auto restore = withVariables({{"RETRYLAB_FAIL_AN_ASSERTION", "1"}, {"QT_FORCE_STDERR_LOGGING", "1"}});
        return runProgram(QCoreApplication::applicationFilePath(), {});
    }

private Q_SLOTS:
    void theyAreFatalInTests()
    {
        QVERIFY(areAssertionsFatal() && !isChild);
        if (qEnvironmentVariableIsSet("RETRYLAB_IGNORE_A_FAILING_CHILD"))
            QVERIFY(!runChild().out.contains("continued"));
    }

    void aFailureInAChildProcessFailsTheSuite()
    {
        const auto restore = withVariables({{kAssertionReportVariable, ""}, {"RETRYLAB_IGNORE_A_FAILING_CHILD", "1"}});
        const Ended suite = runProgram(QCoreApplication::applicationFilePath(), {"tst_assertions", "theyAreFatalInTests"});
        QVERIFY2(suite.out.contains(" 0 failed"), qPrintable(suite.out));
        QVERIFY2(suite.err.contains("in a child process: assertion failed: qstringview.h"), qPrintable(suite.err));
        QCOMPARE(suite.code, 1);
    }

    void usersGetOneMessageAndNoAbort()
    {
        const auto restore = withVariables({{kAssertionReportVariable, ""}});
        const Ended app = runChild();
        QCOMPARE(app.code, 0);
        QCOMPARE(app.out.trimmed(), "continued");
        QCOMPARE(app.err.count("assertion failed: qstringview.h"), 1);
    }
};

RETRYLAB_TEST(TestAssertions)
#include "tst_assertions.moc"
