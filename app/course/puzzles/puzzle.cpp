#include "course/puzzles/puzzle.h"

#include "course/lessons/tasks.h"

#include <algorithm>
#include <functional>

namespace retrylab {

const PuzzleOffer *PuzzleState::offerOf(const PuzzleMove &move) const
{
    const auto found = std::ranges::find(offers, move, &PuzzleOffer::move);
    return found == offers.end() ? nullptr : &*found;
}

std::optional<PuzzleMove> PuzzleState::defaultMove() const
{
    return offers.isEmpty() || offers.constFirst().decision ? std::nullopt : std::optional(offers.constFirst().move);
}

Puzzle Puzzle::of(const Lesson &lesson, const Question &question)
{
    Experiment given = givenFor(lesson, question);
    given.messages = question.task.means.contains(FaultKind::Messages);
    given.schedule.clear();
    return {given, question.wanted, question.task};
}

bool Puzzle::countsEffects() const
{
    const QString &fact = goal.fact.fact;
    return fact == u"jobs" || fact == u"mails" || fact == u"charges";
}

bool Puzzle::dependsOnAge() const
{
    return given.keepSeconds || given.design.steps.contains(Step::CheckAge);
}

bool Puzzle::isWon(const Moment &moment) const
{
    return (countsEffects() || moment.hasEnded()) && isReached(goal, moment);
}

std::optional<int> Puzzle::remaining(FaultKind kind, const PuzzleState &state) const
{
    return task.limits.contains(kind) ? std::optional(task.limits[kind] - int(state.decisions.count(kind))) : std::nullopt;
}

bool Puzzle::allows(FaultKind kind, const PuzzleState &state) const
{
    return task.means.contains(kind) && remaining(kind, state).value_or(1) > 0;
}

std::optional<FaultKind> Puzzle::faultOf(const Choice &choice, const PuzzleState &state) const
{
    if (choice.kind == Choice::Kind::Step)
        return std::nullopt;
    if (choice.kind != Choice::Kind::Client)
        return faultKindOf(choice.kind);
    const Moment::Client client = state.moment.clients().value(choice.index);
    if (client.state != Moment::Client::State::Waiting)
        return std::nullopt; // The end of a backoff.
    const bool delaysMessage = std::ranges::any_of(state.moment.onTheWay(), [&](const Moment::OnItsWay &message) {
        return message.client == choice.index && message.tryNo == client.tryNo;
    });
    return delaysMessage && allows(FaultKind::Messages, state) ? FaultKind::Messages : FaultKind::Clock;
}

QList<PuzzleOffer> Puzzle::offers(const PuzzleState &state, const QList<Choice> &enabled) const
{
    using Kind = PuzzleMove::Kind;
    const Choice continuation{Choice::Kind::Step, state.runningWorker};
    const bool canContinue = enabled.contains(continuation) &&
                             state.moment.workers().value(state.runningWorker).done.contains(true);
    QList<PuzzleOffer> all;
    for (const Choice &choice : enabled) {
        if (choice.kind == Choice::Kind::Copy && !task.duplicates)
            continue;
        const auto fault = faultOf(choice, state);
        const bool interrupts = !fault && canContinue && choice != continuation;
        all.append({{Kind::Transition, choice}, interrupts ? FaultKind::Turns : fault});
    }
    const auto isDecision = [](const PuzzleOffer &offer) { return offer.decision.has_value(); };
    if (std::ranges::all_of(all, isDecision)) { // A deadlock: only a lock timeout lets the run continue.
        for (PuzzleOffer &offer : all) {
            if (offer.move.is(Choice::Kind::Lock))
                offer.decision.reset();
        }
    }
    std::stable_partition(all.begin(), all.end(), std::not_fn(isDecision));

    if (state.moves.isEmpty())
        all.append({{Kind::AddClient}, FaultKind::Clients});
    const bool hasFuture = !state.moment.hasEnded() || task.resends;
    if (hasFuture && given.keepSeconds)
        all.append({{Kind::AdvanceClock}, FaultKind::Clock});
    const bool isLocked = std::ranges::any_of(state.moment.workers(), &WorkerStatus::inTransaction);
    if (hasFuture && !isLocked && !state.moment.records().isEmpty())
        all.append({{Kind::DeleteRecords}, FaultKind::Deletion});
    const Kind last = state.moves.isEmpty() ? Kind::Transition : state.moves.constLast().kind;
    if (task.resends && enabled.isEmpty() && (last == Kind::AdvanceClock || last == Kind::DeleteRecords))
        all.prepend({{Kind::Resend}});
    all.removeIf([&](const PuzzleOffer &offer) { return offer.decision && !allows(*offer.decision, state); });
    return all;
}

} // namespace retrylab
