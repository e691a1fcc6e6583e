#include "handlers/report/playback.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/sample.h"
#include "support/solutiontest.h"

#include <QDir>
#include <QFile>

using namespace retrylab;

/// The outbox, the payment, the client and the repair. The expected verdicts follow from the rules in their tasks.
class TestAssignments : public QObject
{
    Q_OBJECT

    static void addMistake(ProgramStage stage, const char *name, const char *verdict, const QStringList &edits)
    {
        QTest::addRow("%s: %s", qPrintable(programStageId(stage)), name)
            << int(stage) << editedSolution(stage, edits) << QString(verdict);
    }

    static void addOutboxMistakes()
    {
        const auto add = [](const char *name, const char *verdict, const QStringList &edits) {
            addMistake(ProgramStage::Outbox, name, verdict, edits);
        };
        const QString queue = "db.execute(\"INSERT INTO outbox(scope, payload) VALUES(?, ?)\", (scope, payload))";
        const QString commit = "db.execute(\"COMMIT\")  # With the email.", loop = "    for row_id, scope, payload in rows:\n";
        const QString
            mark = "        db.execute(\n            \"UPDATE outbox SET sent=1 WHERE id=?\",\n            (row_id,))\n";
        add("sends before COMMIT", "kill effect-without-job", {queue, "services.mail(scope, payload, repr((scope, rid)))"});
        add("queues after COMMIT", "kill missing-effect", {queue, "pass", commit, commit + "\n        " + queue});
        add("queues on a replay", "kill duplicate-effect", {"return f\"REPLAY", queue + "; return f\"REPLAY"});
        add("marks before sending", "relay-kill missing-effect", {mark, "", loop, loop + mark});
        add("no key", "relay-kill duplicate-effect", {", key=row_id", ""});
        add("a new key", "relay-kill duplicate-effect", {"key=row_id", "key=__import__('os').urandom(8).hex()"});
        add("the hour in the key", "relay-kill duplicate-effect",
            {"key=row_id", "key=(row_id, __import__('time').time() // 3600)"});
        add("the payload as the key", "other-keys missing-effect", {"key=row_id", "key=repr((scope, payload))"});
        add("marks after a timeout", "relay-timeout missing-effect", {"continue", "pass"});
        add("a blanket UPDATE", "relay-request missing-effect",
            {"continue", "return", mark, "    db.execute('UPDATE outbox SET sent=1')\n"});
        add("marks by the contents", "relay-kill missing-effect",
            {"WHERE id=?\",\n            (row_id,)", "WHERE scope=? AND payload=?\", (scope, payload)"});
        add("drops by the payload", "rejection missing-effect",
            {"            pass\n",
             "            db.execute('UPDATE outbox SET sent=1 WHERE payload=?', (payload,))\n            return\n"});
        add("a rejection blocks", "rejection missing-effect", {"            pass\n", "            return\n"});
        add("retries a rejection", "rejection needless-call", {"            pass\n", "            continue\n"});
        add("never marks", "first needless-call", {mark, ""});
        add("a row that no pass picks up", "relay-kill missing-effect",
            {loop, loop + "        db.execute('UPDATE outbox SET sent=2 WHERE id=?', (row_id,))\n", "continue",
             "db.execute('UPDATE outbox SET sent=0 WHERE id=?', (row_id,)); continue"});
        add("gives up after five passes", "relay-outage missing-effect",
            {"sent=0", "sent BETWEEN -4 AND 0", "continue",
             "db.execute('UPDATE outbox SET sent=sent-1 WHERE id=?', (row_id,)); continue"});
        add("holds the write lock", "lock lock-held",
            {"(path, isolation_level=None)", "(path)", mark, mark + "    db.commit()\n"});
        add("also sends in submit()", "submit-outage no-answer",
            {queue, "row = " + queue + ".lastrowid", commit, commit + "\n        services.mail(scope, payload, row)"});
        add("changes the payload", "other-keys wrong-effect", {"mail(scope, payload,", "mail(scope, payload.strip(),"});
        add("never returns", "first no-return", {mark, mark + "    while True:\n        __import__('time').sleep(5)\n"});
        add("does nothing", "first missing-effect", {loop, "    return\n" + loop});
    }

