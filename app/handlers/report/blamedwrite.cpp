#include "handlers/report/blamedwrite.h"

#include "handlers/report/playback.h"

#include <algorithm>

namespace retrylab {

namespace {

/// A run's calls to the service and its committed writes, in the order in which they started.
QList<TraceEntry> callsAndCommittedWrites(const ProgramRun &run)
{
    static const QStringList writes = QStringLiteral("INSERT REPLACE UPDATE DELETE").split(u' ');
    QList<TraceEntry> all, pending;
    bool isInTransaction = false;
    for (const TraceEntry &entry : run.end.trace) {
        if (entry.service) {
            all << entry;
        } else if (entry.kind == TraceEntry::Kind::Unlock && !isInTransaction) {
            all += std::exchange(pending, {});
        } else if (entry.kind == TraceEntry::Kind::Statement) {
            const QString word = firstWordOf(entry.text);
            if (!isInTransaction || word == u"ROLLBACK")
                pending.clear();
            if (writes.contains(word) && entry.source)
                pending << entry;
            isInTransaction = word == u"BEGIN" || (isInTransaction && word != u"COMMIT" && word != u"END" && word != u"ROLLBACK");
        }
    }
    // A kill comes right after the file operation that makes a commit take effect, and so before the lock is released.
    if (run.end.reason == ProgramEnd::Reason::Killed && !isInTransaction && !pending.isEmpty() &&
        run.end.trace.constLast().kind == TraceEntry::Kind::FileOperation)
        all += pending;
    std::ranges::sort(all, {}, &TraceEntry::order);
    return all;
}

} // namespace

std::optional<BlamedWrite> blamedWrite(const QList<ExecutedStep> &steps, const Violation &violation)
{
    const bool isMissing = violation.fault == ProgramFault::MissingEffect;
    if (steps.isEmpty() || (!isMissing && violation.fault != ProgramFault::NeedlessCall))
        return std::nullopt;
    // A relay that still makes calls may be blocked by another email.
    if (isMissing && !steps.constLast().result.runs.value(0).exchange.calls.isEmpty())
        return std::nullopt;

    const Exchange run = violation.exchange.value_or(Exchange());
    const Request email = isMissing ? run.request : Request{run.calls.value(0).scope, {}, run.calls.value(0).payload};
    std::optional<BlamedWrite> latest, blamed;
    bool followsOwnCall = false;
    for (qsizetype step = 0; step < steps.size(); ++step) {
        for (const ProgramRun &one : steps[step].result.runs) {
            for (const TraceEntry &entry :
                 one.exchange.entry == EntryPoint::Relay ? callsAndCommittedWrites(one) : QList<TraceEntry>()) {
                if (entry.service) {
                    followsOwnCall = entry.service->scope == email.scope && entry.service->payload == email.payload;
                    blamed = followsOwnCall ? latest : blamed;
                    continue;
                }
                latest = BlamedWrite{step, entry};
                blamed = followsOwnCall ? latest : blamed;
            }
        }
        followsOwnCall = false;
        if (const ProgramStep &fault = steps[step].step;
            fault.isFault() && fault.entry != EntryPoint::Relay && !latest && isMissing && fault.kind == ProgramStep::Kind::Kill)
            return std::nullopt; // submit() was killed before it queued the email.
        if (steps[step].step.isFault() && !blamed)
            blamed = latest;
    }
    return blamed ? blamed : latest;
}

} // namespace retrylab
