#include "trace/runtracebuilder.h"

#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "trace/harmproof.h"
#include "trace/repetition.h"
#include "trace/tracecaptions.h"
#include "trace/tracechanges.h"
#include "trace/tracescope.h"

#include <algorithm>
#include <numeric>
#include <tuple>

#include <QMap>

namespace retrylab {

namespace {

constexpr qint64 kRoundedBelowSeconds = 60; ///< With a shorter retention period, a second more or less is noticeable.

QList<int> requestsToTrace(const Moment &now, const TraceOptions &options)
{
    if (!options.tracesAllRequests)
        return tracedRequests(now, options.request < 0 ? defaultRequest(now) : options.request);
    QList<int> all(now.assessment().requestCount());
    std::iota(all.begin(), all.end(), 0);
    return all;
}

bool isRevealedRowByRow(const TraceOptions &options)
{
    return options.hasFixedColumns || !options.reservedLanes.isEmpty();
}

QList<int> clientsToTrace(const QList<Event> &events, const Moment &now, const QList<int> &requests, const TraceOptions &options)
{
    if (options.tracesAllRequests) {
        QList<int> all(std::max<qsizetype>({1, now.experiment().clients, now.clients().size()}));
        std::iota(all.begin(), all.end(), 0);
        return all;
    }
    if (isRevealedRowByRow(options)) {
        if (QList<int> racers = fixedRacers(now.experiment(), options.client); !racers.isEmpty())
            return racers;
    }
    QList<int> reserved;
    for (const TraceLane &lane : options.reservedLanes) {
        if (lane.kind == TraceLane::Kind::Client && lane.owner != TraceLane::otherClients)
            reserved << lane.owner;
    }
    return reserved.isEmpty() ? shownClients(events, now, requests, options.client) : reserved;
}

} // namespace

/// Turns the events of the traced requests into rows.
class RunTraceBuilder
{
public:
    RunTraceBuilder(const QList<Event> &events, const TraceIndex &index, const Moment &now, const TraceOptions &options)
        : m_events(events), m_index(index), m_now(now), m_experiment(now.experiment()), m_requests(requestsToTrace(now, options)),
          m_isWholeRun(options.tracesAllRequests ||
                       (!hasSeveralOperations(now) && (options.request < 0 || !m_requests.isEmpty()))),
          m_isRevealed(isRevealedRowByRow(options)), m_clients(clientsToTrace(events, now, m_requests, options))
    {
        addPlannedLanes(options);
        m_plan = QStringList{QString::number(m_isWholeRun), QString::number(m_isRevealed), QString::number(now.hasLostPower())};
        for (const TraceLane &lane : m_writer.finish().lanes)
            m_plan << QString::number(lane.owner) << (lane.isShown ? lane.title : QString());
    }

    /// Whether a new builder for a later moment has the same requests and lanes.
    bool hasSamePlan(const RunTraceBuilder &other) const
    {
        return &m_events == &other.m_events && m_plan == other.m_plan && m_requests == other.m_requests;
    }

    /// `now` is the moment that it was made for, or another with the same plan. Returns nothing if the rows that it has
    /// already written are not the first ones of that moment.
    std::optional<RunTrace> build(const Moment &now)
    {
        m_now = now;
        const QList<HarmProof> harm = proofs();
        const QList<int> events = relevantEvents(harm);
        if (std::ranges::mismatch(m_done, events).in1 != m_done.end())
            return std::nullopt;
        for (qsizetype next = std::exchange(m_done, events).size(); next < events.size(); ++next) {
            m_at = events[next];
            add(m_events[m_at]);
        }
        RunTrace trace = m_writer.finish();
        trace.requests = m_requests;
        for (const int client : hasColumns() ? m_clients : QList<int>())
            trace.columns << clientName(m_experiment, client);
        for (const HarmProof &proof : harm) {
            int row = proof.event < 0 ? rowOfFinalState() : m_rowOfEvent.value(proof.event, -1);
            if (proof.isSafeguard && row > 0 && trace.rows[row - 1].event == proof.event) // A failed step, and not its reply.
                --row;
            if (row < 0 || trace.rows[row].isHighlighted())
                continue;
            TraceRow &proving = trace.rows[row];
            std::tie(proving.proof, proving.provenAt, proving.isSafeguard) = std::tie(proof.words, proof.provenAt,
                                                                                      proof.isSafeguard);
        }
        // Without a network, only a busy server keeps a request from arriving at once.
        const QString unarrived = m_experiment.messages ? TimelineText::tr("sent") : queuedText();
        for (TraceRow &row : trace.rows) {
            if (row.kind == Kind::Request && row.detail.isEmpty() && (&row != &trace.rows.constLast() || isServerBusy()))
                row.detail = unarrived;
        }
        omitOtherClients(trace);
        if (!m_isRevealed || now.hasEnded()) // It would move down at every click.
            countOtherClients(trace, m_experiment, m_repliesToOthers.values(), int(now.assessment().eventCount()) - 1);
        groupRepeatedAttempts(trace, m_experiment.design.isQueue());
        m_now = Moment();
        return trace;
    }

private:
    using Kind = TraceRow::Kind;
    using Arrow = TraceRow::Arrow;
    using Change = TraceRow::Change;
    using Bar = TraceBar::State;
    using Stored = TraceIndex::Stored;
    using MessageKey = std::tuple<int, int, QString, bool>; ///< Client, attempt, request ID, and whether it is the reply.

