#include "model/experiment/clientmode.h"
#include "model/history/safety.h"
#include "narration/headline.h"
#include "narration/killpointresults.h"
#include "narration/scoretext.h"
#include "narration/why.h"
#include "support/labtest.h"

using namespace retrylab;

/// A sentence describes what happened in a run, and not what was set.
class TestIdleSettings : public QObject
{
    Q_OBJECT

    static Experiment killedBefore(QStringView design, int step)
    {
        Experiment experiment = LabTest::experiment(design);
        experiment.fault.place = FaultPlace::beforeStep(step);
        return experiment;
    }

    static QString wordsOf(const Moment &end) { return headlineOf(end).whole() + u' ' + explain(end).paragraphs.join(u' '); }

private Q_SLOTS:
    void aFaultThatNeverActedHidesNoCause()
    {
        const QList<void (*)(Experiment &)> idleFaults{
            [](Experiment &e) { e.keepSeconds = 3600; },
            [](Experiment &e) { e.policy.retryAs = RetryAs::NewNumber; },
            [](Experiment &e) { e.service = ServiceFate::Down; },
            [](Experiment &e) { e.file.lockWaitMs = 900; },
        };
        LabTest lab(false);
        for (const auto addFault : idleFaults) {
            Experiment race = LabTest::experiment(u"lookup-outside-no-key");
            setClients(race, 2, ClientMode::SameRequest);
            addFault(race);
            QCOMPARE(headlineOf(lab.run(race).latest()).reason.causes.value(0).kind, CauseKind::Race);
        }
    }

    void aHarmThatNeedsNoKillIsToldApart()
    {
        LabTest lab;
        for (const ServiceFate service : {ServiceFate::DiesBeforeAnswering, ServiceFate::Down}) {
            Experiment experiment = killedBefore(u"payment-after-commit", 5);
            experiment.service = service;
            const Case killed{{}, experiment};
            const Outcome outcome = outcomeOf(lab.run(experiment).latest());
            const KillPointResults results{
                {killed}, {{0, outcome}}, outcomeOf(lab.run(caseWithoutKill(killed).experiment).latest())};
            QCOMPARE(outcome.verdict, Verdict::Lost);
            QCOMPARE(results.harmsWithoutKill(), service == ServiceFate::Down);
        }
    }

    void everyRareOutcomeIsExplained()
    {
        using enum Qualifier;
        for (const Qualifier qualifier : {FaultMissed, Unanswered, Pending, Repaired, NoFault})
            QVERIFY(!outcomeExplanation({Verdict::Once, qualifier}).isEmpty());
        for (const Verdict verdict : {Verdict::Nothing, Verdict::Half, Verdict::ReusedId, Verdict::Corrupt})
            QVERIFY(!outcomeExplanation(verdict).isEmpty());
    }

    void theMissingRecordIsTheWorkers()
    {
        Experiment experiment = LabTest::experiment(u"payment-no-key");
        experiment.service = ServiceFate::DiesBeforeAnswering;
        const QString trace = describedEvents(LabTest().run(experiment));
        QVERIFY2(trace.contains("the service crashes, and the worker never records it → 1 charge"), qPrintable(trace));
    }

    void aPowerCutErasesMemory()
    {
        Experiment experiment = killedBefore(u"memory-only", 3);
        experiment.fault.setCutsPower(true);
        const QString words = wordsOf(LabTest().run(experiment).latest());
        QVERIFY2(words.contains("its memory was lost") && !words.contains("share"), qPrintable(words));
    }

    void aStuckKeyClaimsNoReplyAndNoMissingLease()
    {
        Experiment experiment = killedBefore(u"in-progress-lease", 5);
        experiment.fault.setCutsPower(true);
        experiment.file.synchronous = Synchronous::Extra;
        experiment.policy.retryAs = RetryAs::OtherOrder;
        setClients(experiment, 3, ClientMode::DifferentRequests);
        const QString words = wordsOf(LabTest().run(experiment).latest());
        QVERIFY2(words.contains("reserved the key") && !words.contains("IN_PROGRESS") && !words.contains("would let"),
                 qPrintable(words));
    }

