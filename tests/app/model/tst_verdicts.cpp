#include "model/experiment/tellinggap.h"
#include "model/history/runfacts.h"
#include "narration/killpointresults.h"
#include "narration/why.h"
#include "simulation/search/attack.h"
#include "support/labtest.h"
#include "support/terminal.h"

using namespace retrylab;

/// A verdict claims only what was tested: one example per rule. See tst_verdictproperty for generated runs.
class TestVerdicts : public QObject
{
    Q_OBJECT

    static Experiment setUp(QStringView design, const std::optional<QString> &killPoint = {})
    {
        Experiment experiment = LabTest::experiment(design, killPoint);
        experiment.file.synchronous = Synchronous::Off;
        return experiment;
    }
    static Headline lastHeadline(const Timeline &run) { return headlineOf(run.latest()); }
    static RunReason::Kind reason(const Timeline &run) { return reasonOf(run.latest()).kind; }
    static KillPointResults killEverywhere(const Experiment &base)
    {
        LabTest lab;
        KillPointResults fates{killPointCases(base)};
        for (int i = 0; i < fates.cases.size(); ++i)
            fates.outcomes[i] = outcomeOf(lab.run(fates.cases[i].experiment).latest());
        return fates;
    }

private Q_SLOTS:
    void safeNeedsAFaultAndARetry()
    {
        LabTest lab;
        const Timeline undisturbed = lab.run(setUp(u"payment-no-key"));
        QCOMPARE(reason(undisturbed), RunReason::Kind::NoFault);
        Experiment killed = setUp(u"one-commit", QStringLiteral("after-commit"));
        QCOMPARE(reason(lab.run(killed)), RunReason::Kind::Prevented);
        killed.policy.tries = 1;
        QCOMPARE(reason(lab.run(killed)), RunReason::Kind::GaveUp);
    }

    /// The second run knows nothing of the first but its rows, as after a restart.
    void aSecondRunCountsTheRowsOfTheFirst_data()
    {
        QTest::addColumn<QString>("design");
        Sample sample = Sample::everyNth(7, 5);
        for (const Design &design : builtInDesigns())
            sample.newRow(design.id) << design.id;
    }
    SAMPLED void aSecondRunCountsTheRowsOfTheFirst()
    {
        QFETCH(QString, design);
        LabTest lab;
        QList<Case> firstRuns = killPointCases(setUp(design));
        firstRuns.append({"no fault", setUp(design)});
        for (const Case &first : std::as_const(firstRuns)) {
            const Verdict before = lab.run(first.experiment).latest().verdict();
            Experiment again = setUp(design);
            again.emptyFirst = false;
            again.labSeconds = 3600;
            const Timeline second = lab.run(again);
            const Moment &end = second.latest();
            const Evidence evidence = end.assessment().of(again.request).evidence;
            const QByteArray where = first.id.toUtf8();
            QVERIFY2(end.verdict() != Verdict::Lost || before == Verdict::Lost, where);
            QCOMPARE(evidence.charges, end.chargeCount());
            // Extra rows are either counted or prevent a verdict.
            if ((end.counts().jobs > evidence.items || end.mails().size() > 1) && end.verdict() != Verdict::Duplicate) {
                QVERIFY2(reason(second) == RunReason::Kind::EarlierRows, where);
                QVERIFY2(lastHeadline(second).verdict->qualifier == Qualifier::Uncertain, where);
            }
        }
    }

    void theRelayDeliversAMessageOfAnEarlierRun()
    {
        LabTest lab;
        Experiment experiment = setUp(u"outbox");
        experiment.service = ServiceFate::Down;
        lab.run(experiment);
        experiment.service = ServiceFate::Up;
        experiment.emptyFirst = false;
        const Moment end = lab.run(experiment).latest();
        QCOMPARE(end.assessment().of(experiment.request).evidence.mails, 1);
        QCOMPARE(end.verdict(), Verdict::Once);
    }

    void aFailedSendIsNotReportedAsSent()
    {
        LabTest lab;
        Experiment experiment = setUp(u"outbox");
        experiment.service = ServiceFate::Down;
        experiment.fault.place = FaultPlace::beforeRelayStep(int(experiment.design.relay.size()));
        QVERIFY(lastHeadline(lab.run(experiment)).text.contains(u"still in the outbox"));
    }

    void earlierChargesAreNotBlamedOnThisKill()
    {
        LabTest lab;
        Experiment experiment = setUp(u"payment-no-key", QStringLiteral("before-commit"));
        QCOMPARE(reasonOf(lab.run(experiment).latest()).causes.value(0).kind, CauseKind::CrashBeforeRecord);
        experiment.emptyFirst = false;
        const Timeline second = lab.run(experiment);
        QCOMPARE(second.latest().verdict(), Verdict::Duplicate);
        QCOMPARE(reason(second), RunReason::Kind::None);
    }