    /// A worker's or relay's current or last attempt.
    struct Process
    {
        int lane = -1;
        int client = -1;
        int attempt = 0;
        QString rid = {};
        bool isWorking = false;
        bool owesReply = false;
        bool hasUncommittedRows = false;
        int callRow = -1; ///< Until its step is done.
        QString nextFileOp = {};
    };

    QList<HarmProof> proofs() const
    {
        QList<HarmProof> all;
        for (const int request : m_requests)
            all += harmProofs(m_events, m_now, request);
        return all;
    }

    void addPlannedLanes(const TraceOptions &options)
    {
        for (TraceLane lane : options.reservedLanes) {
            const bool isOfClient = lane.kind == TraceLane::Kind::Client || lane.kind == TraceLane::Kind::Worker;
            lane.column = isOfClient ? columnOf(lane.owner) : -1; // The expected trace may have other columns.
            m_writer.reserveLane(lane);
        }
        for (const int client : std::as_const(m_clients)) {
            clientLane(client);
            m_writer.lane(workerLane(client));
        }
        if (m_now.hasOutbox() && m_experiment.relays < 2)
            m_writer.lane(relayLane(-1));
        const bool hasOtherRows = !m_isWholeRun || (!m_requests.isEmpty() && m_now.interfered()) ||
                                  (!m_requests.isEmpty() && m_now.start() && m_now.start()->changes &&
                                   m_now.start()->changes->rows.counts != m_changes.storedAt(firstEvent() + 1).rows);
        m_database = m_changes.addDatabaseLane(hasOtherRows ? (m_requests.size() > 1 ? TimelineText::tr("these requests’ rows")
                                                                                     : TimelineText::tr("this request’s rows"))
                                               : options.fileName.isEmpty() ? TimelineText::tr("database")
                                                                            : options.fileName);
        m_service = m_database;
        for (const auto &[service, isUsed] : {std::pair(StepTarget::Cache, m_now.usesCache()),
                                              {StepTarget::Email, m_now.wantsMail()},
                                              {StepTarget::Payments, m_now.wantsCharge()}})
            m_service = isUsed ? m_changes.serviceLane(service) : m_service;
    }

    /// The last row with a harmful change, or else the last that has stored something. A restart that lost nothing has no part in
    /// it.
    int rowOfFinalState()
    {
        for (const Change kind : {Change::Harmful, Change::Stored}) {
            for (int row = m_writer.lastRow(); row >= 0; --row) {
                const TraceRow &one = m_writer.rows()[row];
                const Boxed<PowerCutReport> &cut = m_events[one.lastEvent].cut;
                if (!one.change.isEmpty() && one.changeKind == kind && (!cut || losesRows(cut->effect())))
                    return row;
            }
        }
        return m_writer.lastRow();
    }

    int firstEvent() const { return m_requests.isEmpty() ? 0 : m_index.eventsOf(m_requests.constFirst()).value(0); }

    /// Whether the service crashed while it handled the email or the charge of another request.
    bool interruptsForeignCall(int crash) const
    {
        const Event &ended = m_events[crash];
        if (!ended.call || (ended.outside && ended.outside->rows.forgotten))
            return false;
        int sent = crash;
        while (sent > 0 && (m_events[sent].kind != EventKind::CallSent || *m_events[sent].call != *ended.call))
            --sent;
        return m_index.requestOf(sent) >= 0 && !m_requests.contains(m_index.requestOf(sent));
    }

    QList<int> relevantEvents(const QList<HarmProof> &proofs) const
    {
        const QList<int> &shared = m_index.sharedEvents();
        QList<int> events;
        if (m_isWholeRun || !m_requests.isEmpty())
            events = {std::ranges::lower_bound(shared, m_isWholeRun ? 0 : firstEvent()), shared.end()};
        // A purge concerns another request, unless it empties a worker's memory or the cache. So does a process without one.
        events.removeIf([this](int at) {
            const Event &event = m_events[at];
            if (event.kind == EventKind::ServiceEnded)
                return !m_isWholeRun && interruptsForeignCall(at);
            return !m_isWholeRun && (event.kind == EventKind::RecordsPurged ? event.worker < 0 && !event.outside
                                                                            : event.worker >= 0 && !event.powerCut);
        });
        for (const int request : m_requests) {
            events += m_index.eventsOf(request);
            for (const Cause &cause : m_now.assessment().requests()[request].causes)
                events << std::max(cause.fault, 0);
        }
        for (const HarmProof &proof : proofs)
            events << std::max(proof.event, 0);
        std::ranges::sort(events);
        events.erase(std::ranges::lower_bound(events, m_now.assessment().eventCount()), events.end());
        events.erase(std::unique(events.begin(), events.end()), events.end());
        return events;
    }

