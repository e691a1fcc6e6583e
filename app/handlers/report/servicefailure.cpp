#include "handlers/report/servicefailure.h"

#include "handlers/report/blamedwrite.h"
#include "handlers/report/requestdiagnosis.h"
#include "handlers/report/runtext.h"
#include "handlers/report/servicetext.h"
#include "handlers/report/tracequery.h"
#include "support/i18n/contexts.h"

#include <QMap>

#include <algorithm>
#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// Whether the conflicting key looks like the ID of a row that was rolled back: it is no higher than the number of requests,
/// and a request that was never acknowledged first used it inside a write transaction.
bool isFreedRowId(const ServiceCall &conflict, const QList<Exchange> &exchanges)
{
    const int number = conflict.key.value_or(QString()).toInt();
    const auto usedKeyBeforeCommit = [&conflict](const ServiceCall &one) {
        return one.outcome == ServiceCall::Outcome::New && one.key == conflict.key && one.holdsWriteLock;
    };
    return number > 0 && number <= exchanges.size() && std::ranges::any_of(exchanges, [&](const Exchange &one) {
               return !one.reply && std::ranges::any_of(one.calls, usedKeyBeforeCommit);
           });
}

/// Whether the sqlite3 module executed BEGIN on behalf of a write.
bool beginsImplicitly(const QList<TraceEntry> &trace)
{
    const TraceEntry *begin = lastStatement(trace, u"BEGIN$"_s);
    return begin && std::ranges::any_of(
                        trace, [begin](const TraceEntry &one) { return one.changedRows > 0 && one.source == begin->source; });
}

QString remedyForKey(const Assignment &assignment)
{
    if (assignment.entry == EntryPoint::Send)
        return ProgramText::tr(
            "Create one key with uuid.uuid4() for each order, before the retry loop, and pass it in every call.");
    if (assignment.hasRelay)
        return ProgramText::tr("Pass a key that is stored with the email, such as the ID of its outbox row. Queue each email "
                               "once, and send it only from the relay.");
    return ProgramText::tr("Derive the key from the scope and the request ID alone, as in key=repr((scope, rid)).");
}

QString remedyForTimeout()
{
    return ProgramText::tr(
        "Reply NEW or REPLAY only once the charge has succeeded. Let a Timeout end the request without a reply.");
}

QString remedyForRejection()
{
    return ProgramText::tr("The same call will always be rejected. Return FAILED at once.");
}

QString remedyForOutbox()
{
    return ProgramText::tr("Insert an outbox row in the job’s transaction, and let the relay send every unsent row.");
}

QString remedyForMarking()
{
    return ProgramText::tr("Mark or delete exactly that email’s row once mail() has returned or was rejected, and not before. "
                           "Select only unmarked rows.");
}

QString remedyForDeadline()
{
    return ProgramText::tr(
        "In each call of send(), set a deadline five minutes ahead, and retry until time.monotonic() passes it.");
}

class ServiceFailureWriter
{
public:
    ServiceFailureWriter(const ProgramFailure &failure, QString fault)
        : m_failure(failure), m_violation(failure.violation), m_assignment(*failure.assignment),
          m_run(m_violation.exchange.value_or(Exchange())), m_effect(effectName(m_assignment)),
          m_service(m_assignment.service.value_or(Assignment::Service())), m_fault(std::move(fault)),
          m_ownEffects(failure.steps.constLast().result.contents.effects)
    {
        for (const Exchange &exchange : exchangesOf(failure.steps)) {
            m_calls += exchange.calls;
            const bool isAlike = exchange.request.scope == m_run.request.scope &&
                                 exchange.request.payload == m_run.request.payload;
            if (isAlike && exchange.reply && exchange.reply->acknowledges())
                m_jobs.insert(exchange.reply->result.value_or(0), exchange.request);
        }
        m_ownEffects.removeIf([this](const Effect &one) { return !one.belongsTo(m_run.request); });
    }

    FailureReport report() const
    {
        switch (m_violation.fault) {
        case ProgramFault::DuplicateEffect: return duplicate();
        case ProgramFault::MissingEffect: return missing();
        case ProgramFault::EffectWithoutJob: return withoutJob();
        case ProgramFault::WrongEffect: return wrongEffect();
        case ProgramFault::SharedKey: return sharedKey();
        case ProgramFault::NeedlessCall: return needlessCall();
        case ProgramFault::CallHoldsLock: return heldLock();
        case ProgramFault::WrongResult: return wrongResult();
        case ProgramFault::GaveUpEarly: return gaveUp();
        case ProgramFault::NoBackoff: return noBackoff();
        case ProgramFault::LateResult: return lateResult();
        default: return noReturn();
        }
    }

private:
    static QString outboxLesson() { return u"14-outbox"_s; }

