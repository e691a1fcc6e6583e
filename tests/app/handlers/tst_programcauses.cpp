#include "handlers/report/playback.h"
#include "support/classfolder.h"
#include "support/labtest.h"
#include "support/programtest.h"
#include "support/sample.h"
#include "support/testprogram.h"

#include <QStringEncoder>

using namespace retrylab;

/// Reasonable programs pass, and a failure points at its cause.
class TestProgramCauses : public QObject
{
    Q_OBJECT

    using Checks = QList<ProgramCheck>;
    using Status = CheckResult::Status;

    QTemporaryDir m_folder;
    const QByteArray m_lastLine = "print(submit(*sys.argv[1:]))";

    /// The correct example, with pairs of old and new text.
    static QByteArray edited(const QByteArrayList &edits)
    {
        QByteArray code = programTemplate("submit.py");
        for (qsizetype i = 0; i < edits.size(); i += 2) {
            if (!code.contains(edits[i]))
                qFatal("not found: %s", edits[i].constData());
            code.replace(edits[i], edits[i + 1]);
        }
        return code;
    }

    ProgramReport check(const QByteArray &code, const Checks &checks = {}, ProgramAttackOptions options = {}) const
    {
        writeClassFolder(m_folder.path(), {{"mine.py", code}});
        options.checks = Checks{ProgramCheck::NewRequest, ProgramCheck::Replay} + checks;
        return testProgram(testPython() + u' ' + m_folder.filePath("mine.py"), options);
    }

private Q_SLOTS:
    void onlyTheRepeatedRequestsJobsAreDuplicates()
    {
        using enum ProgramCheck;
        const QByteArray
            prunes = "db.execute('DELETE FROM requests WHERE result < (SELECT max(id) FROM jobs)'); db.execute(\"COMMIT\")  #";
        const QList<ProgramFailure> failures = check(edited({"db.execute(\"COMMIT\")  #", prunes}), {OtherId}).failures();
        QVERIFY(!failures.isEmpty());
        const auto playback = Playback::of(failures.constFirst().steps, failures.constFirst().violation);
        QCOMPARE(playback->duplicateJobs, (QList<qint64>{1, 3}));
    }