    // A new kind of event must be given a row here, or be listed among those without one.
#pragma GCC diagnostic push
#pragma GCC diagnostic error "-Wswitch-enum"
    void add(const Event &event)
    {
        if (const int request = m_index.requestOf(m_at); request >= 0 && !m_requests.contains(request))
            return addForeign(event);
        switch (event.kind) {
        case EventKind::RequestSent: addRequest(event); break;
        case EventKind::RequestQueued: addQueued(event); break;
        case EventKind::RequestLost: addLostRequest(event); break;
        case EventKind::MessageDoubled:
        case EventKind::MessageHeld: addMessageFault(event); break;
        case EventKind::RequestReceived: addReceipt(event); break;
        case EventKind::Replied: addReply(event); break;
        case EventKind::ClientTimedOut:
        case EventKind::ClientBacksOff:
        case EventKind::ClientGaveUp: addClientEvent(event); break;
        case EventKind::StepBlocked: addForProcess(Kind::Step, event, stepCaption(event)).detail = lockWaitText(); break;
        case EventKind::StepDone: addStep(event); break;
        case EventKind::CallSent: addCall(event); break;
        case EventKind::CallAnswered: addCallAnswer(event); break;
        case EventKind::Refunded: addRefund(event); break;
        case EventKind::ServiceEnded: addServiceEnd(event); break;
        case EventKind::Killed:
        case EventKind::WorkerEnded: event.powerCut ? addPowerCut(event) : addKill(event); break;
        case EventKind::FileRead: event.cut ? addRestart(event) : addRecovery(event); break;
        case EventKind::RecordsDeleted:
        case EventKind::RecordsPurged: addDeletion(event); break;
        case EventKind::ClockMoved:
            m_clockShiftMs += event.ms;
            addState((event.ms < 0 ? TimelineText::tr("the clock is set back by %1") : TimelineText::tr("the clock jumps by %1"))
                         .arg(durationText(qAbs(event.ms))))
                .detail = m_experiment.keepSeconds && event.ms > 0 && m_changes.shown().rows.records > 0
                              ? TimelineText::tr("expired records stay until the next request")
                              : QString();
            break;
        case EventKind::FileChanged: addForeignChange(event); break;
        case EventKind::Failed: addError(event); break;
        case EventKind::RunStarted:
        case EventKind::RunEnded: addIntegrityCheck(event); break;
        // These have no row of their own.
        case EventKind::FileOpReached: m_processes[event.worker].nextFileOp = fileOpLabel(event.ops.value(0)); break;
        case EventKind::WorkFinished: endAttempt(m_processes[event.worker]); break;
        case EventKind::WorkerStarted:
        case EventKind::StepReached:
        case EventKind::FilesSeen:
        case EventKind::ServiceStarted:
        case EventKind::KillPointMissed:
        case EventKind::TrafficStopped: break;
        }
        if (m_hasSentRequest && m_changes.hasUnshownRows(m_at)) // A lock had kept an earlier commit from being read.
            showRows(addState(TimelineText::tr("the file is read again")));
    }
#pragma GCC diagnostic pop

    // Lanes and rows

    bool hasOwnLane(int client) const
    {
        return m_clients.contains(client);
    }
    bool hasColumns() const
    {
        return m_clients.size() > 1;
    }
    int columnOf(int client) const
    {
        return hasColumns() ? int(m_clients.indexOf(client)) : -1;
    }
    int clientLane(int client)
    {
        if (!hasOwnLane(client))
            return m_writer.lane({.owner = TraceLane::otherClients});
        return m_writer.lane({.owner = client, .title = clientName(m_experiment, client), .column = columnOf(client)});
    }
    TraceLane workerLane(int client) const
    {
        return {.kind = TraceLane::Kind::Worker,
                .owner = client,
                .title = m_experiment.design.isQueue() ? TimelineText::tr("consumer") : TimelineText::tr("worker"),
                .column = columnOf(client)};
    }
    /// Several relays are numbered in the order in which they were started, as on a puzzle's board.
    TraceLane relayLane(int worker) const
    {
        if (m_experiment.relays < 2)
            return {.kind = TraceLane::Kind::Relay, .title = TimelineText::tr("relay")};
        const int number = int(std::ranges::count_if(m_now.workers().mid(0, worker + 1), &WorkerStatus::relay));
        return {.kind = TraceLane::Kind::Relay, .slot = number, .title = TimelineText::tr("relay %1").arg(number)};
    }
    int serviceLane(const protocol::Call &call)
    {
        using enum protocol::Call::Kind;
        return m_changes.serviceLane(call.kind == Mail     ? StepTarget::Email
                                     : call.kind == Charge ? StepTarget::Payments
                                                           : StepTarget::Cache);
    }

