// The wording of results. RETRYLAB_SENTENCES=FILE writes every sentence of the generated runs, with examples, for a review.
#include "model/history/requeststate.h"
#include "model/history/safety.h"
#include "narration/headline.h"
#include "narration/killpointresults.h"
#include "narration/powercuttext.h"
#include "narration/storagelayers.h"
#include "narration/why.h"
#include "support/randomruns.h"
#include "support/terminal.h"
#include "trace/tracecaptions.h"

using namespace retrylab;

/// Collects each distinct sentence with up to three runs whose designs or verdicts differ.
class SentenceList
{
public:
    void add(int seed, const Timeline &run)
    {
        const Experiment &experiment = run.experiment();
        const QString kind = experiment.design.id + verdictId(run.latest().verdict());
        QStringList lines{QString("\n## Run %1: %2").arg(seed).arg(settingsSummary(experiment))};
        bool isExample = false;
        const auto note = [&](const QString &place, const QString &text) {
            static const QRegularExpression variable(R"(^(Client|Queue) \d+('s|:) |\d+|^Simulated power cut, .*?: )");
            QSet<QString> &kinds = m_examples[place + QString(text).remove(variable)];
            if (text.isEmpty() || kinds.size() == 3 || kinds.contains(kind))
                return;
            kinds << kind;
            isExample = true;
            lines << "  >> " + place + ": " + text;
        };
        lines << describedEvents(run);
        Moment now(experiment);
        for (qsizetype i = 0; i < run.events().size(); ++i) {
            const Event &event = run.events()[i];
            now.apply(event);
            if (event.kind == EventKind::RunEnded)
                lines << QString("(%1, emails %2, charges %3; %4)")
                             .arg(rowCountText(now.counts()))
                             .arg(now.mails().size())
                             .arg(now.chargeCount())
                             .arg(verdictLabel(judgementOf(now)));
            const Headline headline = headlineOf(now);
            note("headline", headline.text);
            note("detail", headline.detail);
            for (const QString &paragraph : explain(now).paragraphs)
                note("why", paragraph);
            for (const CutOutcome &outcome : cutOutcomesOf(now).mid(now.cut()->shown, 1))
                note("outcome", cutOutcomeLabel(outcome));
        }
        if (isExample)
            m_lines += lines;
    }
    QByteArray text() const
    {
        return QString("# " + QString::number(m_examples.size()) + " sentences\n" + m_lines.join(u'\n')).toUtf8();
    }

private:
    QMap<QString, QSet<QString>> m_examples;
    QStringList m_lines;
};

class TestSentences : public QObject
{
    Q_OBJECT

    static Headline finalHeadline(const Timeline &run) { return headlineOf(run.latest()); }
    static Experiment cutAt(QStringView design, const QString &killPoint, Synchronous level)
    {
        Experiment experiment = LabTest::experiment(design, killPoint);
        experiment.fault.setCutsPower(true);
        experiment.file.synchronous = level;
        return experiment;
    }