    bool hasFault() const { return m_failure.cause().step.isFault(); }

    /// The line of the call that created the effect. With `entry`, only if that function made it.
    std::optional<SourceLine> lineOfCall(const Effect &effect, std::optional<EntryPoint> entry = {}) const
    {
        for (const ExecutedStep &step : m_failure.steps) {
            for (const ProgramRun &run : step.result.runs) {
                const auto call = std::ranges::find_if(run.end.trace, [&effect](const TraceEntry &one) {
                    return one.service && one.service->outcome == ServiceCall::Outcome::New && one.service->id == effect.id;
                });
                if (call != run.end.trace.end() && (!entry || run.exchange.entry == entry))
                    return call->source;
            }
        }
        return std::nullopt;
    }

    ProgramDiagnosis whyDuplicate(const Effect &first, const Effect &second) const
    {
        if (!first.key || !second.key)
            return {ProgramText::tr("A call had no idempotency key, so the service could not recognise the repeat."),
                    remedyForKey(m_assignment), lineOfCall(first.key ? second : first), m_service.lesson};
        if (first.key != second.key) {
            const QString key = ProgramText::tr("key %1"); // shortKey() could hide the part that differs.
            return {ProgramText::tr("The first call had %1, and the second had %2. The service took them for different requests.")
                        .arg(key.arg(quotedText(*first.key)), key.arg(quotedText(*second.key))),
                    remedyForKey(m_assignment),
                    {},
                    m_service.lesson};
        }
        const auto call = std::ranges::find(m_calls, second.id, &ServiceCall::id);
        const ServiceCall firstCall = m_calls.value(std::ranges::find(m_calls, first.id, &ServiceCall::id) - m_calls.begin());
        return {
            ProgramText::tr("The server forgot the key after %1, and the last attempt started after %2. Each timeout took %3.")
                .arg(simulatedSecondsText(first.expiresUs), simulatedSecondsText(call == m_calls.end() ? 0 : call->startUs),
                     simulatedSecondsText(firstCall.endUs - firstCall.startUs)),
            remedyForDeadline(),
            {},
            u"12-retention"_s};
    }

    FailureReport duplicate() const
    {
        return {ProgramText::tr("%1 creates a duplicate %2.").arg(m_fault, m_effect),
                whyDuplicate(m_violation.effects.value(0), m_violation.effects.value(1))};
    }

    /// Whether jobs with equal contents have too few effects between them. Only the program knows which job a key stands for.
    bool isAmbiguous() const { return !m_ownEffects.isEmpty() && m_ownEffects.size() < m_jobs.size(); }

    ProgramDiagnosis whyMissing(const std::optional<TraceEntry> &write) const
    {
        using enum ServiceCall::Outcome;
        QList<ServiceCall> calls = m_calls; // They may include those for another request with the same contents.
        calls.removeIf(
            [this](const ServiceCall &one) { return one.scope != m_run.request.scope || one.payload != m_run.request.payload; });
        const auto hasArrived = [&calls](const std::optional<QString> &key) {
            return std::ranges::any_of(calls,
                                       [&key](const ServiceCall &one) { return one.key == key && one.outcome != Dropped; });
        };
        const auto isLost = [&](const ServiceCall &one) { return one.outcome == Dropped && (!one.key || !hasArrived(one.key)); };
        const auto lost = std::ranges::count_if(calls, isLost);
        const QString remedy = m_assignment.hasRelay ? remedyForMarking() : remedyForTimeout();
        // After a timeout, a write for one row may be correct, and the handling of the timeout wrong.
        const bool marksOtherRows = write && write->changedRows > 1;
        const auto source = write && (lost == 0 || marksOtherRows) ? write->source : std::nullopt;
        if (lost > 1 && lost == calls.size() && !isAmbiguous())
            return {ProgramText::tr("All %1 calls for it timed out without arriving, and then the program gave up. An outage can "
                                    "outlast any number of attempts.")
                        .arg(lost),
                    remedy, source};
        if (lost > 0)
            return {ProgramText::tr("The last call with %1 timed out without arriving, and was never repeated.")
                        .arg(serviceKeyText(std::ranges::find_if(calls, isLost)->key)),
                    remedy, source};
        // After a fault, a known key may only be the repeat of the other job's call.
        if (!calls.isEmpty() && calls.constLast().outcome != New && (!isAmbiguous() || !hasFault()))
            return {ProgramText::tr("The last call had %1, which another request had already used, so the service did nothing.")
                        .arg(serviceKeyText(calls.constLast().key)),
                    remedyForKey(m_assignment)};
        const QString cause = ProgramText::tr("For the missing %1, no call to %2() was made.").arg(m_effect, m_service.function);
        if (!m_assignment.hasRelay)
            return {cause,
                    ProgramText::tr("Make the call in every attempt, even a replay, until you have recorded its success.")};
        const bool isLostInCrash = m_failure.cause().step.kind == ProgramStep::Kind::Kill;
        if (!write && !m_calls.isEmpty() && m_calls.constLast().outcome == Rejected)
            return {cause, ProgramText::tr("A rejected email must not end the pass. Mark it, and go on with the next row.")};
        return {cause, write ? remedy : remedyForOutbox(), source, isLostInCrash && !marksOtherRows ? outboxLesson() : QString()};
    }

