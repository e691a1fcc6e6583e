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
QList<BlamedWrite> relayActions(const QList<ExecutedStep> &steps)
{
    QList<BlamedWrite> all;
    for (qsizetype step = 0; step < steps.size(); ++step) {
        for (const ProgramRun &run : steps[step].result.runs) {
            for (const TraceEntry &entry :
                 run.exchange.entry == EntryPoint::Relay ? callsAndCommittedWrites(run) : QList<TraceEntry>())
                all.append({step, entry});
        }
    }
    return all;
}

/// The last write whose line has changed more rows than the service has answered calls. Nothing if that line wrote with
/// different values, because it is then unknown which of them concerned the missing email.
std::optional<BlamedWrite> writeWithoutAnswer(const QList<BlamedWrite> &actions)
{
    const auto answers = std::ranges::count_if(
        actions, [](const BlamedWrite &one) { return one.statement.service && !one.statement.service->hasTimedOut(); });
    for (auto write = actions.crbegin(); write != actions.crend(); ++write) {
        if (write->statement.changedRows == 0)
            continue;
        QList<BlamedWrite> sameLine = actions;
        sameLine.removeIf([&write](const BlamedWrite &one) {
            return one.statement.changedRows == 0 || one.statement.source != write->statement.source;
        });
        qint64 rows = 0;
        bool isOneStatement = true;
        for (const BlamedWrite &one : std::as_const(sameLine)) {
            rows += one.statement.changedRows;
            isOneStatement = isOneStatement && one.statement.text == write->statement.text;
        }
        if (rows <= answers)
            continue;
        if (!isOneStatement)
            return std::nullopt;
        // A statement that selects too many rows already does its harm the first time.
        return write->statement.changedRows > 1 ? sameLine.constFirst() : *write;
    }
    return std::nullopt;
}

/// The last write between a call for the email and a call for another.
std::optional<BlamedWrite> writeAfterCall(const QList<BlamedWrite> &actions, const ServiceCall &repeated)
{
    std::optional<BlamedWrite> found;
    bool followsOwnCall = false;
    for (const BlamedWrite &action : actions) {
        if (const auto &call = action.statement.service)
            followsOwnCall = call->scope == repeated.scope && call->payload == repeated.payload;
        else if (followsOwnCall)
            found = action;
    }
    return found;
}

} // namespace

std::optional<BlamedWrite> blamedWrite(const QList<ExecutedStep> &steps, const Violation &violation)
{
    if (violation.fault == ProgramFault::NeedlessCall) {
        const ServiceCall call = violation.exchange.value_or(Exchange()).calls.value(0);
        return call.outcome == ServiceCall::Outcome::Rejected ? std::nullopt : writeAfterCall(relayActions(steps), call);
    }
    // A relay that still makes calls may be blocked by another email.
    if (violation.fault != ProgramFault::MissingEffect || steps.isEmpty() ||
        !steps.constLast().result.runs.value(0).exchange.calls.isEmpty())
        return std::nullopt;
    return writeWithoutAnswer(relayActions(steps));
}

} // namespace retrylab