    static void addPaymentMistakes()
    {
        const auto add = [](const char *name, const char *verdict, const QStringList &edits) {
            addMistake(ProgramStage::Payment, name, verdict, chargingUnderLock(edits));
        };
        const QString key = "repr((scope, rid))", call = kChargeCall;
        const QString commit = "        db.execute(\"COMMIT\")\n";
        add("a new key", "kill duplicate-effect", {key, "__import__('os').urandom(8).hex()"});
        add("the hour in the key", "kill duplicate-effect", {key, "(scope, rid, __import__('time').time() // 3600)"});
        add("no scope in the key", "other-keys nothing", {key, "rid"});
        add("the scope and the ID run together", "other-keys nothing", {key, "scope + rid"});
        add("the ID and the scope run together", "other-keys nothing", {key, "rid + scope"});
        add("a key in lower case", "other-keys missing-effect", {key, key + ".lower()"});
        add("a truncated key", "other-keys missing-effect", {key, key + "[:64]"});
        add("a row ID as the key", "kill-sequences nothing", {key, "job"});
        add("the payload in the key", "kill-conflict duplicate-effect", {key, "(scope, rid, payload)"});
        add("charges after COMMIT", "kill missing-effect", {call + commit, commit + call});
        add("a timeout is a success", "timeout missing-effect",
            {call, call + "        except services.Timeout:\n            pass\n"});
        add("lets KeyConflict escape", "kill-conflict nothing", {"except services.KeyConflict", "except KeyError"});
        add("does nothing", "first missing-effect", {call, ""});
    }

    static void addClientMistakes()
    {
        const auto add = [](const char *name, const char *verdict, const QStringList &edits) {
            addMistake(ProgramStage::Client, name, verdict, edits);
        };
        const QString key = "    key = uuid.uuid4()\n", loop = "while time.monotonic() < deadline:";
        add("the arguments as the key", "other-orders shared-key", {key, "    key = (scope, payload)\n"});
        add("one key for a process", "other-orders shared-key", {key, "", "def send", "key = uuid.uuid4()\ndef send"});
        add("a hundred keys", "other-orders shared-key", {"uuid.uuid4()", "uuid.uuid4().int % 100"});
        add("no waits", "backoff no-backoff", {"time.sleep(random.uniform(0, wait))", "pass"});
        add("a constant wait", "backoff no-backoff", {"random.uniform(0, wait)", "1"});
        add("retries a rejection", "rejection needless-call", {"return \"FAILED\"", "time.sleep(9)"});
        add("waits after a rejection", "rejection late-result", {"return \"FAILED\"", "time.sleep(20); return \"FAILED\""});
        add("retries for ever", "deadline duplicate-effect", {loop, "while True:"});
        add("counts attempts", "deadline duplicate-effect", {loop, "for _ in range(14):"});
        add("gives up at once", "outage gave-up-early", {"+ 300", "+ 20"});
        add("gives up after 90 s", "outage gave-up-early", {"+ 300", "+ 90"});
        add("gives up after a slow timeout", "outage gave-up-early",
            {"            time.sleep(",
             "            if time.monotonic() > deadline - 250 and wait == 1:\n                break\n            time.sleep("});
        const QString deadline = "    deadline = time.monotonic() + 300\n";
        add("a deadline from the import", "outage missing-effect", {deadline, "", "def send", deadline.trimmed() + "\ndef send"});
        add("a deadline from the first order", "outage missing-effect",
            {deadline, "    deadline = vars(send).setdefault('end', time.monotonic() + 300)\n"});
        add("FAILED after timeouts", "deadline wrong-result", {"UNKNOWN", "FAILED"});
        add("forgets the ID", "first wrong-result",
            {"return services.post(scope, payload, key)", "services.post(scope, payload, key); return"});
        add("does nothing", "first missing-effect", {loop, "while False:"});
    }

    static ProgramFailure failureOf(ProgramStage stage, const QStringList &edits)
    {
        return testStage(editedSolution(stage, edits), stage).firstFailure().value_or(ProgramFailure());
    }

    static QList<Playback::Event> eventsOf(const ProgramFailure &failure, Playback::Event::Kind kind)
    {
        QList<Playback::Event> events = Playback::of(failure.steps, failure.violation, *failure.assignment)->events;
        events.removeIf([kind](const Playback::Event &one) { return one.kind != kind; });
        return events;
    }

