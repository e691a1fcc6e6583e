#include "export/runfile/runfile.h"
#include "handlers/checks/specification.h"
#include "model/history/safety.h"
#include "model/history/trafficscore.h"
#include "narration/killpointresults.h"
#include "narration/powercuttext.h"
#include "narration/why.h"
#include "simulation/engine/replayer.h"
#include "support/labtest.h"
#include "support/terminal.h"
#include "trace/runtracebuilder.h"

#include <QSignalSpy>

using namespace retrylab;

/// Examples of "What counts as harm" in the manual, with the words that report them. tst_harm has the random cases.
class TestOperations : public QObject
{
    Q_OBJECT

    static Experiment setUp(const QString &design, const QString &killPoint = {})
    {
        return LabTest::experiment(design, killPoint.isEmpty() ? std::nullopt : std::optional(killPoint));
    }
    static Headline headlineOfEnd(const Timeline &run) { return headlineOf(run.latest()); }
    static Request changed(QString Request::*field, const QString &value, Request request = Experiment().request)
    {
        request.*field = value;
        return request;
    }
    /// Runs the experiment, and then sends each request as the Retry button does.
    static Timeline withRetries(const Experiment &experiment, const QList<Request> &retries)
    {
        LabTest lab(experiment.design.recordKey);
        Run run(experiment, lab.file(), lab.pool(), {.skipsSyncs = true});
        run.start();
        LabTest::settle(run);
        for (const Request &request : retries) {
            run.askAgain(request);
            LabTest::settle(run);
        }
        return run.timeline();
    }
    static QString verdictsOf(const Timeline &run)
    {
        QStringList words;
        for (const RequestAssessment &one : run.latest().assessment().requests())
            words << (one.isCorrectlyRefused() ? "refused" : verdictWord(one.judgement));
        return words.join("; ");
    }
    static Experiment emailThenCharge()
    {
        using enum Step;
        Experiment experiment;
        experiment.design = {"own", {SendMail, BeginImmediate, LookUp, InsertJob, InsertRecord, Commit, Charge, Reply}};
        return *killedAt(experiment, u"before-charge");
    }
    static QString verdictsAfterResuming(const Recording &recording)
    {
        LabTest lab;
        Run run(recording.experiment, lab.file(), lab.pool(), Replayer::optionsFor(recording, {}));
        run.setPace(Run::Paused);
        Replayer replayer(run, recording, recording.events.size());
        const QSignalSpy arrived(&replayer, &Replayer::arrived), failed(&replayer, &Replayer::failed);
        run.start();
        const bool hasEnded = QTest::qWaitFor([&] { return !arrived.isEmpty() || !failed.isEmpty(); }, waitLimitMs());
        return hasEnded && failed.isEmpty() ? verdictsOf(run.timeline()) : QStringLiteral("not resumed");
    }

private Q_SLOTS:
    void aRetryIsJudgedByWhatItAsksFor_data()
    {
        QTest::addColumn<Experiment>("experiment");
        QTest::addColumn<QList<Request>>("retries");
        QTest::addColumn<QString>("verdicts");
        QTest::addColumn<QString>("headline");
        const auto row = [](const char *name, const Experiment &experiment, const QList<Request> &retries,
                            const QString &verdicts,
                            const QString &headline) { QTest::newRow(name) << experiment << retries << verdicts << headline; };
        const Request first = Experiment().request, invoice = changed(&Request::payload, "invoice"),
                      newId = changed(&Request::rid, "request-8"), next = changed(&Request::payload, "invoice", newId);
        row("replayed for another payload", setUp("cache-before-commit", "before-reply"), {invoice}, "once; lost",
            "1 of 2 requests: job lost. For request-7 with the payload “invoice”, the lookup matched the ID without comparing "
            "the payload, so the job is missing.");
        row("another scope", setUp("one-commit"), {changed(&Request::scope, "reader-2")}, "once; once",
            "2 requests, each done once. Another scope makes it another request.");
        row("another ID and payload", setUp("one-commit"), {next}, "once; once", "2 requests, each done once.");
        row("another ID", setUp("one-commit"), {newId}, "duplicate",
            "1 request, 2 jobs: done twice. The retry had a different request ID, so the job was inserted again.");
        row("refused", setUp("one-commit"), {invoice}, "once; refused",
            "Payload conflict: same ID, different payload. Rejected. The ID had been stored with another payload, so the request "
            "was not taken for a retry.");
        row("accepted", setUp("effect-only"), {invoice}, "once, no record; reused ID accepted",
            "1 of 2 requests: reused ID accepted. For request-7 with the payload “invoice”, nothing checked the ID before the "
            "effect, so a different payload was processed under the same ID.");
        row("accepted as a value", setUp("set-value"), {invoice}, "once; reused ID accepted",
            "1 of 2 requests: reused ID accepted. For request-7 with the payload “invoice”, nothing checked the ID before the "
            "effect, so a different payload was processed under the same ID.");
        row("a newer value", setUp("set-value"), {next}, "once; once", "2 requests, each done once.");
        row("an older value", setUp("set-value"), {next, first}, "once; lost",
            "1 of 2 requests: value lost to an older write. For request-8, an older write arrived late, so it replaced the newer "
            "value.");
        row("a value is set back", setUp("set-value"), {next, changed(&Request::rid, "request-9")}, "once; once; once",
            "3 requests, each done once.");
        row("two harms", emailThenCharge(), {}, "duplicate + lost",
            "1 request: email duplicated, charge lost. Nothing checked the ID before the effect, and the worker crashed after "
            "saving the record but before the effect.");

        row("two duplicated effects", setUp("payment-with-key"), {newId}, "duplicate",
            "1 request, 2 jobs, 2 charges: duplicated. The retry had a different request ID, so the work was repeated.");

        Experiment unpaid = setUp("payment-with-key", "before-commit");
        unpaid.policy.tries = 1;
        row("the payment service refuses", unpaid, {invoice}, "half done; refused",
            "Half done: a charge, but no job. For request-7 with the payload “report”, the worker crashed between an effect and "
            "its record.");
        Experiment undone = setUp("one-commit", "before-commit");
        undone.policy.tries = 1;
        row("the key was never completed", undone, {invoice}, "not done; once",
            "1 of 2 requests: not done. Clients gave up on 1 of 2 requests at the attempt limit (1).");
    }
    void aRetryIsJudgedByWhatItAsksFor()
    {
        QFETCH(Experiment, experiment);
        QFETCH(QList<Request>, retries);
        const Timeline run = withRetries(experiment, retries);
        QTEST(verdictsOf(run), "verdicts");
        QTEST(headlineOfEnd(run).whole(), "headline");
    }