    TraceRow &append(Kind kind, int lane, const QString &actor, const QString &caption)
    {
        m_rowOfEvent.insert(m_at, m_writer.lastRow() + 1);
        return m_writer.append({kind, m_at, m_at, lane, actor, caption});
    }
    /// Makes the current event part of the last row.
    TraceRow &extendLastRow()
    {
        m_rowOfEvent.insert(m_at, m_writer.lastRow());
        m_writer.rows().last().lastEvent = m_at;
        return m_writer.rows().last();
    }
    TraceRow &addState(const QString &caption)
    {
        return append(Kind::State, m_database, {}, caption);
    }
    TraceRow &addForClient(Kind kind, const Event &event, const QString &caption)
    {
        TraceRow &row = append(kind, clientLane(event.client), clientName(m_experiment, event.client), caption);
        std::tie(row.client, row.attempt) = std::tie(event.client, event.tryNo);
        return row;
    }
    TraceRow &addForProcess(Kind kind, const Event &event, const QString &caption)
    {
        Process &process = m_processes[event.worker];
        const bool isShared = process.client >= 0 && !hasOwnLane(process.client);
        if (!process.isWorking) { // Another attempt may have its lane by now.
            process.lane = isShared
                               ? clientLane(process.client)
                               : m_writer.freeLane(event.relay
                                                       ? relayLane(event.worker)
                                                       : workerLane(process.client < 0 ? m_clients.value(0) : process.client));
        }
        QString actor = event.relay ? relayLane(event.worker).title : processName(m_experiment, event);
        if (isShared)
            actor = TimelineText::tr("worker of %1").arg(clientName(m_experiment, process.client));
        TraceRow &row = append(kind, process.lane, actor, caption);
        std::tie(row.client, row.attempt) = std::tie(process.client, process.attempt);
        if (event.relay && !process.isWorking && kind != Kind::Kill) { // No message starts its pass.
            process.isWorking = true;
            setBar(process, Bar::Working);
        }
        return row;
    }
    void setBar(const Process &process, Bar state)
    {
        if (process.isWorking && (process.client < 0 || hasOwnLane(process.client)))
            m_writer.setBar(process.lane, state);
    }
    void endAttempt(Process &process)
    {
        setBar(process, Bar::Idle);
        process.isWorking = process.owesReply = process.hasUncommittedRows = false;
    }

    void showRows(TraceRow &row)
    {
        m_changes.showRows(row, m_at);
    }
    void showEffects(TraceRow &row, bool areCharges)
    {
        m_changes.showEffects(row, m_at, areCharges);
    }

    // Messages

    static MessageKey keyOf(const Event &event, bool isReply)
    {
        return {event.client, event.tryNo, event.request->rid, isReply};
    }
    /// Whether the last row is the sending of this message and no time has passed, so that its fate belongs in the same row.
    bool continuesMessage(const MessageKey &key)
    {
        return std::exchange(m_lastSent, {}) == std::optional(std::pair(key, m_writer.lastRow())) &&
               m_events[m_writer.rows().constLast().event].labMs == m_events[m_at].labMs;
    }
    QString captionOf(const Event &event) const
    {
        return requestCaption(m_experiment, event, m_now.assessment().requests().value(m_requests.value(0, -1)).request);
    }
    /// The lane of the other clients has no arrows, because their workers share it.
    void setArrow(TraceRow &row, Arrow arrow, int worker = -1)
    {
        if (!hasOwnLane(row.client))
            return;
        worker = worker < 0 ? m_writer.lane(workerLane(row.client)) : worker;
        const int client = clientLane(row.client);
        std::tie(row.lane, row.target) = row.kind == Kind::Request ? std::pair(client, worker) : std::pair(worker, client);
        row.arrow = arrow;
    }

    void addRequest(const Event &event)
    {
        const Stored before = m_changes.storedAt(m_at), stored = m_changes.storedAt(m_at + 1);
        const bool isFirst = !std::exchange(m_hasSentRequest, true);
        if (m_changes.hasUnshownRows(m_at) || (isFirst && !stored.hasSameRows({})))
            showRows(addState(TimelineText::tr("rows of an earlier run")));
        if (stored.emails > before.emails)
            showEffects(addState(TimelineText::tr("effects of an earlier run")), false);
        if (stored.charges > before.charges)
            showEffects(addState(TimelineText::tr("effects of an earlier run")), true);
        const bool isManual = m_index.isSentByUser(m_at);
        TraceRow &row = addForClient(
            Kind::Request, event, isManual ? TimelineText::tr("%1 (sent by the user)").arg(captionOf(event)) : captionOf(event));
        row.request = event.request->reference() + u'\n' + event.request->payload;
        setArrow(row, Arrow::Sent);
        if (!hasOwnLane(event.client))
            m_repliesToOthers[event.client].reset();
        if (event.ms > 0)
            row.detail = TimelineText::tr("delayed by %1").arg(durationText(event.ms));
        else
            m_lastSent = {keyOf(event, false), m_writer.lastRow()};
        m_queued += event.ms == 0 && !m_experiment.messages ? 1 : 0;
    }

    /// Whether a request that has just been sent must wait for a worker.
    bool isServerBusy() const
    {
        const auto isBusy = [](const WorkerStatus &worker) { return !worker.relay && worker.isWorking(); };
        return !m_experiment.messages && std::ranges::count_if(m_now.workers(), isBusy) >= m_experiment.workers;
    }

    QString queuedText() const
    {
        return m_experiment.design.isQueue() ? TimelineText::tr("waits for a consumer") : TimelineText::tr("waits for a worker");
    }

    void addQueued(const Event &event)
    {
        const bool isSameRow = continuesMessage(keyOf(event, false));
        TraceRow &row = isSameRow ? extendLastRow() : addForClient(Kind::Note, event, captionOf(event));
        row.detail = queuedText();
        ++m_queued;
    }

    void addLostRequest(const Event &event)
    {
        const bool isSameRow = continuesMessage(keyOf(event, false));
        TraceRow &row = isSameRow ? extendLastRow() : addForClient(Kind::Request, event, captionOf(event));
        row.detail = TimelineText::tr("lost in the network");
        setArrow(row, Arrow::Lost);
    }

