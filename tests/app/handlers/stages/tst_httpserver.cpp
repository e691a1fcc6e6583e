#include "app/handlers/stages/curlrequest.h"
#include "app/handlers/stages/postgrescluster.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QUrl>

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
    QString m_patient; ///< The example without its five-second limits, for tests that pause a request. Its COMMIT can pause too.
    const QStringList m_gunicorn = words("-m gunicorn --workers 4 --bind 127.0.0.1:0 server:app");

    void launch(const QString &code, const QStringList &arguments, const QString &database)
    {
        QVERIFY(!code.isEmpty() && writeWhole(m_folder.filePath("server.py"), code.toUtf8()));
        const auto variables = withVariables(
            {{"DATABASE_URL", m_database.url(database)}, {"PORT", "0"}, {"PGAPPNAME", "example"}});
        QFile::remove(m_folder.filePath("log"));
        m_server.start(testPython(), QStringList{"-B"} + arguments);
    }
    void startServer(const QString &code, const QStringList &arguments = {"server.py"}, const QString &database = "postgres")
    {
        launch(code, arguments, database);
        static const QRegularExpression address(R"((?:Running on|Listening at:) (http://127\.0\.0\.1:\d+)\s)");
        QTRY_VERIFY(serverLog().contains(address) || m_server.state() == QProcess::NotRunning);
        QVERIFY2(serverLog().contains(address) && !serverLog().contains("all addresses"), qPrintable(serverLog()));
        m_url = address.match(serverLog()).captured(1) + "/jobs";
    }
    void killServer()
    {
        if (m_server.processId() > 0)
            ::kill(-pid_t(m_server.processId()), SIGKILL); // Its process group, which includes gunicorn's workers.
        m_server.waitForFinished(waitLimitMs());
    }
    QString serverLog() const { return QString::fromUtf8(bytesOfFile(m_folder.filePath("log"))); }

    /// The patient example with one change; empty if it does not apply.
    QString edited(const QString &from, const QString &to) const
    {
        return m_patient.count(from) == 1 ? QString(m_patient).replace(from, to) : QString();
    }
    /// Adds code after the example's functions, where it can replace them.
    QString withCode(const QString &code) const { return edited("\nif __name__", "\n" + code + "\nif __name__"); }
    QString withClaim(const QString &statements) const { return withCode("def find_or_claim(db, *row):\n" + statements); }
    /// With default options: no autocommit, and the database's encoding.
    QString withPool(const QString &options = "{}") const
    {
        return withCode("import psycopg_pool\nconnect = psycopg_pool.ConnectionPool(DATABASE_URL, min_size=1, kwargs=" + options +
                        ").connection");
    }
    void addRowsWithAndWithoutTheClaim() const
    {
        QTest::addColumn<QString>("code");
        QTest::newRow("example") << m_patient;
        QTest::newRow("no claim") << withClaim("    return None");
    }

    HttpReply post(const QStringList &headers, const QByteArray &body) const { return CurlRequest(m_url, headers, body).reply(); }
    HttpReply post() const { return post(m_headers, m_body); }
    /// Sends the usual headers and then `rest`, and closes the sending side of the connection.
    HttpReply postCutOff(const QString &rest) const
    {
        const QString script = "import socket, sys\n"
                               "peer = socket.create_connection(('127.0.0.1', int(sys.argv[1])))\n"
                               "peer.sendall(sys.argv[2].encode())\n"
                               "peer.shutdown(socket.SHUT_WR)\n"
                               "sys.stdout.buffer.write(peer.makefile('rb').read())";
        const QString request = "POST /jobs HTTP/1.1\r\nHost: 127.0.0.1\r\n" + m_headers.join("\r\n") + "\r\n" + rest;
        return HttpReply::of(runProgram(testPython(), {"-c", script, QString::number(QUrl(m_url).port()), request}).out);
    }
    int jobs() const { return m_database.query("SELECT count(*) FROM jobs").toInt(); }
    int sessions(const QString &condition = "true") const
    {
        return m_database.query("SELECT count(*) FROM pg_stat_activity WHERE application_name = 'example' AND " + condition)
            .toInt();
    }
    int waitingSessions() const { return sessions("wait_event_type = 'Lock'"); }

    /// Runs statements in a transaction that stays open until resume().
    void hold(const QString &statements)
    {
        m_database.openSession(m_gate);
        m_gate.write("BEGIN; " + statements.toUtf8() + "; SELECT 'held';\n");
        QTRY_COMPARE(m_database.query("SELECT count(*) FROM pg_stat_activity WHERE query = 'SELECT ''held'';'"), "1");
    }
    /// Until the trigger `fail` is dropped, inserting a job raises an error. A deferred trigger raises it inside COMMIT.
    void failJobs(const QString &sqlState, const QString &timing = "IMMEDIATE") const
    {
        m_database.query("CREATE OR REPLACE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RAISE SQLSTATE '" +
                         sqlState + "'; END$$; CREATE CONSTRAINT TRIGGER fail AFTER INSERT ON jobs DEFERRABLE INITIALLY " +
                         timing + " FOR EACH ROW EXECUTE FUNCTION fail()");
    }
    void createDatabase(const QString &encoding) const
    {
        m_database.query("CREATE DATABASE other TEMPLATE template0 ENCODING '" + encoding + "'");
    }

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
        QCOMPARE(reply.header("Retry-After"), status == 408 || status == 409 || status == 503 ? "1" : "");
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
        m_patient = QString(m_example).replace("'5s'", "'1h'").replace("SET CONSTRAINTS ALL IMMEDIATE", "SELECT");
        m_server.setWorkingDirectory(m_folder.path());
        m_server.setProcessChannelMode(QProcess::MergedChannels);
        m_server.setStandardOutputFile(m_folder.filePath("log"));
        m_server.setChildProcessModifier([] {
            setpgid(0, 0);
            prctl(PR_SET_PDEATHSIG, SIGKILL);
        });
        m_database.start();
    }

    void cleanup()
    {
        if (QTest::currentTestFailed())
            qInfo().noquote() << serverLog();
        killServer();
        resume();
        // QTRY_COMPARE would count again, and could see a connection that a killed worker had only just opened.
        QVERIFY(QTest::qWaitFor([this] { return sessions() == 0; }, waitLimitMs()));
        m_database.query("DROP SCHEMA public CASCADE; CREATE SCHEMA public; ALTER ROLE test RESET ALL");
        m_database.query("DROP DATABASE IF EXISTS other");
        m_database.query("DROP ROLE IF EXISTS service");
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
        const QStringList chunked = m_headers + QStringList{"Transfer-Encoding: chunked"};
        verifyProblem(post(chunked, m_body.leftJustified(10001)), 413, "at most");
        QCOMPARE(post(m_headers, QByteArray(R"({"payload": "보고서\n"})").leftJustified(10000)).summary(), m_firstJob);
        QCOMPARE(post(chunked, QByteArray(R"({"payload": "보고서\n"})").leftJustified(10000)).summary(), m_firstJob);
    }

    void incompleteBodyIsRetriedAndUsesNoKey_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::newRow("Flask") << QStringList{"server.py"};
        QTest::newRow("gunicorn") << m_gunicorn;
    }
    void incompleteBodyIsRetriedAndUsesNoKey()
    {
        QFETCH(QStringList, arguments);
        startServer(m_example, arguments);
        const QString body = m_body + '\n', size = QString::number(body.size(), 16);
        QStringList requests{"Transfer-Encoding: chunked\r\n\r\n" + size + "\r\n" + body + "\r\n"}; // No last chunk.
        for (const QString &part : {QString(), body.first(9), body.chopped(1)}) {
            requests << QString("Content-Length: %1\r\n\r\n").arg(body.size()) + part
                     << "Transfer-Encoding: chunked\r\n\r\n" + size + "\r\n" + part;
        }
        for (const QString &request : requests) {
            verifyProblem(postCutOff(request), 408, "Retry with the same key");
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(request));
        }
        QCOMPARE(post(m_headers, body.toUtf8()).summary(), m_firstJob);
    }

    void copyGets409WhileTheFirstIsInProgress()
    {
        startServer(m_patient);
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
        startServer(m_patient);
        hold("LOCK TABLE jobs");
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
        QTest::newRow("no ON CONFLICT") << withClaim(
            "    if db.execute('SELECT 1 FROM requests WHERE scope = %s AND rid = %s', row[:2]).fetchone():\n"
            "        return db.execute('SELECT true, status, body FROM requests').fetchone()\n"
            "    db.execute('INSERT INTO requests VALUES (%s, %s, %s)', row)");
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
        QEXPECT_FAIL("no ON CONFLICT", "The other copies violate the primary key and get 500.", Abort);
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
        startServer(m_patient);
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
        startServer(edited("session_timeout = '1h'", "session_timeout = '5s'"));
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

    void slowWorkOutsideTheDatabaseGets503()
    {
        // The work lasts until PostgreSQL ends the session.
        startServer(withCode("import select\ndef create_job(db, payload):\n    select.select([db], [], [])\n    return 201, {}")
                        .replace("session_timeout = '1h'", "session_timeout = '200ms'"));
        verifyProblem(post(), 503, "Retry with the same key");
        QCOMPARE(m_database.query("SELECT count(*) FROM requests"), "0");
    }

    void blockedRequestLosesItsClaim_data()
    {
        QTest::addColumn<QString>("timing");
        QTest::addColumn<QString>("limit");
        QTest::newRow("in a statement") << "IMMEDIATE"
                                        << "statement_timeout";
        QTest::newRow("in COMMIT") << "DEFERRED"
                                   << "lock_timeout";
    }
    void blockedRequestLosesItsClaim()
    {
        QFETCH(QString, timing);
        QFETCH(QString, limit);
        startServer(edited(limit + " = '1h'", limit + " = '1s'"));
        pauseAfter("INSERT ON jobs", timing);
        m_database.query("ALTER FUNCTION pause RESET lock_timeout");
        verifyProblem(post(), 503, "Retry with the same key");
        QCOMPARE(m_database.query("SET lock_timeout = '1s'; INSERT INTO requests VALUES ('ann', '\"k1\"', '') RETURNING 1"), "1");
        QCOMPARE(jobs(), 0);
    }

    void slowDeferredTriggerLosesItsClaim()
    {
        startServer(QString(m_example).replace("statement_timeout = '5s'", "statement_timeout = '1s'"));
        pauseAfter("INSERT ON jobs", "DEFERRED");
        verifyProblem(post(), 503, "Retry with the same key");
        QCOMPARE(m_database.query("SELECT payload FROM jobs UNION SELECT rid FROM requests"), "");
    }

    void newKeyDuringCreateIndexIsNoConflict()
    {
        startServer(m_patient);
        QCOMPARE(post().summary(), m_firstJob);
        hold("CREATE INDEX ON requests (created_at)");
        const QStringList newKey{m_headers[0], "Idempotency-Key: \"k2\""};
        verifyProblem(post(newKey, m_body), 503, "Retry with the same key");
        QCOMPARE(post().summary(), m_firstJob);
        resume();
        QCOMPARE(post(newKey, m_body).summary(), m_secondJob);
    }

    void keyIsReplayedUntilItsPurgeCommits()
    {
        startServer(m_example);
        QCOMPARE(post().summary(), m_firstJob);
        hold("DELETE FROM requests");
        QCOMPARE(post().summary(), m_firstJob);
        m_gate.write("COMMIT;\n");
        resume();
        QCOMPARE(post().summary(), m_secondJob);
        QCOMPARE(post().summary(), m_secondJob);
    }

    void keyPurgedAfterALostClaimIsClaimedAgain_data()
    {
        QTest::addColumn<int>("losses");
        QTest::newRow("once") << 1;
        QTest::newRow("twice") << 2;
    }
    void keyPurgedAfterALostClaimIsClaimedAgain()
    {
        QFETCH(int, losses);
        // Another session commits the key just before the claim, and purges it just after.
        startServer(withCode(QString(R"(
losses = list(range(%1))
execute = psycopg.Connection.execute
def interfere(db, sql, *arguments):
    if not (sql.startswith("INSERT INTO requests") and losses):
        return execute(db, sql, *arguments)
    losses.pop()
    with connect() as other:
        execute(other, sql, *arguments)
        cursor = execute(db, sql, *arguments)
        app.logger.error("Purged %d", execute(other, "DELETE FROM requests").rowcount)
    return cursor
psycopg.Connection.execute = interfere)")
                                 .arg(losses)));
        if (losses == 2)
            verifyProblem(post(), 503, "Retry with the same key");
        QCOMPARE(post().summary(), m_firstJob);
        QCOMPARE(post().summary(), m_firstJob);
        QCOMPARE(serverLog().count("Purged 1"), losses);
        QCOMPARE(jobs(), 1);
    }

    void failureRollsBackOnAnyConnection_data()
    {
        QTest::addColumn<QString>("code");
        QTest::newRow("autocommit") << m_example;
        QTest::newRow("no autocommit") << edited("autocommit=True", "autocommit=False");
        QTest::newRow("pool") << withPool();
        QTest::newRow("pool with autocommit") << withPool("{'autocommit': True}");
    }
    void failureRollsBackOnAnyConnection()
    {
        QFETCH(QString, code);
        startServer(code);
        failJobs("40P01");
        verifyProblem(post(), 503, "Retry with the same key");
        QCOMPARE(m_database.query("SELECT count(*) FROM requests"), "0");
        m_database.query("DROP TRIGGER fail ON jobs");
        QCOMPARE(post().summary(), m_secondJob); // A rollback does not reuse an ID.
        QCOMPARE(post().summary(), m_secondJob);
        QCOMPARE(jobs(), 1);
    }

    void databaseErrorSaysWhetherToRetry()
    {
        startServer(m_example);
        // From the appendix "PostgreSQL Error Codes". ZZ999 is in no class.
        const QStringList temporary = words("08006 25006 25P03 25P04 40001 40P01 53100 53300 55P03 57014 57P01 58030");
        const QStringList permanent = words("22001 23505 25P02 42501 42P01 54000 55000 P0001 XX001 ZZ999");
        for (const QString &state : temporary + permanent) {
            failJobs(state, state == u"40001" || state == u"23505" ? "DEFERRED" : "IMMEDIATE");
            if (temporary.contains(state))
                verifyProblem(post(), 503, "Retry with the same key");
            else
                verifyProblem(post(), 500, "Do not retry");
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(state));
            QCOMPARE(m_database.query("DROP TRIGGER fail ON jobs; SELECT count(*) FROM requests"), "0");
        }
        QCOMPARE(post().status, 201);
        QCOMPARE(jobs(), 1);
    }

    void errorInTheDriverIsNotRetried()
    {
        startServer(edited("(payload,))", "(payload, payload))"));
        verifyProblem(post(), 500, "Do not retry");
    }

    void refusedConnectionGets503()
    {
        createDatabase("UTF8");
        startServer(m_example, {"server.py"}, "other");
        m_database.query("ALTER DATABASE other ALLOW_CONNECTIONS false");
        verifyProblem(post(), 503, "Retry with the same key");
        m_database.query("ALTER DATABASE other ALLOW_CONNECTIONS true");
        QCOMPARE(post().summary(), m_firstJob);
    }

    void returnedFailureIsReplayed()
    {
        startServer(withCode("results = [(201, {}), (402, 'declined')]\ndef create_job(db, payload):\n    return results.pop()"));
        QCOMPARE(post().summary(), R"(402 "declined")");
        QCOMPARE(post().summary(), R"(402 "declined")");
        QCOMPARE(post({m_headers[0], "Idempotency-Key: \"k2\""}, m_body).summary(), "201 {}");
    }

    void refusedLoginGets500_data()
    {
        QTest::addColumn<QString>("change");
        QTest::addColumn<int>("status");
        QTest::newRow("another password") << "ALTER ROLE service PASSWORD 'new'" << 500;
        QTest::newRow("no login") << "ALTER ROLE service NOLOGIN" << 500;
        QTest::newRow("no privilege") << "REVOKE CONNECT ON DATABASE other FROM PUBLIC, service" << 500;
        QTest::newRow("no database") << "DROP DATABASE other" << 500;
        QTest::newRow("too many connections") << "ALTER ROLE service CONNECTION LIMIT 0" << 503;
    }
    void refusedLoginGets500()
    {
        QFETCH(QString, change);
        QFETCH(int, status);
        createDatabase("UTF8");
        m_database.query("CREATE ROLE service LOGIN PASSWORD 'old'; ALTER DATABASE other OWNER TO service");
        startServer(edited("autocommit=True", "autocommit=True, user='service', password='old'"), {"server.py"}, "other");
        QCOMPARE(post().summary(), m_firstJob);
        m_database.query(change);
        verifyProblem(post(), status, status == 500 ? "Do not retry" : "Retry with the same key");
    }

    void caughtSqlErrorIsStoredWithoutTheJobsWrites()
    {
        m_database.query("CREATE TABLE stock (items integer CHECK (items >= 0)); INSERT INTO stock VALUES (0)");
        startServer(withCode(R"(
insert_job = create_job
def create_job(db, payload):
    reply = insert_job(db, payload)
    if payload == "declined":
        return 402, "declined"
    try:
        db.execute("UPDATE stock SET items = items - 1")
    except psycopg.errors.CheckViolation:
        return 410, "sold out"
    return reply)"));
        QCOMPARE(post().summary(), R"(410 "sold out")");
        m_database.query("UPDATE stock SET items = 1");
        QCOMPARE(post().summary(), R"(410 "sold out")");
        QCOMPARE(post({m_headers[0], "Idempotency-Key: \"k2\""}, R"({"payload": "declined"})").status, 402);
        QCOMPARE(jobs(), 0);
        QCOMPARE(post({m_headers[0], "Idempotency-Key: \"k3\""}, m_body).status, 201);
        QCOMPARE(jobs(), 1);
    }

    void statusThatAsksForARetryIsNotStored()
    {
        startServer(edited("return 201,", "return int(payload),"));
        for (const QString &status : words("408 409 429 500 502 503 504"))
            verifyProblem(post(m_headers, R"({"payload": ")" + status.toUtf8() + R"("})"), 500, "returned " + status);
        QCOMPARE(m_database.query("SELECT payload FROM jobs UNION SELECT rid FROM requests"), "");
    }

    void sqlAsciiDatabaseReplays_data()
    {
        QTest::addColumn<QString>("code");
        QTest::newRow("example") << m_example;
        QTest::newRow("pool that returns bytes") << withPool();
    }
    void sqlAsciiDatabaseReplays()
    {
        QFETCH(QString, code);
        createDatabase("SQL_ASCII");
        startServer(code, {"server.py"}, "other");
        for (int attempt = 0; attempt < 2; ++attempt)
            QCOMPARE(post(m_headers, R"({"payload": "보고서"})").summary(), m_firstJob);
        verifyProblem(post(), 422, "different body");
        QCOMPARE(m_database.query("SELECT payload FROM jobs", "other"), "보고서");
    }

    void otherEncodingIsRefusedAtStart_data()
    {
        QTest::addColumn<QString>("encoding");
        QTest::addColumn<QStringList>("arguments");
        QTest::newRow("LATIN1") << "LATIN1" << QStringList{"server.py"};
        QTest::newRow("EUC_KR under gunicorn") << "EUC_KR" << m_gunicorn;
    }
    void otherEncodingIsRefusedAtStart()
    {
        QFETCH(QString, encoding);
        QFETCH(QStringList, arguments);
        createDatabase(encoding);
        launch(m_example, arguments, "other");
        QVERIFY(m_server.waitForFinished(waitLimitMs()) && m_server.exitCode() != 0);
        QVERIFY(serverLog().contains(encoding + " database cannot store"));
        QCOMPARE(m_database.query("SELECT to_regclass('jobs')", "other"), "");
    }

    void gunicornWorkersCreateTheTablesTogether()
    {
        hold("CREATE TABLE jobs ()"); // Holds every worker back until it is rolled back.
        startServer(m_example, m_gunicorn);
        QTRY_COMPARE(waitingSessions(), 4);
        resume();
        QTRY_COMPARE(sessions(), 0);
        for (int attempt = 0; attempt < 4; ++attempt)
            QCOMPARE(post().summary(), m_firstJob);
        QVERIFY(!serverLog().contains("Traceback"));
    }

    void hookMayReadTheBody_data()
    {
        QTest::addColumn<QString>("expression");
        QTest::addColumn<QString>("type");
        QTest::newRow("get_data") << "get_data()"
                                  << "application/x-www-form-urlencoded"; // curl's default.
        QTest::newRow("data") << "data"
                              << "application/json";
        QTest::newRow("json") << "json"
                              << "application/json";
    }
    void hookMayReadTheBody()
    {
        QFETCH(QString, expression);
        QFETCH(QString, type);
        startServer(withCode("@app.before_request\ndef hook():\n    assert request." + expression));
        const QStringList headers = m_headers + QStringList{"Content-Type: " + type};
        QCOMPARE(post(headers, m_body).summary(), m_firstJob);
        verifyProblem(post(headers, R"({"payload": "invoice"})"), 422, "different body");
        verifyProblem(post(headers, m_body.leftJustified(10001)), 413, "at most");
    }

    void recordOfVersion12IsReplayed()
    {
        m_database.query(R"(CREATE TABLE requests (scope text, rid text, fingerprint text NOT NULL, status integer, body text,
                                created_at timestamptz NOT NULL DEFAULT now(), PRIMARY KEY (scope, rid));
                            INSERT INTO requests VALUES ('ann', '"k1"', encode(sha256('{"payload": "report"}'), 'hex'), 201, '{"job": 7}'))");
        startServer(m_example);
        QCOMPARE(post().summary(), R"(201 {"job": 7})");
    }
};

RETRYLAB_TEST(TestHttpServer)
#include "tst_httpserver.moc"
