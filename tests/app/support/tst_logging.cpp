#include "support/base/errorhistory.h"
#include "support/programtest.h"
#include "support/terminal.h"
#include "support/testprogram.h"

using namespace retrylab;

class TestLogging : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void isSilentUnlessEnabled_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<QString>("expected");
        const QStringList experiment = words("run kill-points --case before-commit");
        QTest::newRow("workers") << experiment << "retrylab.workers: killing process";
        QTest::newRow("files") << experiment << "retrylab.files: opening database";
        QTest::newRow("checker") << QStringList{"attack", "--program", "true"} << "retrylab.checker: testing with";
    }
    void isSilentUnlessEnabled()
    {
        QFETCH(const QStringList, arguments);
        QFETCH(const QString, expected);
        const QString category = expected.section(u':', 0, 0);
        QVERIFY(!retrylabRun(arguments, {{"QT_FORCE_STDERR_LOGGING", "1"}}).err.contains(category));
        const Ended logged = retrylabRun(arguments, {{"QT_FORCE_STDERR_LOGGING", "1"}, {"QT_LOGGING_RULES", category + "=true"}});
        QVERIFY2(logged.err.contains(expected), qPrintable(logged.err));
        QVERIFY(!logged.out.contains(category));
    }

    void keepsTheLastErrorsOnce()
    {
        for (int i = 0; i < 60; ++i)
            recordError({ErrorCode::FileMissing, QString("file%1").arg(i / 2), {}});
        QCOMPARE(recentErrors().size(), 20);
        QVERIFY(recentErrors().constFirst().contains("file10") && recentErrors().constLast().contains("file29"));
    }
};

RETRYLAB_TEST(TestLogging)
#include "tst_logging.moc"