    void addMessageFault(const Event &event)
    {
        const QString message = event.reply ? replyCaption(m_experiment, *event.reply) : captionOf(event);
        addForClient(Kind::Note, event, message).detail = event.kind == EventKind::MessageHeld
                                                              ? TimelineText::tr("delayed in the network")
                                                              : TimelineText::tr("duplicated in the network");
    }

    void addReceipt(const Event &event)
    {
        endAttempt(m_processes[event.worker]);
        Process &process = m_processes[event.worker] = {};
        if (!event.request || event.client < 0) // A relay's bar begins with its first step.
            return;
        const bool isOwn = hasOwnLane(event.client), isSameRow = continuesMessage(keyOf(event, false));
        process = {.lane = isOwn ? m_writer.freeLane(workerLane(event.client)) : clientLane(event.client),
                   .client = event.client,
                   .attempt = event.tryNo,
                   .rid = event.request->rid,
                   .isWorking = true,
                   .owesReply = true};
        TraceRow &row = isSameRow ? extendLastRow() : addForClient(Kind::Request, event, captionOf(event));
        row.detail = (isSameRow ? TimelineText::tr("to %1") : TimelineText::tr("reaches %1"))
                         .arg(processName(m_experiment, event));
        setArrow(row, isSameRow ? Arrow::Delivered : Arrow::Arriving, process.lane);
        setBar(process, Bar::Working);
        m_queued = std::max(0, m_queued - 1);
    }

    void sendReply(const Event &event, Process &process)
    {
        const bool isQueue = m_experiment.design.isQueue() && event.facts->error.isEmpty();
        TraceRow &row = addForProcess(Kind::Reply, event, isQueue ? TimelineText::tr("ack") : TimelineText::tr("reply"));
        row.detail = TimelineText::tr("sent");
        setArrow(row, Arrow::Sent, process.lane);
        process.owesReply = false;
        m_lastSent = {{process.client, process.attempt, process.rid, true}, m_writer.lastRow()};
    }

    void addReply(const Event &event)
    {
        const bool isSameRow = continuesMessage(keyOf(event, true));
        TraceRow &row = isSameRow ? extendLastRow() : addForClient(Kind::Reply, event, {});
        row.caption = replyCaption(m_experiment, *event.reply);
        if (!hasOwnLane(event.client) && !event.lost && !event.late)
            m_repliesToOthers[event.client] = *event.reply;
        const bool isAck = m_experiment.design.isQueue() && event.reply->acknowledges(); // Its caption names no job.
        if (event.lost)
            row.detail = isAck ? TimelineText::tr("ack lost") : TimelineText::tr("reply lost");
        else if (event.late)
            row.detail = TimelineText::tr("too late, ignored");
        else
            row.detail = isSameRow ? QString() : TimelineText::tr("arrives");
        setArrow(row, event.lost ? Arrow::Lost : isSameRow ? Arrow::Delivered : Arrow::Arriving, isSameRow ? row.lane : -1);
    }

    void addClientEvent(const Event &event)
    {
        const bool isQueue = m_experiment.design.isQueue();
        if (event.kind == EventKind::ClientTimedOut) {
            const QString text = isQueue ? TimelineText::tr("no ack: timeout after %1")
                                         : TimelineText::tr("no reply: timeout after %1");
            addForClient(Kind::Note, event, text.arg(durationText(m_experiment.policy.timeoutMs)));
        } else if (event.kind == EventKind::ClientGaveUp) {
            addForClient(Kind::Note, event, TimelineText::tr("gives up")).attempt = 0;
        } else {
            const bool isSameRow = m_rowOfEvent.value(m_at - 1, -2) == m_writer.lastRow() &&
                                   m_writer.rows().constLast().client == event.client;
            TraceRow &row = isSameRow ? extendLastRow() : addForClient(Kind::Note, event, TimelineText::tr("backs off"));
            const QString wait = event.ms == 0             ? TimelineText::tr("no backoff")
                                 : row.kind == Kind::Reply ? TimelineText::tr("backoff %1").arg(durationText(event.ms))
                                                           : TimelineText::tr("waits %1").arg(durationText(event.ms));
            row.detail = joinedDetails(row.detail, wait);
            row.backoffMs = event.ms;
        }
    }

    // Steps

    const QList<Step> &stepsOf(const Event &event) const
    {
        return event.relay ? m_experiment.design.relay : m_experiment.designOfTry(event.tryNo).steps;
    }
    Step stepOf(const Event &event) const
    {
        return stepsOf(event).value(event.step, Step::Reply);
    }
    QString stepCaption(const Event &event) const
    {
        return stepLine(m_experiment.design, stepOf(event));
    }

    QString lockWaitText() const
    {
        const int limit = m_experiment.file.lockWaitMs, holder = m_index.lockHolderAt(m_at);
        if (holder < 0)
            return limit > 0 ? TimelineText::tr("waits for the lock, up to %1").arg(durationText(limit))
                             : TimelineText::tr("locked");
        const QString name = m_now.workers()[holder].relay ? relayLane(holder).title : processName(m_experiment, holder, false);
        return limit > 0 ? TimelineText::tr("waits for the lock held by %1, up to %2").arg(name, durationText(limit))
                         : TimelineText::tr("locked by %1").arg(name);
    }