    void explanations_data()
    {
        QTest::addColumn<QByteArray>("code");
        QTest::addColumn<Checks>("checks");
        QTest::addColumn<QString>("shown");
        QTest::addColumn<QString>("absent");
        Sample sample = Sample::everyNth(12);
        const auto row = [&sample](const char *name, const QByteArray &code, const Checks &checks, const QString &shown,
                                   const QString &absent) { sample.newRow(name) << code << checks << shown << absent; };
        const QByteArray swallows = "except:\n        pass\n    finally:";
        row("caught SQL error", edited({"COMMIT\")  #", "COMIT\")  #", "finally:", swallows}), {},
            "Line 19 raised an error that the program caught: “OperationalError: near \"COMIT\"", "must print");
        row("caught error in a retry", edited({"old[1]", "odl[1]", "finally:", swallows}), {},
            "Line 16 raised an error that the program caught: “NameError", "lesson");
        row("syntax error", edited({"if old:", "if old"}), {}, "SyntaxError: expected ':' (mine.py:14)", "must print");
        row("UTF-16", QStringEncoder(QStringEncoder::Utf16, QStringEncoder::Flag::WriteBom)(QString::fromUtf8(edited({}))), {},
            "Save it as UTF-8", "null bytes");
        row("row as the job ID", edited({"old[1]", "old[1:]"}), {}, "“REPLAY (1,)” is not a valid reply", "Reply: REPLAY 1");
        row("wrong conflict", edited({"scope=? AND rid=?", "(scope=? AND rid=?) OR payload<>'x' AND ?2='request-9'"}),
            {ProgramCheck::OtherId}, "leads to a wrong reply", "never completes");
        row("with block in autocommit mode",
            edited(
                {"db.execute(\"BEGIN IMMEDIATE\")", "pass", "db.execute(\"COMMIT\")", "pass", "job = db", "with db: job = db"}),
            {ProgramCheck::Kill},
            "No transaction was open, so the INSERT at line 17 committed by itself. Line 17 does not start one", "during COMMIT");
        row("half a migration",
            edited({"    try:\n", "    if not db.execute('PRAGMA user_version').fetchone()[0]:\n"
                                  "        db.executescript('ALTER TABLE jobs ADD note; PRAGMA user_version=1')\n    try:\n"}),
            {ProgramCheck::Kill}, "the ALTER at line 12 committed by itself", "lesson");
        const auto first = [](const QByteArray &code) { return edited({"    try:\n", "    " + code + "\n    try:\n"}); };
        const Checks power{ProgramCheck::Kill, ProgramCheck::PowerCut};
        row("no journal", first("db.execute('PRAGMA journal_mode=MEMORY')"), {ProgramCheck::Kill},
            "Cause (mine.py:11): The program writes no journal", "No transaction");
        row("misspelt level", first("db.executescript('PRAGMA journal_mode=WAL; PRAGMA synchronous=FUL')"), power,
            "Line 11 sets an unknown level", "another connection");
        row("level set once",
            edited({"db.execute(\"PRAGMA", "if not db.execute('SELECT * FROM jobs').fetchall(): db.execute(\"PRAGMA"}), power,
            "on another connection", "unknown");
        row("executescript commits",
            edited({"job = db", "db.executescript(''); job = db", "db.execute(\"COMMIT\")", "db.commit()"}), {ProgramCheck::Kill},
            "previous transaction was committed at line 17", "does not start");
        row("commit in finally", edited({"db.close()", "db.commit()"}), {ProgramCheck::Kill, ProgramCheck::WriteError},
            "Cause (mine.py:22): The transaction was committed after an error", "No transaction");
        row("early lookup", edited({"db.execute(\"BEGIN IMMEDIATE\")", "pass", "db.execute(\"COMMIT\")", "db.commit()"}),
            {ProgramCheck::Race}, "The query at line 13 ran before the pause", "No transaction");
        row("another database", edited({"connect(path", "connect(':memory:'"}), {}, "Check which file you open", "must print");
        row("formatted SQL", edited({"VALUES(?)\", (payload,)", "VALUES('%s')\" % payload"}), {ProgramCheck::SpecialText},
            "as ? parameters", "lesson");
        row("compares every column",
            edited({"payload, result FROM", "payload, result, rid FROM", "old[0] == payload", "payload in old"}),
            handlerAssignment().stage(ProgramStage::Conflict).checks, "Expected: PAYLOAD_CONFLICT", "Error");
        row("identity for equality", edited({"old[0] == payload", "old[0] is payload"}), {}, "tests identity", "hash");
        row("randomised hash",
            edited({"old[0] == payload", "old[0] == str(hash(payload))", "rid, payload, job)", "rid, hash(payload), job)"}), {},
            "calls hash()", "identity");
        row("reply before the commit", edited({"db.execute(\"COMMIT\")  #", "print('NEW', job); db.commit(); sys.exit()  #"}),
            {ProgramCheck::Kill}, "Line 19 prints the reply while the transaction is still open", "roll back");
        row("generated request ID", first("rid = rid or __import__('uuid').uuid4().hex"), {ProgramCheck::SpecialText},
            "must be refused, or used as it is", "option");
        row("generated scope", first("scope = scope or __import__('uuid').uuid4().hex"), {ProgramCheck::SpecialText},
            "must be refused, or used as it is", "option");
        row("no return", edited({m_lastLine, "", "return f\"NEW", "f\"NEW"}), {}, "submit() must return", "must print");
        row("kill inside a commit", edited({"    try:\n", "    db.execute('PRAGMA journal_mode=OFF')\n    try:\n"}),
            {ProgramCheck::Kill}, "killed during COMMIT.", "No transaction");
    }

    SAMPLED void explanations()
    {
        QFETCH(QByteArray, code);
        QFETCH(Checks, checks);
        QFETCH(QString, shown);
        QFETCH(QString, absent);
        ProgramAttackOptions options;
        options.cutsPower = options.requiresStrictDurability = true;
        const ProgramReport report = check(code, checks, options);
        const QString text = report.failures().isEmpty()
                                 ? problemsOf(report)
                                 : checkDetails(report.resultOf(report.failures().constFirst().check)).join('\n');
        QVERIFY2(text.contains(shown) && !text.contains(absent), qPrintable(text));
    }

