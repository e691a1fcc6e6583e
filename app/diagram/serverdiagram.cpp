#include "diagram/serverdiagram.h"

#include "diagram/workerslots.h"
#include "support/i18n/contexts.h"
#include "trace/tracecaptions.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr std::size_t kRecentEvents = 12; ///< For so long, the file names its writer, and an idle relay its last step.
constexpr qsizetype kMaxRequestText = 16;

using ProcessState = DiagramProcess::State;

std::span<const Event> recentEvents(const DiagramSource &source)
{
    return source.events.last(std::min(source.events.size(), kRecentEvents));
}

/// The arrival of its request counts too. Null if it has nothing to do.
const Event *latestStepOf(const DiagramSource &source, int worker)
{
    const WorkerStatus &status = source.now.workers()[worker];
    const bool hasJustFinished = status.relay && status.phase == WorkerStatus::Phase::Idle && !source.now.hasEnded();
    if (!status.isWorking() && !hasJustFinished)
        return nullptr;
    const std::span<const Event> events = status.isWorking() ? source.events : recentEvents(source);
    const auto latest = std::find_if(events.rbegin(), events.rend(), [worker](const Event &event) {
        return event.worker == worker && (event.kind == EventKind::StepDone || event.kind == EventKind::CallSent ||
                                          event.kind == EventKind::FileOpReached || event.kind == EventKind::RequestReceived);
    });
    return latest == events.rend() ? nullptr : &*latest;
}

QList<DiagramRow> rolledBackRows(const Moment &now, int worker)
{
    const WorkerStatus &status = now.workers()[worker];
    QList<DiagramRow> rows;
    for (const LostRow &lost : now.lostRows()) {
        if (lost.wasCommitted || lost.origin != status.origin(worker))
            continue;
        if (std::holds_alternative<JobRow>(lost.row))
            rows << DiagramRow::Job;
        else
            rows << (std::holds_alternative<RecordRow>(lost.row) ? DiagramRow::Record : DiagramRow::Message);
    }
    return rows;
}

/// "order-2", or the client if the ID would not tell the requests apart.
QString requestLabel(const Experiment &run, const WorkerStatus &status)
{
    if (status.relay || status.client < 0 || run.plannedRequests() == 1)
        return {};
    return run.sendsOrders() || !run.namesClients() ? inOneLine(status.request.rid, kMaxRequestText)
                                                    : clientName(run, status.client);
}

/// "before COMMIT", or "while idle".
QString placeOfDeath(const Experiment &experiment, const Event &kill)
{
    if (kill.tryNo == 0)
        return TimelineText::tr("while idle");
    Experiment run = killedWhere(experiment, std::max(0, kill.step), kill.op, kill.relay);
    run.design = experiment.designOfTry(kill.relay ? 1 : kill.tryNo);
    return killLabel(run);
}

DiagramProcess deadProcess(const Moment &now, int worker, const Event &death)
{
    const Experiment &run = now.experiment();
    const WorkerStatus &status = now.workers()[worker];
    DiagramProcess process{.worker = worker,
                           .state = ProcessState::Dead,
                           .name = processName(run, worker, status.relay),
                           .status = TimelineText::tr("exited"),
                           .rolledBack = rolledBackRows(now, worker)};
    if (death.kind != EventKind::Killed)
        return process;
    process.status = u"✕ "_s + (death.powerCut ? TimelineText::tr("power cut") : TimelineText::tr("killed"));
    if (death.worker == worker)
        process.result = placeOfDeath(run, death);
    if (death.worker == worker && death.tryNo > 0)
        process.request = requestLabel(run, status);
    return process;
}

QString arrivalText(const Experiment &run, bool isRelay)
{
    if (isRelay)
        return TimelineText::tr("polls the outbox");
    return run.design.isQueue() ? TimelineText::tr("message received") : TimelineText::tr("request received");
}

