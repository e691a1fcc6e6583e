// What the things done in a Run depend on and change: so a search knows which of them it need not try in both orders.
#include "engine/run.h"

namespace retrylab {

using namespace protocol;

void Run::noteFootprint(const Footprint &footprint)
{
    if (m_keepsDecisions && !m_decisions.isEmpty())
        m_decisions.last().footprint = footprint;
}

/// Of a step, before the worker's state is brought up to it.
Footprint Run::footprintOf(const Slot &slot, const StepDone &done) const
{
    using Part = Footprint;
    const Step step = stepsOf(slot)[done.step];
    if (!done.error.isEmpty() || done.rolledBack || (slot.isUnread && usesFile(step)))
        return {};
    if (!slot.relay && designOf(slot).worksAfterReply()) // Any step may be the one that ends the handling.
        return {};
    Footprint print{Part::None, Part::None};
    const auto both = [&print](Footprint::Parts parts) {
        print.needs |= parts;
        print.changes |= parts;
    };
    switch (step) {
    case Step::BeginDeferred: // It takes no lock yet.
    case Step::LookUpMemory:
    case Step::Remember:
    case Step::CheckAge: break;
    case Step::Reply:
        if (!m_queue.isEmpty()) // The next request is handed over at once.
            return {};
        print.needs |= Part::Clock; // Told that it is busy, the client makes a pause.
        print.changes |= Part::Hands;
        if (m_timeline.experiment().messages)
            both(Part::Messages);
        break;
    case Step::LookUpCache:
    case Step::KeepInCache:
    case Step::SendMail:
    case Step::SendMessage:
    case Step::Charge:
    case Step::ChargeWithKey: both(Part::Outside); break;
    default:
        if (done.txn < slot.txn) {
            print.needs |= Part::Readers;
            print.changes |= Part::Readers;
            if (slot.txn == TxnState::Write)
                both(Part::Rows | Part::Lock);
        } else if (done.txn > slot.txn) {
            print.needs |= Part::Waits | (done.txn == TxnState::Write ? Part::Lock : Part::Rows);
            print.changes |= Part::Readers | (done.txn == TxnState::Write ? Part::Lock : Part::None);
            if (slot.txn == TxnState::Read) // What it has read may be out of date.
                print.needs |= Part::Rows;
        } else if (slot.txn == TxnState::None) {
            print.needs |= Part::Rows | Part::Waits; // Who waits to commit lets no new reader in.
            if (step != Step::LookUp && step != Step::CheckVersion && step != Step::PickMessage) {
                print.needs |= Part::Lock | Part::Readers;
                print.changes |= Part::Rows;
            }
        } // Else what it does stays its own until COMMIT, and what it sees does not change.
    }
    if (done.txn < slot.txn || slot.lockDeadline >= 0) {
        print.needs |= Part::Waits;
        if (slot.lockDeadline >= 0 || isAnyBlocked()) // It waits no more; they try again.
            print.changes |= Part::Waits;
    }
    if (print.changes & Part::Rows && !m_timeline.experiment().design.relay.isEmpty())
        both(Part::Lanes); // The relay may begin.
    return print;
}

Footprint Run::footprintOfDeath(const Slot &slot) const
{
    using Part = Footprint;
    if (slot.lockDeadline >= 0 || !m_queue.isEmpty())
        return {};
    Footprint print{Part::Clock | Part::Waits, Part::Hands};
    if (m_timeline.experiment().messages) { // Its client may wait in vain from now on.
        print.needs |= Part::Messages;
        print.changes |= Part::Messages | Part::Clock;
    }
    if (isAnyBlocked()) // They try again.
        print.changes |= Part::Waits;
    if (slot.txn != TxnState::None)
        print.changes |= Part::Lock | Part::Readers;
    if (slot.relay) { // Another takes its place.
        print.needs |= Part::Rows | Part::Lanes;
        print.changes |= Part::Lanes;
    }
    return print;
}

/// Of a message, and of a client that waits for one: what follows by itself can be a pause.
Footprint Run::footprintOfMessage(const Choice &choice) const
{
    using Part = Footprint;
    if (!m_timeline.experiment().messages || m_timeline.experiment().keepSeconds || !m_queue.isEmpty())
        return {};
    Footprint print{Part::Messages | Part::Hands | Part::Clock, Part::Messages | Part::Clock};
    if (choice.kind == Choice::Kind::Arrival &&
        !choice.ofReply) { // It goes to an idle worker or a new one, which opens the file.
        print.needs |= Part::Lanes | Part::Waits;
        print.changes |= Part::Lanes | Part::Hands;
    }
    return print;
}

/// A client's next try goes to an idle worker or a new one, which opens the file.
Footprint Run::footprintOfSending() const
{
    using Part = Footprint;
    if (m_timeline.experiment().keepSeconds || !m_queue.isEmpty())
        return {};
    return {Part::Hands | Part::Lanes | Part::Waits | Part::Clock, Part::Lanes | Part::Clock};
}

} // namespace retrylab
