#include "simulation/search/faultrunner.h"
#include "support/labtest.h"

using namespace retrylab;

namespace {

struct PlanResult
{
    FaultCoverage coverage;
    QList<Verdict> verdicts;
};

PlanResult runPlan(const FaultPlan &plan)
{
    LabTest lab;
    FaultRunner runner(lab.folder(), lab.pool());
    PlanResult result;
    bool isDone = false;
    const auto take = [&result](const Case &, const RunResult &run) { result.verdicts << run.end.verdict(); };
    runner.start(plan, take, [&](const FaultCoverage &coverage) {
        result.coverage = coverage;
        isDone = true;
    });
    [&isDone] { QTRY_VERIFY(isDone); }();
    return result;
}

/// Its schedule names a worker that never exists, so the run reports an error and then continues by itself.
Case withWrongSchedule(Experiment experiment)
{
    experiment.schedule = {{Choice::Kind::Step, 7}};
    return {{}, experiment};
}

} // namespace

/// A search must not count a run that has not tested what was planned.
class TestFaultRunner : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aPlannedCutThatDoesNotHappenLeavesTheSearchIncomplete()
    {
        Experiment probe = LabTest::experiment();
        probe.requestsEach = 2; // A single request is always the target.
        probe.fault.kind = Fault::Kind::PowerCut;
        QVERIFY(runPlan(firstCommitsPlan(probe)).coverage.isComplete);

        probe.fault.target = FaultTarget::share(0);
        const FaultCoverage missed = runPlan(firstCommitsPlan(probe)).coverage;
        QVERIFY(missed.runs > 0 && !missed.error);
        QVERIFY(!missed.isComplete);
    }

    void aHarmlessRunWithAnErrorStopsTheSearch()
    {
        const Experiment safe = LabTest::experiment();
        const PlanResult result = runPlan({{withWrongSchedule(safe), {{}, safe}}});
        QCOMPARE(result.coverage.error.value_or(Error()).code, ErrorCode::ScheduleMismatch);
        QVERIFY(!result.coverage.isComplete);
        QCOMPARE(result.verdicts, QList<Verdict>());
    }

    void aHarmCountsDespiteAnError()
    {
        const PlanResult result = runPlan({{withWrongSchedule(LabTest::experiment(u"effect-first", "before-insert-record"))}});
        QVERIFY(!result.coverage.error);
        QCOMPARE(result.verdicts, QList{Verdict::Duplicate});
    }
};

RETRYLAB_TEST(TestFaultRunner)
#include "tst_faultrunner.moc"
