#include "handlers/checks/replyreader.h"
#include "handlers/stages/newprogram.h"
#include "support/labtest.h"
#include "support/nodesetup.h"
#include "support/programtest.h"
#include "support/terminal.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QStandardPaths>

using namespace retrylab;

/// The program checker in several languages: wrong programs fail, correct ones pass, and misbehaving ones are stopped.
class TestProgram : public QObject
{
    Q_OBJECT

    QTemporaryDir m_built;

    ProgramReport attack(QString command, int timeoutMs = ProgramAttackOptions().timeoutMs,
                         Journal journal = Journal::Delete) const
    {
        ProgramAttackOptions options;
        options.request = {"reader-1", "request-7", "it's a \"report\""};
        options.journal = journal;
        options.timeoutMs = timeoutMs;
        // tst_pythonmutants shows that the other checks fail wrong programs.
        if (command.contains("wrong.py") || command.contains("EACH_ALONE") || command.contains("shelled.js")) {
            using enum ProgramCheck;
            options.checks = {NewRequest, Replay, OtherId, OtherScope, OtherPayload, Kill, WriteError, Race};
        }
        command.replace("BUILT/", m_built.path() + u'/').replace("HERE/", kTestPrograms).replace("RIGHT/", kProgramTemplates);
        return testProgram(command.replace("python3 ", "python3 -S "), options);
    }
    void build(const QString &name, const QStringList &options) const
    {
        compileWithSqlite(kProgramTemplates + "submit.c", m_built.filePath(name), options);
    }

private Q_SLOTS:
    void initTestCase()
    {
        build("submit", {});
        build("each-alone", {"-DEACH_ALONE"});
    }
    void init()
    {
        if (QByteArray(QTest::currentDataTag()).endsWith("-static")) {
            SKIP_WITHOUT_STATIC_SQLITE();
            build("submit-static", {"-static"});
            build("each-alone-static", {"-DEACH_ALONE", "-static"});
        }
    }

    void rightOnes_data()
    {
        QTest::addColumn<Journal>("journal");
        QTest::newRow("python3 RIGHT/submit.py") << Journal::Delete;
        QTest::newRow("python3 RIGHT/submit.py ") << Journal::Wal;
        QTest::newRow("BUILT/submit") << Journal::Delete;
        QTest::newRow("BUILT/submit ") << Journal::Wal;
        QTest::newRow("BUILT/submit-static") << Journal::Delete;
        QTest::newRow("sh RIGHT/submit.sh") << Journal::Delete;
    }
    SLOW EXHAUSTIVE void rightOnes()
    {
        QFETCH(Journal, journal);
        const HistorySample histories({ProgramCheck::Race});
        const ProgramReport report = attack(QTest::currentDataTag(), ProgramAttackOptions().timeoutMs, journal);
        QVERIFY2(!report.error, report.error ? qPrintable(report.error->text()) : "");
        QVERIFY2(!report.trouble, report.trouble ? qPrintable(programErrorText(*report.trouble)) : "");
        QCOMPARE(failureIds(report), "");
        QVERIFY(report.complete);
        const bool isStatic = QByteArray(QTest::currentDataTag()).contains("static");
        QCOMPARE(report.count(CheckResult::Status::NotRun), isStatic ? 3 : 1); // The power cut, and those that need the clock.
        QVERIFY(report.killPoints > 5 && report.interleavings > 2);
        QVERIFY(report.withoutRecords);
        QCOMPARE(report.withoutRecords->kind, ReplyKind::New); // Reported, but not a failure.
        QCOMPARE(report.afterRecords, (Counts{2, 1}));
    }