    void aRefusalByThePaymentServiceIsNamed()
    {
        Experiment experiment = setUp("payment-with-key", "before-commit");
        experiment.policy.tries = 1;
        const Timeline run = withRetries(experiment, {changed(&Request::payload, "invoice")});
        const RunTrace trace = buildTrace(Recording{run.experiment(), {}, run.events()});
        QCOMPARE(trace.text().count("key rejected: different payload"), 1);
    }

    void thePaymentServiceAcceptsTheSameJson()
    {
        Experiment experiment = setUp("payment-with-key", "before-commit");
        experiment.request.payload = R"({"item":"pen","qty":2})";
        experiment.policy.retryAs = RetryAs::OtherOrder;
        const Timeline run = LabTest().run(experiment);
        QCOMPARE(judgementOf(run.latest()), Judgement(Verdict::Once));
        QCOMPARE(run.latest().chargeCount(), 1);
    }

    void anEarlierRunOwnsItsKey()
    {
        LabTest lab;
        Experiment experiment = setUp("cache-after-commit");
        lab.run(experiment);
        experiment.emptyFirst = false;
        experiment.request.payload = "invoice";
        QCOMPARE(verdictsOf(lab.run(experiment)), "lost");
    }

    void aRunWithAnotherScopeCanBeResumed()
    {
        const Timeline first = withRetries(setUp("one-commit"), {changed(&Request::scope, "reader-2")});
        QCOMPARE(verdictsAfterResuming({first.experiment(), {}, first.events()}), "once; once");
    }