    void addStep(const Event &event)
    {
        const protocol::StepDone &facts = *event.facts;
        const Step step = stepOf(event);
        const bool hasFailed = !facts.error.isEmpty();
        if (step != Step::Reply)
            addStepRow(event, step);
        Process &process = m_processes[event.worker];
        setBar(process, facts.inTransaction ? Bar::InTransaction : Bar::Working);
        if (process.owesReply && (step == Step::Reply || hasFailed))
            sendReply(event, process);
        if (hasFailed || event.step + 1 >= stepsOf(event).size() || (step == Step::PickMessage && !facts.message))
            endAttempt(process);
    }

    void addStepRow(const Event &event, Step step)
    {
        const protocol::StepDone &facts = *event.facts;
        const int callRow = std::exchange(m_processes[event.worker].callRow, -1);
        const bool hadRows = m_processes[event.worker].hasUncommittedRows;
        const bool hasRows = hadRows || (writesFile(step) && (facts.job || facts.record || facts.message));
        const bool isUndone = facts.rolledBack || !facts.error.isEmpty();
        m_processes[event.worker].hasUncommittedRows = hasRows && facts.inTransaction;
        if (callRow >= 0) { // Its row has the service's answer.
            m_rowOfEvent.insert(m_at, callRow);
            if (callRow == m_writer.lastRow())
                extendLastRow();
            if (hadRows && isUndone)
                m_changes.showRollback(addForProcess(Kind::Step, event, QStringLiteral("ROLLBACK")), m_at);
            return;
        }
        TraceRow &row = addForProcess(Kind::Step, event, stepCaption(event));
        row.detail = stepResult(step, facts);
        if (hadRows && isUndone)
            m_changes.showRollback(row, m_at);
        else if (hasRows && !facts.inTransaction && !isUndone)
            showCommit(row, event, step);
    }

    void showCommit(TraceRow &row, const Event &event, Step step)
    {
        showRows(row);
        row.arrow = Arrow::Delivered;
        if (!event.changes || event.changes->rows.isEmpty()) // It wrote the same values, or the file could not be read yet.
            row.change = TimelineText::tr("committed");
        else if (step == Step::MarkSent)
            row.change = TimelineText::tr("marked as sent");
        if (step == Step::MarkSent) // Its box shows no count, so no duplicate either.
            row.changeKind = Change::Stored;
        if (m_now.hasLostPower() || plansPowerCut())
            row.detail = joinedDetails(row.detail, syncResult(event.facts->ops));
    }

    bool plansPowerCut() const
    {
        const auto isKill = [](const Choice &choice) { return choice.kind == Choice::Kind::Kill; };
        return (m_experiment.isTraffic() && m_experiment.cutAfterRequests > 0) ||
               (m_experiment.fault.cutsPower() &&
                (m_experiment.fault.place || std::ranges::any_of(m_experiment.schedule, isKill)));
    }

    // Services

    void addCall(const Event &event)
    {
        m_service = serviceLane(*event.call);
        TraceRow &row = addForProcess(Kind::Step, event, stepCaption(event));
        row.target = m_service;
        row.arrow = Arrow::Sent;
        m_processes[event.worker].callRow = m_writer.lastRow();
    }

    void addCallAnswer(const Event &event)
    {
        if (event.worker < 0) {
            TraceRow &row = addState(TimelineText::tr("reconciliation requests a charge"));
            return showAnswer(row, event);
        }
        Process &process = m_processes[event.worker];
        const bool isSameRow = process.callRow >= 0 && process.callRow == m_writer.lastRow();
        TraceRow &row = isSameRow           ? extendLastRow()
                        : process.isWorking ? addForProcess(Kind::Step, event, stepCaption(event))
                                            : addState(TimelineText::tr("the service handles the last call"));
        process.callRow = process.isWorking ? m_writer.lastRow() : -1;
        row.target = serviceLane(*event.call);
        if (row.kind == Kind::Step)
            row.arrow = event.callAnswer->error.isEmpty() ? Arrow::Delivered : isSameRow ? Arrow::Lost : Arrow::None;
        showAnswer(row, event);
    }

    void showAnswer(TraceRow &row, const Event &event)
    {
        const protocol::CallAnswer &answer = *event.callAnswer;
        if (!answer.error.isEmpty())
            row.detail = failedCallResult(answer);
        else if (const QString text = callAnswerText(*event.call, answer); !text.isEmpty())
            TraceChanges::show(row, serviceLane(*event.call), text,
                               event.call->kind == protocol::Call::Kind::Keep ? Change::Stored : Change::Unchanged);
        else if (!event.relay || m_index.requestOf(m_at) >= 0) // An earlier run's message is not among the traced emails.
            showEffects(row, event.call->kind == protocol::Call::Kind::Charge);
    }

    void addRefund(const Event &event)
    {
        TraceRow &row = addState(TimelineText::tr("reconciliation refunds a charge"));
        if (event.callAnswer && !event.callAnswer->error.isEmpty())
            row.detail = failedCallResult(*event.callAnswer);
        else
            showEffects(row, true);
    }

