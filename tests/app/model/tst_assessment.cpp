#include "course/lessons/finding.h"
#include "export/webpage/pagedata.h"
#include "narration/headline.h"
#include "narration/powercuttext.h"
#include "narration/why.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QJsonArray>
#include <QJsonObject>

using namespace retrylab;

/// The verdicts and causes of real runs. tst_verdictproperty checks them on generated designs.
class TestAssessment : public QObject
{
    Q_OBJECT

    static Experiment setUp(const QString &design, const QString &killPoint = {})
    {
        Experiment experiment = LabTest::experiment(design, killPoint.isEmpty() ? std::nullopt : std::optional(killPoint));
        experiment.file.synchronous = Synchronous::Off;
        return experiment;
    }
    static Experiment withPowerCut(Experiment experiment, Journal journal, Synchronous level)
    {
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.file.journal = journal;
        experiment.file.synchronous = level;
        return experiment;
    }
    static Headline lastHeadline(const Timeline &run) { return headlineOf(run.latest()); }
    /// "crash-before-record 2, race 1"
    static QString causesOf(const Timeline &run)
    {
        QStringList parts;
        for (const CauseCount &one : run.latest().assessment().causeCounts(run.latest().verdict()))
            parts << QStringLiteral("%1 %2").arg(causeId(one.kind)).arg(one.count);
        return parts.join(QStringLiteral(", "));
    }
    static void retry(Run &run)
    {
        run.askAgain(run.timeline().experiment().request);
        LabTest::settle(run);
    }

private Q_SLOTS:
    void everyVerdictHasItsOwnWordAndKeepsItsReleasedId()
    {
        QStringList words, ids;
        for (int i = 0; i < kVerdicts; ++i) {
            const Verdict verdict = kAllVerdicts[std::size_t(i)];
            QCOMPARE(int(verdict), i);
            QCOMPARE(verdictFromId(verdictId(verdict)), releasedVerdict(verdict));
            words << verdictWord(verdict);
            ids << verdictId(verdict);
        }
        QCOMPARE(words.removeDuplicates(), 0);
        QCOMPARE(ids.join(u' '), "nothing once half half reused-id duplicate lost corrupt");
    }

    void namesTheCause_data()
    {
        QTest::addColumn<Experiment>("experiment");
        QTest::addColumn<QString>("causes");
        const auto row = [](const char *name, const Experiment &experiment, const char *causes) {
            QTest::newRow(name) << experiment << QString::fromLatin1(causes);
        };
        row("no lookup", setUp("effect-only", "before-reply"), "no-deduplication 1");
        row("effect first", setUp("effect-first", "before-insert-record"), "crash-before-record 1");
        row("memory", setUp("memory-only", "before-reply"), "record-in-memory 1");
        row("memory, not stored yet", setUp("memory-only", "after-insert-job"), "crash-before-record 1, record-in-memory 1");
        row("email first", setUp("mail-before-commit", "before-commit"), "crash-before-record 1");
        row("record first", setUp("record-first", "before-insert-job"), "crash-after-record 1");
        row("email last", setUp("mail-after-commit", "after-commit"), "crash-after-record 1");
        row("cache first", setUp("cache-before-commit", "before-commit"), "crash-after-record 1");
        row("ack first", setUp("queue-done-first", "before-commit"), "replied-early 1");
        row("reserved key", setUp("in-progress-key", "before-commit"), "key-stuck 1");
        row("relay sends first", setUp("outbox", "relay-before-mark-sent"), "crash-before-record 1");
        row("relay marks first", setUp("outbox-mark-first", "relay-before-send-message"), "crash-after-record 1");
        row("lost commit", withPowerCut(setUp("one-commit", "after-reply"), Journal::Wal, Synchronous::Normal), "commit-lost 1");
        row("lost record", withPowerCut(setUp("mail-after-commit", "before-reply"), Journal::Wal, Synchronous::Normal),
            "record-lost-in-power-cut 1");

        Experiment newId = setUp("one-commit", "after-commit");
        newId.policy.retryAs = RetryAs::NewNumber;
        row("new ID", newId, "new-request-id 1");
        newId = *killedAt(setUp("effect-first"), u"after-insert-job");
        newId.policy.retryAs = RetryAs::NewNumber;
        row("new ID and no record", newId, "crash-before-record 1, new-request-id 1");
        Experiment expired = setUp("one-commit", "after-commit");
        expired.keepSeconds = 3600;
        expired.retryAfterSeconds = 7200;
        row("expired record", expired, "record-deleted 1");
        Experiment upgraded = setUp("effect-only", "before-reply");
        upgraded.retryDesign = *findDesign(u"one-commit");
        row("nothing to look up", upgraded, "no-record-stored 1");
        upgraded.design = *findDesign(u"memory-only");
        upgraded = *killedAt(upgraded, u"before-reply");
        row("lookup in another place", upgraded, "record-elsewhere 1");
        Experiment down = setUp("payment-after-commit");
        down.service = ServiceFate::Down;
        row("service down", down, "failure-after-record 1");
        Experiment unanswered = setUp("payment-no-key");
        unanswered.service = ServiceFate::DiesBeforeAnswering;
        row("no answer from the service", unanswered, "failure-before-record 1");
        Experiment relays = setUp("outbox");
        relays.relays = 2;
        row("two relays", relays, "race 1");
        Experiment late = setUp("set-value");
        late.requestsEach = 2;
        late.firstTryDelayMs = 5000;
        row("late write", late, "overwritten 1");
        Experiment several = setUp("record-first", "before-insert-job");
        several.clients = 3;
        row("three requests", several, "crash-after-record 3");
    }
    void namesTheCause()
    {
        QFETCH(Experiment, experiment);
        QFETCH(QString, causes);
        LabTest lab;
        const Timeline run = lab.run(experiment);
        QCOMPARE(causesOf(run), causes);
        const Cause cause = run.latest().assessment().worst().causes.constFirst();
        QVERIFY(!cause.events().isEmpty());
        QVERIFY(cause.events().constLast() < run.events().size());
        QVERIFY(cause.check < 0 || run.events()[cause.check].kind == EventKind::StepDone);
    }