    /// Version 1.0 left out the creation of a journal that another process had deleted.
    void aRunWithoutTheJournalsCreationCanBeResumed()
    {
        const Timeline first = LabTest().run(LabTest::experiment(u"effect-first", "before-insert-record"));
        Recording recording{first.experiment(), {}, first.events()};
        qsizetype removed = 0;
        for (Event &event : recording.events) {
            if (event.facts)
                removed += event.facts->ops.removeIf([](const FileOp &op) { return op.kind == FileOpKind::Create; });
        }
        QVERIFY(removed > 0);
        QCOMPARE(verdictsAfterResuming(recording), "duplicate");
    }

    void trafficLosesAValueThatAnOlderRequestReplaced()
    {
        Experiment experiment = setUp("set-value");
        experiment.workload = ClientWorkload::Traffic;
        experiment.clients = 2;
        experiment.trafficRequests = 80;
        experiment.firstTryDelayMs = 1000;
        const Timeline run = withRetries(experiment, {});
        QCOMPARE(scoreOf(run.latest()).lost, 2); // One for each client's delayed first attempt.
        QVERIFY(headlineOfEnd(run).text.startsWith("2 of 80 requests: value lost"));
    }

    void trafficCountsBothHarmsOfARequest()
    {
        Experiment experiment = emailThenCharge();
        experiment.workload = ClientWorkload::Traffic;
        experiment.trafficRequests = 3;
        const Timeline run = withRetries(experiment, {});
        const TrafficScore score = scoreOf(run.latest());
        QCOMPARE(QList({score.requests, score.duplicate, score.lost, score.other}), QList({3, 3, 3, 0}));
        QCOMPARE(headlineOfEnd(run).text, "3 requests: charge lost in 3, email duplicated in 3.");
    }

    void unsentEmailsArePending()
    {
        const QStringList csv = retrylabRun({"run", "traffic", "outbox", "--requests", "6", "--clients", "2", "--service", "down",
                                             "--format", "csv"})
                                    .out.split(u'\n', Qt::SkipEmptyParts);
        const QStringList keys = csv.value(0).trimmed().split(u','), values = csv.value(1).trimmed().split(u',');
        for (const auto &[key, count] : {std::pair("requests", "6"), {"once", "0"}, {"lost", "0"}, {"pending", "6"}})
            QCOMPARE(values.value(keys.indexOf(key)), count);
    }

    void theHeadlineCountsEveryOutcome()
    {
        Experiment experiment = setUp("payment-phases");
        experiment.clients = 10;
        experiment.fault.place = FaultPlace::beforeStep(5);
        experiment.policy.tries = 2;
        experiment.file.lockWaitMs = 0;
        const Timeline run = withRetries(experiment, {});
        const Assessment &end = run.latest().assessment();
        QVERIFY(end.count(Verdict::Half) > 0 && end.count(Verdict::Nothing) > 0);
        QCOMPARE(
            headlineOfEnd(run).text,
            QString("10 requests: %1 half done, %2 not done.").arg(end.count(Verdict::Half)).arg(end.count(Verdict::Nothing)));
    }

    void killingAnAttemptThatSkippedTheWorkTestsNothing()
    {
        for (const Fault::Kind kind : {Fault::Kind::Kill, Fault::Kind::PowerCut}) {
            Experiment experiment = setUp("payment-no-key", "before-commit");
            experiment.fault.kind = kind;
            experiment.file.synchronous = Synchronous::Extra;
            experiment.firstTryDelayMs = 1000;
            const Timeline run = withRetries(experiment, {});
            QCOMPARE(outcomeOf(run.latest()).judgement(), Judgement(Verdict::Once, Qualifier::FaultMissed));
            QCOMPARE(headlineOfEnd(run).detail.section(QRegularExpression(R"( \(|\.)"), 0, 0),
                     "The worker at the kill point had skipped the work");
        }
    }