    FailureReport missing() const
    {
        if (m_assignment.entry == EntryPoint::Send)
            return {ProgramText::tr("%1() is never called.").arg(m_service.function),
                    {.remedy = ProgramText::tr("Only the server can create the job.")}};
        const auto write = blamedWrite(m_failure.steps);
        FailureReport report{ProgramText::tr("%1 leaves a job without its %2.").arg(m_fault, m_effect), whyMissing(write)};
        constexpr qsizetype kLongestSql = 140;
        if (write)
            report.diagnosis.cause += u' ' + ProgramText::tr(
                                                 "The write at line %1 was committed, and later passes skip the email: “%2”.")
                                                 .arg(QString::number(lineOfEntry(&*write)),
                                                      inOneLine(write->text.simplified(), kLongestSql));
        return report;
    }

    FailureReport withoutJob() const
    {
        return {ProgramText::tr("%1 leaves an email without a job.").arg(m_fault),
                {ProgramText::tr("The email was sent before its job was committed, and no rollback can undo it."),
                 remedyForOutbox(), lineOfCall(m_violation.effects.value(0), EntryPoint::Submit), outboxLesson()}};
    }

    FailureReport wrongEffect() const
    {
        const Effect effect = m_violation.effects.value(0);
        return {ProgramText::tr("%1() gets the wrong scope or payload.").arg(m_service.function),
                {ProgramText::tr("No request has the scope %1 and the payload %2.")
                     .arg(quotedText(effect.scope), quotedText(effect.payload)),
                 ProgramText::tr("Pass both unchanged, in that order. Also check where you store and read them on the way.")}};
    }

    FailureReport sharedKey() const
    {
        return {ProgramText::tr("Two requests use the same key."),
                {ProgramText::tr("The server already knew %1, so the second order got no job of its own.")
                     .arg(serviceKeyText(m_violation.effects.value(0).key)),
                 remedyForKey(m_assignment)}};
    }

    FailureReport needlessCall() const
    {
        if (m_run.entry != EntryPoint::Relay)
            return {ProgramText::tr("send() retries after a rejection."), {.remedy = remedyForRejection()}};
        if (m_run.calls.value(0).outcome == ServiceCall::Outcome::Rejected)
            return {ProgramText::tr("The relay keeps retrying a rejected email."), {.remedy = remedyForMarking()}};
        const QString headline = ProgramText::tr("The relay keeps calling after everything is delivered.");
        if (abandonsWrites(m_failure.lastRun().end))
            return {headline, missingCommitDiagnosis()};
        return {headline, {.remedy = remedyForMarking()}};
    }

    FailureReport heldLock() const
    {
        const bool isImplicit = beginsImplicitly(m_failure.lastRun().end.trace);
        return {
            ProgramText::tr("%1() is called while the write lock is held.").arg(m_service.function),
            {isImplicit ? ProgramText::tr("Without isolation_level=None, a write begins a transaction by itself.") : QString(),
             ProgramText::tr("A slow service would block every request. Commit before each call.")}};
    }

    FailureReport wrongResult() const
    {
        const QString &expected = m_violation.expectedResult;
        const QString actual = quotedText(m_run.returned.value_or(QString()));
        return {ProgramText::tr("send() returns %1 instead of %2.").arg(actual, quotedText(expected)),
                {.remedy = expected == u"UNKNOWN"
                               ? ProgramText::tr(
                                     "After timeouts alone, the client cannot know whether the job exists. Return UNKNOWN.")
                           : expected == u"FAILED"
                               ? remedyForRejection()
                               : ProgramText::tr("The server replied with the ID of the job. Return that ID.")}};
    }

    FailureReport gaveUp() const
    {
        const QString elapsed = simulatedSecondsText(m_run.returnedUs - m_run.calls.value(0).startUs);
        return {ProgramText::tr("send() gives up after %1.").arg(elapsed), {.remedy = remedyForDeadline()}};
    }

