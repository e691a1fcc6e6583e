#include "app/handlers/stages/freeport.h"
#include "app/handlers/stages/httpguide.h"
#include "support/files/atomicwrite.h"
#include "support/terminal.h"
#include "support/testprogram.h"

#include <QCoreApplication>
#include <QProcess>
#include <QTemporaryDir>
#include <QFile>

#include <csignal>

using namespace retrylab;

/// Follows the guide "HTTP and PostgreSQL" on Debian, in one shell whose environment has only PATH. It changes only the port,
/// and makes a slow job last until the test releases it. tst_httpexample checks that the Korean guide has the same blocks.
class TestHttpGuide : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;
    QProcess m_shell;
    QString m_out, m_err; ///< Of the last command.

    bool waitFor(const QString &output, const QString &text)
    {
        const auto hasEnded = [&] {
            m_out += QString::fromUtf8(m_shell.readAllStandardOutput());
            m_err += QString::fromUtf8(m_shell.readAllStandardError());
            return output.contains(text) || m_shell.state() == QProcess::NotRunning;
        };
        return QTest::qWaitFor(hasEnded, waitLimitMs()) && output.contains(text);
    }

    /// A slow job is held until the commands have printed `holdUntil`, if that is given.
    void type(const QString &commands, const QString &holdUntil = {})
    {
        m_out.clear();
        m_err.clear();
        QVERIFY(holdUntil.isEmpty() || writeWhole(m_folder.filePath("hold"), "hold"));
        m_shell.write(commands.toUtf8() + "echo \"[exit $?]\"\n");
        const bool hasPrinted = waitFor(holdUntil.startsWith("Retrying") ? m_err : m_out, holdUntil);
        QFile::remove(m_folder.filePath("hold"));
        QVERIFY2(hasPrinted, qPrintable(commands + m_out + m_err));
        QVERIFY2(waitFor(m_out, "[exit "), qPrintable(commands + m_out + m_err));
    }

    void runCommands(const QString &commands)
    {
        type(commands);
        QVERIFY2(m_out.endsWith("[exit 0]\n") && !m_err.contains("ERROR"), qPrintable(commands + m_out + m_err));
        if (commands.contains(QRegularExpression("(?m)^serve \\w+$")))
            QVERIFY2(waitFor(m_err, "Listening at"), qPrintable(m_err));
    }

    void compareTranscript(const QString &transcript)
    {
        for (const QString &step : ("\n" + transcript.chopped(1)).split("\n$ ", Qt::SkipEmptyParts)) {
            QStringList expected = step.split(u'\n');
            const QString command = expected.takeFirst();
            const QString holdUntil = expected.filter(QRegularExpression("^(000|409|Retrying after: 409)$")).value(0);
            type(command + u'\n', holdUntil);
            // How many attempts follow the first depends on the machine's speed, as the guide says.
            const QStringList retries = expected.filter("Retrying after");
            expected.removeIf([&](const QString &line) { return retries.contains(line); });
            QCOMPARE(m_out.section("\n[exit ", 0, 0), expected.join(u'\n'));
            for (const QString &retry : retries)
                QVERIFY2(waitFor(m_err, retry), qPrintable(m_err));
            if (holdUntil == u"000") // Nobody waits for this job, but it must come before the retry's.
                runCommands("until [ \"$(count)\" = 1 ]; do sleep 0.1; done\n");
        }
    }

    /// The guide's diff adds lines before one unchanged line.
    void addLines(const GuideBlock &diff) const
    {
        const QString after = QString(diff.text).remove(QRegularExpression("(?m)^[+ ]")), before = after.section(u'\n', -2);
        QString code = QString::fromUtf8(bytesOfFile(m_folder.filePath(diff.file)));
        QCOMPARE(code.count(before), 1);
        QVERIFY(writeWhole(m_folder.filePath(diff.file), code.replace(before, after).toUtf8()));
    }

    /// tests/run.sh has installed the packages, so this only checks that they are the guide's.
    void setUpDebian(const QString &commands)
    {
        const QByteArray script = bytesOfFile(RETRYLAB_SOURCE_DIR "/tests/run.sh");
        for (const QString &package : commands.section(u'\n', 0, 0).split(u' ').sliced(3))
            QVERIFY2(script.contains("\n" + package.toUtf8() + ": "), qPrintable(package));
        runCommands(commands.section(u'\n', 1));
    }

    /// The guide's pg_sleep(4) prefers this function, which takes an integer, to PostgreSQL's own. It waits while the file "hold"
    /// exists. The wait is deferred to the COMMIT, to which the example's statement_timeout does not apply. The example runs
    /// deferred triggers before that, so the first one defers a second.
    void replaceSleep()
    {
        QVERIFY(QFile::setPermissions(m_folder.path(), QFile::permissions(m_folder.path()) | QFile::ExeOther));
        runCommands(QString(R"(psql -Xq -v ON_ERROR_STOP=1 <<'SQL'
CREATE TABLE sleeps (seconds integer);
CREATE FUNCTION pg_sleep(integer) RETURNS void LANGUAGE sql AS $$ INSERT INTO sleeps VALUES ($1) $$;
CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    WHILE (pg_stat_file('%1', true)).size IS NOT NULL LOOP PERFORM pg_catalog.pg_sleep(0.02); END LOOP;
    RETURN NULL;
END $$;
CREATE FUNCTION defer() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    SET CONSTRAINTS hold DEFERRED;
    UPDATE sleeps SET seconds = seconds WHERE ctid = NEW.ctid;
    RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER defer AFTER INSERT ON sleeps INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION defer();
CREATE CONSTRAINT TRIGGER hold AFTER UPDATE ON sleeps INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION hold();
SQL
)")
                        .arg(m_folder.filePath("hold")));
    }

