#include "model/history/testedcauses.h"
#include "narration/killpointresults.h"
#include "support/harm/causerepairs.h"
#include "support/labtest.h"
#include "support/randomruns.h"

using namespace retrylab;

/// Removing the causes that are stated for a harm removes that harm. With one fault in a built-in design, a cause is always
/// stated, and repairing the design removes the harm too. RETRYLAB_SEEDS=5000 tries more combinations of faults.
class TestCauses : public QObject
{
    Q_OBJECT

    std::unique_ptr<PlanPlayer> m_player;

    Timeline play(RunPlan &plan) { return m_player->play(plan); }

    Moment endOfRun(const Experiment &experiment)
    {
        RunPlan plan{experiment};
        return play(plan).latest();
    }

    /// The worst outcome of a power cut, but without a loss of rows if the original outcome had none.
    Moment endOfComparableRun(Experiment experiment, const Moment &original)
    {
        experiment.cutOutcome = 0;
        Moment worst = endOfRun(experiment);
        if (!worst.cut() || losesRows(original.cut()->effect()))
            return worst;
        const QList<CutOutcome> &outcomes = worst.cut()->outcomes;
        experiment.cutOutcome = int(std::ranges::find_if_not(outcomes, losesRows, &CutOutcome::effect) - outcomes.begin());
        return endOfRun(experiment);
    }

    /// A retry with a new ID needs a first attempt that failed, so it is tried at each kill point.
    static QList<Experiment> atEachKillPoint(const Experiment &base)
    {
        QList<Experiment> all;
        for (const Case &point : killPointCases(base)) {
            all << point.experiment << point.experiment;
            all.last().policy.retryAs = RetryAs::NewNumber;
            for (const FileSettings &file : {FileSettings(), FileSettings{Journal::Wal, Synchronous::Normal}}) {
                all << point.experiment;
                all.last().fault.kind = Fault::Kind::PowerCut;
                all.last().file = file;
            }
        }
        return all;
    }

    static QList<Experiment> withOneFault(const Design &design)
    {
        Experiment base;
        base.design = design;
        QList<Experiment> all = atEachKillPoint(base);
        const auto add = [&]() -> Experiment & { return all.emplaceBack(base); };
        add().fault.losesReply = true;
        add().script.followUps = {FollowUp::RetryWithOtherPayload};
        add().script.followUps = storesRecord(design) ? QList{FollowUp::DeleteRecords, FollowUp::Retry} : QList{FollowUp::Retry};
        add().firstTryDelayMs = 1000;
        all.last().requestsEach = 2;
        add().clients = 2;
        all.last().sharedRequest = true;
        add().relays = 2;
        for (const ServiceFate fate : {ServiceFate::Down, ServiceFate::DiesBeforeStoring, ServiceFate::DiesBeforeAnswering})
            add().service = fate;
        return all;
    }

    /// The first problem with the causes of a run; empty if there is none.
    QString problemWithCauses(const Moment &original, const RequestAssessment &request, Verdict harm)
    {
        const Experiment &experiment = original.experiment();
        const QList<Cause> causes = request.causesOf(harm);
        if (causes.isEmpty())
            return "no cause";
        Experiment repaired = experiment;
        QList<CauseKind> kinds;
        for (const Cause &cause : causes) {
            if (!kinds.contains(cause.kind) && !repairCause(repaired, cause))
                return "no repair for " + causeId(cause.kind);
            kinds << cause.kind;
        }
        const Moment end = endOfComparableRun(repaired, original);
        if (end.error() || end.assessment().harmCount(harm) > 0)
            return "the harm remains without " + causeId(kinds.constFirst()) + ": " + settingsSummary(repaired);
        // An alternative does the harm by itself. Only these repairs leave every other cause in place.
        const QList<CauseKind> settings{CauseKind::NewRequestId, CauseKind::CommitLost, CauseKind::RecordInMemory};
        for (const Cause &cause : std::ranges::any_of(causes, &Cause::isAlternative) ? causes : QList<Cause>()) {
            Experiment partly = experiment;
            if (settings.contains(cause.kind) && repairCause(partly, cause) &&
                endOfComparableRun(partly, original).assessment().harmCount(harm) == 0)
                return "removing " + causeId(cause.kind) + " was enough";
        }
        return {};
    }

    struct Results
    {
        int runs = 0, harmed = 0, explained = 0, removals = 0;
        QSet<CauseKind> kinds;
        QStringList problems;
    };

