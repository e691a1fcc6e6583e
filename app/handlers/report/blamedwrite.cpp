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
    std::ranges::stable_sort(all, {}, &TraceEntry::order);
    return all;
}

/// What all passes of the relay did, in order.
QList<TraceEntry> relayActions(const QList<ExecutedStep> &steps)
{
    QList<TraceEntry> all;
    for (const ExecutedStep &step : steps) {
        for (const ProgramRun &run : step.result.runs) {
            if (run.exchange.entry == EntryPoint::Relay)
                all += callsAndCommittedWrites(run);
        }
    }
    return all;
}

/// The last write whose line has changed more rows than the service has answered calls. Nothing if that line wrote with
/// different values, because it is then unknown which of them concerned the missing email.
std::optional<TraceEntry> writeWithoutAnswer(const QList<TraceEntry> &actions)
{
    const auto answers = std::ranges::count_if(actions,
                                               [](const TraceEntry &one) { return one.service && !one.service->hasTimedOut(); });
    for (auto write = actions.crbegin(); write != actions.crend(); ++write) {
        if (write->changedRows == 0)
            continue;
        QList<TraceEntry> sameLine = actions;
        sameLine.removeIf([&write](const TraceEntry &one) { return one.changedRows == 0 || one.source != write->source; });
        qint64 rows = 0;
        bool isOneStatement = true;
        for (const TraceEntry &one : std::as_const(sameLine)) {
            rows += one.changedRows;
            isOneStatement = isOneStatement && one.text == write->text;
        }
        if (rows <= answers)
            continue;
        if (!isOneStatement)
            return std::nullopt;
        // A statement that selects too many rows already does its harm the first time.
        return write->changedRows > 1 ? sameLine.constFirst() : *write;
    }
    return std::nullopt;
}

} // namespace

std::optional<TraceEntry> blamedWrite(const QList<ExecutedStep> &steps)
{
    // A relay that still makes calls may be blocked by another email.
    if (steps.isEmpty() || !steps.constLast().result.runs.value(0).exchange.calls.isEmpty())
        return std::nullopt;
    return writeWithoutAnswer(relayActions(steps));
}

} // namespace retrylab