    /// A single kill is the only fault, so the same run without it must be correct.
    SAMPLED void aKillThatIsBlamedIsNecessary()
    {
        for (const Design &design : Sample::everyNth(9).filter(builtInDesigns())) {
            LabTest lab(design.recordKey);
            const Experiment undisturbed = setUp(design.id);
            QVERIFY2(tookEffectOnce(lab.run(undisturbed).latest().verdict()), qPrintable(design.id));
            for (const Case &point : killPointCases(undisturbed)) {
                const Timeline run = lab.run(point.experiment);
                const RequestAssessment request = run.latest().assessment().worst();
                const QByteArray where = (design.id + u' ' + point.id).toUtf8();
                QVERIFY2(request.causes.isEmpty() != isBad(request.verdict()), where);
                for (const Cause &cause : request.causes) {
                    const bool pointsToKill = cause.fault >= 0 && run.events()[cause.fault].kind == EventKind::Killed;
                    QVERIFY2(pointsToKill || cause.kind == CauseKind::NoDeduplication,
                             where + ' ' + causeId(cause.kind).toUtf8());
                }
            }
        }
    }

    void eachCauseGetsItsShare()
    {
        LabTest lab;
        Experiment experiment = setUp("effect-first");
        experiment.clients = 12;
        experiment.sharedRequest = true;
        const Timeline raceOnly = lab.run(experiment);
        QCOMPARE(causesOf(raceOnly), "race 1");

        const Timeline run = lab.run(*killedAt(experiment, u"before-insert-record"));
        const qint64 jobs = run.latest().counts().jobs;
        QVERIFY(jobs > experiment.clients);
        QCOMPARE(causesOf(run), QStringLiteral("crash-before-record %1, race 1").arg(jobs - 2));
        const Headline headline = lastHeadline(run);
        QCOMPARE(verdictSign(*headline.verdict), QStringLiteral("×%1").arg(jobs));
        QCOMPARE(headline.reason.causes.size(), 2);
        QCOMPARE(explain(run.latest()).verdict, headline.verdict);
    }