    void anAttemptThatMadeTheChargeWasTested()
    {
        Experiment experiment = killedBefore(u"payment-phases", 7);
        setClients(experiment, 2, ClientMode::SameRequest);
        experiment.service = ServiceFate::DiesBeforeStoring;
        const Moment end = LabTest().run(experiment).latest();
        QCOMPARE(end.charges().size(), 1);
        QCOMPARE(end.charges().constFirst().origin.worker, end.kill()->worker);
        QCOMPARE(judgementOf(end).qualifier, Qualifier::None);
    }

    void theFaultThatDidNotActIsNamed()
    {
        Experiment experiment = LabTest::experiment(u"payment-with-key", "before-reply");
        experiment.service = ServiceFate::DiesBeforeAnswering;
        experiment.fatefulCall = 5;
        const Moment end = LabTest().run(experiment).latest();
        QCOMPARE(end.totals().kills, 1);
        QCOMPARE(headlineOf(end).whole(), "Not tested. No call to the service failed.");
    }

    void aHarmIsNotBlamedOnAKillThatDidNotHappen()
    {
        Experiment experiment = LabTest::experiment(u"payment-after-commit", "before-reply");
        experiment.service = ServiceFate::Down;
        const Moment end = LabTest().run(experiment).latest();
        QCOMPARE(end.totals().kills, 0);
        QCOMPARE(reasonOf(end).causes.value(0).kind, CauseKind::FailureAfterRecord);
    }

    void aRetryWithAnotherDesignIsNamed()
    {
        Experiment experiment = LabTest::experiment(u"outbox", "before-commit");
        experiment.retryDesign = *findDesign(u"one-commit");
        const QString words = wordsOf(LabTest().run(experiment).latest());
        QVERIFY2(words.contains("Attempt 2 used a design that sends no email. The email is missing."), qPrintable(words));
    }

    void aDesignWithoutARecordIsNotBlamedForMissingIt()
    {
        Experiment experiment = killedBefore(u"one-commit", 1);
        experiment.design.setSteps({Step::InsertJob, Step::InsertJob, Step::Reply});
        experiment.policy.tries = 1;
        const Moment end = LabTest().run(experiment).latest();
        QCOMPARE(end.verdict(), Verdict::Half);
        QVERIFY2(!wordsOf(end).contains("record"), qPrintable(wordsOf(end)));
    }

    void aLostOutboxRowIsNotBlamedOnTheCrash()
    {
        Experiment experiment = killedBefore(u"outbox", 6);
        experiment.fault.setCutsPower(true);
        experiment.policy.tries = 1;
        experiment.design.setSteps({Step::BeginImmediate, Step::InsertJob, Step::InsertRecord, Step::InsertOutbox, Step::Commit,
                                    Step::Reply, Step::Remember});
        const Moment end = LabTest().run(experiment).latest();
        QCOMPARE(end.verdict(), Verdict::Lost);
        QCOMPARE(end.assessment().at(0).causes.size(), 1);
        QCOMPARE(end.assessment().at(0).causes.constFirst().kind, CauseKind::CommitLost);
    }

    void theTargetSaysHowOftenItActs()
    {
        Experiment relay = LabTest::experiment(u"outbox-mark-first");
        relay.fault.place = FaultPlace::beforeRelayStep(2);
        Experiment cut = killedBefore(u"one-commit", 3), copies = cut, orders = cut;
        cut.fault.setCutsPower(true);
        copies.requestsEach = orders.requestsEach = 2;
        for (Experiment *experiment : {&relay, &cut, &orders})
            setClients(*experiment, 3, ClientMode::DifferentRequests);
        for (const auto &[experiment, text, crashes] :
             {std::tuple(relay, "the first relay pass", 1), std::tuple(cut, "one first attempt", 1),
              std::tuple(copies, "each client’s first attempt", 1), std::tuple(orders, "every first attempt", 6)}) {
            QCOMPARE(targetText(experiment), QString::fromUtf8(text));
            QCOMPARE(countOf(LabTest().run(experiment), EventKind::Killed), crashes);
        }
    }
};

RETRYLAB_TEST(TestIdleSettings)
#include "tst_idlesettings.moc"