    /// Tests each starter only once.
    std::optional<ProgramFailure> failureOfStarter(ProgramStage stage)
    {
        if (!m_starterFailures.contains(stage))
            m_starterFailures[stage] = testStage(starterCode(assignmentOf(stage)), stage).firstFailure();
        return m_starterFailures[stage];
    }

    QMap<ProgramStage, std::optional<ProgramFailure>> m_starterFailures;

    static FailureReport reportOf(const Violation &violation, const Assignment &assignment, const QList<Exchange> &exchanges)
    {
        ProgramFailure failure{.violation = violation, .steps = {}, .assignment = &assignment};
        for (const Exchange &exchange : exchanges)
            failure.steps.append({{.request = exchange.request}, {}, {.runs = {{exchange}}}});
        return FailureReport::of(failure);
    }

private Q_SLOTS:
    void eachStarterFailsAsItsTaskSays_data()
    {
        QTest::addColumn<int>("stage");
        QTest::addColumn<QString>("headline");
        QTest::addColumn<QString>("line");
        QTest::newRow("repair") << int(ProgramStage::Repair) << "creates a duplicate job."
                                << "BEGIN IMMEDIATE";
        QTest::newRow("outbox") << int(ProgramStage::Outbox) << "leaves a job without its email."
                                << "services.mail";
        QTest::newRow("payment") << int(ProgramStage::Payment) << "creates a duplicate charge."
                                 << "COMMIT";
        QTest::newRow("client") << int(ProgramStage::Client) << "A lost reply creates a duplicate job."
                                << "";
    }
    SLOW void eachStarterFailsAsItsTaskSays()
    {
        QFETCH(int, stage);
        QFETCH(QString, headline);
        QFETCH(QString, line);
        const Assignment &assignment = assignmentOf(ProgramStage(stage));
        const auto failure = failureOfStarter(ProgramStage(stage));
        QVERIFY(failure);
        const ProgramFailure found = failure.value_or(ProgramFailure());
        QVERIFY2(FailureReport::of(found).headline.endsWith(headline), qPrintable(FailureReport::of(found).headline));
        QVERIFY(found.cause().source.value_or(SourceLine()).text.contains(line));

        const auto playback = Playback::of(found.steps, found.violation, assignment);
        QVERIFY(playback);
        QCOMPARE(playback->tables.constLast().effects, found.steps.constLast().result.contents.effects);
        QVERIFY(!playback->events.constLast().isChecked); // The reply of a run that failed is not drawn as correct.
        QCOMPARE(playback->duplicateEffects.size(), playback->tables.constLast().effects.size());
        for (const Playback::Event &event : playback->events)
            QVERIFY(!event.call || QFileInfo(event.source.value_or(SourceLine()).file).fileName() == assignment.fileName);
    }

    void correctProgramsPass_data()
    {
        QTest::addColumn<int>("stage");
        QTest::addColumn<QString>("code");
        Sample sample = Sample::of({"client-decorrelated", "client-full-jitter", "client-linear"});
        for (const ProgramStage stage :
             {ProgramStage::Repair, ProgramStage::Outbox, ProgramStage::Payment, ProgramStage::Client}) {
            const QString id = programStageId(stage);
            sample.newRow(id) << int(stage) << solutionOf(stage);
            const QFileInfoList files = QDir(kTestPrograms + "assignments").entryInfoList({id + "-*.py"});
            QVERIFY(files.size() >= 3 || stage == ProgramStage::Repair);
            for (const QFileInfo &info : files) {
                QFile file(info.filePath());
                QVERIFY(file.open(QIODevice::ReadOnly));
                sample.newRow(info.baseName()) << int(stage) << QString::fromUtf8(file.readAll());
            }
        }
    }
    SLOW EXHAUSTIVE void correctProgramsPass()
    {
        QFETCH(int, stage);
        QFETCH(QString, code);
        const ProgramReport report = testStage(code, ProgramStage(stage)).report;
        QVERIFY2(report.count(CheckResult::Status::Passed) == report.checks.size() && report.complete,
                 qPrintable(problemsOf(report)));
    }

