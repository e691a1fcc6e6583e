#include "views/timeline/serverstatus.h"

#include "support/i18n/contexts.h"
#include "trace/tracecaptions.h"
#include "views/timeline/model/timelinemodel.h"

#include <algorithm>

namespace retrylab {

namespace {

/// For a process that has not completed its first step.
QString arrivalText(bool isRelay, bool isQueue)
{
    if (isRelay)
        return TimelineText::tr("polls the outbox");
    return isQueue ? TimelineText::tr("message received") : TimelineText::tr("request received");
}

} // namespace

ServerStatus::ServerStatus(const TimelineModel &model, const Moment &now, qsizetype position)
    : m_model(model), m_now(now), m_position(int(std::min<qsizetype>(position, model.eventCount())))
{
}

QString ServerStatus::nameOf(int worker) const
{
    return processName(m_model.experiment(), worker, m_now.workers().value(worker).relay);
}

/// Its request's arrival counts too. An idle process keeps its last step for a few events, because that may have changed a table.
const Event *ServerStatus::latestStepOf(int worker, bool isWorking) const
{
    constexpr int eventsWhileIdle = 4;
    const int first = isWorking ? 0 : std::max(0, m_position - eventsWhileIdle);
    for (int index = m_position - 1; index >= first && !m_now.hasEnded(); --index) {
        const Event &event = m_model.event(index);
        if (event.worker == worker && (event.kind == EventKind::StepDone || event.kind == EventKind::CallSent ||
                                       event.kind == EventKind::FileOpReached || event.kind == EventKind::RequestReceived))
            return &event;
    }
    return nullptr;
}

ProcessStatus ServerStatus::process(bool isRelay, int place) const
{
    const WorkerSlots::Occupant occupant = m_model.workerSlots().at(isRelay, place, m_position);
    if (occupant.worker < 0)
        return {.name = isRelay ? TimelineText::tr("relay") : QString(), .activity = TimelineText::tr("not started")};
    const WorkerStatus worker = m_now.workers().value(occupant.worker);
    ProcessStatus status{.worker = occupant.worker,
                         .isDead = occupant.died >= 0,
                         .request = m_now.assessment().indexOfWorker(occupant.worker),
                         .attempt = isRelay ? 0 : worker.tryNo,
                         .name = nameOf(occupant.worker)};
    if (status.isDead) {
        const Event &death = m_model.event(occupant.died);
        status.request = death.worker == occupant.worker && death.tryNo > 0 ? status.request : -1;
        status.tone = Tone::Bad;
        status.activity = QStringLiteral("✕ ") + (death.powerCut ? TimelineText::tr("power cut") : TimelineText::tr("killed"));
        return status;
    }
    if (worker.phase == WorkerStatus::Phase::Blocked) {
        status.activity = TimelineText::tr("waits for the lock");
        return status;
    }
    const Event *latest = latestStepOf(occupant.worker, worker.isWorking());
    if (!latest) {
        status.request = -1;
        status.activity = TimelineText::tr("idle");
        return status;
    }
    const bool hasWritten = latest->changes && !latest->changes->rows.isEmpty();
    status.tone = hasWritten || worker.txn == protocol::TxnState::Write ? Tone::Transaction : Tone::Plain;
    if (latest->kind == EventKind::RequestReceived) {
        status.activity = arrivalText(isRelay, m_model.isQueue());
        return status;
    }
    const Step step = m_now.stepsOf(worker).value(latest->step, Step::Reply);
    status.activity = stepLine(m_model.experiment().design, step);
    status.result = latest->kind == EventKind::StepDone ? stepResult(step, *latest->facts) : QString();
    return status;
}

int ServerStatus::lockingWorker() const
{
    const QList<WorkerStatus> &workers = m_now.workers();
    const auto holder = std::ranges::find(workers, protocol::TxnState::Write, &WorkerStatus::txn);
    return holder == workers.end() ? -1 : int(holder - workers.begin());
}

QString ServerStatus::lockHolder() const
{
    return isLocked() ? nameOf(lockingWorker()) : TimelineText::tr("free");
}

int ServerStatus::lastKill() const
{
    const auto kills = m_model.workerSlots().killsBefore(m_position);
    return kills.empty() ? -1 : kills.back();
}

QStringList ServerStatus::lastKillTexts() const
{
    const Event &kill = m_model.event(lastKill());
    if (kill.powerCut)
        return {QStringLiteral("✕ ") + TimelineText::tr("power cut")};
    Experiment run = killedWhere(m_model.experiment(), std::max(0, kill.step), kill.op, kill.relay);
    run.design = m_model.experiment().designOfTry(kill.relay ? 1 : kill.tryNo);
    const QString place = kill.tryNo > 0 ? killLabel(run) : TimelineText::tr("while idle");
    const QString name = nameOf(kill.worker);
    return {kill.relay ? TimelineText::tr("✕ killed %1").arg(place) : TimelineText::tr("✕ %1 killed %2").arg(name, place),
            QStringLiteral("✕ %1: %2").arg(name, place), TimelineText::tr("last kill: %1").arg(name),
            QStringLiteral("✕ ") + name};
}

int workerPlaces(const TimelineModel &model)
{
    const Experiment &run = model.experiment();
    return std::max({1, std::min(run.workers, run.clients), int(model.workerSlots().count(false))});
}

} // namespace retrylab