    void aReferenceNamesItsRequest()
    {
        for (const Request &request : {Request{"a", "b", {}}, Request{"a:b\\", ":c\\:", {}}, Request{"\\:", "", {}}})
            QVERIFY(Request::fromReference(request.reference()).value_or(Request()).hasSameKey(request));
        QVERIFY(!Request::fromReference(u"no separator\\"));
    }

    void aRunOnEmptyTablesIsRepeatedOnEmptyTables()
    {
        LabTest lab;
        Experiment experiment = setUp(u"payment-no-key");
        experiment.emptyFirst = false;
        QVERIFY(experimentToRepeat({experiment, {}, lab.run(experiment).events()}).emptyFirst);
        QVERIFY(!experimentToRepeat({experiment, {}, lab.run(experiment).events()}).emptyFirst);
    }

    void anUnavailableServiceIsReported()
    {
        const Ended check = retrylabRun({"check", "outbox", "--service", "down", "--synchronous", "OFF"});
        QVERIFY2(check.out.simplified().contains("service was down"), qPrintable(check.out));
        QVERIFY2(check.out.simplified().contains("not reached"), qPrintable(check.out));
        AttackReport report;
        report.isServiceDown = true;
        QVERIFY(attackSummary(report).contains("service was down"));
    }

    void aRefundIsNotSafe()
    {
        LabTest lab;
        Run run(setUp(u"payment-no-key", QStringLiteral("before-commit")), lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        run.reconcile();
        LabTest::settle(run);
        QCOMPARE(reason(run.timeline()), RunReason::Kind::Reconciled);
        QCOMPARE(lastHeadline(run.timeline()).verdict->qualifier, Qualifier::Repaired);
        QVERIFY(lastHeadline(run.timeline()).text.contains(QStringLiteral("2 charges")));
    }

    void changingTheDesignKeepsAKill()
    {
        for (const Case &before : killPointCases(setUp(u"outbox"))) {
            for (const Design &design : builtInDesigns()) {
                Experiment after = before.experiment;
                changeDesign(after, design);
                QVERIFY(after.fault.place.step().has_value() != after.fault.place.relayStep().has_value());
                QVERIFY(after.fault.place.step() < design.killPointCount() &&
                        after.fault.place.relayStep() < design.relayKillPointCount());
            }
        }
    }

    void aCacheEntryIsNotASecondRecord()
    {
        Experiment cached = setUp(u"one-commit");
        cached.design.steps.insert(cached.design.steps.indexOf(Step::Reply), Step::KeepInCache);
        cached.design.steps.prepend(Step::LookUpCache);
        KillPointResults fates = killEverywhere(cached);
        QCOMPARE(fates.ofSteps().values(), QList<Judgement>(9, Verdict::Once));
        QCOMPARE(headlineOf({fates}).verdict, Verdict::Once);
        fates.outcomes[0].verdict.reset(); // A run that failed to start is not a pass.
        QVERIFY(!headlineOf({fates}).verdict);
    }

    void noTickWhenTheClientGetsNoResult()
    {
        Experiment noLookup = setUp(u"one-commit");
        noLookup.design.steps.removeOne(Step::LookUp);
        QVERIFY(!headlineOf({killEverywhere(noLookup)}).verdict);
    }

    void onlyARaceIsCalledARace()
    {
        LabTest lab;
        const auto blamesRace = [&lab](const Experiment &experiment) {
            return lastHeadline(lab.run(experiment)).reason.causes.value(0).kind == CauseKind::Race;
        };
        QVERIFY(blamesRace(raceOf(setUp(u"lookup-outside-no-key"), 2)));
        QVERIFY(blamesRace(raceOf(setUp(u"effect-first"), 2)));
        QVERIFY(!blamesRace(raceOf(setUp(u"effect-only"), 2)));
        QVERIFY(!blamesRace(setUp(u"effect-first", QStringLiteral("before-insert-record"))));
    }

    /// Worker 1 still reads when worker 2 dies and leaves a hot journal.
    void ourOwnReaderIsNotAnotherProgram()
    {
        LabTest lab;
        Experiment race = raceOf(setUp(u"deferred-begin"), 2);
        race.schedule = scheduleFromText(u"1 2 1 2 2 k2").value_or(Schedule());
        const Moment end = lab.run(race).latest();
        QVERIFY(end.kill() && !end.error());
        QCOMPARE(end.verdict(), Verdict::Once);
    }

    void anIncompleteSearchSaysSoFirst()
    {
        const Ended stopped = retrylabRun(words("schedules one-commit --max-runs 2 --lang en"));
        QVERIFY2(stopped.out.startsWith(incompleteSearchText()), qPrintable(stopped.out));
    }
};

RETRYLAB_TEST(TestVerdicts)
#include "tst_verdicts.moc"