    void addServiceEnd(const Event &event)
    {
        const int lane = event.call ? serviceLane(*event.call) : m_service;
        TraceRow &row = append(Kind::Kill, lane, {}, TimelineText::tr("the service crashes"));
        const Stored before = m_changes.storedAt(m_at), after = m_changes.storedAt(m_at + 1);
        if (after.emails != before.emails || after.charges != before.charges)
            showEffects(row, after.charges != before.charges);
        else if (event.outside && event.outside->rows.forgotten)
            TraceChanges::show(row, m_changes.serviceLane(StepTarget::Cache), TimelineText::tr("cache cleared"), Change::Stored);
        else if (m_now.usesCache())
            row.detail = TimelineText::tr("no cached key survives");
    }

    // Crashes and other faults

    /// Where the event's process was when it died.
    QString placeOfCrash(const Event &event)
    {
        const Process process = m_processes.value(event.worker);
        const bool isAtStep = process.isWorking || (event.relay && m_processes.contains(event.worker) && process.lane < 0);
        if (!isAtStep || event.step < 0 || event.step >= stepsOf(event).size())
            return event.powerCut                     ? QString()
                   : process.lane < 0 || event.byHand ? TimelineText::tr("while idle")
                                                      : TimelineText::tr("after its last step");
        if (event.op >= 0)
            return TimelineText::tr("inside %1, before “%2”").arg(stepCaption(event), process.nextFileOp);
        return (process.callRow >= 0 ? TimelineText::tr("during %1") : TimelineText::tr("before %1")).arg(stepCaption(event));
    }

    void addKill(const Event &event)
    {
        const QString place = placeOfCrash(event);
        addForProcess(Kind::Kill, event,
                      event.kind == EventKind::WorkerEnded ? TimelineText::tr("exited")
                      : event.byHand                       ? TimelineText::tr("killed manually")
                                                           : TimelineText::tr("killed"))
            .detail = place;
        Process &process = m_processes[event.worker];
        m_lastKill = {m_writer.lastRow(), event.op >= 0,
                      process.hasUncommittedRows || (event.op >= 0 && writesFile(stepOf(event)))};
        endAttempt(process);
    }

    /// The first read after a kill shows whether its transaction was rolled back.
    void addRecovery(const Event &event)
    {
        if (std::exchange(m_lastKill.row, -2) != m_writer.lastRow())
            return;
        TraceRow &row = extendLastRow();
        const bool hasCommitted = m_lastKill.wasInsideStep && m_isWholeRun && event.changes && !event.changes->rows.isEmpty();
        if (m_lastKill.wasInsideStep)
            row.detail = joinedDetails(row.detail, recoveryResult(m_experiment, event));
        if (hasCommitted || !event.intact || (m_lastKill.wasInsideStep && m_changes.hasUnshownRows(m_at)))
            showRows(row);
        else if (m_lastKill.hadUncommittedRows && (event.changes || !m_lastKill.wasInsideStep))
            m_changes.showRollback(row, m_at);
    }

    /// For a request that is not traced.
    QString nameOfOther(int request) const
    {
        constexpr qsizetype maxLength = 24;
        const RequestAssessment &other = m_now.assessment().requests()[request];
        const QString rid = inOneLine(other.request.rid, maxLength);
        return m_experiment.namesClients() && !m_experiment.sharedRequest
                   ? TimelineText::tr("%1 from %2").arg(rid, clientName(m_experiment, other.client))
                   : rid;
    }

    void addPowerCut(const Event &event)
    {
        TraceRow &row = append(Kind::PowerCut, m_database, {}, TimelineText::tr("power cut (simulated)"));
        const int hit = event.client < 0 ? -1 : m_now.assessment().indexOfWorker(event.worker);
        const QString other = event.step >= stepsOf(event).size() ? TimelineText::tr("after %1") : TimelineText::tr("during %1");
        const QString place = hit < 0 || m_requests.contains(hit) ? placeOfCrash(event) : other.arg(nameOfOther(hit));
        row.detail = joinedDetails(place, m_queued > 0 ? TimelineText::tr("waiting requests are dropped") : QString());
        m_writer.endAllBars();
        m_processes.clear();
        m_queued = 0;
    }

    void addRestart(const Event &event)
    {
        const Stored before = m_changes.shown();
        TraceRow &row = addState(TimelineText::tr("restart"));
        showRows(row);
        if (m_changes.hasShownCorruption())
            return;
        const bool losesValue = m_changes.newValue(m_at)
                                    ? losesRows(event.cut->effect())
                                    : m_isWholeRun && event.changes && !event.changes->rows.jobsRemoved.isEmpty() &&
                                          event.changes->rows.jobsAdded.isEmpty();
        const bool losesCommit = losesValue || m_changes.shown().rows.jobs < before.rows.jobs ||
                                 m_changes.shown().rows.records < before.rows.records;
        row.detail = joinedDetails(recoveryResult(m_experiment, event),
                                   losesCommit ? TimelineText::tr("a commit is lost") : QString());
    }