DiagramProcess liveProcess(const DiagramSource &source, int worker)
{
    const Experiment &run = source.now.experiment();
    const WorkerStatus &status = source.now.workers()[worker];
    DiagramProcess process{.worker = worker,
                           .state = ProcessState::Idle,
                           .holdsLock = status.txn == protocol::TxnState::Write,
                           .name = processName(run, worker, status.relay),
                           .status = TimelineText::tr("idle"),
                           .pid = status.pid == worker + 1 ? 0 : status.pid};
    const Event *latest = latestStepOf(source, worker);
    if (!latest)
        return process;
    const QList<Step> &steps = status.steps(run);
    if (latest->kind == EventKind::RequestReceived) {
        process.status = arrivalText(run, status.relay);
    } else {
        const Step step = steps.value(latest->step, Step::Reply);
        process.status = stepLine(run.design, step);
        process.result = latest->kind == EventKind::StepDone ? stepResult(step, *latest->facts) : QString();
    }
    if (!status.isWorking())
        return process;

    process.state = ProcessState::Working;
    process.request = requestLabel(run, status);
    const bool hasDoneAnnounced = latest->kind == EventKind::StepDone && latest->step == status.step;
    if (status.step >= 0 && status.step < steps.size() && !hasDoneAnnounced)
        process.nextStep = stepLine(run.design, steps[status.step]);
    if (status.phase == WorkerStatus::Phase::Blocked) {
        process.state = ProcessState::Blocked;
        process.status = TimelineText::tr("waits for the lock");
        process.result.clear();
    }
    process.uncommitted << QList<DiagramRow>(status.ghostJobs.size(), DiagramRow::Job)
                        << QList<DiagramRow>(status.ghostRecords.size(), DiagramRow::Record)
                        << QList<DiagramRow>(status.ghostMessages.size(), DiagramRow::Message);
    process.rolledBack = rolledBackRows(source.now, worker);
    return process;
}

/// `planned` places are there from the start, so that the others do not move.
QList<DiagramProcess> processesOf(const DiagramSource &source, bool isRelay, int planned)
{
    QList<DiagramProcess> processes;
    for (const WorkerSlots::Occupant &place : source.places.at(isRelay, qsizetype(source.events.size()))) {
        processes << (place.died < 0 ? liveProcess(source, place.worker)
                                     : deadProcess(source.now, place.worker, source.events[std::size_t(place.died)]));
    }
    const QString worker = source.now.experiment().design.isQueue() ? TimelineText::tr("consumer") : TimelineText::tr("worker");
    while (processes.size() < planned)
        processes.append({.name = isRelay ? TimelineText::tr("relay") : worker, .status = TimelineText::tr("not started")});
    return processes;
}

/// The worker with the write lock always has a box.
void addWorkers(SystemDiagram &diagram, const DiagramSource &source)
{
    const Experiment &run = source.now.experiment();
    QList<DiagramProcess> all = processesOf(source, false, std::max(1, std::min(run.workers, run.clients)));
    const qsizetype shown = std::min<qsizetype>(all.size(), SystemDiagram::maxWorkers);
    if (const auto writer = std::find_if(all.begin() + shown, all.end(), std::mem_fn(&DiagramProcess::holdsLock));
        writer != all.end())
        std::swap(*writer, all[shown - 1]);
    diagram.workers = all.first(shown);
    diagram.otherWorkers = all.sliced(shown);
}

std::optional<DiagramProcess> replacedWorker(const SystemDiagram &diagram, const DiagramSource &source)
{
    const std::optional<Moment::Kill> &kill = source.now.kill();
    if (!kill || kill->relay || kill->client < 0 || kill->powerCut)
        return std::nullopt;
    const Moment::Client &client = source.now.clients()[kill->client];
    const bool isWaiting = client.state == Moment::Client::State::Waiting || client.state == Moment::Client::State::BackingOff;
    const bool isAwaited = isWaiting && client.tryNo == kill->tryNo &&
                           client.request == source.now.workers()[kill->worker].request;
    if (!isAwaited || std::ranges::count(diagram.workers, kill->worker, &DiagramProcess::worker) > 0)
        return std::nullopt;
    const auto death = std::find_if(source.events.rbegin(), source.events.rend(),
                                    [](const Event &event) { return event.kind == EventKind::Killed; });
    return deadProcess(source.now, kill->worker, *death);
}

