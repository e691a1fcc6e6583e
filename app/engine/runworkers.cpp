// The workers of a Run: who gets a request, what a message means, how one dies.
#include "engine/run.h"

#include "narration/headline.h"

#include <algorithm>
#include <utility>

namespace retrylab {

using namespace protocol;

const Design &Run::designOf(const Slot &slot) const
{
    const Experiment &experiment = m_timeline.experiment();
    return slot.relay ? experiment.design : experiment.designOfTry(slot.hand->no);
}

/// The steps that it goes through.
const QList<Step> &Run::stepsOf(const Slot &slot) const
{
    return slot.relay ? designOf(slot).relay : designOf(slot).steps;
}

/// Where it is to die, if it is; -1: nowhere.
int Run::killGapOf(const Slot &slot) const
{
    const Experiment &experiment = m_timeline.experiment();
    return slot.dies ? (slot.relay ? experiment.relayKillGap : experiment.killGap).value_or(-1) : -1;
}

int Run::killOpOf(const Slot &slot) const
{
    return slot.relay ? -1 : m_timeline.experiment().killOp.value_or(-1);
}

/// It has come to its kill point behind the last step.
bool Run::diesNow(const Slot &slot) const
{
    return slot.dies && slot.step == killGapOf(slot) && killOpOf(slot) < 0;
}

void Run::assign()
{
    while (!m_queue.isEmpty()) {
        const int chosen = employ(false);
        if (chosen < 0)
            return; // All hands are full; the request waits.
        Slot &slot = m_slots[std::size_t(chosen)];
        slot.hand = m_queue.takeFirst();
        if (slot.phase == Slot::Phase::Idle)
            handOver(chosen);
    }
}

/// One with nothing in hand, or a new one if there may be more; -1: none.
int Run::employ(bool asRelay)
{
    int chosen = -1;
    int alive = 0;
    for (std::size_t i = 0; i < m_slots.size(); ++i) {
        const Slot &slot = m_slots[i];
        if (slot.relay != asRelay)
            continue;
        alive += slot.phase != Slot::Phase::Dead;
        if (slot.phase == Slot::Phase::Idle && !slot.hand)
            chosen = int(i);
    }
    if (chosen >= 0 || alive >= (asRelay ? m_timeline.experiment().relays : m_timeline.experiment().workers))
        return chosen;
    chosen = int(m_slots.size());
    m_slots.emplace_back();
    Slot &slot = m_slots.back();
    slot.relay = asRelay;
    slot.process = m_pool.take();
    WorkerProcess *process = slot.process.get();
    connect(process, &WorkerProcess::message, this, [this, chosen](const Message &m) { onMessage(chosen, m); });
    connect(process, &WorkerProcess::ended, this, [this, chosen](int signal) { onEnded(chosen, signal); });
    connect(process, &WorkerProcess::failed, this, [this, chosen](const Error &e) { onFailed(chosen, e); });
    if (process->isReady()) {
        slot.phase = Slot::Phase::Idle;
    } else {
        connect(process, &WorkerProcess::ready, this, [this, chosen] {
            hear();
            m_slots[std::size_t(chosen)].phase = Slot::Phase::Idle;
            handOver(chosen);
            advance();
        });
    }
    return chosen;
}

/// Unless the file has gone meanwhile: a worker would open whatever has its name now. The run ends then.
void Run::handOver(int index)
{
    if (!m_watcher.isStillThere())
        return;
    Slot &slot = m_slots[std::size_t(index)];
    const Experiment &experiment = m_timeline.experiment();
    const bool isNew = !slot.introduced;
    if (isNew) {
        slot.introduced = true;
        say(event(EventKind::WorkerStarted, index));
        slot.process->send(Open{m_file, experiment.file});
    }
    slot.phase = isNew ? Slot::Phase::Opening : Slot::Phase::Running;
    slot.step = -1;
    slot.op = -1;
    slot.until = 0;
    slot.dies = (slot.relay ? experiment.relayKillGap : experiment.killGap) && slot.hand->isVeryFirst();
    slot.lastTurn = ++m_turn;
    slot.toldSeconds = clockSeconds();
    slot.seenStoredAt = -1;
    slot.process->send(Handle{designOf(slot), slot.hand->request, slot.toldSeconds, slot.hand->firstSentSeconds, slot.relay,
                              slot.hand->follows});
}

/// What to tell a worker that waits before a step or inside one.
Go Run::goOn(const Slot &slot) const
{
    std::optional<int> untilOp;
    if (slot.step == killGapOf(slot) && killOpOf(slot) > slot.op)
        untilOp = killOpOf(slot);
    if (m_stepsInto && m_pace != Unlimited)
        untilOp = slot.op + 1;
    return untilOp ? Go{slot.step + 1, untilOp} : Go{goUntil(slot), {}};
}

/// How far a worker may go by itself: at full speed and alone, until something of it can be seen from outside. Up to
/// there nobody could tell the difference, and a round trip for each step is saved.
int Run::goUntil(const Slot &slot) const
{
    int until = slot.step + 1;
    const auto inHand = std::count_if(m_slots.begin(), m_slots.end(), [](const Slot &s) { return s.hand.has_value(); });
    const Experiment &experiment = m_timeline.experiment();
    const bool eachIsChosen = experiment.countedClock && (m_keepsDecisions || m_director || m_scheduleAt < experiment.schedule.size());
    if (m_pace != Unlimited || inHand > 1 || eachIsChosen)
        return until;
    const qsizetype steps = stepsOf(slot).size();
    const int gap = killGapOf(slot);
    const QList<CommitGroup> groups = slot.relay ? designOf(slot).relayGroups() : designOf(slot).commitGroups();
    const auto commits = [&](int step) {
        return std::any_of(groups.begin(), groups.end(), [step](const CommitGroup &g) { return g.last == step; });
    };
    while (until < steps - 1 && until != gap && !commits(until - 1) && stepsOf(slot)[until - 1] != Step::Reply)
        ++until;
    return until;
}

void Run::onMessage(int index, const Message &message)
{
    Slot &slot = m_slots[std::size_t(index)];
    if (slot.phase == Slot::Phase::Dying || slot.phase == Slot::Phase::Dead)
        return;
    hear();
    if (const auto *trouble = std::get_if<Trouble>(&message)) {
        // It has no answer to give; the client will run out of patience. Without its file, the run ends.
        Error error = trouble->error;
        if (error.subject.isEmpty())
            error.subject = QString::number(slot.process->pid());
        if (slot.hand && m_watcher.isStillThere())
            sayFailed(error, index);
        if (slot.relay)
            ++m_roundsFailed;
        slot.hand.reset();
        slot.introduced = slot.phase != Slot::Phase::Opening;
        slot.phase = Slot::Phase::Idle;
    } else if (const auto *opened = std::get_if<Opened>(&message)) {
        slot.phase = Slot::Phase::Running;
        slot.isUnread = opened->isLocked;
    } else if (slot.phase == Slot::Phase::Closing) {
        if (!std::holds_alternative<Closed>(message))
            return;
        slot.phase = Slot::Phase::Idle;
        slot.hand.reset();
        slot.introduced = false;
    } else if (!slot.hand) {
        return; // The answer to Close, of an earlier run.
    } else if (const auto *at = std::get_if<At>(&message)) {
        if (slot.step < 0) {
            Event received = event(EventKind::RequestReceived, index);
            if (!slot.relay)
                received.request = slot.hand->request;
            say(received);
        }
        slot.step = at->step;
        slot.op = at->op;
        if (at->op < 0)
            slot.lockDeadline = -1;
        slot.phase = at->step < slot.until && at->op < 0 ? Slot::Phase::Running : Slot::Phase::AtStep;
        Event reached = event(at->file ? EventKind::FileOpReached : EventKind::StepReached, index);
        if (at->file) {
            reached.ops = {*at->file};
            reached.files = DiskFiles::of(m_file);
        }
        say(reached);
        m_pool.replenishSoon();
    } else if (std::holds_alternative<Blocked>(message)) {
        slot.phase = Slot::Phase::Blocked;
        if (slot.lockDeadline < 0) { // Else it tried again in vain.
            slot.lockDeadline = now() + m_timeline.experiment().file.lockWaitMs;
            noteFootprint({Footprint::Lock | Footprint::Readers | Footprint::Waits | Footprint::Clock, Footprint::Waits});
            say(event(EventKind::StepBlocked, index));
        }
        if (m_timeline.experiment().file.lockWaitMs == 0) {
            slot.phase = Slot::Phase::Running;
            slot.process->send(GiveUp{});
        } else if (m_pace == Unlimited && !isHeldByOurs(slot)) {
            m_lockPoll.start();
        }
    } else if (const auto *done = std::get_if<StepDone>(&message)) {
        slot.phase = Slot::Phase::Running; // Until the next announcement, which is on its way.
        slot.op = -1;
        noteFootprint(footprintOf(slot, *done));
        slot.isUnread = slot.isUnread && !usesFile(stepsOf(slot)[done->step]);
        if (done->found && !done->foundResult && !m_timeline.latest().records().isEmpty())
            slot.seenStoredAt = m_timeline.latest().records().constFirst().row.storedAt;
        if (done->record && !done->recordResult)
            slot.seenStoredAt = slot.toldSeconds;
        const TxnState before = std::exchange(slot.txn, done->txn);
        if (slot.txn == TxnState::None)
            slot.isStale = false;
        if (slot.txn < before || slot.lockDeadline >= 0)
            releaseLocks(slot);
        if (done->error.isEmpty() && !done->inTransaction && (before == TxnState::Write || done->job || done->record)) {
            for (Slot &other : m_slots)
                other.isStale = other.isStale || (&other != &slot && other.txn != TxnState::None);
        }
        if (m_keepsDecisions) {
            StepDone met = *done;
            met.ops.clear();
            slot.history += encode(met);
        }
        Origin origin = originOf(slot, index);
        if (done->job)
            origin.item = designOf(slot).itemOf(done->step);
        m_watcher.note(*done, origin);
        Event did = event(EventKind::StepDone, index);
        did.step = done->step;
        did.facts = *done;
        // Looked at while it goes on, the disk would show what later steps did; inside a transaction, nothing of it.
        const bool waits = done->step + 1 >= slot.until || !done->error.isEmpty();
        if (waits)
            did.files = DiskFiles::of(m_file);
        if (waits && !done->inTransaction)
            lookAtFile(did);
        else
            say(did);
        return; // The announcement goes on with it.
    } else if (const auto *call = std::get_if<Call>(&message)) {
        onCall(index, *call);
    } else if (const auto *answered = std::get_if<Answer>(&message); answered && slot.relay) {
        endRound(index, answered->reply);
    } else if (answered && answered->goesOn) {
        answer(index, *answered);
    } else if (answered || std::holds_alternative<Finished>(message)) {
        const QList<Step> &steps = stepsOf(slot);
        slot.step = int(steps.size());
        const bool isMissed = slot.dies && !diesNow(slot);
        const bool keepsNothing = !steps.contains(Step::Remember);
        if (answered)
            answer(index, *answered);
        else
            finish(index);
        if (keepsNothing)
            slot.history.clear();
        if (isMissed) {
            say(event(EventKind::KillPointMissed, index));
            slot.dies = false;
            const int client = slot.hand->client;
            slot.hand.reset();
            goOnToNextRequest(client);
        }
        assign();
    }
    advance();
}

/// Its client has had its answer for long.
void Run::finish(int index)
{
    Slot &slot = m_slots[std::size_t(index)];
    say(event(EventKind::WorkFinished, index));
    slot.phase = Slot::Phase::Idle;
    if (!slot.dies)
        slot.hand.reset();
}

Origin Run::originOf(const Slot &slot, int index) const
{
    const QList<Moment::Worker> &workers = m_timeline.latest().workers();
    return {index, slot.process->pid(), slot.hand->client, slot.hand->no, slot.hand->request.scope, slot.hand->request.rid,
            index < workers.size() ? workers[index].found : std::nullopt};
}

void Run::kill(int index, bool byHand)
{
    Slot &slot = m_slots[std::size_t(index)];
    if (slot.phase == Slot::Phase::Dying || slot.phase == Slot::Phase::Dead)
        return;
    slot.byHand = byHand;
    slot.phase = Slot::Phase::Dying;
    slot.process->kill();
}

void Run::onEnded(int index, int signal)
{
    Slot &slot = m_slots[std::size_t(index)];
    const bool asked = slot.phase == Slot::Phase::Dying;
    hear();
    if (asked)
        noteFootprint(footprintOfDeath(slot));
    slot.phase = Slot::Phase::Dead;
    slot.txn = TxnState::None;
    releaseLocks(slot);
    Event ended = event(asked ? EventKind::Killed : EventKind::WorkerEnded, index);
    ended.signal = signal;
    ended.byHand = slot.byHand;
    say(ended);
    if (slot.relay && !asked)
        ++m_roundsFailed; // Else one that always dies would be started for ever.
    const int clientIndex = slot.hand ? slot.hand->client : -1; // The relay has none.
    const bool hadReplied = clientIndex >= 0 && m_clients[std::size_t(clientIndex)].state == Client::State::Done
        && m_clients[std::size_t(clientIndex)].number == slot.hand->number;
    if (clientIndex >= 0)
        m_watcher.expect(slot.hand->request.payload, designOf(slot), originOf(slot, index));
    slot.hand.reset();
    // First the disk as it was left; only then open the file, which may roll a hot journal back.
    Event left = event(EventKind::FilesSeen);
    left.files = DiskFiles::of(m_file);
    say(left);
    lookAtFile(event(EventKind::FileRead));
    if (m_asks && m_pace != Unlimited && questionNow(m_timeline.latest(), m_timeline.events().constLast())) {
        setPace(Paused);
        if (!m_settled) // With a relay's death all may be over: nothing would go on after the answer.
            Q_EMIT questionRaised();
    }
    if (hadReplied)
        goOnToNextRequest(clientIndex);
    assign();
    advance();
}

void Run::onFailed(int index, const Error &error)
{
    Slot &slot = m_slots[std::size_t(index)];
    if (error.code != ErrorCode::Protocol) { // No other will do better.
        slot.process->disconnect(this);
        slot.phase = Slot::Phase::Dead;
        slot.hand.reset();
        return fail(error);
    }
    sayFailed(error, index);
}

// ---- one that hangs ----

void Run::setLongestSilence(int ms)
{
    m_silence.setInterval(ms / 2);
}

void Run::hear()
{
    m_isSilent = false;
    m_silence.start();
}

void Run::watchSilence()
{
    if (m_settled || !isBusy())
        m_silence.stop();
    else if (!m_silence.isActive())
        hear();
}

/// Stopped, or caught in an endless loop: a process that says nothing is as good as dead, and its clients ask another.
void Run::endSilent()
{
    // It may be this process that stood still: what the others have said meanwhile is heard first.
    if (!std::exchange(m_isSilent, true))
        return;
    for (std::size_t i = 0; i < m_slots.size(); ++i) {
        const Slot &slot = m_slots[i];
        if (slot.phase != Slot::Phase::Starting && slot.phase != Slot::Phase::Opening && slot.phase != Slot::Phase::Running)
            continue;
        sayFailed({ErrorCode::WorkerSilent, QString::number(2 * m_silence.interval() / 1000), {}}, int(i));
        slot.process->kill();
    }
    m_services.endBusy();
}

} // namespace retrylab
