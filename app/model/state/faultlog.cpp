#include "model/state/faultlog.h"

namespace retrylab {

namespace {

FaultLog::Kill describeKill(const Event &event, const Experiment &experiment, const WorkerStatus &worker)
{
    const auto wrote = [&](StepTarget target) {
        return worker.hasDone(experiment, [target](Step step) { return writesTo(step, target); });
    };
    FaultLog::Kill kill{.worker = event.worker,
                        .client = worker.client,
                        .tryNo = worker.tryNo,
                        .step = event.step,
                        .op = event.op,
                        .relay = worker.relay,
                        .pid = event.pid,
                        .byHand = event.byHand,
                        .powerCut = event.powerCut,
                        .replied = worker.replied,
                        .replyLost = !worker.replied && worker.hasDone(experiment, [](Step step) { return step == Step::Reply; }),
                        .inTransaction = worker.inTransaction,
                        .mailSent = wrote(StepTarget::Email),
                        .charged = wrote(StepTarget::Payments),
                        .numberKept = wrote(StepTarget::Cache),
                        .hadWritten = worker.hasDone(experiment, writesFile) || worker.hasDone(experiment, hasExternalEffect)};
    const QList<Step> &steps = worker.steps(experiment);
    for (qsizetype i = std::max(0, event.step); i < steps.size() && !kill.externalEffectAhead; ++i) {
        if (!worker.done.value(i) && hasExternalEffect(steps[i]))
            kill.externalEffectAhead = steps[i];
    }
    const auto groups = worker.relay ? experiment.design.relayGroups() : experiment.designOfTry(worker.tryNo).commitGroups();
    for (const CommitGroup &group : groups) {
        if (std::ranges::none_of(steps.mid(group.first, group.last + 1 - group.first), writesFile))
            continue;
        if (worker.done.value(group.last))
            kill.hadCommitted = true;
        else if (group.first >= event.step)
            kill.commitsAhead = true;
    }
    return kill;
}

/// A crash of such an attempt tests nothing: it has found the work done, or has been refused.
bool hasSkippedWork(const Experiment &experiment, const WorkerStatus &worker, int nextStep)
{
    const bool hasMadeJob = worker.hasDone(experiment, [](Step step) { return storesJob(step) && step != Step::InsertKeyedJob; });
    if (worker.relay || hasMadeJob || worker.hasMadeExternalEffect)
        return false;
    return worker.found == true || (worker.failed < 0 && worker.done.mid(0, nextStep).contains(false));
}

} // namespace

void FaultLog::apply(const Event &event, const Experiment &experiment, const WorkerStatus &worker)
{
    m_totals.delays += int(event.instead == Choice::Kind::Client || event.instead == Choice::Kind::Lock);
    switch (event.kind) {
    case EventKind::MessageHeld: ++m_totals.delays; break;
    case EventKind::RecordsDeleted: ++m_totals.deletions; break;
    case EventKind::RecordsPurged: ++m_totals.expiries; break;
    case EventKind::ServiceEnded: m_totals.serviceCrashes += int(event.signal != 0); break;
    case EventKind::StepDone: m_totals.lockTimeouts += int(event.facts->wasLocked()); break;
    case EventKind::RequestSent:
        m_totals.retries += event.tryNo > 1 ? 1 : 0;
        m_wasRetried = m_kill.has_value();
        break;
    case EventKind::RequestLost:
    case EventKind::MessageDoubled: ++m_totals.messageFaults; break;
    case EventKind::Replied: countLostReply(event, experiment); break;
    case EventKind::CallAnswered:
        m_totals.failedCalls += int(!event.callAnswer->error.isEmpty() && event.callAnswer->error != protocol::keyConflictError);
        break;
    case EventKind::Killed:
        m_kill = describeKill(event, experiment, worker);
        m_wasRetried = false;
        countKill(event, experiment, worker);
        break;
    case EventKind::FileRead:
        if (event.cut)
            m_cut = event.cut;
        break;
    default: break;
    }
}

void FaultLog::setStateAfterKill(const Counts &counts, qint64 mails, qint64 charges, const Judgement &judgement)
{
    m_kill->counts = counts;
    m_kill->mails = mails;
    m_kill->charges = charges;
    m_kill->judgement = judgement;
}

void FaultLog::countLostReply(const Event &event, const Experiment &experiment)
{
    if (!event.lost)
        return;
    ++m_totals.messageFaults;
    if (!experiment.fault.losesReply || event.instead)
        return;
    ++m_totals.lostReplies;
    if (!m_firstLostReply)
        m_firstLostReply = {event.client, event.tryNo, *event.request};
}

void FaultLog::countKill(const Event &event, const Experiment &experiment, const WorkerStatus &worker)
{
    m_totals.kills += event.powerCut ? 0 : 1;
    const Fault &fault = experiment.fault;
    const bool isSkipping = hasSkippedWork(experiment, worker, event.step);
    if (fault.stepFor(worker.relay) == event.step && (worker.relay || fault.place.fileOp().value_or(-1) == event.op))
        ++(worker.relay ? m_totals.killsAtRelayKillPoint : isSkipping ? m_totals.killsAfterSkipping : m_totals.killsAtKillPoint);
    const bool testsDesign = worker.relay || (!isSkipping && worker.steps(experiment) == experiment.design.steps);
    if (fault.place.isAnywhere() && event.tryNo > 0 && event.step >= 0 && testsDesign)
        m_totals.killPointsHit.insert({worker.relay, event.step});
}

} // namespace retrylab
