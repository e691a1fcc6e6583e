#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/gradestore.h"
#include "course/progress/report.h"
#include "handlers/report/junitreport.h"
#include "handlers/report/programsheet.h"
#include "support/labtest.h"
#include "support/solutiontest.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QXmlStreamReader>

using namespace retrylab;

/// Programs that keep every rule, but have a defect; and their correct counterparts, which must get no warning.
class TestProgramWarnings : public QObject
{
    Q_OBJECT

    static QString idsOf(const QList<ProgramWarning> &warnings)
    {
        QStringList ids;
        for (const ProgramWarning warning : warnings)
            ids << warningId(warning);
        return ids.join(u' ');
    }

    static void addProgram(const char *name, ProgramStage stage, const char *check, const char *warnings,
                           const QStringList &edits)
    {
        QTest::addRow("%s: %s", qPrintable(programStageId(stage)), name)
            << int(stage) << editedSolution(stage, edits) << QString(check) << QString(warnings);
    }

    static void addClients()
    {
        const QString key = "uuid.uuid4()", sleep = "time.sleep(random.uniform(0, wait))", growth = "min(2 * wait, 30)";
        const auto add = [](const char *name, const char *check, const char *warnings, const QStringList &edits) {
            addProgram(name, ProgramStage::Client, check, warnings, edits);
        };
        add("the hints' key", "other-orders", "", {});
        add("a prefix and a counter", "other-orders", "",
            {key, "(name, next(n))", "def send", "import itertools\nname, n = uuid.uuid4(), itertools.count()\ndef send"});
        add("the time and a UUID", "other-orders", "", {key, "f'{time.time()}-{uuid.uuid4()}'"});
        add("the time", "other-orders", "clock-key", {key, "time.time_ns()"});
        add("a hash of the time", "other-orders", "clock-key",
            {key, "__import__('hashlib').md5(str(time.time()).encode()).hexdigest()"});
        add("eight digits of a UUID", "other-orders", "short-key", {key, "uuid.uuid4().hex[:8]"});
        const QString clock = "time.monotonic()", imports = "import datetime, logging\ndef send";
        add("a monotonic deadline", "deadline", "", {});
        add("time.time()", "deadline", "wall-clock-deadline", {clock, "time.time()"});
        add("datetime.now()", "deadline", "wall-clock-deadline",
            {clock, "datetime.datetime.now().timestamp()", "def send", imports});
        add("the wall clock in a log", "deadline", "", {sleep, "logging.warning(time.time()); " + sleep, "def send", imports});
        add("the hints' waits", "backoff", "", {});
        add("jitter from the key", "backoff", "", {sleep, "time.sleep(wait + key.int % 1000 / 1000)"});
        add("no jitter", "backoff", "no-jitter", {sleep, "time.sleep(wait)"});
        add("the last wait ends at the deadline", "backoff", "no-jitter",
            {sleep, "time.sleep(max(0, min(wait, deadline - time.monotonic())))"});
        add("a fixed seed", "backoff", "no-jitter", {"def send", "random.seed(1)\ndef send"});
        add("starts over", "backoff", "no-jitter waits-shrink",
            {sleep, "time.sleep(wait)", growth, "2 * wait if wait < 8 else 1"});
        add("starts over, with jitter", "backoff", "waits-shrink", {growth, "2 * wait if wait < 30 else 1"});
    }