    void wrongOnes_data()
    {
        QTest::addColumn<QString>("faults");
        QTest::addColumn<QString>("line"); // The source of the first failure. Empty for languages other than Python.
        Sample sample = Sample::of({"python3 HERE/wrong.py answered-early", "python3 HERE/wrong.py no-look-up",
                                    "python3 HERE/wrong.py no-record", "python3 HERE/wrong.py never-committed",
                                    "python3 HERE/wrong.py look-up-outside", "BUILT/each-alone-static"});
        const auto row = [&sample](const char *command, const QString &faults, const QString &line) {
            sample.newRow(command) << faults << line;
        };
        const QString both = "kill duplicate, race duplicate";
        row("python3 HERE/wrong.py each-alone", both, "INTO requests");
        row("python3 HERE/wrong.py answered-early", "kill lost", "COMMIT");
        row("python3 HERE/wrong.py payload-ignored", "other-payload lost", "return (\"REPLAY");
        row("python3 HERE/wrong.py scope-forgotten", "other-scope lost, other-scope nothing", "return (\"REPLAY");
        row("python3 HERE/wrong.py no-look-up", "replay no-answer", "INTO requests");
        row("python3 HERE/wrong.py no-record", "replay duplicate", "INTO jobs");
        row("python3 HERE/wrong.py error-hidden", "full-disk lost", "INTO jobs");
        row("python3 HERE/wrong.py never-committed", "first lost", "INTO jobs");
        row("python3 HERE/wrong.py look-up-outside", "race duplicate", "BEGIN");
        row("python3 HERE/wrong.py record-first", "kill lost", "INTO jobs");
        row("BUILT/each-alone", both, "");
        row("BUILT/each-alone-static", both, "");
        row("env EACH_ALONE=1 sh RIGHT/submit.sh", both, "");
    }
    SLOW EXHAUSTIVE void wrongOnes()
    {
        QFETCH(QString, faults);
        QFETCH(QString, line);
        const ProgramReport report = attack(QTest::currentDataTag());
        QVERIFY2(!report.trouble, qPrintable(problemsOf(report)));
        QCOMPARE(failureIds(report), faults);
        const QString text = report.failures().constFirst().cause().source.value_or(SourceLine()).text;
        QVERIFY2(text.contains(line) && text.isEmpty() == line.isEmpty(), qPrintable(text));
    }

    void inNode_data()
    {
        QTest::addColumn<QString>("faults");
        Sample sample = Sample::of({"node HERE/shelled.js each"});
        const QString both = "kill duplicate, race duplicate";
        sample.newRow("node HERE/shelled.js once") << "";
        sample.newRow("node HERE/shelled.js each") << both;
        sample.newRow("node -r HERE/node-sqlite.js RIGHT/submit.js") << "";
        sample.newRow("env EACH_ALONE=1 node -r HERE/node-sqlite.js RIGHT/submit.js") << both;
    }
    SLOW EXHAUSTIVE void inNode()
    {
        setUpNodeWithSqlite(RETRYLAB_SOURCE_DIR);
        const ProgramReport report = attack(QTest::currentDataTag());
        QVERIFY2(!report.trouble, report.trouble ? qPrintable(programErrorText(*report.trouble)) : "");
        QVERIFY(report.complete);
        QTEST(failureIds(report), "faults");
    }

    /// inNode() runs every check on it.
    SLOW void javaScriptTemplateSurvivesARace()
    {
        setUpNodeWithSqlite(RETRYLAB_SOURCE_DIR);
        const ProgramReport report = testOnly("node -r " + kTestPrograms + "node-sqlite.js " + kProgramTemplates + "submit.js",
                                              {ProgramCheck::Race});
        QVERIFY2(report.count(CheckResult::Status::Passed) == 3, qPrintable(problemsOf(report)));
    }

