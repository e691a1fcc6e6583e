#include "timeline/causes.h"

#include <algorithm>

namespace retrylab {

namespace {

/// A handling can only have raced with recent ones.
constexpr int kRecentHandlings = 2 * limits::workers.high;

/// The handling's last lookup if it found nothing, or null.
Mark *missedLookup(QList<Mark> &marks, const Handling &handling, const QList<Event> &events)
{
    for (auto index = handling.marks.crbegin(); index != handling.marks.crend(); ++index) {
        Mark &mark = marks[*index];
        if (mark.kind != Mark::Kind::Step || !isRead(mark.step) || handling.isRelay)
            continue;
        const Event &event = events[mark.event];
        if (event.facts && event.facts->found)
            return *event.facts->found ? nullptr : &mark;
        if (event.callAnswer)
            return event.callAnswer->known ? nullptr : &mark;
    }
    return nullptr;
}

void blame(Mark &mark, Mark::Finding finding)
{
    mark.tone = Tone::Bad;
    mark.finding = finding;
}

} // namespace

void markDuplicate(QList<Mark> &marks, const QList<Handling> &handlings, int handling, std::optional<qint64> job,
                   const QList<Event> &events)
{
    const Handling &own = handlings[handling];
    for (const int index : own.marks) {
        Mark &mark = marks[index];
        const Event &event = events[mark.event];
        if (mark.kind == Mark::Kind::Step && (job ? event.facts && event.facts->job == job : index == own.marks.constLast()))
            blame(mark, Mark::Finding::Duplicate);
        if (mark.kind == Mark::Kind::Arrive && mark.isReply)
            mark.tone = Tone::Bad;
    }
    Mark *lookup = missedLookup(marks, own, events);
    const auto &request = events[own.firstEvent].request;
    if (!lookup || !request)
        return;
    blame(*lookup, Mark::Finding::NoRecord);
    for (qsizetype i = std::max<qsizetype>(0, handlings.size() - kRecentHandlings); i < handlings.size(); ++i) {
        const Handling &other = handlings[i];
        const auto &otherRequest = events[other.firstEvent].request;
        if (other.lastEvent < lookup->event || !otherRequest || !otherRequest->hasSameKey(*request))
            continue;
        if (Mark *concurrent = missedLookup(marks, other, events))
            blame(*concurrent, Mark::Finding::NoRecord);
    }
}

void markMisleadingLookup(QList<Mark> &marks, const Handling &handling)
{
    for (const int index : handling.marks) {
        if (marks[index].finding == Mark::Finding::Found)
            marks[index].tone = Tone::Bad;
    }
}

void markStaleWrite(QList<Mark> &marks, const Handling &handling)
{
    for (const int index : handling.marks) {
        if (marks[index].step == Step::SetValue)
            blame(marks[index], Mark::Finding::Stale);
    }
}

bool repeatsExternalEffect(const Event &event, const Moment &moment)
{
    if (!event.outside)
        return false;
    return std::ranges::any_of(event.outside->mailOrigins, [&](const Origin &by) { return moment.mailsOfSameRequest(by) > 1; }) ||
           std::ranges::any_of(event.outside->chargeOrigins,
                               [&](const Origin &by) { return moment.chargesOfSameRequest(by) > 1; });
}

} // namespace retrylab