    void wrongReplyMarksItsReturnAndLookup()
    {
        const QList<ProgramFailure> failures = check(edited({"old[1]", "old[1] + 1"})).failures();
        QCOMPARE(failures.size(), 1);
        const ProgramFailure &failure = failures.constFirst();
        QCOMPARE(failure.cause().source.value_or(SourceLine()).line, 16);
        QCOMPARE(storyOf(failure).filter("mine.py:13: SELECT").constLast().section(" → ", 1), "found ('report', 1)");
        const auto playback = Playback::of(failure.steps, failure.violation);
        QVERIFY(playback && playback->events.constLast().isWrong);
        QCOMPARE(playback->events.constLast().source.value_or(SourceLine()).line, 16);
    }

    SLOW void endlessLoopHasALine()
    {
        ProgramAttackOptions options;
        options.timeoutMs = 3000;
        options.repeatsTimeouts = false;
        const QString text = problemsOf(check("try: x = y\nexcept NameError: x = 1\nwhile x: x = abs(x)\n", {}, options));
        QVERIFY2(text.contains("It was at line 3: while x") && text.contains("Line 1 raised"), qPrintable(text));
        const QString later = problemsOf(check(edited({"if old:", "while old: len(old)\n        if old:"}), {}, options));
        QVERIFY2(later.contains("endless loop at line 14"), qPrintable(later));
    }

    void retryLoops_data()
    {
        QTest::addColumn<QByteArray>("attempts");
        QTest::addColumn<QByteArray>("recovery");
        QTest::addColumn<QString>("failures");
        const QString both = "full-disk nothing, lock-timeout nothing";
        Sample sample = Sample::of({"sleeps"});
        sample.newRow("spins") << QByteArray("10**12") << QByteArray("pass") << both;
        sample.newRow("sleeps") << QByteArray("10**12") << QByteArray("time.sleep(5)") << both;
        sample.newRow("gives up") << QByteArray("20") << QByteArray("time.sleep(5)") << "";
        sample.newRow("rolls back") << QByteArray("10**12") << QByteArray("time.sleep(5); db.rollback()") << "";
    }

    /// Without a rollback, BEGIN fails inside the open transaction on every later attempt.
    SLOW EXHAUSTIVE void retryLoops()
    {
        QFETCH(QByteArray, attempts);
        QFETCH(QByteArray, recovery);
        const QByteArray loop = "import time\ndb = sqlite3.connect(sys.argv[1], isolation_level=None)\nfor _ in range(" +
                                attempts + "):\n    try: " + m_lastLine +
                                "; break\n    except sqlite3.OperationalError: " + recovery;
        ProgramAttackOptions options;
        options.timeoutMs = recovery == "pass" ? 3000 : options.timeoutMs;
        const ProgramReport report = check(
            edited({"db = sqlite3", "# ", "db.close()", "pass", m_lastLine, loop}),
            {ProgramCheck::Kill, ProgramCheck::WriteError, ProgramCheck::Race, ProgramCheck::LockTimeout}, options);
        QTEST(failureIds(report), "failures");
        QCOMPARE(report.count(Status::Passed) + report.count(Status::Failed), 6);
        for (const ProgramFailure &failure : report.failures()) {
            QVERIFY(FailureReport::of(failure).explanation().contains("keeps the write lock"));
            QVERIFY(Playback::of(failure.steps, failure.violation));
        }
    }

    /// The program hangs in its first run, and again in its first retry.
    SLOW void singleTimeoutDoesNotCount()
    {
        ProgramAttackOptions options;
        options.timeoutMs = 2000;
        const QByteArray hang = "import os, signal\nmarker = __file__ + str(sqlite3.connect(sys.argv[1]).execute('SELECT * FROM "
                                "jobs').fetchall())\n"
                                "if not os.path.exists(marker): os.mkdir(marker); signal.pause()\n";
        options.command.sandbox.writable << QDir(m_folder.path()).canonicalPath(); // For the markers.
        const ProgramReport report = check(edited({m_lastLine, hang + m_lastLine}), {}, options);
        QVERIFY2(report.count(Status::Passed) == 2, qPrintable(problemsOf(report)));
        QCOMPARE(QDir(m_folder.path()).entryList({"mine.py?*"}, QDir::Dirs).size(), 2);
    }