    void aRetryByHandLeavesTheOutcomesOfTheCut()
    {
        LabTest lab;
        Run run(withPowerCut(setUp("one-commit", "after-reply"), Journal::Wal, Synchronous::Normal), lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        const QList<CutOutcome> outcomes = cutOutcomesOf(run.timeline().latest());
        QCOMPARE(outcomes.constFirst().result.verdict, Verdict::Lost);
        const qsizetype endOfExperiment = run.timeline().events().size();
        retry(run);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
        for (qsizetype count = endOfExperiment; count <= run.timeline().events().size(); ++count)
            QCOMPARE(cutOutcomesOf(run.timeline().at(count)), outcomes);
        QCOMPARE(lastHeadline(run.timeline()).verdict, Judgement(Verdict::Once, Qualifier::Repaired));
        QCOMPARE(reasonOf(run.timeline().latest()).kind, RunReason::Kind::Restored);
    }

    void aLossThatIsResentByHandCountsAsRepaired()
    {
        LabTest lab;
        Experiment experiment = setUp("queue-done-first", "before-commit");
        const Judgement repaired(Verdict::OnceNoRecord, Qualifier::Repaired);
        {
            Run run(experiment, lab.file(), lab.pool());
            run.start();
            LabTest::settle(run);
            retry(run);
            QCOMPARE(explain(run.timeline().latest()).verdict, repaired);
            QVERIFY(lastHeadline(run.timeline()).detail.startsWith("An effect was missing"));
        }
        experiment.script.followUps = {FollowUp::Retry};
        QCOMPARE(lab.run(experiment).latest().assessment().judgement(), repaired);
    }

    void theOutcomeWithMostDuplicatesComesFirst()
    {
        LabTest lab;
        Experiment experiment = withPowerCut(setUp("effect-first", "before-insert-record"), Journal::Delete, Synchronous::Full);
        experiment.clients = 2;
        experiment.sharedRequest = true;
        const Timeline run = lab.run(experiment);
        QCOMPARE(run.latest().assessment().judgement().copies, 3);
        QCOMPARE(cutOutcomesOf(run.latest()).constLast().result.atEnd()->jobs, 2);
        QCOMPARE(causesOf(run), "race 1, crash-before-record 1");
    }

    void aClientThatWasRefusedBeforeACutStillRetries()
    {
        LabTest lab;
        Experiment experiment = withPowerCut(setUp("in-progress-key", "after-reply"), Journal::Delete, Synchronous::Full);
        experiment.clients = 2;
        experiment.sharedRequest = true;
        const Timeline run = lab.run(experiment);
        const auto seen = std::ranges::find(run.events(), EventKind::FilesSeen, &Event::kind);
        QVERIFY(seen != run.events().end());
        const Moment down = run.at(seen - run.events().begin() + 1);
        QCOMPARE(down.clients()[down.kill()->client].reply->kind, ReplyKind::InProgress);
        const auto question = questionNow(down, *seen);
        QVERIFY(question && !question->wasReplied);
    }

    void aCutThatKeepsTheRecordIsNotBlamedForANewId()
    {
        Experiment experiment = withPowerCut(setUp("one-commit", "before-reply"), Journal::Wal, Synchronous::Full);
        experiment.policy.retryAs = RetryAs::NewNumber;
        QCOMPARE(causesOf(LabTest().run(experiment)), "new-request-id 1");
    }

    void aDeletionAfterACutIsTheCause_data()
    {
        QTest::addColumn<bool>("isScripted");
        QTest::newRow("by hand") << false;
        QTest::newRow("scripted") << true;
    }
    void aDeletionAfterACutIsTheCause()
    {
        QFETCH(bool, isScripted);
        LabTest lab;
        Experiment experiment = withPowerCut(setUp("one-commit", "before-reply"), Journal::Delete, Synchronous::Full);
        if (isScripted)
            experiment.script.followUps = {FollowUp::DeleteRecords, FollowUp::Retry};
        Run run(experiment, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        if (!isScripted) {
            run.deleteRecords();
            QCOMPARE(run.timeline().latest().verdict(), Verdict::OnceNoRecord);
            retry(run);
        }
        QCOMPARE(causesOf(run.timeline()), "record-deleted 1");
        const Cause cause = run.timeline().latest().assessment().worst().causes.constFirst();
        QCOMPARE(run.timeline().events()[cause.fault].kind, EventKind::RecordsDeleted);
        QCOMPARE(lastHeadline(run.timeline()).detail,
                 "The record had been deleted, so the job was inserted again (simulated cut; DELETE, FULL).");
        const QList<CutOutcome> outcomes = cutOutcomesOf(run.timeline().latest());
        QCOMPARE(outcomes.size(), 2);
        for (const CutOutcome &outcome : outcomes)
            QCOMPARE(outcome.result.verdict, Verdict::Once);
    }

    void aChosenRequestIsExplainedAlone()
    {
        LabTest lab;
        Experiment experiment = withPowerCut(setUp("one-commit", "after-reply"), Journal::Wal, Synchronous::Normal);
        experiment.clients = 3;
        const Moment end = lab.run(experiment).latest();
        QCOMPARE(end.assessment().count(Verdict::Lost), 1);
        for (int client = 0; client < experiment.clients; ++client) {
            const Why why = explain(end, client);
            QCOMPARE(why.verdict, withLuckOfCut(end.assessment().of(experiment.requestOf(client)).judgement, end));
            QCOMPARE(why.request, client);
            const RunReason reason = reasonOf(end, client);
            QCOMPARE(reason.causes.value(0).kind, CauseKind::CommitLost);
            QCOMPARE(reason.request == client, why.verdict == Verdict::Lost);
        }
    }

    void aDesignWithoutRecordsIsCorrectAfterOneJob_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<int>("unsafe");
        QTest::newRow("memory-only") << "memory-only" << 2;
        QTest::newRow("queue-done-last") << "queue-done-last" << 1;
    }
    SLOW void aDesignWithoutRecordsIsCorrectAfterOneJob()
    {
        QFETCH(QString, design);
        QFETCH(int, unsafe);
        const QString table = retrylabRun({"check", design}).out;
        QCOMPARE(table.count("once, no record"), 5 - unsafe);
        QVERIFY(!table.contains("half"));
        const QStringList csv = retrylabRun({"check", design, "--format", "csv"}).out.split(u'\n', Qt::SkipEmptyParts);
        QVERIFY(csv.constFirst().trimmed().endsWith(",verdict,qualifier,fault,journal,synchronous,harms"));
        QCOMPARE(csv.filter(",half,no-record").size(), 5 - unsafe);
        const QString failures = retrylabRun({"attack", design}).out;
        QVERIFY2(failures.contains("duplicate") && !failures.contains("half"), qPrintable(failures));
    }

    void lessonsAndWebPagesReadOnceWithoutARecord()
    {
        LessonRun withoutRecords, withRecords;
        withoutRecords.experiment = setUp("memory-only");
        withRecords.experiment = setUp("effect-first");
        const FactName verdict{"run", "end", "verdict"};
        QCOMPARE(valueText(verdict, "half", &withoutRecords), "once, no record");
        QCOMPARE(valueText(verdict, "half", &withRecords), "half done");

        withoutRecords.experiment.fault.place = FaultPlace::beforeStep(0);
        const Timeline run = LabTest().run(withoutRecords.experiment);
        const QJsonObject page = pageData({SavedRun{Recording{run.experiment(), {}, run.events()}}});
        QCOMPARE(page["runs"][0]["end"]["id"].toString(), "half");
        QCOMPARE(page["runs"][0]["end"]["tone"].toString(), "once");
    }

    void aRefundDoesNotRepairARequestThatWasNeverDone()
    {
        LabTest lab;
        Experiment experiment = setUp("payment-no-key", "before-commit");
        experiment.policy.tries = 1;
        Run live(experiment, lab.file(), lab.pool());
        live.start();
        LabTest::settle(live);
        live.reconcile();
        LabTest::settle(live);
        const Timeline &run = live.timeline();
        QCOMPARE(run.latest().assessment().refunds(), 1);
        QCOMPARE(lastHeadline(run).verdict, Judgement(Verdict::Nothing));
        QCOMPARE(lastHeadline(run).detail, "Reconciliation had to correct the charges.");
    }

    void outcomesOfACutWithoutRecords()
    {
        LabTest lab;
        const Timeline run = lab.run(withPowerCut(setUp("effect-only", "after-reply"), Journal::Wal, Synchronous::Normal));
        QCOMPARE(run.latest().cut()->outcomes.constLast().result.verdict, Verdict::OnceNoRecord);
        QCOMPARE(cutOutcomesOf(run.latest()).constLast().result.verdict, Verdict::OnceNoRecord);
    }

    void anEventReassessesOnlyItsOwnRequests()
    {
        LabTest lab;
        Experiment experiment = setUp("in-progress-key", "before-commit");
        experiment.clients = 8;
        experiment.requestsEach = 3;
        const Timeline run = lab.run(experiment);
        Moment moment(experiment);
        for (const Event &event : run.events()) {
            moment.apply(event);
            const Assessment &now = moment.assessment();
            QVERIFY(now.changedRequests().size() <= 2);
            std::array<int, kVerdicts> recounted{};
            for (int index = 0; index < now.requestCount(); ++index)
                ++recounted[std::size_t(judge(now.at(index).evidence))];
            for (const Verdict verdict : kAllVerdicts)
                QCOMPARE(now.count(verdict), recounted[std::size_t(verdict)]);
        }
        QCOMPARE(moment.assessment().requestCount(), 24);
        QCOMPARE(causesOf(run), "key-stuck 8");
    }
};

RETRYLAB_TEST(TestAssessment)
#include "tst_assessment.moc"