    void check(RunPlan plan, const QString &name, Results &results)
    {
        const Timeline run = play(plan);
        const Moment &end = run.latest();
        ++results.runs;
        if (!isBad(end.verdict()) || end.verdict() == Verdict::Corrupt || end.error())
            return;
        ++results.harmed;
        QMap<QString, Moment> endsWithout; // By the IDs of the removed causes.
        QSet<QString> reported;
        const auto verify = [&](const QList<Cause> &causes, Verdict harm, const Request *request) {
            const QString ids = idsOf(causes);
            if (!endsWithout.contains(ids))
                endsWithout.insert(ids, endWithout(plan, causes, run, *m_player));
            for (const Cause &cause : causes)
                results.kinds << cause.kind;
            if (const QString rest = remainingHarm(endsWithout[ids], harm, request); !rest.isEmpty() && !reported.contains(ids)) {
                reported << ids;
                results.problems
                    << QString("%1: %2 by %3; without it, %4. %5").arg(name, verdictId(harm), ids, rest, plan.description());
            }
        };
        QMap<Verdict, QList<Cause>> causesOfRun;
        for (int index = 0; index < end.assessment().requestCount(); ++index) {
            const RequestAssessment request = end.assessment().at(index);
            const bool isStated = !testedCauses(end, index).isEmpty();
            for (const Verdict harm : request.harms()) {
                causesOfRun[harm] += request.causesOf(harm);
                if (isStated)
                    verify(request.causes, harm, &request.request);
            }
        }
        results.explained += int(!endsWithout.isEmpty());
        QList<Cause> allCauses;
        for (const QList<Cause> &causes : std::as_const(causesOfRun))
            allCauses += causes;
        for (const Verdict harm : causesOfRun.keys()) {
            if (!testedCauseCounts(end).isEmpty())
                verify(allCauses, harm, nullptr);
            if (!testedCauseCounts(end, harm).isEmpty())
                verify(causesOfRun[harm], harm, nullptr);
        }
        results.removals += int(endsWithout.size());
        checkMarker(plan, run, name, results);
    }

    /// The kill points have their caption exactly if the same settings do that harm without the kill.
    void checkMarker(const RunPlan &plan, const Timeline &run, const QString &name, Results &results)
    {
        const Experiment &experiment = plan.experiment;
        if (!plan.actions.isEmpty() || !plan.turns.isEmpty() || experiment.isTraffic() || experiment.script != Script())
            return;
        RunPlan unkilled = plan;
        unkilled.experiment = caseWithoutKill({{}, experiment}).experiment;
        const Moment end = play(unkilled).latest();
        const KillPointResults markers{{Case{{}, experiment}}, {{0, outcomeOf(run.latest())}}, outcomeOf(end)};
        const bool needsKill = end.assessment().harmCount(run.latest().verdict()) == 0;
        if (markers.harmsWithoutKill() == needsKill)
            results.problems << QString("%1: the marker disagrees with a run without the kill. %2").arg(name, plan.description());
    }

    static QList<RunPlan> examplesOfEachKind()
    {
        using enum Step;
        using Action = RunPlan::Action;
        QList<RunPlan> plans;
        const auto add = [&plans](QStringView design, const char *killPoint = nullptr,
                                  const QList<Action> &actions = {}) -> Experiment & {
            Experiment experiment;
            experiment.design = *findDesign(design);
            plans << RunPlan{killPoint ? *killedAt(experiment, QString(killPoint)) : experiment, actions};
            return plans.last().experiment;
        };
        const auto cutPower = [](Experiment &experiment, const FileSettings &file) {
            experiment.fault.setCutsPower(true);
            experiment.file = file;
        };
        add(u"effect-only", "before-reply");
        add(u"effect-only", "before-reply").retryDesign = *findDesign(u"one-commit");
        add(u"memory-only", "before-reply").retryDesign = *findDesign(u"one-commit");
        add(u"memory-only", "before-reply");
        add(u"one-commit", nullptr, {Action::RetryWithNewId});
        add(u"one-commit", nullptr, {Action::DeleteRecords, Action::Retry});
        add(u"effect-first", "before-insert-record");
        add(u"record-first", "before-insert-job");
        add(u"queue-done-first", "before-commit");
        add(u"in-progress-key", "before-commit");
        add(u"outbox").relays = 2;
        add(u"payment-no-key").service = ServiceFate::DiesBeforeAnswering;
        add(u"payment-after-commit").service = ServiceFate::Down;
        add(u"payment-after-commit", "after-commit").service = ServiceFate::Down;
        add(u"payment-with-key", nullptr, {Action::DeleteRecords, Action::Reconcile});
        add(u"cache-before-commit", nullptr, {Action::RetryWithOtherPayload});
        add(u"one-commit").design.steps = {InsertRecord, LookUp, InsertJob, Reply};
        cutPower(add(u"one-commit", "after-reply"), {Journal::Wal, Synchronous::Normal});
        cutPower(add(u"mail-after-commit", "before-reply"), {Journal::Wal, Synchronous::Normal});

        Experiment *last = &add(u"outbox", "relay-before-mark-sent");
        cutPower(*last, {Journal::Delete, Synchronous::Full});
        last->clients = 3;
        last->receiverRecognises = true;
        last = &add(u"set-value");
        last->requestsEach = 2;
        last->firstTryDelayMs = 5000;
        last = &add(u"cache-before-commit", nullptr, {Action::Retry});
        last->requestsEach = 2;
        last->service = ServiceFate::DiesBeforeStoring;
        last->fatefulCall = 1;
        last = &add(u"in-progress-lease");
        last->design.steps.insert(2, Charge);
        last->policy.timeoutMs = 20'000;
        plans.last().turns = QList<RunPlan::Turn>(2, {3, {Choice::Kind::Client, 0}});
        plans.last().turns += QList<RunPlan::Turn>(3, {3, {Choice::Kind::Step, 1}});
        return plans;
    }

private Q_SLOTS:
    void initTestCase() { m_player = std::make_unique<PlanPlayer>(); }
    void cleanupTestCase() { m_player.reset(); }

