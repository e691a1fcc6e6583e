#include "support/terminal.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QCoreApplication>

#include <thread>

using namespace retrylab;

/// A suite fails on a warning without asking for it. This one runs itself in another process to show that.
class TestWarnings : public QObject
{
    Q_OBJECT

    static void warnIfAsked(const char *place)
    {
        if (qgetenv("RETRYLAB_WARN_IN") == place)
            qWarning("an undeclared\nwarning (%s)", place);
    }

private Q_SLOTS:
    void initTestCase() { warnIfAsked("initTestCase"); }
    void cleanup() { warnIfAsked("cleanup"); }
    void cleanupTestCase() { warnIfAsked("cleanupTestCase"); }

    void declaredWarningPasses()
    {
        QTest::ignoreMessage(QtWarningMsg, "declared");
        qWarning("declared");
        QVERIFY(!QTest::currentTestFailed());
        warnIfAsked("test");
        std::thread(warnIfAsked, "thread").join();
    }

    void undeclaredWarningFails()
    {
        for (const QString place : {"initTestCase", "test", "thread", "cleanup", "cleanupTestCase"}) {
            const auto restore = withVariables({{"RETRYLAB_WARN_IN", place}});
            const Ended ended = runProgram(QCoreApplication::applicationFilePath(), {"tst_warnings", "declaredWarningPasses"});
            QVERIFY2(ended.code == 1 && ended.out.contains("warning (" + place + ')'), qPrintable(ended.out));
        }
    }
};

RETRYLAB_TEST(TestWarnings)
#include "tst_warnings.moc"