    FailureReport lateResult() const
    {
        return {ProgramText::tr("send() waits after a rejection."), {.remedy = remedyForRejection()}};
    }

    FailureReport noBackoff() const
    {
        const QString headline = ProgramText::tr("The client overloads a server that is down.");
        const QList<qint64> waits = m_run.waitsUs();
        const int calls = m_run.callsInBusiestLaterMinute();
        const QString
            cause = calls > kMaxCallsPerMinute
                        ? ProgramText::tr(
                              "After the first minute of the outage, it still makes %1 calls in a minute; the limit is %2.")
                              .arg(calls)
                              .arg(kMaxCallsPerMinute)
                        : ProgramText::tr("The waits do not grow enough: the first is %1, and the longest %2.")
                              .arg(simulatedSecondsText(waits.value(0)),
                                   simulatedSecondsText(waits.isEmpty() ? 0 : std::ranges::max(waits)));
        return {headline,
                {cause,
                 ProgramText::tr("Sleep before every retry, and double the wait each time, up to a limit."),
                 {},
                 u"20b-backoff-and-jitter"_s}};
    }

    FailureReport noReturn() const
    {
        const ProgramEnd &end = m_failure.lastRun().end;
        const QString function = entryPointName(m_run.entry);
        if (end.reason != ProgramEnd::Reason::Exited || end.errorOutput.trimmed().isEmpty())
            return {ProgramText::tr("%1() does not return.").arg(function), {}, {endText(end)}};
        const QString error = lastLines(end.errorOutput, 1).value(0);
        const bool isFromService = error.startsWith(u"services.Timeout") || error.startsWith(u"services.Rejected");
        return {ProgramText::tr("%1() stops with an error.").arg(function),
                {.remedy = isFromService ? ProgramText::tr("Catch both services.Timeout and services.Rejected.") : QString()}};
    }

    const ProgramFailure &m_failure;
    const Violation &m_violation;
    const Assignment &m_assignment;
    Exchange m_run;
    QString m_effect;
    Assignment::Service m_service;
    QString m_fault;
    QList<ServiceCall> m_calls;
    QList<Effect> m_ownEffects;   ///< Those with the scope and payload of m_run's request.
    QMap<qint64, Request> m_jobs; ///< The acknowledged jobs with that scope and payload, by ID.
};

} // namespace

FailureReport serviceFailureReport(const ProgramFailure &failure, const QString &fault)
{
    FailureReport report = ServiceFailureWriter(failure, fault).report();
    if (const int hours = failure.steps.constLast().step.idleHours; hours > 0) {
        report.diagnosis = {ProgramText::tr("The same order works in a new process, but this one is %1 hours old.").arg(hours),
                            ProgramText::tr("Each call of send() needs its own deadline and waits.")};
    }
    return report;
}

std::optional<FailureReport> serviceErrorReport(const ProgramFailure &failure)
{
    const QList<Exchange> exchanges = exchangesOf(failure.steps);
    const Exchange last = exchanges.value(exchanges.size() - 1);
    const ServiceCall call = last.calls.value(last.calls.size() - 1);
    if (call.hasTimedOut() && !last.reply && failure.assignment->hasRelay)
        return FailureReport{
            {}, {ProgramText::tr("%1() timed out, and submit() gave no reply.").arg(call.function), remedyForOutbox()}};
    if (call.hasTimedOut() && last.reply && !failure.assignment->hasRelay)
        return FailureReport{{}, {.remedy = remedyForTimeout()}};
    if (!call.reported(ServiceCall::Outcome::Conflict))
        return std::nullopt;
    const bool isReusedId = std::ranges::any_of(
        exchanges, [&last](const Exchange &one) { return one.request.hasSameKey(last.request) && one.request != last.request; });
    if (isReusedId && !(last.reply && last.reply->kind == ReplyKind::PayloadConflict)) {
        return FailureReport{ProgramText::tr("A different payload does not get PAYLOAD_CONFLICT."),
                             {ProgramText::tr("%1() raised KeyConflict, because an earlier attempt with this request ID had "
                                              "another payload.")
                                  .arg(call.function),
                              ProgramText::tr("Catch services.KeyConflict, and reply PAYLOAD_CONFLICT.")}};
    }
    const QString cause = isFreedRowId(call, exchanges)
                              ? ProgramText::tr("%1() raised KeyConflict. A rollback frees a row’s ID for the next request.")
                              : ProgramText::tr("%1() raised KeyConflict, because another request had used the same key.");
    return FailureReport{ProgramText::tr("Two requests use the same key."),
                         {cause.arg(call.function), remedyForKey(*failure.assignment)}};
}

} // namespace retrylab
