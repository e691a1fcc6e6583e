#include "app/handlers/stages/curlrequest.h"
#include "app/handlers/stages/postgrescluster.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <list>
#include <sys/wait.h>

using namespace retrylab;

/// Runs the file that `retrylab new http` writes against PostgreSQL. Triggers pause a request at an exact statement.
class TestHttpServer : public QObject
{
    Q_OBJECT

    const QStringList m_headers{"X-Caller: ann", "Idempotency-Key: \"k1\""};
    const QByteArray m_body = R"({"payload": "report"})";
    const QString m_firstJob = R"(201 {"job": 1})", m_secondJob = R"(201 {"job": 2})";

    QTemporaryDir m_folder;
    PostgresCluster m_database;
    QProcess m_server;
    QProcess m_gate; ///< A session that holds the lock for which a paused request waits.
    QString m_example, m_url;

    void startServer(const QString &code)
    {
        QVERIFY(!code.isEmpty() && writeWhole(m_folder.filePath("server.py"), code.toUtf8()));
        const auto variables = withVariables({{"DATABASE_URL", m_database.url()}, {"PORT", "0"}, {"PGAPPNAME", "example"}});
        QFile::remove(m_folder.filePath("log"));
        m_server.start(testPython(), {m_folder.filePath("server.py")});
        static const QRegularExpression address(R"(Running on (http://127\.0\.0\.1:\d+)\s)");
        QTRY_VERIFY(serverLog().contains(address) || m_server.state() == QProcess::NotRunning);
        QVERIFY2(serverLog().contains(address) && !serverLog().contains("all addresses"), qPrintable(serverLog()));
        m_url = address.match(serverLog()).captured(1) + "/jobs";
    }
    void killServer()
    {
        m_server.kill();
        m_server.waitForFinished(waitLimitMs());
    }
    QString serverLog() const { return QString::fromUtf8(bytesOfFile(m_folder.filePath("log"))); }

    /// The example with one change; empty if it does not apply.
    QString edited(const QString &from, const QString &to) const
    {
        return m_example.count(from) == 1 ? QString(m_example).replace(from, to) : QString();
    }
    QString withClaim(const QString &statements) const
    {
        return edited("\ndef parse_payload(", "\ndef claim(db, *row):\n" + statements + "\ndef parse_payload(");
    }
    void addRowsWithAndWithoutTheClaim() const
    {
        QTest::addColumn<QString>("code");
        QTest::newRow("example") << m_example;
        QTest::newRow("no claim") << withClaim("    return True");
    }

    HttpReply post(const QStringList &headers, const QByteArray &body) const { return CurlRequest(m_url, headers, body).reply(); }
    HttpReply post() const { return post(m_headers, m_body); }
    int jobs() const { return m_database.query("SELECT count(*) FROM jobs").toInt(); }
    int sessions(const QString &condition = "true") const
    {
        return m_database.query("SELECT count(*) FROM pg_stat_activity WHERE application_name = 'example' AND " + condition)
            .toInt();
    }
    int waitingSessions() const { return sessions("wait_event_type = 'Lock'"); }

    /// Until resume(), a request waits at an event such as "INSERT ON jobs". A deferred trigger waits inside COMMIT.
    void pauseAfter(const QString &event, const QString &timing = "IMMEDIATE")
    {
        m_database.query("CREATE FUNCTION pause() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 AS"
                         " 'BEGIN PERFORM pg_advisory_xact_lock_shared(1); RETURN NULL; END';"
                         "CREATE CONSTRAINT TRIGGER pause AFTER " +
                         event + " DEFERRABLE INITIALLY " + timing + " FOR EACH ROW EXECUTE FUNCTION pause()");
        m_database.openSession(m_gate);
        m_gate.write("SELECT pg_advisory_lock(1);\n");
        QTRY_COMPARE(m_database.query("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'"), "1");
    }
    void resume()
    {
        m_gate.closeWriteChannel();
        m_gate.waitForFinished(waitLimitMs());
    }
    /// With its connection open, like a process that hangs or a host that loses power.
    void freezeServer()
    {
        const auto pid = pid_t(m_server.processId());
        siginfo_t info{};
        QVERIFY(pid > 0 && ::kill(pid, SIGSTOP) == 0 && waitid(P_PID, pid, &info, WSTOPPED | __WALL) == 0);
    }