    void madOnes_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("timeoutMs");
        Sample sample = Sample::of({"hangs", "crashes", "fails", "babbles"});
        const int usual = ProgramAttackOptions().timeoutMs;
        sample.newRow("hangs") << "120 s of simulated time" << usual;
        sample.newRow("spins") << "s of inactivity" << 1000;
        sample.newRow("floods-errors") << "printed too much output" << usual;
        sample.newRow("serves") << "The program is a server" << 5000;
        sample.newRow("crashes") << "The program crashed (signal 11)" << usual;
        sample.newRow("fails") << "stopped with an error: “no such luck”" << usual;
        sample.newRow("fails-like-node") << "stopped with an error: “Error: no SQLite here”" << usual;
        sample.newRow("is-unfinished") << "stopped with an error: “SyntaxError: invalid syntax (mine.py:1)”" << usual;
        sample.newRow("babbles") << "Output: “NEW ideas”" << usual;
        sample.newRow("prints-for-ever") << "printed too much output" << usual;
        sample.newRow("forks") << "started too many processes" << usual;
        sample.newRow("never-writes") << "never modified the SQLite file" << usual;
        sample.newRow("writes-a-gigabyte") << "wrote too much data" << usual;
        sample.newRow("writes-elsewhere") << "elsewhere.txt" << usual;
        sample.newRow("leaves-children") << "Output: “babble”" << usual;
    }
    SAMPLED void madOnes()
    {
        QFETCH(QString, text);
        QFETCH(int, timeoutMs);
        const QString mark = m_built.path() + u'/' + QTest::currentDataTag(); // Names its processes.
        qputenv("ELSEWHERE", QFile::encodeName(m_built.filePath("elsewhere.txt")));
        QVERIFY(QFile::copy(kTestPrograms + "mad.py", mark));
        const ProgramReport report = attack("python3 " + mark + u' ' + QTest::currentDataTag(), timeoutMs);
        QVERIFY(!report.error);
        QVERIFY(report.trouble);
        QVERIFY2(programErrorText(*report.trouble).contains(text), qPrintable(programErrorText(*report.trouble)));
        QCOMPARE(report.failures().size(), 0);
        QVERIFY(!report.complete);
        for (const QString &process : QDir("/proc").entryList(QDir::Dirs)) {
            QFile line("/proc/" + process + "/cmdline");
            if (line.open(QIODevice::ReadOnly))
                QVERIFY2(!line.readAll().contains(mark.toLocal8Bit()), qPrintable(process));
        }
        QCOMPARE(childProcesses(), {});
    }

    void answers_data()
    {
        QTest::addColumn<QString>("answer");
        QTest::newRow("NEW 1\n") << "NEW: job 1";
        QTest::newRow("REPLAY 12") << "REPLAY: job 12";
        QTest::newRow("('NEW', 1)\n") << "NEW: job 1";
        QTest::newRow("PAYLOAD_CONFLICT None\n") << "PAYLOAD_CONFLICT";
        QTest::newRow("starting\r\nfirst request: ('REPLAY', 3)\r\ndone\r\n") << "REPLAY: job 3";
        QTest::newRow("첫 요청: ('NEW', 1)\n") << "NEW: job 1";
        QTest::newRow("REPLAY \x1b[33m12\x1b[39m\n") << "REPLAY: job 12";
        QTest::newRow("NEW 1798374000123456789\n") << "NEW: job 1798374000123456789";
        QTest::newRow("NEW 99999999999999999999\n") << "";
        QTest::newRow("NEW\n") << "";
        QTest::newRow("NEW x\n") << "";
        QTest::newRow("REPLAY (1,)") << "";
        QTest::newRow("('REPLAY', (1,))") << "";
        QTest::newRow("REPLAY [1]") << "";
        QTest::newRow("NEW -1") << "";
        QTest::newRow("RENEW 1\n") << "";
        QTest::newRow("PAYLOAD_CONFLICT 1\n") << "";
        QTest::newRow("") << "";
    }
    void answers()
    {
        QFETCH(QString, answer);
        const auto found = ReplyReader().read(QTest::currentDataTag());
        QCOMPARE(found ? found->reply.text() : QString(), answer);
    }

    void debuggingLines_data()
    {
        QTest::addColumn<QByteArray>("complete");
        QTest::addColumn<int>("bytesBeforeFileUse");
        QTest::addColumn<QByteArray>("output");
        QTest::addColumn<QString>("answer");
        const auto row = [](const char *name, const QByteArray &complete, int early, const QByteArray &output,
                            const QString &answer) { QTest::newRow(name) << complete << early << output << answer; };
        row("label", "debug: ['NEW', '1']\nNEW 1\n", 0, "debug: ['NEW', '2']\n", "");
        row("label after the reply", "NEW 1\nlog 12: NEW 1\n", 0, "REPLAY 1\nlog 13: NEW 7\n", "REPLAY: job 1");
        row("demonstration", "('NEW', 1)\n('NEW', 2)\n('NEW', 1)\n", 0, "('NEW', 1)\n('NEW', 2)\n", "");
        row("demonstration and reply", "('NEW', 2)\n('NEW', 1)\n", 0, "('NEW', 2)\n('NEW', 2)\n", "NEW: job 2");
        row("equal demonstration", "NEW 1\nNEW 1\n", 6, "NEW 1\n", "");
        row("early reply, repeated", "NEW 1\nNEW 1\n", 0, "NEW 1\n", "NEW: job 1");
        row("one label for each reply", "first: NEW 1\n", 0, "retry: REPLAY 1\n", "REPLAY: job 1");
    }
    void debuggingLines()
    {
        QFETCH(QByteArray, complete);
        QFETCH(int, bytesBeforeFileUse);
        QFETCH(QByteArray, output);
        const auto found = ReplyReader(complete, bytesBeforeFileUse).read(output);
        QTEST(found ? found->reply.text() : QString(), "answer");
    }

    void commands()
    {
        const QString spaced = m_built.filePath("with space");
        QVERIFY(QDir().mkpath(spaced));
        QVERIFY(QFile::copy(kProgramTemplates + "submit.py", spaced + "/right one.py"));
        const auto file = ProgramCommand::fromText(spaced + "/right one.py");
        QVERIFY(file);
        QVERIFY(file->argv.constFirst().endsWith("/python3"));
        QCOMPARE(ProgramCommand::fromText(file->text())->argv, file->argv);
        QVERIFY(ProgramCommand::fromText("no-such-program x").error().text().contains("no-such-program"));
        QVERIFY(ProgramCommand::fromText(kProgramTemplates + "submit.c").error().text().contains("-lsqlite3 -o"));
        QVERIFY(QFile::copy(kProgramTemplates + "submit.c", spaced + "/my program"));
        const QString advice = ProgramCommand::fromText("my program", spaced).error().text();
        QVERIFY2(advice.contains("chmod +x 'my program'") && !advice.contains("python"), qPrintable(advice));
        QCOMPARE(ProgramCommand::fromText("'right one.py' --fast", spaced)->argv, file->argv + QStringList{"--fast"});
        QVERIFY(!ProgramCommand::fromText("  "));
        const auto quoted = ProgramCommand::fromText("sh 'my work/a.py' ~/b.py \"c d\"e it's '~/f' \"g\"\"\"h\" \"i 'j' k\"");
        QCOMPARE(quoted->argv.mid(1),
                 (QStringList{"my work/a.py", QDir::homePath() + "/b.py", "c de", "it's", "~/f", "g\"h", "i 'j' k"}));
        QCOMPARE(ProgramCommand::fromText(quoted->text())->argv, quoted->argv);
    }

    SLOW EXHAUSTIVE void templates()
    {
        const HistorySample histories;
        const QString path = m_built.filePath("mine.py");
        QCOMPARE(retrylabRun({"attack", "--new-program", "python", path}).code, 0);
        QCOMPARE(retrylabRun({"attack", "--new-program", "python", path}).code, 3); // Nothing is replaced.
        QCOMPARE(retrylabRun({"attack", "--new-program", "cobol", path}).code, 2);
        QCOMPARE(retrylabRun({"attack", "--new-program", "python"}).code, 2);
        if (histories.isAbridged())
            QCOMPARE(testOnly("python3 -S " + path, {ProgramCheck::OtherPayload}).count(CheckResult::Status::Passed), 3);
        else
            QCOMPARE(retrylabRun({"attack", "--program", "python3 -S " + path}).code, 0);
        for (const QString &language : programLanguages())
            QVERIFY(makeProgram(language, m_built.filePath("in-" + language)));
    }

    /// CSV has the released header and one row per failure.
    SLOW void commandLine()
    {
        const auto run = [](const QString &program, const char *format) {
            return retrylabRun({"attack", "--program", "python3 -S " + kTestPrograms + program, "--format", format});
        };
        const Ended right = retrylabRun({"attack", "--program", m_built.filePath("submit"), "--format", "csv"});
        const Ended wrong = retrylabRun({"attack", "--program", m_built.filePath("each-alone"), "--format", "csv"});
        QCOMPARE(right.code, 0);
        QCOMPARE(wrong.code, 1);
        QCOMPARE(right.out.trimmed().count(u'\n'), 0);
        QVERIFY2(right.out.startsWith("attack,before,moments,file,line,jobs_left,records_left,answer,jobs,records,verdict"),
                 qPrintable(right.out));
        QCOMPARE(wrong.out.trimmed().split(u'\n')[0], right.out.trimmed());
        QCOMPARE(wrong.out.trimmed().count(u'\n'), 2);
        const Ended broken = run("mad.py is-unfinished", "csv");
        QVERIFY2(broken.code == 3 && broken.out.contains("\nfirst,,,mine.py,1,,,,,,not-run"), qPrintable(broken.out));
        const Ended json = run("wrong.py no-record", "json");
        QCOMPARE(json.code, 1);
        QCOMPARE(rowsOf(json)[0].toObject()[u"attack"].toString(), "replay");
        const Ended table = run("wrong.py no-record", "table");
        QVERIFY2(table.out.contains("wrong.py:") && table.out.contains("INSERT INTO jobs") && table.out.contains("Reply: NEW 2"),
                 qPrintable(table.out));
        const Ended mad = run("mad.py babbles", "table");
        QCOMPARE(mad.code, 3);
        QVERIFY2(mad.err.contains("NEW ideas"), qPrintable(mad.err));
        const Ended forgotten = retrylabRun({"attack", kProgramTemplates + "submit.py"});
        QVERIFY2(forgotten.code == 2 && forgotten.err.contains("retrylab attack --program '"), qPrintable(forgotten.err));
        QCOMPARE(retrylabRun({"attack", "--program", "no-such-program"}).code, 2);
        QCOMPARE(retrylabRun({"attack", "one-commit", "--program", "true"}).code, 2);
        QCOMPARE(retrylabRun({"attack", "--program", "true", "--tries", "3"}).code, 2);
    }
};

RETRYLAB_TEST(TestProgram)
#include "tst_program.moc"