    SLOW void memoryIsLimited()
    {
        for (const TracerKind tracer : ProgramAttackOptions().tracers) {
            ProgramAttackOptions options;
            options.tracers = {tracer};
            const QString text = problemsOf(check("import signal\ndata = b'x' * (1100 << 20)\nsignal.pause()", {}, options));
            QVERIFY2(text.contains("more than 1 GiB of memory"), qPrintable(text));
        }
    }

    void functionIsCalled_data()
    {
        QTest::addColumn<QByteArray>("ending");
        QTest::addColumn<bool>("isCalled");
        QTest::newRow("alone") << QByteArray("WAIT = 10  # not sys.argv") << true;
        QTest::newRow("demonstration")
            << QByteArray("WAIT = 10\npath = 'demo.db'\nsqlite3.connect(path).execute('CREATE TABLE jobs(a)')\n"
                          "print('NEW 7')\nprint(submit(path, 'a', 'b', 'c'))")
            << true;
        QTest::newRow("wrong arguments") << QByteArray("WAIT = 10\nprint(submit(*sys.argv))") << false;
    }

    SLOW void functionIsCalled()
    {
        QFETCH(QByteArray, ending);
        QFETCH(bool, isCalled);
        for (const TracerKind tracer : ProgramAttackOptions().tracers) {
            ProgramAttackOptions options;
            options.tracers = {tracer};
            const ProgramReport report = check(
                edited({m_lastLine, ending, "timeout=10", "timeout=WAIT", "f\"NEW {job}\"", "'NEW', job"}), {}, options);
            QCOMPARE(report.callsFunction, isCalled);
            QVERIFY2(report.count(Status::Passed) == (isCalled ? 2 : 0), qPrintable(problemsOf(report)));
        }
    }

    void statementsRunOrAreNamed_data()
    {
        QTest::addColumn<QByteArray>("ending");
        QTest::addColumn<bool>("runs");
        QTest::addColumn<QString>("skipped");
        QTest::addColumn<bool>("mayMatter");
        Sample sample = Sample::everyNth(4);
        const auto row = [&sample](const char *name, const QByteArray &ending, bool runs, const QString &skipped = {},
                                   bool mayMatter = false) { sample.newRow(name) << ending << runs << skipped << mayMatter; };
        row("item", "WORDS['replay'] = 'NEW'", true);
        row("method", "WORDS.update(replay='NEW')", true);
        row("function", "def configure():\n    WORDS['replay'] = 'NEW'\nconfigure()", true);
        row("global", "def configure():\n    global WORDS\n    WORDS = {'replay': 'NEW'}\nconfigure()", true);
        row("argument", "dict.update(WORDS, replay='NEW')", false, "26", true);
        row("main block", "if __name__ == '__main__':\n    WORDS['replay'] = 'NEW'", false, "26–27", true);
        row("demonstration", "path = 'demo.db'\nprint(submit(path, 'a', 'b', 'c'))", false, "26–27");
    }

    /// If the last statement runs, a retry replies NEW.
    SAMPLED void statementsRunOrAreNamed()
    {
        QFETCH(const QByteArray, ending);
        QFETCH(const QString, skipped);
        const ProgramReport report = check(
            edited({m_lastLine, "WORDS = {'replay': 'REPLAY'}\n" + ending, "f\"REPLAY ", "f\"{WORDS['replay']} "}));
        QVERIFY2(report.callsFunction && !report.trouble, qPrintable(problemsOf(report)));
        QTEST(report.resultOf(ProgramCheck::Replay).status == Status::Failed, "runs");
        QTEST(std::ranges::any_of(report.skipped, &SkippedStatement::mayMatter), "mayMatter");
        QCOMPARE(programSummary(report).filter("without running").join(QString()).section(": ", 1),
                 skipped.isEmpty() ? "" : skipped + '.');
    }

    void atRiskMeansThatTheStrictRuleFails_data()
    {
        QTest::addColumn<QByteArray>("code");
        QTest::addColumn<bool>("isAtRisk");
        const QByteArrayList hashed{"old[0] == payload", "old[0] == payload.encode().hex()", "rid, payload, job)",
                                    "rid, payload.encode().hex(), job)"};
        QTest::newRow("encoded payload") << edited(hashed) << false;
        QTest::newRow("encoded payload, FULL") << edited(hashed + QByteArrayList{"=EXTRA", "=FULL"}) << true;
    }

