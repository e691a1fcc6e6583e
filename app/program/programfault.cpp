#include "program/programfault.h"

#include "program/crashstateclass.h"

namespace retrylab {

std::optional<ProgramFault> faultAfterRetry(const requestfile::Contents &left, const std::optional<Reply> &first,
                                            const ProgramResult &retry)
{
    const Counts &end = retry.contents.counts;
    if (!retry.contents.intact)
        return ProgramFault::Corrupt;
    if (end.jobs > 1)
        return ProgramFault::Duplicate;
    if (end.jobs == 0)
        return retry.acknowledges() ? ProgramFault::Lost : end.records > 0 ? ProgramFault::Half : ProgramFault::NotApplied;
    if (end.records != 1)
        return ProgramFault::Half;
    if (!retry.answer)
        return ProgramFault::NoAnswer;
    const Reply &reply = retry.answer->reply;
    const bool isValid = left.counts == kOneEach  ? reply.kind == ReplyKind::Replay && (!first || reply.result == first->result)
                         : left.counts == kNoRows ? reply.kind == ReplyKind::New
                                                  : reply.acknowledges(); // Completing partial work may be NEW or REPLAY.
    return isValid ? std::nullopt : std::optional(ProgramFault::WrongAnswer);
}

std::optional<ProgramFault> faultAfterRace(const RaceResult &race)
{
    const auto &[first, second] = race.both;
    const auto &[isIntact, counts] = race.end;
    if (!isIntact)
        return ProgramFault::Corrupt;
    if (counts.jobs > 1)
        return ProgramFault::Duplicate;
    if (counts.jobs == 0)
        return first.acknowledges() || second.acknowledges() ? ProgramFault::Lost : ProgramFault::NotApplied;
    if (counts.records != 1)
        return ProgramFault::Half;
    if (!first.acknowledges() || !second.acknowledges())
        return first.answer && second.answer ? ProgramFault::WrongAnswer : ProgramFault::NoAnswer;
    const Reply &one = first.answer->reply, &other = second.answer->reply;
    const bool areBothNew = one.kind == ReplyKind::New && other.kind == ReplyKind::New;
    return areBothNew || one.result != other.result ? std::optional(ProgramFault::WrongAnswer) : std::nullopt;
}

} // namespace retrylab
