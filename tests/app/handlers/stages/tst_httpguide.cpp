#include "app/handlers/stages/freeport.h"
#include "app/handlers/stages/httpguide.h"
#include "support/files/atomicwrite.h"
#include "support/terminal.h"
#include "support/testprogram.h"

#include <QCoreApplication>
#include <QProcess>
#include <QTemporaryDir>

#include <csignal>

using namespace retrylab;

/// Follows the guide "HTTP and PostgreSQL" on Debian, in one shell whose environment has only PATH. It changes only the port.
/// tst_httpexample checks that the Korean guide has the same blocks.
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

    void type(const QString &commands)
    {
        m_out.clear();
        m_err.clear();
        m_shell.write(commands.toUtf8() + "echo \"[exit $?]\"\n");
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
            type(expected.takeFirst() + u'\n');
            // How many attempts follow the first depends on the machine's speed, as the guide says.
            const QStringList retries = expected.filter("Retrying after");
            expected.removeIf([&](const QString &line) { return retries.contains(line); });
            QCOMPARE(m_out.section("\n[exit ", 0, 0), expected.join(u'\n'));
            QVERIFY2(retries.isEmpty() || waitFor(m_err, retries.first()), qPrintable(m_err));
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
            } else if (block.language == u"sh" && !block.text.startsWith("micromamba ")) {
                runCommands(block.text);
            }
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(block.text + m_err));
        }
        QCOMPARE(transcripts, 5);
        compareTranscript("$ psql -XAtc 'SHOW server_encoding'\nSQL_ASCII\n");  // Because LANG is unset.
        compareTranscript("$ psql -XAtc 'SELECT count(*) FROM requests'\n4\n"); // The purge kept the recent keys.
        runCommands("stop\n");
        m_shell.write("exit\n");
        QVERIFY2(waitFor(m_out, "Dropping cluster"), qPrintable(m_out + m_err));
    }
};

RETRYLAB_TEST(TestHttpGuide)
#include "tst_httpguide.moc"