    SLOW EXHAUSTIVE void atRiskMeansThatTheStrictRuleFails()
    {
        QFETCH(const QByteArray, code);
        QFETCH(const bool, isAtRisk);
        const HistorySample histories;
        for (const bool isStrict : {false, true}) {
            ProgramAttackOptions options;
            options.cutsPower = true;
            options.requiresStrictDurability = isStrict;
            const ProgramReport report = check(code, {ProgramCheck::Kill, ProgramCheck::PowerCut}, options);
            QCOMPARE(report.resultOf(ProgramCheck::PowerCut).status, isStrict && isAtRisk ? Status::Failed : Status::Passed);
            QCOMPARE(report.resultOf(ProgramCheck::PowerCut).mayUndo, isAtRisk);
            QVERIFY(programSummary(report).join(' ').contains(isStrict ? "rule: strict" : "rule: lenient"));
        }
    }

    void coroutineIsAwaited()
    {
        const ProgramReport report = check(edited({m_lastLine, "", "def submit", "async def submit"}));
        QVERIFY2(report.count(Status::Passed) == 2, qPrintable(problemsOf(report)));
    }

    void refusals_data()
    {
        QTest::addColumn<QByteArray>("code");
        QTest::addColumn<QString>("advice");
        QTest::newRow("argparse")
            << QByteArray("import argparse; p = argparse.ArgumentParser(); p.add_argument('a', nargs=4); p.parse_args()")
            << "for an option";
        QTest::newRow("empty") << QByteArray("if not sys.argv[4]: raise ValueError('empty')") << "empty payload";
        QTest::newRow("empty ID") << QByteArray("if not sys.argv[3]: sys.exit('no ID')") << "empty scope or request ID";
        QTest::newRow("long key") << QByteArray("if len(sys.argv[3]) > 255: sys.exit('too long')") << "very long keys";
        QTest::newRow("crash") << QByteArray("sys.argv[4][0]") << "";
        QTest::newRow("after storing") << QByteArray("if not sys.argv[4]: submit(*sys.argv[1:]); sys.exit(2)") << "";
        QTest::newRow("ordinary text") << QByteArray("if '%' in sys.argv[4]: sys.exit(2)") << "";
    }

    SLOW EXHAUSTIVE void refusals()
    {
        QFETCH(QByteArray, code);
        QFETCH(QString, advice);
        const HistorySample histories({advice.contains("long") ? ProgramCheck::SimilarKeys : ProgramCheck::SpecialText});
        using enum ProgramCheck;
        const ProgramReport report = check(edited({m_lastLine, code + '\n' + m_lastLine}),
                                           handlerAssignment().stage(ProgramStage::Replay).checks +
                                               handlerAssignment().stage(ProgramStage::Conflict).checks);
        QCOMPARE(stageLetters(report), advice.isEmpty() ? "FP---" : "PP---");
        QCOMPARE(report.resultOf(SpecialText).status == Status::Failed, advice.isEmpty());
        QVERIFY(warningLines(report.warnings()).join(' ').contains(advice));
    }

    /// The histories of other-id never store this payload as the second job, but those of later checks do.
    SLOW void shrunkFailureMovesToItsStage()
    {
        using enum ProgramCheck;
        const ProgramReport report = check(edited({"{job}", "{job + (job == 2 and payload == 'report 2')}"}),
                                           {OtherId, OtherPayload, LateRetry});
        QCOMPARE(failureIds(report), "other-id wrong-answer");
        QCOMPARE(report.failures().constFirst().steps.size(), 2);
        QCOMPARE(report.resultOf(LateRetry).reason, CheckResult::Reason::Prerequisite);
    }

    SLOW EXHAUSTIVE void randomSaysWhatItLeftOut()
    {
        const HistorySample histories;
        const CheckResult random = check(edited({"old[0] == payload", "True"}), handlerAssignment().checks())
                                       .resultOf(ProgramCheck::Random);
        QCOMPARE(random.status, Status::Passed);
        QVERIFY(checkResultTitle(random).endsWith("(partly tested)"));
        QVERIFY(checkDetails(random).constLast().contains("A different payload is a conflict"));
    }
};

RETRYLAB_TEST(TestProgramCauses)
#include "tst_programcauses.moc"