    static void verifyProblem(const HttpReply &reply, int status, const QString &detail)
    {
        QCOMPARE(reply.status, status);
        QCOMPARE(reply.header("Content-Type"), "application/problem+json");
        QVERIFY(reply.header("Link").endsWith("rel=\"describedby\""));
        QCOMPARE(reply.header("Retry-After"), status == 409 || status == 503 ? "1" : "");
        QVERIFY2(QJsonDocument::fromJson(reply.body.toUtf8()).object()["detail"].toString().contains(detail),
                 qPrintable(reply.body));
    }

private Q_SLOTS:
    void initTestCase()
    {
        for (const QString &name : QProcessEnvironment::systemEnvironment().keys()) {
            if (name.startsWith("PG") || name.startsWith("FLASK_") || name.endsWith("_proxy", Qt::CaseInsensitive))
                qunsetenv(qPrintable(name)); // They could redirect a connection.
        }
        qputenv("CURL_HOME", QFile::encodeName(m_folder.path()));
        QVERIFY(writeWhole(m_folder.filePath(".curlrc"), "\n")); // In place of the user's.
        QVERIFY2(!QStandardPaths::findExecutable("curl").isEmpty(), "curl is not installed; run sh tests/run.sh --postgresql");
        QCOMPARE(retrylabRun({"new", "http", m_folder.filePath("server.py")}).code, 0);
        m_example = QString::fromUtf8(bytesOfFile(m_folder.filePath("server.py")));
        m_server.setProcessChannelMode(QProcess::MergedChannels);
        m_server.setStandardOutputFile(m_folder.filePath("log"));
        m_server.setChildProcessModifier([] { prctl(PR_SET_PDEATHSIG, SIGKILL); });
        m_database.start();
    }

    void cleanup()
    {
        if (QTest::currentTestFailed())
            qInfo().noquote() << serverLog();
        killServer();
        resume();
        QTRY_COMPARE(sessions(), 0);
        m_database.query("DROP SCHEMA public CASCADE; CREATE SCHEMA public; ALTER ROLE test RESET ALL");
        m_url.clear();
    }

    void retryReplaysTheStoredReply_data() { addRowsWithAndWithoutTheClaim(); }
    void retryReplaysTheStoredReply()
    {
        QFETCH(QString, code);
        startServer(code);
        QCOMPARE(post().summary(), m_firstJob);
        const HttpReply retry = post();
        QEXPECT_FAIL("no claim", "The retry creates a second job.", Abort);
        QCOMPARE(retry.summary(), m_firstJob);
        QCOMPARE(retry.header("Content-Type"), "application/json");
        m_database.query("UPDATE requests SET status = 202, body = '[]'");
        QCOMPARE(post().summary(), "202 []");
        QCOMPARE(m_database.query("SELECT * FROM jobs"), "1|report");
    }

    void changedBodyGets422()
    {
        startServer(m_example);
        QCOMPARE(post().summary(), m_firstJob);
        verifyProblem(post(m_headers, R"({"payload": "invoice"})"), 422, "different body");
        QCOMPARE(post().summary(), m_firstJob);
        QCOMPARE(jobs(), 1);
    }

    void keysBelongToTheirCaller()
    {
        startServer(m_example);
        for (int attempt = 0; attempt < 2; ++attempt) {
            QCOMPARE(post().summary(), m_firstJob);
            QCOMPARE(post({"X-Caller: bob", m_headers[1]}, m_body).summary(), m_secondJob);
            QCOMPARE(post({m_headers[0], "Idempotency-Key: \"K1 \\\"';\\\\\" "}, m_body).summary(), R"(201 {"job": 3})");
        }
    }

