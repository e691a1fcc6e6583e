// What a Run does beyond its workers: the services outside, the relay, and the records' retention period.
#include "engine/run.h"
#include "history/reconciliation.h"
#include "platform/nativepath.h"

#include <algorithm>

namespace retrylab {

using namespace protocol;

QString outsidePathOf(const QString &labFile)
{
    return labFile + QStringLiteral("-outside");
}

void removeLabFiles(const QString &labFile)
{
    if (labFile.isEmpty())
        return;
    for (const QString &path : {labFile, outsidePathOf(labFile)}) {
        for (int file = 0; file < DiskFiles::count; ++file)
            removeFile(path + DiskFiles::suffix(file));
    }
}

// ---- calls ----

void Run::onCall(int index, const Call &call)
{
    Slot &slot = m_slots[std::size_t(index)];
    slot.phase = Slot::Phase::Calling;
    Event asked = event(EventKind::CallSent, index);
    asked.step = call.step;
    asked.call = call;
    say(asked);
    // What the relay sends stems from the request whose worker had stored the message.
    const Origin origin = slot.relay ? m_watcher.originOfMessage(call.number.toLongLong()) : originOf(slot, index);
    m_services.order({Serve{call}, index, origin});
}

/// Whoever asked is told.
void Run::onServed(const ServiceDispatcher::Order &order, const CallAnswer &answer)
{
    const auto *serve = std::get_if<Serve>(&order.command);
    const EventKind kind = serve ? EventKind::CallAnswered : EventKind::Refunded;
    Event answered = order.caller >= 0 ? event(kind, order.caller) : event(kind);
    if (serve) {
        answered.step = serve->call.step;
        answered.call = serve->call;
    }
    answered.callAnswer = answer;
    answered.outside = m_services.look(order.origin);
    say(answered);
    if (order.caller < 0 || m_slots[std::size_t(order.caller)].phase != Slot::Phase::Calling)
        return; // The lab itself had asked, or the worker was killed meanwhile.
    m_slots[std::size_t(order.caller)].phase = Slot::Phase::Running;
    m_slots[std::size_t(order.caller)].process->send(answer);
}

void Run::reconcile()
{
    if (!m_settled || m_broken)
        return;
    const QList<Difference> differences = reconciliationOf(m_timeline.latest());
    for (const Difference &difference : differences) {
        const Request &request = difference.request;
        const Origin origin{-1, 0, -1, 0, request.scope, request.rid};
        if (difference.charge) {
            m_services.order({Refund{difference.charge->id}, -1, origin});
        } else {
            // By its own key: a payment that was made all the same is not made again.
            m_services.order({Serve{{0, Call::Kind::Charge, request.reference(), {}, request.reference()}}, -1, origin});
        }
    }
    if (!differences.isEmpty())
        goOn();
}

// ---- the relay ----

/// It looks into the outbox whenever a message may wait there, and no more often than a client would try.
void Run::wakeRelay()
{
    const Experiment &experiment = m_timeline.experiment();
    const auto atWork = std::count_if(m_slots.begin(), m_slots.end(), [](const Slot &slot) { return slot.relay && slot.hand; });
    if (experiment.design.relay.isEmpty() || m_roundsFailed >= experiment.policy.tries || atWork >= experiment.relays
        || m_timeline.latest().unsent().isEmpty())
        return;
    const int index = employ(true);
    if (index < 0)
        return;
    Slot &slot = m_slots[std::size_t(index)];
    slot.hand = Try{-1, 0, ++m_rounds, {}, 0};
    if (slot.phase == Slot::Phase::Idle)
        handOver(index);
}

void Run::endRound(int index, const Reply &reply)
{
    Slot &slot = m_slots[std::size_t(index)];
    m_roundsFailed = reply.acknowledges() ? 0 : m_roundsFailed + 1;
    slot.step = int(stepsOf(slot).size());
    slot.phase = Slot::Phase::Idle;
    if (slot.dies && slot.step == killGapOf(slot))
        return; // With its hand still full, so that it is seen to die.
    if (slot.dies)
        say(event(EventKind::KillPointMissed, index));
    slot.dies = false;
    slot.hand.reset();
}

// ---- the clock that stored_at goes by ----

void Run::moveClock(qint64 seconds)
{
    m_clock.move(seconds);
    Event moved = event(EventKind::ClockMoved);
    moved.ms = seconds * 1000;
    say(moved);
}

/// Deletes the records that have been kept for as long as records are. A server does so now and then; here it is just
/// before a client asks, when it matters.
void Run::purge()
{
    const auto &keep = m_timeline.experiment().keepSeconds;
    const qint64 upTo = clockSeconds() - keep.value_or(0);
    const QList<Moment::Record> &records = m_timeline.latest().records();
    if (!keep || std::none_of(records.begin(), records.end(), [upTo](const auto &r) { return r.row.storedAt <= upTo; }))
        return;
    if (const auto deleted = m_watcher.deleteRecords(upTo))
        lookAtFile(event(EventKind::RecordsPurged));
    else if (deleted.error().code != ErrorCode::Locked)
        sayFailed(deleted.error());
}

} // namespace retrylab