    static void addServers()
    {
        using enum ProgramStage;
        const QString key = "repr((scope, rid))", query = "WHERE sent=0\"";
        addProgram("the hints' key", Payment, "other-keys", "", {});
        addProgram("a separator", Payment, "other-keys", "joined-key", {key, "f'pay/{rid}/{scope}'"});
        addProgram("a separator and a length", Payment, "other-keys", "", {key, "f'{len(scope)}:{scope}:{rid}'"});
        const QString hash = "__import__('hashlib').sha256(repr((scope, rid)).encode()).hexdigest()";
        addProgram("a hash", Payment, "other-keys", "", {key, hash});
        addProgram("a short hash", Payment, "other-keys", "short-key", {key, hash + "[:6]"});
        addProgram("a hash modulo a billion", Payment, "other-keys", "short-key", {key, "int(" + hash + ", 16) % 10**9"});
        addProgram("retention on the wall clock", Payment, "timeout", "",
                   {"        old = ",
                    "        db.execute('DELETE FROM requests WHERE ? < 0', (__import__('time').time(),))\n        old = "});
        addProgram("a call in the transaction", Payment, "other-keys", "call-holds-write-lock", chargingUnderLock());
        addProgram("one email in a pass", Outbox, "other-keys", "relay-falls-behind", {query, "WHERE sent=0 LIMIT 1\""});
        addProgram("one batch in a pass", Outbox, "other-keys", "relay-falls-behind", {query, "WHERE sent=0 LIMIT 10\""});
        addProgram("the whole queue", Outbox, "other-keys", "", {});
        addProgram("an open cursor", Outbox, "other-keys", "call-holds-read-lock", {".fetchall()", ""});
    }

    static ProgramReport reportWithTwoWarnings()
    {
        ProgramReport report(paymentAssignment());
        for (CheckResult &result : report.checks)
            result.status = CheckResult::Status::Passed;
        report.checks.first().warnings = {ProgramWarning::CallHoldsWriteLock};
        report.checks.last().warnings = {ProgramWarning::JoinedKey};
        report.complete = true;
        return report;
    }

    static bool hasEveryWarning(const QString &text, const ProgramReport &report)
    {
        return std::ranges::all_of(report.warnings(), [&text](ProgramWarning one) { return text.contains(warningText(one)); });
    }

private Q_SLOTS:
    void defectsGetTheirWarnings_data()
    {
        QTest::addColumn<int>("stage");
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("check");
        QTest::addColumn<QString>("warnings");
        addClients();
        addServers();
    }
    SLOW void defectsGetTheirWarnings()
    {
        QFETCH(int, stage);
        QFETCH(QString, code);
        QFETCH(QString, check);
        QFETCH(QString, warnings);
        const ProgramReport report = testOneCheck(code, ProgramStage(stage), check);
        QVERIFY2(report.resultOf(checksNamed(check, *report.assignment).constFirst()).status == CheckResult::Status::Passed,
                 qPrintable(problemsOf(report)));
        QCOMPARE(idsOf(report.warnings()), warnings);
    }