private Q_SLOTS:
    void init()
    {
        m_shell.setWorkingDirectory(m_folder.path());
        m_shell.setChildProcessModifier([] { setpgid(0, 0); });
        m_shell.start("env", {"-i", "PATH=/usr/bin:/bin:" + QCoreApplication::applicationDirPath(), "bash", "--norc"});
    }

    void cleanup()
    {
        // pg_virtualenv drops its cluster when the shell ends.
        m_shell.write("kill $(jobs -p); wait\n");
        m_shell.closeWriteChannel();
        if (m_shell.state() != QProcess::NotRunning && !m_shell.waitForFinished(waitLimitMs()))
            ::kill(-pid_t(m_shell.processId()), SIGTERM);
    }

    void commandsPrintWhatTheGuideShows()
    {
        const int port = freePort();
        QVERIFY(port > 0);
        int transcripts = 0;
        for (GuideBlock block : httpGuideBlocks()) {
            block.text.replace("127.0.0.1:8000", "127.0.0.1:" + QString::number(port));
            if (block.language == u"diff") {
                addLines(block);
            } else if (!block.file.isEmpty()) {
                QVERIFY(writeWhole(m_folder.filePath(block.file), block.text.toUtf8()));
            } else if (block.language == u"console") {
                compareTranscript(block.text);
                ++transcripts;
            } else if (block.text.startsWith("sudo apt install ")) {
                setUpDebian(block.text);
                replaceSleep();
            } else if (block.language == u"sh" && !block.text.startsWith("micromamba ")) {
                runCommands(block.text);
            }
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(block.text + m_err));
        }
        QCOMPARE(transcripts, 5);
        compareTranscript("$ psql -XAtc 'SHOW server_encoding'\nSQL_ASCII\n");  // Because LANG is unset.
        compareTranscript("$ psql -XAtc 'SELECT count(*) FROM requests'\n4\n"); // The purge kept the recent keys.
        // A real job of this length outlasts the client's timeout and a 409, but not the server's limit.
        compareTranscript("$ psql -XAtc 'SELECT count(*), min(seconds), max(seconds) FROM sleeps'\n4|4|4\n");
        QVERIFY(bytesOfFile(m_folder.filePath("server.py")).contains("statement_timeout = '5s'"));
        runCommands("stop\n");
        m_shell.write("exit\n");
        QVERIFY2(waitFor(m_out, "Dropping cluster"), qPrintable(m_out + m_err));
    }
};

RETRYLAB_TEST(TestHttpGuide)
#include "tst_httpguide.moc"
