#include "timeline/causes.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The mark of the step that an event completed or whose service call it answered; null if there is none.
Mark *stepMarkOf(QList<Mark> &marks, int event)
{
    if (event < 0)
        return nullptr;
    // The mark of a service call comes shortly before the event that completes its step.
    auto mark = std::ranges::upper_bound(marks, event, {}, &Mark::event);
    while (mark != marks.begin()) {
        if (--mark; mark->kind == Mark::Kind::Step)
            return mark->event == event || mark->completed == event ? &*mark : nullptr;
    }
    return nullptr;
}

void blame(Mark &mark, Mark::Finding finding)
{
    mark.tone = Tone::Bad;
    mark.finding = finding;
}

} // namespace

void markDuplicate(QList<Mark> &marks, const QList<Handling> &handlings, const Cause &cause, const QList<Event> &events)
{
    if (Mark *repeated = stepMarkOf(marks, cause.step)) {
        blame(*repeated, Mark::Finding::Duplicate);
        for (const int index : handlings[repeated->handling].marks) {
            if (marks[index].kind == Mark::Kind::Arrive && marks[index].isReply)
                marks[index].tone = Tone::Bad;
        }
    }
    for (const int check : cause.racingChecks + QList<int>{cause.check}) {
        if (Mark *lookup = stepMarkOf(marks, check); lookup && events[check].facts->found == false && !cause.byRelay)
            blame(*lookup, Mark::Finding::NoRecord);
    }
}

void markMisleadingLookup(QList<Mark> &marks, const Cause &cause)
{
    if (Mark *lookup = stepMarkOf(marks, cause.check))
        lookup->tone = Tone::Bad;
}

void markStaleWrite(QList<Mark> &marks, const Handling &handling)
{
    for (const int index : handling.marks) {
        if (marks[index].step == Step::SetValue)
            blame(marks[index], Mark::Finding::Stale);
    }
}

} // namespace retrylab