    void theLoserOfARaceGetsAWarning_data()
    {
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("warnings");
        QTest::newRow("waits") << codeAfterHints(4) << "";
        QTest::newRow("the primary key") << codeAfterHints(3) << "race-constraint-error";
        QTest::newRow("a deferred BEGIN") << codeAfterHints(4).replace("BEGIN IMMEDIATE", "BEGIN") << "race-lock-error";
        QTest::newRow("switches to WAL") << codeAfterHints(4).replace("synchronous=OFF", "journal_mode=WAL") << "race-wal-switch";
        const QString retries = R"(for attempts_left in reversed(range(100)):
        try:
            db.execute("PRAGMA journal_mode=WAL")
            break
        except sqlite3.OperationalError:
            if not attempts_left:
                raise
            __import__("time").sleep(0.1))";
        QTest::newRow("retries the switch") << codeAfterHints(4).replace("db.execute(\"PRAGMA synchronous=OFF\")", retries) << "";
        QTest::newRow("no timeout") << codeAfterHints(4).replace("timeout=10", "timeout=0") << "race-short-timeout";
    }
    SLOW void theLoserOfARaceGetsAWarning()
    {
        QFETCH(QString, code);
        QFETCH(QString, warnings);
        const ProgramReport report = testOneCheck(code, ProgramStage::Race, "race");
        QCOMPARE(report.resultOf(ProgramCheck::Race).status, CheckResult::Status::Passed);
        QCOMPARE(idsOf(report.warnings()), warnings);
    }

    void theTerminalHasEveryWarning()
    {
        const ProgramReport report = reportWithTwoWarnings();
        const Sheet sheet = checkSheet(report);
        QCOMPARE(sheet.rows.constFirst().constFirst().toString(), "△ passed, with 1 warning");
        QVERIFY(hasEveryWarning(sheet.notes.join(u'\n'), report));
        const QVariantList facts = failureSheet(report, {}).facts.value("warnings").toList();
        QCOMPARE(facts.size(), 2);
        QCOMPARE(facts.constLast().toMap().value("id"), "joined-key");
    }

    void junitHasEveryWarningAsOutput()
    {
        const ProgramReport report = reportWithTwoWarnings();
        QString output;
        for (QXmlStreamReader xml(junitReport(report, "payment")); !xml.atEnd();) {
            if (xml.readNext() == QXmlStreamReader::StartElement && xml.name() == u"system-out")
                output += xml.readElementText();
        }
        QVERIFY2(hasEveryWarning(output, report), qPrintable(output));
    }

    void theHandInHasEveryWarning()
    {
        const ProgramReport report = reportWithTwoWarnings();
        const QDateTime time = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
        Progress progress;
        progress.handlers["payment"] = {"# code", {"payment"}, time};
        progress.handlers["payment"].warnings = warningsByStage(report);

        const HandIn handIn = handInOf({}, progress, "A", time);
        const QString html = reportHtml({}, handIn);
        QVERIFY(html.contains("passed, with 2 warnings") && hasEveryWarning(html, report));
        QCOMPARE(readHandIn(html.toUtf8(), {})->progress.handlers, progress.handlers);
        const QTemporaryDir folder;
        QVERIFY(progress.save(folder.filePath("progress.json")));
        const auto loaded = Progress::load(folder.filePath("progress.json"));
        QVERIFY(loaded && *loaded == progress);
        for (const char *damage : {"no-such-warning", "call-holds-write-lock"})
            QVERIFY(!HandIn::fromJson(handIn.toJson().replace("joined-key", damage), {}));
    }

    void aShorterTestAddsItsWarningsToTheSameCode()
    {
        SavedHandlers kept{{"handler", {"# code", {"replay", "conflict"}, {}}}};
        const StageWarnings warnings{{"replay", {ProgramWarning::RefusesEmptyKey}}};
        keepBestHandlers(kept, {{"handler", {"# other code", {"replay"}, {}, warnings}}});
        QVERIFY(kept["handler"].warnings.isEmpty());
        keepBestHandlers(kept, {{"handler", {"# code", {"replay"}, {}, warnings}}});
        QCOMPARE(kept["handler"].stages.size(), 2);
        QCOMPARE(kept["handler"].warnings, warnings);
    }

    void theFeedbackPageHasEveryWarning()
    {
        const Submission submission{"A", {{"payment.py", "# code"}}};
        Grade grade;
        grade.report = reportWithTwoWarnings();
        grade.mainFile = "payment.py";
        const QTemporaryDir folder;
        const GradeStore store(paymentAssignment(), folder.path());
        QVERIFY(store.writeResult(submission, recordOf(submission, grade, true), {}));
        const GradeRecord record = store.readResult(submission).value_or(GradeStore::TestResult()).record;
        const QString page = QString::fromUtf8(feedbackPage(record));
        QCOMPARE(record.score(), 1);
        QVERIFY2(record.note.contains("2 warnings: call holds the write lock; key joined with a separator."),
                 qPrintable(record.note));
        QCOMPARE(page.count("<td class=\"warned\">△ passed, with 1 warning"), 2);
        QVERIFY(hasEveryWarning(page, grade.report));
    }
};

RETRYLAB_TEST(TestProgramWarnings)
#include "tst_programwarnings.moc"