    void badInputIsRejectedAndUsesNoKey()
    {
        startServer(m_example);
        verifyProblem(post({m_headers[0]}, m_body), 400, "Idempotency-Key");
        verifyProblem(post(m_headers + QStringList{"Idempotency-Key: \"k2\""}, m_body), 400, "one Idempotency-Key");
        for (const QString &key :
             QStringList{"k1", "\"\"", "\"k1", "\"a\"b\"", R"("a\b")", "\"키\"", "\"" + QString(256, u'k') + "\""})
            verifyProblem(post({m_headers[0], "Idempotency-Key: " + key}, m_body), 400, "double quotes");
        verifyProblem(post({m_headers[1]}, m_body), 400, "X-Caller");
        verifyProblem(post({"X-Caller: " + QString(256, u'a'), m_headers[1]}, m_body), 400, "X-Caller");
        for (const QByteArray &body :
             QByteArrayList{"", "report", "\xff", "{}", "[]", "null", R"({"payload": 1})", R"({"payload": "\u0000"})",
                            R"({"payload": "\ud800"})", QByteArray(9000, '[')})
            verifyProblem(post(m_headers, body), 400, "JSON");
        verifyProblem(post(m_headers, m_body.leftJustified(10001)), 413, "at most");
        QCOMPARE(post(m_headers, QByteArray(R"({"payload": "보고서\n"})").leftJustified(10000)).summary(), m_firstJob);
    }

    void copyGets409WhileTheFirstIsInProgress()
    {
        startServer(m_example);
        pauseAfter("INSERT ON requests");
        CurlRequest first(m_url, m_headers, m_body);
        QTRY_COMPARE(waitingSessions(), 1);
        verifyProblem(post(), 409, "in progress");
        resume();
        QCOMPARE(first.reply().summary(), m_firstJob);
        QCOMPARE(post().summary(), m_firstJob);
        QCOMPARE(jobs(), 1);
    }

    void slowJobBlocksNoOtherKeyAndIsNoConflict()
    {
        startServer(m_example);
        m_database.openSession(m_gate);
        m_gate.write("BEGIN; LOCK TABLE jobs;\n");
        QTRY_COMPARE(m_database.query("SELECT count(*) FROM pg_locks WHERE relation = 'jobs'::regclass"), "1");
        CurlRequest first(m_url, m_headers, m_body), other(m_url, {m_headers[0], "Idempotency-Key: \"k2\""}, m_body);
        QTRY_COMPARE(sessions("wait_event = 'relation'"), 2);
        QCOMPARE(post().status, 409); // By now, both have waited for longer than a claim may.
        resume();
        QCOMPARE(first.reply().status, 201);
        QCOMPARE(other.reply().status, 201);
        QCOMPARE(jobs(), 2);
    }

    void waitingCopyFollowsTheFirst_data()
    {
        QTest::addColumn<bool>("firstIsDisconnected");
        QTest::newRow("commit") << false;
        QTest::newRow("rollback") << true;
    }
    void waitingCopyFollowsTheFirst()
    {
        QFETCH(bool, firstIsDisconnected);
        m_database.query("ALTER ROLE test SET default_transaction_isolation = 'serializable'"); // The example must override it.
        startServer(edited("lock_timeout = '1s'", "lock_timeout = '1h'"));
        pauseAfter("INSERT ON jobs");
        CurlRequest first(m_url, m_headers, m_body);
        QTRY_COMPARE(waitingSessions(), 1);
        CurlRequest second(m_url, m_headers, m_body);
        QTRY_COMPARE(sessions("wait_event = 'transactionid'"), 1);
        if (firstIsDisconnected) {
            m_database.query("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'advisory'");
            verifyProblem(first.reply(), 503, "may or may not");
        }
        resume();
        QCOMPARE(second.reply().summary(), firstIsDisconnected ? m_secondJob : m_firstJob); // A rollback does not reuse an ID.
        QCOMPARE(jobs(), 1);
    }

    void twentyConcurrentCopiesCreateOneJob_data()
    {
        addRowsWithAndWithoutTheClaim();
        QTest::newRow("lookup first") << withClaim(
            "    if db.execute('SELECT 1 FROM requests WHERE scope = %s AND rid = %s', row[:2]).fetchone():\n"
            "        return False\n"
            "    return db.execute('INSERT INTO requests VALUES (%s, %s, %s)', row)");
    }
    void twentyConcurrentCopiesCreateOneJob()
    {
        QFETCH(QString, code);
        startServer(code);
        pauseAfter("INSERT ON jobs");
        std::list<CurlRequest> copies;
        while (copies.size() < 20)
            copies.emplace_back(m_url, m_headers, m_body);
        // Nothing commits until every copy has reached the database.
        QTRY_VERIFY(std::ranges::count_if(copies, &CurlRequest::isFinished) + waitingSessions() == 20);
        resume();
        QStringList replies;
        for (CurlRequest &copy : copies)
            replies << copy.reply().summary();
        QEXPECT_FAIL("no claim", "Every copy creates a job.", Abort);
        QCOMPARE(jobs(), 1);
        QVERIFY(replies.contains(m_firstJob));
        replies.removeIf([&](const QString &reply) { return reply == m_firstJob || reply.startsWith("409 "); });
        QEXPECT_FAIL("lookup first", "The other copies violate the primary key and get 500.", Abort);
        QCOMPARE(replies, QStringList());
        QCOMPARE(post().summary(), m_firstJob);
    }