    SLOW void aRetryMayComeADayAfterATimeout()
    {
        const auto statusWithKey = [](const QString &key) {
            const QString code = editedSolution(ProgramStage::Payment, {"repr((scope, rid))", key});
            return testOneCheck(code, ProgramStage::Payment, "timeout", true).resultOf(ProgramCheck::ChargeTimeout).status;
        };
        QCOMPARE(statusWithKey("(scope, rid, __import__('time').monotonic() // 43200)"), CheckResult::Status::Failed);
        QCOMPARE(statusWithKey("__import__('time').time() and (scope, rid)"), CheckResult::Status::Passed);
    }

    void aKeyWithTheDateFailsAtAnyTime_data()
    {
        QTest::addColumn<QString>("format");
        QTest::newRow("day") << "%d";
        QTest::newRow("month") << "%m";
        QTest::newRow("year") << "%Y";
    }
    SLOW void aKeyWithTheDateFailsAtAnyTime()
    {
        QFETCH(QString, format);
        const QString date = "__import__('time').strftime('" + format + "')";
        const QString outbox = editedSolution(ProgramStage::Outbox, {"key=row_id", "key=(row_id, " + date + ")"});
        QCOMPARE(failureIds(testOneCheck(outbox, ProgramStage::Outbox, "relay-kill")), "relay-kill duplicate-effect");
        const QString payment = editedSolution(ProgramStage::Payment,
                                               chargingUnderLock({"repr((scope, rid))", "(scope, rid, " + date + ")"}));
        QCOMPARE(failureIds(testOneCheck(payment, ProgramStage::Payment, "kill")), "kill duplicate-effect");
    }

    SLOW void theFeedbackShowsHowTwoKeysDiffer()
    {
        const QString key = "(__import__('time').strftime('sent on %m-%d'), scope, rid)";
        const QString code = editedSolution(ProgramStage::Payment, chargingUnderLock({"repr((scope, rid))", key}));
        const QString explanation = FailureReport::of(testOneCheck(code, ProgramStage::Payment, "kill").failures().value(0))
                                        .explanation();
        QVERIFY2(explanation.contains("sent on 12-31") && explanation.contains("sent on 01-01"), qPrintable(explanation));
    }

