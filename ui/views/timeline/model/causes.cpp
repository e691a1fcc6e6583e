#include "views/timeline/model/causes.h"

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

void blame(Mark &mark, Mark::Finding finding, int event)
{
    if (mark.blame.event < 0)
        mark.blame = {event, mark.tone, mark.finding};
    mark.tone = Tone::Bad;
    mark.finding = finding;
}

} // namespace

void markDuplicate(QList<Mark> &marks, const QList<Handling> &handlings, const Cause &cause, const QList<Event> &events)
{
    if (Mark *repeated = stepMarkOf(marks, cause.step)) {
        blame(*repeated, Mark::Finding::Duplicate, cause.observed);
        for (const int index : handlings[repeated->handling].marks) {
            if (marks[index].kind == Mark::Kind::Arrive && marks[index].isReply)
                blame(marks[index], marks[index].finding, cause.observed);
        }
    }
    for (const int check : cause.racingChecks + QList<int>{cause.check}) {
        if (Mark *lookup = stepMarkOf(marks, check); lookup && events[check].facts->found == false && !cause.byRelay)
            blame(*lookup, Mark::Finding::NoRecord, cause.observed);
    }
}

void markMisleadingLookup(QList<Mark> &marks, const Cause &cause, int event)
{
    if (Mark *lookup = stepMarkOf(marks, cause.check))
        blame(*lookup, lookup->finding, event);
}

void markStaleWrite(QList<Mark> &marks, const Handling &handling, int event)
{
    for (const int index : handling.marks) {
        if (marks[index].step == Step::SetValue)
            blame(marks[index], Mark::Finding::Stale, event);
    }
}

} // namespace retrylab