    void addDeletion(const Event &event)
    {
        const bool isExpiry = event.kind == EventKind::RecordsPurged;
        const bool clearsCache = event.outside && event.outside->rows.forgotten;
        QString time = !isExpiry ? QString()
                                 : TimelineText::tr("at %1; retention %2")
                                       .arg(durationText((event.labMs + m_clockShiftMs) / 1000 * 1000),
                                            durationText(m_experiment.keepSeconds.value_or(0) * 1000));
        if (isExpiry && m_experiment.keepSeconds < kRoundedBelowSeconds)
            time = TimelineText::tr("%1, counted in whole seconds").arg(time);
        if (event.worker >= 0) {
            addState(TimelineText::tr("the keys in the memory of %1 expire").arg(processName(m_experiment, event))).detail = time;
        } else if (!clearsCache || (event.changes && !event.changes->rows.isEmpty())) {
            TraceRow &row = addState(isExpiry ? TimelineText::tr("records are purged")
                                              : TimelineText::tr("the records are deleted"));
            row.detail = isExpiry || m_changes.storedAt(m_at).rows.records > 0 || m_requests.isEmpty()
                             ? time
                             : TimelineText::tr("this request had none");
            showRows(row);
        }
        if (clearsCache) {
            TraceRow &row = addState(isExpiry ? TimelineText::tr("cached keys expire")
                                              : TimelineText::tr("the keys are deleted"));
            row.detail = time;
            TraceChanges::show(row, m_changes.serviceLane(StepTarget::Cache), TimelineText::tr("cache cleared"), Change::Stored);
        }
    }

    void addForeignChange(const Event &event)
    {
        TraceRow &row = addState(TimelineText::tr("another program changes the file"));
        if (event.times > 1)
            row.detail = TimelineText::tr("%L1 times; only the final state is recorded").arg(event.times);
        showRows(row);
    }

    void addError(const Event &event)
    {
        constexpr qsizetype maxLength = 200;
        TraceRow &row = event.worker < 0 ? addState(TimelineText::tr("error"))
                                         : addForProcess(Kind::Note, event, TimelineText::tr("error"));
        row.detail = inOneLine(event.error->text(), maxLength);
        if (event.worker >= 0)
            endAttempt(m_processes[event.worker]);
    }

    void addIntegrityCheck(const Event &event)
    {
        if (!m_changes.hasShownCorruption() && (!event.intact || (event.changes && event.changes->rows.damage.any())))
            showRows(addState(TimelineText::tr("the file is checked")));
    }

    /// Another request's event, which changed the traced rows or is the cause of their harm.
    void addForeign(const Event &event)
    {
        const QString name = nameOfOther(m_index.requestOf(m_at));
        if (event.kind == EventKind::Killed || event.kind == EventKind::WorkerEnded) {
            addState(TimelineText::tr("%1 crashes").arg(processName(m_experiment, event)))
                .detail = TimelineText::tr("while it handles %1").arg(name);
            return;
        }
        const bool commits = event.kind == EventKind::StepDone && m_changes.newValue(m_at);
        if (commits || m_changes.hasUnshownRows(m_at))
            showRows(addState(commits ? TimelineText::tr("%1 commits").arg(name) : TimelineText::tr("the file is read again")));
    }

    const QList<Event> &m_events;
    const TraceIndex &m_index;
    Moment m_now; ///< Only until build() returns, because a copy makes the next event expensive for the original.
    Experiment m_experiment;
    QList<int> m_requests;
    bool m_isWholeRun;
    bool m_isRevealed;
    QList<int> m_clients; ///< Those with their own lanes.

    QStringList m_plan; ///< What, besides the events, decides the rows.
    QList<int> m_done;  ///< The events that have been added.
    TraceWriter m_writer;
    qint64 m_clockShiftMs = 0; ///< The sum of the clock's jumps, which Event::labMs leaves out.
    TraceChanges m_changes{m_events, m_index, m_now, m_requests, m_writer};
    int m_database = 0, m_service = 0; ///< Lanes. The service is the one that was called last.
    int m_at = 0;                      ///< The current event.
    QHash<int, int> m_rowOfEvent;
    QHash<int, Process> m_processes;
    std::optional<std::pair<MessageKey, int>> m_lastSent; ///< With its row.
    QMap<int, std::optional<Reply>> m_repliesToOthers;    ///< By client, for its latest attempt.
    bool m_hasSentRequest = false;
    int m_queued = 0; ///< Requests that wait for a worker.
    struct LastKill
    {
        int row = -2;
        bool wasInsideStep = false;
        bool hadUncommittedRows = false;
    } m_lastKill;
};

RunTrace buildTrace(const QList<Event> &events, const TraceIndex &index, const Moment &now, const TraceOptions &options)
{
    return GrowingTrace().at(events, index, now, options);
}

RunTrace GrowingTrace::at(const QList<Event> &events, const TraceIndex &index, const Moment &now, const TraceOptions &options)
{
    auto fresh = std::make_shared<RunTraceBuilder>(events, index, now, options);
    std::optional<RunTrace> trace = m_builder && m_builder->hasSamePlan(*fresh) ? m_builder->build(now) : std::nullopt;
    if (!trace) {
        m_builder = std::move(fresh);
        trace = m_builder->build(now);
    }
    return trace.value_or(RunTrace());
}

RunTrace buildTrace(const Recording &run, const TraceOptions &options)
{
    Moment now(run.experiment);
    TraceIndex index;
    for (const Event &event : run.events) {
        now.apply(event);
        index.add(event, now);
    }
    return buildTrace(run.events, index, now, options);
}

QList<TraceRow> rowsSince(const Recording &run, qsizetype first)
{
    QList<TraceRow> rows = buildTrace(run, {.tracesAllRequests = true}).rows;
    rows.removeIf([first](const TraceRow &row) { return row.lastEvent < first; });
    return rows;
}

} // namespace retrylab
