#include "support/harm/runplan.h"

#include "support/randomruns.h"

namespace retrylab {

namespace {

class PlanDrawer
{
public:
    explicit PlanDrawer(int seed) : m_random(quint32(seed)) {}

    RunPlan draw()
    {
        Experiment &experiment = m_plan.experiment;
        experiment.design = oneIn(4) ? generateDesign(m_random) : pickOne(m_random, builtInDesigns());
        experiment.design.anyPayload = oneIn(12);
        experiment.design.maxAgeSeconds = oneIn(2) ? 30 : 86'400;
        if (oneIn(10))
            experiment.retryDesign = pickOne(m_random, builtInDesigns());
        drawClients(experiment);
        drawCrash(experiment);
        if (oneIn(3))
            experiment.service = pickOne<ServiceFate>(
                m_random, {ServiceFate::Down, ServiceFate::DiesBeforeStoring, ServiceFate::DiesBeforeAnswering});
        experiment.fatefulCall = m_random.bounded(2);
        experiment.relays = oneIn(4) ? 2 : 1;
        experiment.receiverRecognises = oneIn(3);
        if (oneIn(6))
            experiment.keepSeconds = 10;
        if (oneIn(8))
            experiment.file.lockWaitMs = 0;
        if (oneIn(12))
            drawTraffic(experiment);
        else
            drawInterventions(experiment);
        if (oneIn(8)) {
            experiment.fault = generateLostReply(m_random);
            experiment.cutOutcome = 0;
        }
        return m_plan;
    }

private:
    bool oneIn(int n) { return m_random.bounded(n) == 0; }

    void drawClients(Experiment &experiment)
    {
        experiment.clients = oneIn(2) ? 1 : oneIn(3) ? m_random.bounded(4, 11) : m_random.bounded(2, 4);
        experiment.sharedRequest = oneIn(2);
        experiment.workers = m_random.bounded(1, 5);
        experiment.requestsEach = experiment.clients < 4 && oneIn(4) ? 2 : 1;
        experiment.policy.tries = oneIn(4) ? m_random.bounded(1, 3) : 3;
        experiment.policy.timeoutMs = oneIn(6) ? 50 : 300;
        experiment.policy.jitter = oneIn(4) ? 100 : 0;
        experiment.policy.seed = m_random.bounded(1000);
        if (oneIn(7))
            experiment.policy.retryAs = oneIn(2) ? RetryAs::NewNumber : RetryAs::UpperCase;
        if (oneIn(4))
            experiment.retryAfterSeconds = 60;
        if (oneIn(6))
            experiment.firstTryDelayMs = pickOne<int>(m_random, {200, 400, 1000});
    }

    void drawCrash(Experiment &experiment)
    {
        const Design &design = experiment.design;
        FaultPlace &place = experiment.fault.place;
        if (!oneIn(6))
            place = FaultPlace::beforeStep(m_random.bounded(design.killPointCount()));
        if (const QList<CommitGroup> commits = design.commitGroups(); !commits.isEmpty() && oneIn(10))
            place = FaultPlace::insideStep(pickOne(m_random, commits).last, m_random.bounded(12));
        if (design.hasOutbox() && oneIn(2))
            place = (oneIn(2) ? place : FaultPlace()).withRelayStep(m_random.bounded(design.relayKillPointCount()));
        experiment.fault.setCutsPower(oneIn(3));
        experiment.cutOutcome = experiment.fault.cutsPower() && oneIn(3) ? 1 : 0;
        experiment.file.journal = oneIn(2) ? Journal::Wal : Journal::Delete;
        experiment.file.synchronous = pickOne<Synchronous>(m_random,
                                                           {Synchronous::Normal, Synchronous::Full, Synchronous::Extra});
    }

    void drawTraffic(Experiment &experiment)
    {
        experiment.workload = ClientWorkload::Traffic;
        experiment.sharedRequest = false;
        experiment.trafficRequests = m_random.bounded(4, 16);
        experiment.cutAfterRequests = oneIn(4) ? m_random.bounded(1, experiment.trafficRequests) : 0;
        if (!oneIn(3)) {
            experiment.fault.place = FaultPlace::anywhere();
            experiment.fault.target = FaultTarget::share(FaultTarget::million / 3);
        }
    }

