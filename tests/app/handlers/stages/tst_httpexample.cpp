#include "app/handlers/stages/httpguide.h"
#include "support/classfolder.h"
#include "support/files/atomicwrite.h"
#include "support/terminal.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>

using namespace retrylab;

/// What can be checked about the HTTP example without PostgreSQL. tst_httpserver runs it, and tst_httpguide its guide.
class TestHttpExample : public QObject
{
    Q_OBJECT

    static QString read(const QString &path) { return QString::fromUtf8(bytesOfFile(path)); }
    static QString resource(const QString &name) { return read(RETRYLAB_SOURCE_DIR "/resources/" + name); }

private Q_SLOTS:
    void newWritesOneFileAndReplacesNothing()
    {
        const QTemporaryDir folder;
        QCOMPARE(retrylabRun({"new", "http", folder.filePath("api.py")}).code, 0);
        QCOMPARE(QDir(folder.path()).entryList(QDir::Files), QStringList{"api.py"});
        QCOMPARE(read(folder.filePath("api.py")), resource("program-template/server.py").replace("server.py", "api.py"));
        QCOMPARE(retrylabRun({"new", "http", folder.filePath("api.py")}).code, 3);
        QCOMPARE(retrylabRun({"test", folder.filePath("api.py"), "--assignment", "http"}).code, 2);
    }

    void nameOfAPythonModuleIsRefused()
    {
        const QTemporaryDir folder;
        for (const char *name : {"http.py", "flask.py", "psycopg.py", "json.py", "email.py", "zoneinfo.py"}) {
            const Ended ended = retrylabRun({"new", "http", folder.filePath(name)});
            QCOMPARE(ended.code, 2);
            QVERIFY2(ended.err.contains(name) && ended.err.contains("server.py"), qPrintable(ended.err));
        }
        QVERIFY(QDir(folder.path()).isEmpty());
    }

    void guideQuotesTheRealCode()
    {
        const QString sqlite = resource("program-template/submit.py");
        const QString example = resource("program-template/server.py").simplified();
        static const QRegularExpression row(R"(^\| [^|]+ \| (?:`(.+?)`|[^|]+) \| (?:`(.+?)`|[^|]+) \|$)",
                                            QRegularExpression::MultilineOption);
        for (const char *page : {"docs/http-and-postgresql.md", "docs/ko/http-and-postgresql.md"}) {
            const QString guide = resource(page);
            int quotes = 0;
            for (const auto &match : row.globalMatch(guide.section("## 6.", 1).section("### ", 0, 0))) {
                QVERIFY2(sqlite.contains(match.captured(1)) && example.contains(match.captured(2)), qPrintable(match.captured()));
                quotes += int(match.hasCaptured(1)) + int(match.hasCaptured(2));
            }
            QVERIFY(quotes > 15);
            QCOMPARE(guide.count("```python\n"), 1);
            QVERIFY(example.contains(guide.section("```python\n", 1).section("```", 0, 0).simplified()));
        }
    }

    void koreanGuideHasTheSameBlocks() { QVERIFY(!httpGuideBlocks().isEmpty() && httpGuideBlocks("ko") == httpGuideBlocks()); }

    void guideStatesTheRealLimitsAndStatuses()
    {
        const QString example = resource("program-template/server.py"), guide = resource("docs/http-and-postgresql.md");
        for (const auto &[limit, seconds] :
             {std::pair{"lock_timeout", "1"}, {"statement_timeout", "5"}, {"idle_in_transaction_session_timeout", "5"}}) {
            QVERIFY2(example.contains(QString("SET LOCAL %1 = '%2s'").arg(limit, seconds)), limit);
            QVERIFY2(guide.contains(QString("| `%1`, %2 s |").arg(limit, seconds)), limit);
        }
        for (const QString &status : words("201 400 408 409 413 422 500 503"))
            QVERIFY2(guide.contains(QRegularExpression("\n\\| [\\d, ]*" + status)), qPrintable(status));
    }

    void clientRetries_data()
    {
        QTest::addColumn<QStringList>("deadlineAndReplies");
        QTest::addColumn<QString>("attemptsAndResult");
        QTest::newRow("backoff") << words("30 drop cut 429 502 504 201") << "0 0.1 0.3 0.7 1.5 3.1 -> 201";
        QTest::newRow("incomplete body") << words("30 408=1 201") << "0 1.1 -> 201";
        QTest::newRow("Retry-After") << words("30 409=1 503=7 201") << "0 1.1 8.3 -> 201";
        QTest::newRow("a date") << QStringList{"30", "503=Thu, 01 Jan 1970 00:00:09 GMT", "201"} << "0 9.1 -> 201";
        QTest::newRow("invalid Retry-After") << words("30 503=soon 503=-5 201") << "0 0.1 0.3 -> 201";
        QTest::newRow("deadline") << words("20 503") << "0 0.1 0.3 0.7 1.5 3.1 6.3 11.3 16.3 -> gave up at 16.3";
        QTest::newRow("Retry-After beyond the deadline") << words("30 503=60 201") << "0 -> gave up at 0";
        for (const char *status : {"400", "402", "410", "422", "500"})
            QTest::newRow(status) << QStringList{"30", status, "201"} << QString("0 -> ") + status;
    }
    void clientRetries()
    {
        QFETCH(QStringList, deadlineAndReplies);
        QFETCH(QString, attemptsAndResult);
        const QTemporaryDir folder;
        for (const GuideBlock &block : httpGuideBlocks())
            QVERIFY(block.file != u"retry.py" || writeWhole(folder.filePath(block.file), block.text.toUtf8()));
        const QString driver = RETRYLAB_SOURCE_DIR "/tests/app/handlers/stages/scriptedreplies.py";
        // -S leaves only the standard library.
        const Ended ended = runProgram(testPython(), QStringList{"-I", "-S", driver, folder.path()} + deadlineAndReplies);
        QVERIFY2(ended.code == 0, qPrintable(ended.err));
        QCOMPARE(ended.out, attemptsAndResult + "\n1\n"); // Every attempt had the same key and body.
    }
};

RETRYLAB_TEST(TestHttpExample)
#include "tst_httpexample.moc"