    /// The system stamps the lock file with the real time, which the program compares with its simulated clock.
    SLOW void aLockFileOfAKilledRelayExpires()
    {
        const QString code = editedSolution(ProgramStage::Outbox, {"def relay(", "def send_emails("}) + R"(

def relay(path):
    import os, time
    lock = path + ".lock"
    if os.path.exists(lock) and time.time() - os.path.getctime(lock) < 600:
        return
    open(lock, "w").close()
    send_emails(path)
    os.remove(lock)
)";
        const ProgramReport report = testOneCheck(code, ProgramStage::Outbox, "relay-kill");
        QVERIFY2(report.resultOf(ProgramCheck::RelayCrash).status == CheckResult::Status::Passed, qPrintable(problemsOf(report)));
    }

    SLOW void jobsWithEqualPayloadsAreToldApartByTheirKeys()
    {
        const QString code = editedSolution(ProgramStage::Outbox,
                                            {"WHERE id=?\",\n            (row_id,)", "WHERE payload=?\", (payload,)"});
        const ProgramFailure failure = testOneCheck(code, ProgramStage::Outbox, "relay-timeout").failures().value(0);
        QVERIFY(!failure.steps.isEmpty());
        const QList<Effect> emails = failure.steps.constLast().result.contents.effects;
        QCOMPARE(emails.size(), 1);
        const QString arrived = emails[0].key.value_or(QString()), lost = arrived == u"1" ? "2" : "1";
        const QString explanation = FailureReport::of(failure).explanation();
        QVERIFY2(!explanation.contains("key “" + arrived + "”") && explanation.contains("key “" + lost + "” timed out"),
                 qPrintable(explanation));
    }

    void mistakesAreCaught_data()
    {
        QTest::addColumn<int>("stage");
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("verdict");
        addOutboxMistakes();
        addPaymentMistakes();
        addClientMistakes();
    }
    SLOW EXHAUSTIVE void mistakesAreCaught()
    {
        QFETCH(int, stage);
        QFETCH(QString, code);
        QFETCH(QString, verdict);
        const HistorySample histories;
        const ProgramReport report = histories.isAbridged() ? testOneCheck(code, ProgramStage(stage), verdict.section(u' ', 0, 0))
                                                            : testStage(code, ProgramStage(stage)).report;
        QVERIFY2(failureIds(report).section(u',', 0, 0) == verdict, qPrintable(failureIds(report) + u'\n' + problemsOf(report)));
        const ProgramFailure failure = report.failures().constFirst();
        QVERIFY(!FailureReport::of(failure).headline.isEmpty() && !FailureReport::of(failure).explanation().isEmpty());
        QVERIFY(failure.steps.size() <= 20);
        QVERIFY(Playback::of(failure.steps, failure.violation, *failure.assignment));
    }

    SLOW void aConstantWaitIsBlamedOnTheSleep()
    {
        using enum Playback::Event::Kind;
        const ProgramFailure failure = failureOf(ProgramStage::Client, {"random.uniform(0, wait)", "5"});
        const QList<Playback::Event> waits = eventsOf(failure, Wait);
        QCOMPARE(waits.value(0).label, "sleeps 5 s");
        QVERIFY(waits.value(0).isWrong && !eventsOf(failure, Reply).value(0).isWrong);
        // 50 attempts, 6 s apart, are too many to list. The gap is marked, and the last one is there.
        QCOMPARE(std::ranges::count_if(waits, [](const auto &wait) { return wait.label.startsWith("more steps: "); }), 2);
        QVERIFY(eventsOf(failure, Call).constLast().detail.startsWith("4:54"));
    }

    SLOW EXHAUSTIVE void aFailureNamesItsOwnCause()
    {
        const HistorySample histories({ProgramCheck::ChargeSequences, ProgramCheck::ChargeConflict, ProgramCheck::OrderDeadline,
                                       ProgramCheck::RelayRejection});
        const ProgramFailure rowId = failureOf(ProgramStage::Payment, chargingUnderLock({"repr((scope, rid))", "job"}));
        QCOMPARE(FailureReport::of(rowId).headline, "Two requests use the same key.");
        QVERIFY(FailureReport::of(rowId).explanation().contains("rollback"));
        const ProgramFailure uncaught = failureOf(ProgramStage::Payment, {"except services.KeyConflict", "except KeyError"});
        QCOMPARE(FailureReport::of(uncaught).headline, "A different payload does not get PAYLOAD_CONFLICT.");
        QVERIFY(FailureReport::of(uncaught).diagnosis.remedy.endsWith("reply PAYLOAD_CONFLICT."));
        const ProgramFailure counting = failureOf(
            ProgramStage::Client,
            {"while time.monotonic() < deadline:", "for _ in range(14):", "random.uniform(0, wait)", "wait"});
        QVERIFY2(FailureReport::of(counting).diagnosis.cause.endsWith("Each timeout took 30 s."),
                 qPrintable(FailureReport::of(counting).explanation()));
        const auto calls = eventsOf(failureOf(ProgramStage::Outbox, {"            pass\n", "            continue\n"}),
                                    Playback::Event::Kind::Call);
        QCOMPARE(calls.size(), 2);
        QVERIFY(!calls[0].isWrong && calls[1].isWrong);
        QVERIFY(FailureReport::of(failureOf(ProgramStage::Outbox, {"(path, isolation_level=None)", "(path)"}))
                    .explanation()
                    .contains("Execute COMMIT"));
    }

    void aFailureShowsTheWriteThatCausedIt_data()
    {
        QTest::addColumn<QString>("check");
        QTest::addColumn<QStringList>("edits");
        QTest::addColumn<QString>("cause");
        QTest::addColumn<QString>("write");
        const QString loop = "    for row_id, scope, payload in rows:\n",
                      count = "db.execute('UPDATE outbox SET sent=sent-1 WHERE id=?', (row_id,))";
        const QString
            mark = "        db.execute(\n            \"UPDATE outbox SET sent=1 WHERE id=?\",\n            (row_id,))\n";
        QTest::newRow("counts failures") << "relay-outage"
                                         << QStringList{"sent=0", "sent BETWEEN -4 AND 0", "continue", count + "; continue"}
                                         << "All 5 calls"
                                         << "sent=sent-1";
        QTest::newRow("counts before calling")
            << "relay-outage" << QStringList{"sent=0", "sent BETWEEN -4 AND 0", loop, loop + "        " + count + u'\n'}
            << "gave up"
            << "sent=sent-1";
        QTest::newRow("marks after a timeout") << "relay-timeout" << QStringList{"continue", "pass"} << "never repeated"
                                               << "sent=1";
        QTest::newRow("marks by the payload")
            << "relay-timeout" << QStringList{"WHERE id=?\",\n            (row_id,)", "WHERE payload=?\", (payload,)"}
            << "never repeated"
            << "sent=1";
        QTest::newRow("marks before sending") << "relay-kill" << QStringList{mark, "", loop, loop + mark} << "no call"
                                              << "sent=1";
        QTest::newRow("a blanket UPDATE") << "relay-request"
                                          << QStringList{"continue", "return", mark,
                                                         "    db.execute('UPDATE outbox SET sent=1')\n"}
                                          << "no call"
                                          << "sent=1";
    }
    SLOW void aFailureShowsTheWriteThatCausedIt()
    {
        QFETCH(QString, check);
        QFETCH(QStringList, edits);
        QFETCH(QString, cause);
        QFETCH(QString, write);
        const ProgramFailure
            failure = testOneCheck(editedSolution(ProgramStage::Outbox, edits), ProgramStage::Outbox, check).failures().value(0);
        QVERIFY(!failure.steps.isEmpty());
        const QString explanation = FailureReport::of(failure).explanation();
        QVERIFY2(explanation.contains(cause) && explanation.contains("UPDATE outbox SET " + write), qPrintable(explanation));
    }

    SLOW void aSettingThatIsNotInEffectIsNamed()
    {
        const QString setting = "    db.execute(\"PRAGMA synchronous=EXTRA\")\n", commit = "db.execute(\"COMMIT\")";
        const QString solution = codeAfterHints(5).replace(setting, "    # Here.\n");
        const QList<std::pair<QString, QString>> programs{
            {QString(solution).replace("# Here.", "sqlite3.connect(path).execute('PRAGMA synchronous=EXTRA')"),
             "another connection"},
            {QString(solution).replace(commit, commit + "; db.execute('PRAGMA synchronous=3')"), "only after the commit"}};
        for (const auto &[code, cause] : programs) {
            const QString story = problemsOf(testOneCheck(code, ProgramStage::PowerCut, "power-cut"));
            QVERIFY2(story.contains(cause) && !story.contains("skips an fsync"), qPrintable(story));
        }
    }

    void anExplanationIsAboutTheFailingRequest()
    {
        Exchange earlier, failing;
        earlier.calls = {{.id = 1}};
        failing.calls = {{.id = 2, .isReplyLost = true, .endUs = 90'000'000}, {.id = 3}};
        QList<Effect> jobs(2);
        jobs[0].id = 2;
        jobs[1].id = 3;
        jobs[0].key = jobs[1].key = "k";
        const Violation duplicate = Violation::ofEffects(ProgramFault::DuplicateEffect, jobs);
        QVERIFY(reportOf(duplicate, clientAssignment(), {earlier, failing}).diagnosis.cause.endsWith("took 90 s."));

        failing.request.payload = "another";
        failing.calls = {{.outcome = ServiceCall::Outcome::Conflict}};
        const auto headline = [&] { return reportOf({.exchange = failing}, paymentAssignment(), {earlier, failing}).headline; };
        QCOMPARE(headline(), "A different payload does not get PAYLOAD_CONFLICT.");
        failing.reply.emplace().kind = ReplyKind::PayloadConflict;
        QCOMPARE(headline(), "Two requests use the same key.");
    }

    void onlyARolledBackRowIsBlamedForAKeyConflict()
    {
        const auto blamesRollback = [](const QString &key, const std::optional<Reply> &firstReply, bool isInTransaction) {
            Exchange first{{"s", "1", "a"}, firstReply}, second{{"s", "2", "b"}};
            first.calls = {{.holdsWriteLock = isInTransaction, .key = key}};
            second.calls = {{.outcome = ServiceCall::Outcome::Conflict, .key = key}};
            return reportOf({.exchange = second}, paymentAssignment(), {first, second}).diagnosis.cause.contains("rollback");
        };
        QVERIFY(blamesRollback("1", {}, true));
        QVERIFY(!blamesRollback("42", {}, true));
        QVERIFY(!blamesRollback("1", {}, false));
        QVERIFY(!blamesRollback("1", Reply{ReplyKind::New, 1, {}}, true));
    }

    void inARaceTheReplyWithTheSecondJobIsWrong()
    {
        const auto failure = failureOfStarter(ProgramStage::Repair);
        const auto replies = eventsOf(failure.value_or(ProgramFailure()), Playback::Event::Kind::Reply);
        QCOMPARE(replies.size(), 2);
        for (const Playback::Event &reply : replies)
            QCOMPARE(reply.isWrong, reply.label == "NEW 2");
    }

    SLOW EXHAUSTIVE void aPassComesWithItsLimitsAndWarnings()
    {
        const HistorySample histories({ProgramCheck::ChargePerRequest});
        const auto summaryOf = [](ProgramStage stage, const QStringList &edits) {
            const HandlerTest test = testStage(editedSolution(stage, edits), stage);
            return test.firstFailure() ? problemsOf(test.report)
                                       : (programSummary(test.report) + warningLines(test.report.warnings())).join(u'\n');
        };
        const QString payment = summaryOf(ProgramStage::Payment, chargingUnderLock({"repr((scope, rid))", "f'{scope}:{rid}'"}));
        for (const char *text : {"reconciliation", "holds the write lock", "with a separator"})
            QVERIFY2(payment.contains(text), qPrintable(payment));
        const QString outbox = summaryOf(ProgramStage::Outbox, {".fetchall()", ""});
        QVERIFY2(outbox.contains("0 failed") && outbox.contains("fetchall()"), qPrintable(outbox));
    }

    void problemsOfTheFileItselfAreNamed()
    {
        const auto problemOf = [](ProgramStage stage, const QString &code) {
            const HandlerTest test = testStage(code, stage);
            return problemsOf(test.report) + test.exception.value_or(ProgramException()).message;
        };
        const QString client = solutionOf(ProgramStage::Client);
        QVERIFY(problemOf(ProgramStage::Client, "").contains("does not define send()"));
        QVERIFY(problemOf(ProgramStage::Client, client + "send('a', 'b')\n").contains("__main__"));
        QVERIFY(problemOf(ProgramStage::Client, QString(client).replace(".post(", ".mail(")).contains("uses post()"));
        QVERIFY(problemOf(ProgramStage::Client, "import os\nos.system('')\n" + client).contains("starts another process"));
        QVERIFY(problemOf(ProgramStage::Outbox, editedSolution(ProgramStage::Outbox, {"def relay", "def send"}))
                    .contains("does not define relay()"));
    }

    /// The oracle is the module's documentation.
    void theSuppliedModuleWorksInPlainPython()
    {
        const QTemporaryDir folder;
        QCOMPARE(writeStarter(clientAssignment(), folder.filePath("mine.py"))->size(), 2);
        QProcess python;
        python.setWorkingDirectory(folder.path());
        python.start("python3", {"-c", R"py(
import mine, services as s, time
def outcome(call, *arguments):
    try:
        return call(*arguments)
    except Exception as error:
        return type(error).__name__
print(s.mail("a", "x", 1), s.mail("a", "x", "1"), s.mail("a", "x"), outcome(s.mail, "b", "x", 1), s.charge("a", "x", 1),
      outcome(s.mail, "nobody", "x"), mine.send("a", "x"), s.post("a", "x", "k"), s.post("a", "x", "k"), end=" ")
later = time.time() + 601
time.time = lambda: later
print(s.post("a", "x", "k"), s.mail("a", "x", 1))
)py"});
        QVERIFY(python.waitForFinished(waitLimitMs()));
        QCOMPARE(python.readAllStandardOutput().trimmed(), "1 1 2 KeyConflict 3 Rejected 4 5 5 6 1");
    }

    void theStarterIsRecognisedInBothLanguages()
    {
        Language::use("ko");
        const QString korean = starterCode();
        Language::use("en");
        QVERIFY(!korean.contains("each statement") && starterCode().contains("each statement"));
        QVERIFY(isStarterCode(korean) && !isStarterCode(korean + "# mine\n"));
    }
};

RETRYLAB_TEST(TestAssignments)
#include "tst_assignments.moc"