    void killBeforeTheCommitLeavesNothing_data()
    {
        QTest::addColumn<QString>("event");
        QTest::newRow("after the claim") << "INSERT ON requests";
        QTest::newRow("after the job") << "INSERT ON jobs";
        QTest::newRow("after storing the reply") << "UPDATE ON requests";
    }
    void killBeforeTheCommitLeavesNothing()
    {
        QFETCH(QString, event);
        startServer(m_example);
        pauseAfter(event);
        CurlRequest first(m_url, m_headers, m_body);
        QTRY_COMPARE(waitingSessions(), 1);
        killServer();
        QCOMPARE(first.reply().status, 0);
        resume();
        QTRY_COMPARE(sessions(), 0);
        QCOMPARE(m_database.query("SELECT payload FROM jobs UNION SELECT rid FROM requests"), "");
        startServer(m_example);
        const HttpReply retry = post();
        QCOMPARE(retry.summary(), QString(R"(201 {"job": %1})").arg(m_database.query("SELECT id FROM jobs")));
    }

    void killAfterTheCommitIsReplayed_data() { addRowsWithAndWithoutTheClaim(); }
    void killAfterTheCommitIsReplayed()
    {
        QFETCH(QString, code);
        startServer(code);
        pauseAfter("INSERT ON jobs", "DEFERRED");
        CurlRequest first(m_url, m_headers, m_body);
        QTRY_COMPARE(sessions("wait_event = 'advisory' AND query = 'COMMIT'"), 1);
        freezeServer(); // So that it cannot reply between the commit and the kill.
        resume();
        QTRY_COMPARE(jobs(), 1);
        killServer();
        QCOMPARE(first.reply().status, 0);
        startServer(code);
        const HttpReply retry = post();
        QEXPECT_FAIL("no claim", "The retry creates a second job.", Abort);
        QCOMPARE(retry.summary(), m_firstJob);
        QCOMPARE(jobs(), 1);
    }

    void hungServerLosesItsClaim()
    {
        startServer(m_example);
        pauseAfter("INSERT ON jobs");
        CurlRequest first(m_url, m_headers, m_body);
        QTRY_COMPARE(waitingSessions(), 1);
        freezeServer();
        resume();
        QTRY_COMPARE(sessions(), 0);
        QCOMPARE(::kill(pid_t(m_server.processId()), SIGCONT), 0);
        verifyProblem(first.reply(), 503, "may or may not");
        QCOMPARE(post().summary(), m_secondJob);
        QCOMPARE(jobs(), 1);
    }

    void guideShowsTheRealOutput_data()
    {
        QTest::addColumn<QString>("page");
        QTest::newRow("en") << "http-and-postgresql.md";
        QTest::newRow("ko") << "ko/http-and-postgresql.md";
    }
    void guideShowsTheRealOutput()
    {
        QFETCH(QString, page);
        startServer(m_example);
        const QString guide = QString::fromUtf8(bytesOfFile(RETRYLAB_SOURCE_DIR "/resources/docs/" + page));
        QCOMPARE(guide.count("```console\n"), 1);
        QString script, output;
        for (const QString &line : guide.section("```console\n", 1).section("\n```", 0, 0).split(u'\n')) {
            if (line.startsWith("$ ") || script.endsWith("\\\n"))
                script += line.mid(2) + u'\n';
            else
                output += line + u'\n';
        }
        const QString documentedUrl = "http://127.0.0.1:8000/jobs";
        QVERIFY(script.count("curl") == 1 && script.count(documentedUrl) == 1 && m_example.contains(R"("PORT", "8000")"));
        QCOMPARE(runProgram("sh", {"-c", script.replace(documentedUrl, m_url)}).out, output);
    }
};

RETRYLAB_TEST(TestHttpServer)
#include "tst_httpserver.moc"