    void aRefusedRetryIsUnanswered()
    {
        Experiment experiment = setUp("one-commit");
        experiment.request.payload = R"({"item":"pen","qty":2})";
        experiment.policy.retryAs = RetryAs::OtherOrder;
        KillPointResults results{killPointCases(experiment)};
        int green = 0;
        for (int point = 0; point < results.cases.size(); ++point) {
            const Timeline run = withRetries(results.cases[point].experiment, {});
            results.outcomes[point] = outcomeOf(run.latest());
            green += int(verdictTone(judgementOf(run.latest())) == VerdictTone::Good);
            QVERIFY(!headlineOfEnd(run).whole().contains("different payload"));
        }
        QCOMPARE(green, 6);
        QCOMPARE(headlineOf({results}).text, "Done once, but the client gets no result at 1 of 7 kill points.");
    }

    void everyOutcomeOfAPowerCutNamesItsCause()
    {
        Experiment experiment = setUp("outbox-mark-first", "relay-before-send-message");
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.file = {Journal::Wal, Synchronous::Normal};
        int losses = 0;
        for (const CutOutcome &outcome : cutOutcomesOf(withRetries(experiment, {}).latest())) {
            if (outcome.result.verdict == Verdict::Lost && ++losses)
                QVERIFY(std::ranges::count(outcome.causes, CauseKind::CrashAfterRecord, &CauseCount::kind) == 1);
        }
        QCOMPARE(losses, 2);
    }

    void theCausesOfAPowerCutAreSaved()
    {
        const auto labelsOf = [](const SavedRun &run) {
            QStringList labels;
            for (const CutOutcome &outcome : cutOutcomesOf(endOf(run.recording)))
                labels << (outcome.causes.isEmpty() ? QString() : causeId(outcome.causes.constLast().kind));
            return labels;
        };
        const auto old = loadRuns(RETRYLAB_SOURCE_DIR "/tests/data/power-cut-without-causes.retrylab");
        QVERIFY(old);
        QCOMPARE(labelsOf(old->constFirst()).value(1), "");

        const Timeline run = withRetries(old->constFirst().recording.experiment, {});
        const QTemporaryDir folder;
        const QList<SavedRun> saved{{.recording = {run.experiment(), {}, run.events()}}};
        QVERIFY(saveRuns(saved, folder.filePath("cut.retrylab")));
        const auto loaded = loadRuns(folder.filePath("cut.retrylab"));
        QVERIFY(loaded);
        QCOMPARE(labelsOf(loaded->constFirst()), labelsOf(saved.constFirst()));
        QCOMPARE(labelsOf(loaded->constFirst()).value(1), "crash-after-record");
    }

    void aChargeOfAnOlderServicesFileStillDeduplicates()
    {
        LabTest lab;
        const QString services = outsidePathOf(lab.file());
        QVERIFY(sqliteShell(services, QString("PRAGMA application_id=%1; PRAGMA user_version=2;").arg(0x52744f75) +
                                          "CREATE TABLE mails(id INTEGER PRIMARY KEY, number TEXT UNIQUE, recipient, text);"
                                          "CREATE TABLE numbers(id INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE, result);"
                                          "CREATE TABLE charges(id INTEGER PRIMARY KEY, key TEXT UNIQUE, reference TEXT NOT NULL,"
                                          "                     refunded INTEGER NOT NULL DEFAULT 0);"
                                          "INSERT INTO charges VALUES(1, 'reader-1:request-7', 'reader-1:request-7', 0)")
                    .err.isEmpty());
        Experiment experiment = setUp("payment-with-key");
        experiment.emptyFirst = false;
        QCOMPARE(verdictsOf(lab.run(experiment)), "once");
        QCOMPARE(sqliteShell(services, "SELECT COUNT(*), MAX(payload) FROM charges; PRAGMA user_version").out.simplified(),
                 "1| 3");
    }