    void removingTheCauseRemovesTheHarm_data()
    {
        QTest::addColumn<Design>("design");
        Sample sample = Sample::of({"effect-first", "outbox"});
        for (const Design &design : builtInDesigns())
            sample.newRow(design.id) << design;
    }
    SAMPLED void removingTheCauseRemovesTheHarm()
    {
        QFETCH(Design, design);
        QStringList problems;
        int harms = 0;
        QList<Experiment> experiments = withOneFault(design);
        while (!experiments.isEmpty()) {
            const Experiment experiment = experiments.takeFirst();
            const Moment end = endOfRun(experiment);
            for (int outcome = 1; experiment.cutOutcome == 0 && outcome < end.cut()->outcomes.size(); ++outcome)
                experiments.emplaceBack(experiment).cutOutcome = outcome;
            for (const RequestAssessment &request : end.assessment().requests()) {
                for (const Verdict harm : end.verdict() == Verdict::Corrupt ? QList<Verdict>() : request.harms()) {
                    ++harms;
                    if (testedCauses(end, end.assessment().indexOf(request.request)).isEmpty())
                        problems << verdictId(harm) + " with " + settingsSummary(end.experiment()) +
                                        ": not stated: " + idsOf(request.causes);
                    if (const QString problem = problemWithCauses(end, request, harm); !problem.isEmpty())
                        problems << verdictId(harm) + " with " + settingsSummary(end.experiment()) + ": " + problem;
                }
            }
        }
        QVERIFY(harms > 0);
        for (const QString &problem : std::as_const(problems))
            qInfo("%s", qUtf8Printable(problem));
        QCOMPARE(problems.size(), 0);
    }

    SLOW EXHAUSTIVE void statedCausesAreNecessaryAmongSeveralFaults()
    {
        Results results;
        Sample sample = Sample::everyNth(3);
        for (int seed = 1; seed <= seedCount(1000); ++seed) {
            if (sample.selects())
                check(drawRunPlan(seed), QString("Seed %1").arg(seed), results);
        }
        for (const int seed : {1383, 1857, 2889}) // These have found mistakes.
            check(drawRunPlan(seed), QString("Seed %1").arg(seed), results);
        qInfo("%d runs, %d with harm, %d of them with a stated cause; %d removals", results.runs, results.harmed,
              results.explained, results.removals);
        for (const QString &problem : std::as_const(results.problems))
            qInfo("%s", qUtf8Printable(problem));
        QCOMPARE(results.problems.size(), 0);
        QVERIFY(2 * results.explained > results.harmed); // Stating nothing would pass otherwise.
    }

    void everyKindThatIsStatedIsRemovedByATest()
    {
        Results results;
        for (const RunPlan &plan : examplesOfEachKind())
            check(plan, "Example", results);
        QVERIFY2(results.problems.isEmpty(), qPrintable(results.problems.join(u'\n')));
        QStringList wrong;
        for (int kind = 0; kind < kCauseKinds; ++kind) {
            if (results.kinds.contains(CauseKind(kind)) != isTestable(CauseKind(kind)))
                wrong << causeId(CauseKind(kind));
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u' ')));
    }
};

RETRYLAB_TEST(TestCauses)
#include "tst_causes.moc"
