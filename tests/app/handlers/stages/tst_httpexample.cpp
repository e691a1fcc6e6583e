#include "support/classfolder.h"
#include "support/terminal.h"
#include "support/testprogram.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>

using namespace retrylab;

/// What can be checked about the HTTP example without PostgreSQL. tst_httpserver runs it.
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
            for (const auto &match : row.globalMatch(guide.section("## 2.", 1).section("## 3.", 0, 0))) {
                QVERIFY2(sqlite.contains(match.captured(1)) && example.contains(match.captured(2)), qPrintable(match.captured()));
                quotes += int(match.hasCaptured(1)) + int(match.hasCaptured(2));
            }
            QVERIFY(quotes > 15);
            QCOMPARE(guide.count("```python\n"), 1);
            QVERIFY(example.contains(guide.section("```python\n", 1).section("```", 0, 0).simplified()));
        }
    }
};

RETRYLAB_TEST(TestHttpExample)
#include "tst_httpexample.moc"
