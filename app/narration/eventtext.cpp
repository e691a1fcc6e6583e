#include "narration/eventtext.h"

#include "narration/queuetext.h"
#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "support/platform/death.h"

#include <QCoreApplication>

namespace retrylab {

namespace {

struct EventText { Q_DECLARE_TR_FUNCTIONS(Event) };

constexpr qsizetype kMostLetters = 80; ///< Of what a client has written.

QString callWords(const protocol::Call &call)
{
    const QString number = inOneLine(call.number, kMostLetters);
    if (call.kind == protocol::Call::Kind::Mail) {
        const QString recipient = inOneLine(call.recipient, kMostLetters);
        return number.isEmpty() ? EventText::tr("send an email to %1").arg(recipient)
                                : EventText::tr("send message %1 to %2").arg(number, recipient);
    }
    if (call.kind == protocol::Call::Kind::Find)
        return EventText::tr("look up %1 in the cache").arg(number);
    if (call.kind == protocol::Call::Kind::Keep)
        return EventText::tr("store %1 in the cache with result %2").arg(number, call.text);
    const QString text = inOneLine(call.text, kMostLetters);
    return number.isEmpty() ? EventText::tr("charge for %1 without a key").arg(text)
                            : EventText::tr("charge for %1 with key %2").arg(text, number);
}

/// After a colon: what the service said.
QString calledWords(const protocol::CallAnswer &answer, protocol::Call::Kind kind)
{
    if (answer.error.isEmpty() && kind == protocol::Call::Kind::Find)
        return answer.known ? EventText::tr("cache hit, result %1").arg(answer.id) : EventText::tr("cache miss");
    if (answer.error.isEmpty() && kind == protocol::Call::Kind::Keep)
        return EventText::tr("key cached with result %1").arg(answer.id);
    if (answer.error.isEmpty())
        return answer.known ? EventText::tr("duplicate of ID %1, ignored").arg(answer.id)
                            : EventText::tr("processed, ID %1").arg(answer.id);
    return answer.mayBeDone ? EventText::tr("%1; outcome unknown").arg(answer.error)
                            : EventText::tr("%1; nothing was done").arg(answer.error);
}

QString describeStep(const Event &e, const QList<Step> &steps)
{
    const QString step = stepName(steps, e.step);
    const Step kind = steps.value(e.step, Step::Reply);
    const bool reserves = kind == Step::ReserveRecord;
    const auto &facts = *e.facts;
    using Call = protocol::Call::Kind;
    const Call call = targetOf(kind) != StepTarget::Cache ? Call::Mail : isRead(kind) ? Call::Find : Call::Keep;
    if (facts.called && !facts.called->error.isEmpty())
        return EventText::tr("%1 failed: %2").arg(step, calledWords(*facts.called, call));
    if (!facts.error.isEmpty()) {
        return facts.rolledBack ? EventText::tr("%1 failed: %2. The server rolled back the whole transaction.").arg(step, facts.error)
                                : EventText::tr("%1 failed: %2").arg(step, facts.error);
    }
    if (facts.called)
        return step + QStringLiteral(": ") + calledWords(*facts.called, call);
    if (kind == Step::PickMessage)
        return facts.message ? EventText::tr("%1: message %2").arg(step).arg(*facts.message) : EventText::tr("%1: no pending message").arg(step);
    if (facts.message) {
        return facts.inTransaction ? EventText::tr("%1: message %2, not committed yet").arg(step).arg(*facts.message)
                                   : EventText::tr("%1: message %2, committed").arg(step).arg(*facts.message);
    }
    if (facts.tookOver)
        return EventText::tr("%1: lease expired, key taken over").arg(step);
    if (facts.found.value_or(false) && !facts.foundResult)
        return reserves ? EventText::tr("%1: already reserved by another attempt").arg(step) : EventText::tr("%1: found, in progress").arg(step);
    if (facts.found) {
        return *facts.found                  ? EventText::tr("%1: found, result %2").arg(step).arg(facts.foundResult.value_or(0))
            : kind == Step::CheckVersion ? EventText::tr("%1: not set by this request").arg(step)
                                         : EventText::tr("%1: no record").arg(step);
    }
    if (facts.job) {
        return facts.inTransaction ? EventText::tr("%1: job %2, not committed yet").arg(step).arg(*facts.job)
                                   : EventText::tr("%1: job %2, committed").arg(step).arg(*facts.job);
    }
    if (facts.record)
        return facts.inTransaction ? EventText::tr("%1: not committed yet").arg(step) : EventText::tr("%1: committed").arg(step);
    return EventText::tr("%1: done").arg(step);
}

/// A worker has the number of its lane in the timeline, and also its PID when it starts or ends. Relay lanes are numbered
/// separately, so a relay has only its PID.
QString processLabel(const Event &e)
{
    if (e.relay)
        return e.pid == e.worker + 1 ? QString::number(e.pid) : QStringLiteral("(PID %1)").arg(e.pid);
    const bool startsOrEnds = e.kind == EventKind::WorkerStarted || e.kind == EventKind::Killed || e.kind == EventKind::WorkerEnded;
    return startsOrEnds ? workerLabel(e.worker, e.pid) : QString::number(e.worker + 1);
}

} // namespace

QString rowsLeftText(const Counts &counts, const Damage &damage)
{
    const auto part = [](const QString &table, qint64 count, bool damaged) {
        return damaged ? EventText::tr("%1 cannot be read: corrupt").arg(table) : table + u' ' + QString::number(count);
    };
    return part(EventText::tr("jobs"), counts.jobs, damage.jobs) + EventText::tr(", ") + part(EventText::tr("records"), counts.records, damage.records);
}

QString describeRepairs(const QList<FileOp> &ops)
{
    QStringList words;
    qint64 pages = 0;
    for (const FileOp &op : ops) {
        if (op.kind == FileOpKind::Write && op.role == FileRole::Database)
            ++pages;
        else if (op.isOwnCall())
            words << fileOpLabel(op);
    }
    if (pages > 0)
        words.prepend(EventText::tr("restore database pages (%1)").arg(pages));
    return words.isEmpty() ? QString() : EventText::tr("Recovery steps: %1.").arg(words.join(EventText::tr(", ")));
}

QString workerLabel(int worker, qint64 pid)
{
    const QString number = QString::number(worker + 1);
    return pid == worker + 1 ? number : QStringLiteral("%1 (PID %2)").arg(number).arg(pid); // See masked().
}

static QString sentenceOf(const Event &e, const Experiment &experiment)
{
    const QString process = processLabel(e);
    if (experiment.design.isQueue()) {
        if (QString text = describeInQueueTerms(e, experiment, process); !text.isEmpty())
            return text;
    }
    const QString step = stepName(e.relay ? experiment.design.relay : experiment.designOfTry(e.tryNo).steps, e.step);
    const QString client = QString::number(e.client + 1);
    switch (e.kind) {
    case EventKind::RunStarted:
        return EventText::tr("The run starts.");
    case EventKind::RequestSent: {
        const QString sent = EventText::tr("Client %1 sends %2 “%3”, attempt %4.")
                                 .arg(client, inOneLine(e.request->rid, kMostLetters), inOneLine(e.request->payload, kMostLetters),
                                      ordinal(e.tryNo));
        return e.ms > 0 ? sent + u' ' + EventText::tr("It will be in flight for %1 ms.").arg(e.ms) : sent;
    }
    case EventKind::RequestQueued:
        return EventText::tr("Client %1's request (attempt %2) is waiting for a worker.").arg(client, ordinal(e.tryNo));
    case EventKind::RequestLost:
        return EventText::tr("Client %1's request (attempt %2) is lost in flight.").arg(client, ordinal(e.tryNo));
    case EventKind::MessageHeld:
        return (e.reply ? EventText::tr("The reply to client %1 (attempt %2) is delayed.")
                        : EventText::tr("Client %1's request (attempt %2) is delayed.")).arg(client, ordinal(e.tryNo));
    case EventKind::MessageDoubled:
        return (e.reply ? EventText::tr("The reply to client %1 (attempt %2) is duplicated and will arrive twice.")
                        : EventText::tr("Client %1's request (attempt %2) is duplicated and will arrive twice.")).arg(client, ordinal(e.tryNo));
    case EventKind::WorkerStarted:
        return e.relay ? EventText::tr("Relay process %1 is ready.").arg(process) : EventText::tr("Worker %1 is ready.").arg(process);
    case EventKind::RequestReceived:
        return e.relay ? EventText::tr("Relay %1 starts a pass over the outbox.").arg(process)
                       : EventText::tr("Worker %1 receives client %2's request.").arg(process).arg(client);
    case EventKind::StepReached:
        return (e.relay ? EventText::tr("Relay %1, next step: %2.") : EventText::tr("Worker %1, next step: %2.")).arg(process).arg(step);
    case EventKind::FileOpReached:
        return EventText::tr("Worker %1, inside %2, before file operation %3: %4.")
            .arg(process).arg(step).arg(e.op + 1).arg(e.ops.isEmpty() ? QString() : fileOpLabel(e.ops.constFirst()));
    case EventKind::StepBlocked:
        return (e.relay ? EventText::tr("Relay %1 is waiting for the write lock: %2.") : EventText::tr("Worker %1 is waiting for the write lock: %2.")).arg(process).arg(step);
    case EventKind::StepDone:
        return describeStep(e, e.relay ? experiment.design.relay : experiment.designOfTry(e.tryNo).steps);
    case EventKind::Replied: {
        QString reply = e.reply->text();
        if (e.reply->retryAfterSeconds > 0)
            reply += EventText::tr(" (lease expires in %1 s)").arg(e.reply->retryAfterSeconds);
        if (!e.reply->detail.isEmpty())
            reply += QStringLiteral(" (%1)").arg(e.reply->detail);
        if (e.lost)
            return EventText::tr("The reply “%1” is lost on its way to client %2.").arg(reply, client);
        return e.late ? EventText::tr("%1 reaches client %2 after it has stopped waiting.").arg(reply, client)
                      : EventText::tr("%1 reaches client %2.").arg(reply, client);
    }
    case EventKind::WorkFinished:
        return EventText::tr("Worker %1 finished the steps that follow its reply.").arg(process);
    case EventKind::Killed:
        if (e.powerCut)
            return EventText::tr("Simulated power cut: every worker dies, and unsynced writes may be lost.");
        if (e.relay)
            return EventText::tr("Relay %1 was killed (%2).").arg(process).arg(deathText(e.signal));
        if (e.byHand)
            return EventText::tr("Worker %1 was killed manually (%2).").arg(process).arg(deathText(e.signal));
        if (experiment.fault.place.isAnywhere())
            return EventText::tr("Worker %1 was killed at a random kill point (%2).").arg(process).arg(deathText(e.signal));
        return experiment.fault.stepFor(false) == e.step && experiment.fault.place.fileOp().value_or(-1) == e.op
            ? EventText::tr("Worker %1 was killed at the kill point (%2).").arg(process).arg(deathText(e.signal))
            : EventText::tr("Worker %1 was killed as scheduled (%2).").arg(process).arg(deathText(e.signal));
    case EventKind::WorkerEnded:
        return EventText::tr("Worker %1 exited on its own.").arg(process);
    case EventKind::FilesSeen:
        return EventText::tr("Recovery has not run yet. The committed rows shown are from before the crash.");
    case EventKind::FileRead: {
        if (!e.changes)
            return EventText::tr("The database could not be read.");
        if (!e.intact)
            return EventText::tr("After the restart, the simulated copy of the database is corrupt.");
        const QString read = (e.cut ? EventText::tr("After the restart, the database contains: %1.") : EventText::tr("The database contains: %1."))
                                 .arg(rowsLeftText(e.changes->rows.counts, e.changes->rows.damage));
        return e.ops.isEmpty() ? read : read + u' ' + describeRepairs(e.ops);
    }
    case EventKind::ClientTimedOut:
        return EventText::tr("Client %1 timed out.").arg(client);
    case EventKind::ClientBacksOff:
        return EventText::tr("Client %1 backs off for %2 before retrying.").arg(client, durationText(e.ms));
    case EventKind::ClientGaveUp:
        return EventText::tr("Client %1 gives up.").arg(client);
    case EventKind::RecordsDeleted:
        if (!e.outside || !e.outside->rows.forgotten)
            return EventText::tr("The completion records were deleted.");
        return e.changes ? EventText::tr("The completion records were deleted, and the cache was cleared.")
                         : EventText::tr("The cache was cleared.");
    case EventKind::RecordsPurged:
        if (e.worker >= 0)
            return EventText::tr("The keys in the worker’s memory have expired.");
        if (!e.changes)
            return e.outside ? EventText::tr("The keys in the cache have expired.") : EventText::tr("The completion records were deleted.");
        return EventText::tr("Expired records deleted: %1.").arg(e.changes->rows.recordsRemoved.size());
    case EventKind::ServiceStarted:
        return EventText::tr("The external services (process %1) are ready.").arg(e.pid);
    case EventKind::CallSent:
        return e.relay ? EventText::tr("Relay %1 calls the service: %2.").arg(process).arg(callWords(*e.call))
                       : EventText::tr("Worker %1 calls the service: %2.").arg(process).arg(callWords(*e.call));
    case EventKind::CallAnswered:
        return EventText::tr("Service call result: %1.").arg(calledWords(*e.callAnswer, e.call->kind));
    case EventKind::ServiceEnded:
        return e.byHand || e.call ? EventText::tr("The external services (process %1) were killed (%2).").arg(e.pid).arg(deathText(e.signal))
                        : EventText::tr("The external services (process %1) exited on their own.").arg(e.pid);
    case EventKind::Refunded:
        return EventText::tr("A charge was refunded.");
    case EventKind::ClockMoved:
        return e.ms < 0 ? EventText::tr("The lab clock was set back by %1.").arg(durationText(-e.ms))
                        : EventText::tr("The lab clock was advanced by %1.").arg(durationText(e.ms));
    case EventKind::FileChanged:
        return e.times == 1 ? EventText::tr("Another program changed the lab file.")
                            : EventText::tr("Another program changed the lab file %1 times. Only the final state is recorded.")
                                  .arg(QLocale().toString(e.times));
    case EventKind::KillPointMissed:
        if (e.relay)
            return EventText::tr("The relay finished its pass without reaching the kill point.");
        return experiment.fault.place.fileOp() ? EventText::tr("The worker never reached the kill point: it returned early, or the step had "
                                                 "fewer file operations.")
                                 : EventText::tr("The worker returned early and never reached the kill point.");
    case EventKind::TrafficStopped:
        return EventText::tr("The clients stop sending new requests.");
    case EventKind::RunEnded:
        return e.intact ? EventText::tr("The run has finished.")
               : experiment.fault.cutsPower() || experiment.isTraffic() ? EventText::tr("The run has finished. The simulated copy is corrupt.")
                                              : EventText::tr("The run has finished. The database is corrupt.");
    case EventKind::Failed:
        return e.error->text();
    }
    return {};
}

QString describe(const Event &e, const Experiment &experiment)
{
    // The attempts of a client's several requests have the same numbers.
    const bool isAmbiguous = experiment.requestsEach > 1 && !experiment.isTraffic() && e.request && !e.relay &&
                             e.kind != EventKind::RequestSent;
    const QString sentence = sentenceOf(e, experiment);
    return isAmbiguous ? inOneLine(e.request->rid, kMostLetters) + QStringLiteral(": ") + sentence : sentence;
}

} // namespace retrylab