    void aStepThatRepeatsAnEffectIsMarked()
    {
        const Timeline run = LabTest().run(setUp("effect-only", "before-reply"));
        const QStringList inserts = describedEvents(run).split(u'\n').filter("INSERT jobs, job");
        QCOMPARE(inserts.size(), 2);
        QVERIFY(inserts.constLast().contains("a duplicate") && !inserts.constFirst().contains("a duplicate"));
    }

    SLOW void theTerminalNamesTheFaultAndTheRequests()
    {
        const QString outage = retrylabRun({"attack", "payment-with-key", "--service", "down"}).out.simplified();
        QVERIFY(outage.contains("Because the service fails") && !outage.contains("With a kill"));
        const QString values = retrylabRun({"attack", "set-value", "--tries", "1"}).out;
        QVERIFY(values.contains("request-7 “report”") && values.contains("request-7/2 “report/2”"));
        QVERIFY(
            retrylabRun({"check", "one-commit", "--journal", "WAL", "--kill", "0", "--format", "csv"}).out.contains(",WAL,FULL"));
    }

    /// Both apply to one client whose requests make one job, and whose retries keep their ID.
    SAMPLED void theProgramCheckerAgrees()
    {
        const QString json = R"({"item":"pen","qty":2})";
        const Request first = changed(&Request::payload, json);
        const QList<Request> retries{first, changed(&Request::payload, R"({"qty":2,"item":"pen"})"),
                                     changed(&Request::payload, "invoice"), changed(&Request::scope, "reader-2", first)};
        const QMap<ProgramFault, Verdict> harms{{ProgramFault::Duplicate, Verdict::Duplicate},
                                                {ProgramFault::Lost, Verdict::Lost},
                                                {ProgramFault::ReusedId, Verdict::ReusedId}};
        Sample sample = Sample::everyNth(5);
        for (const char *design : {"one-commit", "job-with-key", "effect-only", "effect-first", "record-first", "memory-only",
                                   "cache-before-commit", "cache-after-commit"}) {
            for (Case point : sample.filter(killPointCases(setUp(design)))) {
                point.experiment.request = first;
                point.experiment.policy.tries = 1;
                for (const Request &retry : retries) {
                    const Timeline run = withRetries(point.experiment, {retry});
                    const auto [violation, moment] = firstViolation(run);
                    const Judgement judgement = moment.assessment().judgement();
                    const bool isHarm = violation && harms.contains(violation->fault);
                    const QByteArray where = design + (u' ' + point.id + u' ' + retry.reference() + retry.payload).toUtf8();
                    QVERIFY2(isHarm ? judgement.verdict == harms[violation->fault] : !harms.values().contains(judgement.verdict),
                             where);
                }
            }
        }
    }

private:
    /// Gives the checker each exchange of a run with one attempt at a time. Returns the moment at which it stopped.
    static std::pair<std::optional<Violation>, Moment> firstViolation(const Timeline &run)
    {
        Specification specification;
        Moment now(run.experiment());
        Exchange exchange;
        for (const Event &event : run.events()) {
            now.apply(event);
            if (event.kind == EventKind::RequestSent)
                exchange = {*event.request};
            if (event.kind == EventKind::Replied && !event.lost)
                exchange.reply = *event.reply;
            if (event.kind != EventKind::RunEnded)
                continue;
            requestfile::Contents contents{true};
            for (const Moment::Job &job : now.jobs())
                contents.jobs.insert(job.row.id, job.row.payload);
            if (const auto violation = specification.apply({exchange}, contents))
                return {violation, now};
        }
        return {std::nullopt, now};
    }
};

RETRYLAB_TEST(TestOperations)
#include "tst_operations.moc"