    static void checkEvidence(const Timeline &run)
    {
        const Moment &end = run.latest();
        const Why why = explain(end);
        if (run.events().constLast().kind == EventKind::RunEnded)
            QCOMPARE(finalHeadline(run).verdict, why.verdict);
        if (why.verdict && why.verdict->qualifier == Qualifier::Lucky)
            QVERIFY(end.cut() && verdictTone(judgementOf(end)) == VerdictTone::Good);
        else
            QCOMPARE(outcomeOf(end).judgement(), why.verdict);
        if (verdictTone(judgementOf(end)) != VerdictTone::Good)
            return;
        const Fault &fault = run.experiment().fault;
        QVERIFY(end.unsent().isEmpty());
        QVERIFY(!fault.place || std::ranges::any_of(run.events(), [&fault](const Event &event) {
            return event.kind == EventKind::Killed && fault.stepFor(event.relay) == event.step;
        }));
    }

private Q_SLOTS:
    SAMPLED void generatedResultsHaveTheirEvidence()
    {
        QList<std::pair<int, Timeline>> runs;
        Sample sample = Sample::everyNth(5);
        for (int seed = 0; seed < seedCount(100); ++seed) {
            if (!sample.selects())
                continue;
            runs.append({seed, playRandomRun(seed)});
            checkEvidence(runs.constLast().second);
            if (QTest::currentTestFailed())
                QFAIL(qPrintable(QString::number(seed) + u' ' + settingsSummary(runs.constLast().second.experiment())));
        }
        if (QFile file(qEnvironmentVariable("RETRYLAB_SENTENCES")); !file.fileName().isEmpty()) {
            SentenceList list;
            std::stable_partition(runs.begin(), runs.end(), [](const auto &one) { return one.second.events().size() < 100; });
            for (const auto &[seed, run] : std::as_const(runs))
                list.add(seed, run);
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(list.text()) > 0);
        }
    }

    void aLostUpdateLeavesItsRow()
    {
        const Timeline run = LabTest().run(cutAt(u"in-progress-key", "before-reply", Synchronous::Full));
        const QString text = storageLayersAt(run, run.events().size(), run.latest()).description();
        QVERIFY2(text.contains("record request-7, in progress, update of record request-7 (lost)"), qPrintable(text));
    }

    void anotherPayloadIsNotTheSameRequest()
    {
        Experiment experiment = LabTest::experiment();
        experiment.script.followUps = {FollowUp::DeleteRecords, FollowUp::RetryWithOtherPayload};
        const Timeline run = LabTest().run(experiment);
        QCOMPARE(finalHeadline(run).text, "1 of 2 requests: reused ID accepted.");
        QCOMPARE(finalHeadline(run).detail, "For request-7 with the payload “different”, the record had been deleted, "
                                            "so a different payload was processed under the same ID.");
    }

    void aLateLookupIsNotDenied()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", "before-reply");
        experiment.design.steps.move(1, 2);
        const Timeline run = LabTest().run(experiment);
        QCOMPARE(finalHeadline(run).detail, "Nothing checked the ID before the effect, so the job was inserted again.");
    }

    void aCheckThatCannotStopARetryIsNoRecord()
    {
        Experiment experiment = LabTest::experiment();
        experiment.design.steps = {Step::CheckVersion, Step::InsertJob, Step::Reply};
        QCOMPARE(LabTest().run(experiment).latest().verdict(), Verdict::OnceNoRecord);
        experiment.design.steps = {Step::InsertJob, Step::CheckAge, Step::InsertRecord, Step::Reply};
        experiment.fault.place = FaultPlace::beforeStep(0);
        experiment.retryAfterSeconds = experiment.design.maxAgeSeconds;
        QCOMPARE(LabTest().run(experiment).latest().verdict(), Verdict::Half);
    }

    void aCrashIsNotBlamedForASkippedJob()
    {
        Experiment experiment = LabTest::experiment();
        experiment.design.steps = {Step::InsertRecord, Step::LookUp, Step::InsertJob, Step::Reply};
        experiment.fault.place = FaultPlace::beforeStep(1);
        QCOMPARE(LabTest().run(experiment).latest().assessment().worst().causes.value(0).kind, CauseKind::SkippedByDesign);
    }

    void aReusedMessageIdIsNamed()
    {
        Experiment experiment = cutAt(u"outbox", "relay-before-mark-sent", Synchronous::Full);
        experiment.clients = 3;
        experiment.receiverRecognises = true;
        const Timeline run = LabTest().run(experiment);
        const qsizetype seen = std::ranges::find(run.events(), EventKind::FilesSeen, &Event::kind) - run.events().begin();
        QCOMPARE(questionNow(run.at(seen + 1), run.events().value(seen)).value_or(CrashQuestion()).topic,
                 CrashQuestion::Topic::Outcome);
        QVERIFY(run.latest().assessment().causeCounts(Verdict::Lost).contains(CauseCount{CauseKind::MessageIdReused, 1}));
    }

    void separateMemoryIsNotARace()
    {
        Experiment experiment = LabTest::experiment(u"memory-only");
        experiment.clients = 2;
        experiment.sharedRequest = true;
        QCOMPARE(LabTest().run(experiment).latest().assessment().worst().causes.value(0).kind, CauseKind::RecordInMemory);
    }

    void anIdempotentWriteRunsTwice()
    {
        const Timeline run = LabTest().run(LabTest::experiment(u"set-value", "before-reply"));
        QCOMPARE(std::ranges::count_if(run.events(), [](const Event &event) { return event.facts->job.has_value(); }), 2);
        QCOMPARE(finalHeadline(run).text, "1 request, 1 value: no duplicate.");
    }

    void aPowerCutDoesNotHideTheCause()
    {
        Experiment experiment = cutAt(u"outbox-mark-first", "before-insert-outbox", Synchronous::Normal);
        experiment.file.journal = Journal::Wal;
        experiment.clients = 2;
        experiment.policy.timeoutMs = 50;
        experiment.policy.jitter = 100;
        experiment.service = ServiceFate::Down;
        const QString detail = finalHeadline(LabTest().run(experiment)).detail;
        QVERIFY2(detail.contains(QRegularExpression("^For .*, the relay marked the email as sent before sending had")),
                 qPrintable(detail));
    }

    void racingClientsShareTheCauseOfTheirRequest()
    {
        Experiment experiment = cutAt(u"mail-before-commit", "before-commit", Synchronous::Full);
        experiment.file.journal = Journal::Wal;
        experiment.file.lockWaitMs = experiment.policy.backoffMs = 0;
        experiment.clients = 3;
        experiment.sharedRequest = true;
        const Headline headline = finalHeadline(LabTest().run(experiment));
        QVERIFY2(headline.whole().startsWith(
                     "1 request, 2 emails: sent twice. The worker crashed after sending the email but before committing"),
                 qPrintable(headline.whole()));
    }

    void aServiceThatWasNeverCalledDoesNotHideALostCommit()
    {
        Experiment experiment = cutAt(u"outbox-mark-first", "after-reply", Synchronous::Normal);
        experiment.file.journal = Journal::Wal;
        experiment.service = ServiceFate::Down;
        const Headline headline = finalHeadline(LabTest().run(experiment));
        QCOMPARE(headline.verdict, Judgement(Verdict::Lost));
        QCOMPARE(headline.reason.causes.value(0).kind, CauseKind::CommitLost);
    }

    void aMarkerDoesNotClaimALossThatNeedsNoKill()
    {
        const auto sweep = [](ServiceFate service) {
            Experiment experiment = LabTest::experiment(u"payment-after-commit");
            experiment.service = service;
            LabTest lab;
            KillPointResults results{killPointCases(experiment)};
            for (const int point : {3, 5})
                results.outcomes[point] = outcomeOf(lab.run(results.cases[point].experiment).latest());
            results.withoutKill = outcomeOf(lab.run(experiment).latest());
            return results;
        };
        const KillPointResults down = sweep(ServiceFate::Down), up = sweep(ServiceFate::Up);
        QVERIFY(down.harmsWithoutKill() && !up.harmsWithoutKill());
        QCOMPARE(headlineOf({down}).text, "Harm in 2 of 8 runs, but the kill may not be the cause.");
        QCOMPARE(up.ofSteps()[5], Judgement(Verdict::Lost));
        QCOMPARE(headlineOf({up}).text, "1 of 8 kill points is unsafe.");
    }

    void aFirstAttemptAfterAPowerCutIsNoRetry()
    {
        Experiment experiment = cutAt(u"set-value-version", "before-set-value", Synchronous::Full);
        experiment.clients = experiment.requestsEach = 2;
        const Timeline run = LabTest().run(experiment);
        Moment now(experiment);
        int firstAttempts = 0, retries = 0;
        for (const Event &event : run.events()) {
            now.apply(event);
            if (event.kind != EventKind::RequestSent || !now.cut())
                continue;
            ++(event.tryNo > 1 ? retries : firstAttempts);
            QCOMPARE(requestCells(now)[now.assessment().indexOf(*event.request)].state,
                     event.tryNo > 1 ? RequestState::AwaitingRetry : RequestState::InProgress);
        }
        QVERIFY(firstAttempts > 0 && retries > 0);
    }

    void aRetryDesignCountsOnlyOnceItWrites_data()
    {
        QTest::addColumn<QString>("killPoint");
        QTest::addColumn<QString>("headline");
        QTest::newRow("no retry") << QString() << "1 request, 1 job: done once.";
        QTest::newRow("the retry replays") << "before-reply"
                                           << "1 request, 1 job: done once.";
        QTest::newRow("the retry does the work") << "before-insert-record"
                                                 << "1 request, 1 email: delivered once.";
    }
    void aRetryDesignCountsOnlyOnceItWrites()
    {
        QFETCH(QString, killPoint);
        Experiment experiment = LabTest::experiment(u"record-first",
                                                    killPoint.isEmpty() ? std::nullopt : std::optional(killPoint));
        experiment.retryDesign = *findDesign(u"mail-before-commit");
        QTEST(finalHeadline(LabTest().run(experiment)).text, "headline");
    }

    void aCutBeforeTheFirstCommitTestsNoDurability()
    {
        for (const bool hasCommitted : {false, true}) {
            const Timeline run = LabTest().run(
                cutAt(u"one-commit", hasCommitted ? "before-reply" : "before-commit", Synchronous::Extra));
            const Moment &end = run.latest();
            QCOMPARE(reasonOf(end).kind, hasCommitted ? RunReason::Kind::Durable : RunReason::Kind::NothingAtStake);
            QCOMPARE(cutEffectSentence(end).startsWith("Nothing had been committed"), !hasCommitted);
        }
    }

    void theLevelTakesNoCreditForAReceiversDeduplication()
    {
        const Timeline run = LabTest().run(cutAt(u"payment-phases", "before-finish-record", Synchronous::Extra));
        QCOMPARE(reasonOf(run.latest()).kind, RunReason::Kind::Prevented);
        QCOMPARE(reasonOf(run.latest()).safeguard, Safeguard::Kind::Deduplicated);
    }

    void requestsThatTimeOutAreCounted()
    {
        for (const ClientWorkload workload : {ClientWorkload::Orders, ClientWorkload::Traffic}) {
            Experiment experiment = LabTest::experiment(u"one-commit", "before-insert-record");
            experiment.workload = workload;
            experiment.clients = experiment.trafficRequests = 4;
            experiment.fault.target = FaultTarget::onlyRequest(1);
            experiment.firstTryDelayMs = 1000;
            experiment.policy.tries = 1;
            const Timeline run = LabTest().run(experiment);
            QCOMPARE(countOf(run, EventKind::ClientGaveUp), 4);
            const QString detail = finalHeadline(run).detail;
            QVERIFY2(detail.contains("Clients gave up on 4 of 4 requests at the attempt limit (1)."), qPrintable(detail));
        }
    }

    void aCrashIsNotBlamedForAServiceThatIsDown()
    {
        Experiment experiment = LabTest::experiment(u"outbox-mark-first", "relay-before-send-message");
        experiment.service = ServiceFate::Down;
        QCOMPARE(LabTest().run(experiment).latest().assessment().worst().causes.value(0).kind, CauseKind::ServiceDown);
    }

    SLOW void attackStatesTheAttemptsThatItSearched()
    {
        const QString report = retrylabRun(words("attack set-value --tries 5")).out.simplified();
        QVERIFY2(report.contains("Attempt limit: 5. Attempt limit for message faults: 2."), qPrintable(report));
    }

    SLOW void attackLeadsWithTheServiceFailure()
    {
        const QString report = retrylabRun(words("attack outbox-mark-first --service down --tries 1")).out;
        QVERIFY2(report.contains("Counterexample: the service fails, with no other fault"), qPrintable(report));
    }
};

RETRYLAB_TEST(TestSentences)
#include "tst_sentences.moc"
