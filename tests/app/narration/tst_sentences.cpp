// The wording of results. RETRYLAB_SENTENCES=FILE writes every sentence of the generated runs, with examples, for a review.
#include "model/history/safety.h"
#include "narration/commitphases.h"
#include "narration/eventtext.h"
#include "narration/headline.h"
#include "narration/powercuttext.h"
#include "narration/storagelayers.h"
#include "narration/why.h"
#include "support/randomruns.h"
#include "support/terminal.h"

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
        Moment now(experiment);
        for (qsizetype i = 0; i < run.events().size(); ++i) {
            const Event &event = run.events()[i];
            now.apply(event);
            const QList quiet{EventKind::StepReached, EventKind::WorkerStarted, EventKind::FilesSeen, EventKind::CallSent,
                              EventKind::ServiceStarted};
            if (!quiet.contains(event.kind))
                lines << (event.kind == EventKind::StepDone ? QString("w%1 ").arg(event.worker + 1) : QString()) +
                             describe(event, experiment);
            if (event.kind == EventKind::RunEnded)
                lines << QString("(%1, emails %2, charges %3; %4)")
                             .arg(rowsLeftText(now.counts()))
                             .arg(now.mails().size())
                             .arg(now.chargeCount())
                             .arg(verdictLabel(judgementOf(now)));
            const Headline headline = headlineAt(run, i + 1, now);
            note("headline", headline.said());
            note("detail", headline.detail);
            for (const Claim &claim : explain(now).claims)
                note("why", claim.text());
            for (const CutOutcome &outcome : cutOutcomesOf(now).mid(now.cut()->shown, 1))
                note("outcome", cutOutcomeLabel(outcome, experiment.design.isQueue()));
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

    static Headline finalHeadline(const Timeline &run) { return headlineAt(run, run.events().size(), run.latest()); }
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
        const Why why = explain(end, run.events());
        if (run.events().constLast().kind == EventKind::RunEnded)
            QCOMPARE(finalHeadline(run).verdict, why.verdict);
        QCOMPARE(outcomeOf(end).judgement(), why.verdict);
        QVERIFY(!why.events.isEmpty() && why.events.size() <= maxCitedEvents);
        QVERIFY(std::ranges::is_sorted(why.events, {}, &CitedEvent::index));
        if (const int fault = end.assessment().at(why.request).causes.value(0).fault; fault >= 0)
            QCOMPARE(std::ranges::count(why.events, fault, &CitedEvent::index), 1);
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
        QVERIFY(explanationOf(run).contains("carried out instead of rejected. Cause: a deleted record."));
    }

    void aLateLookupIsNotDenied()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", "before-reply");
        experiment.design.steps.move(1, 2);
        const Timeline run = LabTest().run(experiment);
        QCOMPARE(finalHeadline(run).detail, "The server did not check for a record before inserting the job.");
        QVERIFY2(explanationOf(run).contains(QRegularExpression("job 2, not committed yet\n.*found")),
                 qPrintable(explanationOf(run)));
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

    void anOutcomeNamesTheEarlyAck()
    {
        const Moment end = LabTest().run(cutAt(u"queue-done-first", "before-commit", Synchronous::Extra)).latest();
        QCOMPARE(cutOutcomeLabel(cutOutcomesOf(end).value(0), true), "lost: an ack sent before the work was finished");
    }

    void aReusedMessageIdIsNamed()
    {
        Experiment experiment = cutAt(u"outbox", "relay-before-mark-sent", Synchronous::Full);
        experiment.clients = 3;
        experiment.receiverRecognises = true;
        const Timeline run = LabTest().run(experiment);
        const qsizetype seen = std::ranges::find(run.events(), EventKind::FilesSeen, &Event::kind) - run.events().begin();
        QCOMPARE(questionNow(run.at(seen + 1), run.events().value(seen)).value_or(CrashQuestion()).client, 0);
        QVERIFY(run.latest().assessment().causeCounts(Verdict::Lost).contains(CauseCount{CauseKind::MessageIdReused, 1}));
    }

    void separateMemoryIsNotARace()
    {
        Experiment experiment = LabTest::experiment(u"memory-only");
        experiment.clients = 2;
        experiment.sharedRequest = true;
        QCOMPARE(LabTest().run(experiment).latest().assessment().worst().causes.value(0).kind, CauseKind::RecordInMemory);
    }

    void aLostReplyIsNoLongerInFlight()
    {
        const Timeline run = LabTest().run(LabTest::experiment(u"one-commit", "after-reply"));
        const qsizetype count = std::ranges::find_if(run.events(), &Event::lost) - run.events().begin() + 1;
        QCOMPARE(headlineAt(run, count, run.at(count)).kind, Headline::Kind::MessageLost);
    }

    void anIdempotentWriteRunsTwice()
    {
        const QString text = explanationOf(LabTest().run(LabTest::experiment(u"set-value", "before-reply")));
        QVERIFY2(text.count("REPLACE") == 2 && !text.contains("exactly once"), qPrintable(text));
    }

    void normalSyncsOnlyTheWalHeader()
    {
        Experiment experiment = cutAt(u"one-commit", "after-reply", Synchronous::Normal);
        experiment.file.journal = Journal::Wal;
        QList<CommitPhase> syncs = commitPhasesOf(LabTest().run(experiment).latest().stepOps());
        syncs.removeIf(std::not_fn(&CommitPhase::isSync));
        QCOMPARE(syncs.size(), 1);
        QVERIFY(syncs[0].text().startsWith("fsync the WAL header"));
    }

    void aCrashIsNotBlamedForAServiceThatIsDown()
    {
        Experiment experiment = LabTest::experiment(u"outbox-mark-first", "relay-before-send-message");
        experiment.service = ServiceFate::Down;
        QCOMPARE(LabTest().run(experiment).latest().assessment().worst().causes.value(0).kind, CauseKind::ServiceDown);
    }

    SLOW void attackLeadsWithTheServiceFailure()
    {
        const QString report = retrylabRun(words("attack outbox-mark-first --service down --tries 1")).out;
        QVERIFY2(report.contains("Counterexample: the service fails, with no other fault"), qPrintable(report));
    }
};

RETRYLAB_TEST(TestSentences)
#include "tst_sentences.moc"