/// Empty unless the last of them have just been removed.
QString reasonForNoRecords(const DiagramSource &source)
{
    if (source.now.counts().records > 0)
        return {};
    for (const Event &event : recentEvents(source)) {
        const bool removesRows = event.changes && !event.changes->rows.isEmpty();
        if (removesRows && event.kind == EventKind::RecordsPurged)
            return TimelineText::tr("(expired)");
        if (removesRows && event.kind == EventKind::RecordsDeleted)
            return TimelineText::tr("(deleted)");
    }
    return {};
}

DiagramFile fileOf(const DiagramSource &source)
{
    const Moment &now = source.now;
    DiagramFile file{.name = source.fileName.isEmpty() ? TimelineText::tr("database") : source.fileName,
                     .counts = now.counts(),
                     .messages = now.outbox().size()};
    if (now.damage().any() || (now.cut() && now.cut()->effect() == CutEffect::Corrupt)) {
        file.lines << TimelineText::tr("corrupt");
        return file;
    }
    file.lines << jobCountText(file.counts.jobs) << recordCountText(file.counts.records);
    if (const QString reason = reasonForNoRecords(source); !reason.isEmpty())
        file.lines << reason;
    if (now.hasOutbox())
        file.lines << TimelineText::tr("%1 unsent").arg(now.unsent().size());
    for (const Event &event : recentEvents(source)) {
        if (event.kind == EventKind::StepDone && !event.relay && event.changes && !event.changes->rows.isEmpty())
            file.writer = event.worker;
    }
    return file;
}

int callerOf(const SystemDiagram &diagram, const DiagramSource &source, StepTarget service)
{
    for (const DiagramProcess &process : diagram.workers + diagram.relays) {
        const Event *latest = process.state == ProcessState::Working ? latestStepOf(source, process.worker) : nullptr;
        if (!latest || latest->kind == EventKind::RequestReceived)
            continue;
        if (targetOf(source.now.stepsOf(source.now.workers()[process.worker]).value(latest->step, Step::Reply)) == service)
            return process.worker;
    }
    return -1;
}

void addServices(SystemDiagram &diagram, const DiagramSource &source)
{
    const Moment &now = source.now;
    const Experiment &run = now.experiment();
    const auto add = [&](StepTarget service, const QString &status) {
        const bool isDown = run.service == ServiceFate::Down;
        diagram.services.append(
            {serviceName(service), isDown ? TimelineText::tr("down") : status, {}, isDown, callerOf(diagram, source, service)});
    };
    if (now.usesCache())
        add(StepTarget::Cache, TimelineText::tr("cached keys: %L1").arg(now.numbers().size()));
    if (now.wantsCharge())
        add(StepTarget::Payments, chargeCountText(now.chargeCount()));
    if (now.wantsMail())
        add(StepTarget::Email, emailCountText(now.mails().size()));
    if (now.wantsMail() && now.hasOutbox())
        diagram.services.last().note = run.receiverRecognises ? TimelineText::tr("deduplicates")
                                                              : TimelineText::tr("does not deduplicate");
}

QString serverSummary(const SystemDiagram &diagram, const Moment &now)
{
    if (diagram.isPowerOff || (now.hasEnded() && now.hasLostPower()))
        return TimelineText::tr("the server lost power");
    if (!now.hasEnded() && diagram.workers.size() == 1)
        return TimelineText::tr("%1: %2").arg(diagram.workers[0].name, diagram.workers[0].status);
    const qsizetype count = now.workers().size();
    const QString processes = count == 1 ? TimelineText::tr("1 process") : TimelineText::tr("%1 processes").arg(count);
    return now.totals().kills == 0 ? processes : TimelineText::tr("%1, %2 killed").arg(processes).arg(now.totals().kills);
}

} // namespace

void addServer(SystemDiagram &diagram, const DiagramSource &source)
{
    const Moment &now = source.now;
    addWorkers(diagram, source);
    diagram.relays = processesOf(source, true, now.hasOutbox() ? now.experiment().relays : 0);
    diagram.replaced = replacedWorker(diagram, source);
    diagram.file = fileOf(source);
    addServices(diagram, source);
    diagram.isPowerOff = now.hasLostPower() && !now.cut();
    diagram.serverSummary = serverSummary(diagram, now);
}

} // namespace retrylab
