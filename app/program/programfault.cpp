#include "program/programfault.h"

#include "program/crashstateclass.h"

namespace retrylab {

std::optional<ProgramFault> faultAfterRetry(const requestfile::Contents &left, const std::optional<Reply> &first,
                                            const ProgramResult &again)
{
    const Counts &end = again.contents.counts;
    if (!again.contents.intact)
        return ProgramFault::Corrupt;
    if (end.jobs > 1)
        return ProgramFault::Duplicate;
    if (end.jobs == 0)
        return again.acknowledges() ? ProgramFault::Lost : end.records > 0 ? ProgramFault::Half : ProgramFault::Undone;
    if (end.records != 1)
        return ProgramFault::Half;
    if (!again.answer)
        return ProgramFault::NoAnswer;
    const Reply &reply = again.answer->reply;
    const bool isRight = left.counts == kOnce      ? reply.kind == ReplyKind::Replay && (!first || reply.result == first->result)
                         : left.counts == kNothing ? reply.kind == ReplyKind::New
                                                   : reply.acknowledges(); // Whoever completes it may call it either.
    return isRight ? std::nullopt : std::optional(ProgramFault::WrongAnswer);
}

std::optional<ProgramFault> faultAfterRace(const RaceResult &together)
{
    const auto &[first, second] = together.both;
    const auto &[isIntact, counts] = together.end;
    if (!isIntact)
        return ProgramFault::Corrupt;
    if (counts.jobs > 1)
        return ProgramFault::Duplicate;
    if (counts.jobs == 0)
        return first.acknowledges() || second.acknowledges() ? ProgramFault::Lost : ProgramFault::Undone;
    if (counts.records != 1)
        return ProgramFault::Half;
    if (!first.acknowledges() || !second.acknowledges())
        return first.answer && second.answer ? ProgramFault::WrongAnswer : ProgramFault::NoAnswer;
    const Reply &one = first.answer->reply, &other = second.answer->reply;
    const bool areBothNew = one.kind == ReplyKind::New && other.kind == ReplyKind::New;
    return areBothNew || one.result != other.result ? std::optional(ProgramFault::WrongAnswer) : std::nullopt;
}

} // namespace retrylab