    void drawInterventions(Experiment &experiment)
    {
        using enum Choice::Kind;
        experiment.fault.losesReply = oneIn(8);
        for (int count = oneIn(8) ? m_random.bounded(1, 3) : 0; count > 0; --count)
            experiment.script.followUps << pickOne<FollowUp>(
                m_random, {FollowUp::Retry, FollowUp::RetryWithOtherPayload, FollowUp::DeleteRecords});
        for (int count = oneIn(3) ? m_random.bounded(1, 4) : 0; count > 0; --count)
            m_plan.actions << RunPlan::Action(m_random.bounded(int(RunPlan::Action::Reconcile) + 1));
        experiment.messages = oneIn(6);
        for (int count = experiment.messages ? m_random.bounded(1, 3) : 0; count > 0; --count)
            m_plan.turns.append({0, {oneIn(2) ? Loss : Copy, m_random.bounded(experiment.clients), -1, oneIn(2)}});
        if (oneIn(10))
            m_plan.turns.append({m_random.bounded(10), {Kill, m_random.bounded(2)}});
        if (oneIn(10)) // A timeout, and then the retry.
            m_plan.turns += QList<RunPlan::Turn>(2, {m_random.bounded(6), {Client, 0}});
        if (oneIn(4))
            m_plan.interleaving = m_random.generate();
    }

    QRandomGenerator m_random;
    RunPlan m_plan;
};

void performAction(RunPlan::Action action, Run &run)
{
    Request request = run.timeline().experiment().request;
    switch (action) {
    case RunPlan::Action::Retry: break;
    case RunPlan::Action::RetryWithNewId: request.rid = "new-id"; break;
    case RunPlan::Action::RetryWithOtherPayload: request.payload = "invoice"; break;
    case RunPlan::Action::DeleteRecords: return run.deleteRecords();
    case RunPlan::Action::MoveClock: return run.moveClock(3600);
    case RunPlan::Action::Reconcile: return run.reconcile();
    }
    run.askAgain(request);
}

} // namespace

QString RunPlan::description() const
{
    const QStringList followUpNames{"retry", "other payload", "delete"};
    const QStringList actionNames{"retry", "new ID", "other payload", "delete", "move clock", "reconcile"};
    QStringList parts{settingsSummary(experiment)};
    if (const auto step = experiment.fault.place.step(); step && experiment.fault.place.relayStep())
        parts << QString("killed before step %1 and relay step %2").arg(*step).arg(*experiment.fault.place.relayStep());
    if (experiment.retryDesign)
        parts << "retryDesign=" + experiment.retryDesign->id;
    if (experiment.cutOutcome > 0)
        parts << QString("cutOutcome=%1").arg(experiment.cutOutcome);
    if (experiment.service != ServiceFate::Up)
        parts << QString("fatefulCall=%1").arg(experiment.fatefulCall);
    if (experiment.messages)
        parts << "messages";
    if (interleaving)
        parts << "interleaved";
    for (const Turn &turn : turns)
        parts << QString("%1 after %2").arg(scheduleText({turn.choice})).arg(turn.after);
    for (const FollowUp followUp : experiment.script.followUps)
        parts << "then " + followUpNames.value(int(followUp));
    for (const Action action : actions)
        parts << "by hand: " + actionNames[int(action)];
    return parts.join(", ");
}

RunPlan drawRunPlan(int seed)
{
    return PlanDrawer(seed).draw();
}

Timeline PlanPlayer::play(RunPlan &plan)
{
    ++m_files;
    if (!LabFile::create(file(), plan.experiment.design.recordKey, LabFile::Care::Scratch))
        qFatal("Cannot create a lab file");
    return playRunPlan(plan, file(), m_pool);
}

Timeline playRunPlan(RunPlan &plan, const QString &file, WorkerPool &pool)
{
    QList<RunPlan::Turn> waiting = std::exchange(plan.turns, {});
    QRandomGenerator order(plan.interleaving.value_or(0));
    int decisions = 0;
    const auto direct = [&](QList<Choice> among) -> std::optional<Choice> {
        const auto isDue = [&](const RunPlan::Turn &turn) { return turn.after <= decisions && among.contains(turn.choice); };
        const auto due = std::ranges::find_if(waiting, isDue);
        ++decisions;
        if (due != waiting.end())
            return plan.turns.emplaceBack(waiting.takeAt(due - waiting.begin())).choice;
        among.removeIf([](const Choice &choice) { return choice.kind != Choice::Kind::Step; });
        return plan.interleaving && !among.isEmpty() ? std::optional(pickOne(order, among)) : std::nullopt;
    };
    Run run(plan.experiment, file, pool, {.skipsSyncs = true});
    if (plan.interleaving || !waiting.isEmpty())
        run.setDirector(direct);
    run.start();
    LabTest::settle(run);
    for (const RunPlan::Action action : std::exchange(plan.actions, {})) {
        const qsizetype before = run.timeline().events().size();
        if (run.timeline().latest().verdict() != Verdict::Corrupt)
            performAction(action, run);
        LabTest::settle(run);
        if (run.timeline().events().size() > before)
            plan.actions << action;
    }
    if (run.timeline().latest().totals().delays == 0) // The timers were due anyway.
        plan.turns.removeIf([](const RunPlan::Turn &turn) { return turn.choice.kind == Choice::Kind::Client; });
    return run.timeline();
}

} // namespace retrylab
