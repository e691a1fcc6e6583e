#include "handlers/report/servicefailure.h"

#include "handlers/report/blamedwrite.h"
#include "handlers/report/failuretext.h"
#include "handlers/report/playback.h"
#include "handlers/report/programtext.h"
#include "handlers/report/servicetext.h"
#include "handlers/report/tracequery.h"
#include "support/i18n/contexts.h"

#include <QMap>

#include <algorithm>
#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

class ServiceFailureWriter
{
public:
    ServiceFailureWriter(const Violation &violation, const Assignment &assignment, const QList<Exchange> &exchanges,
                         QString cause, QList<Effect> effects = {}, bool hasFault = false)
        : m_violation(violation), m_run(violation.exchange.value_or(Exchange())), m_effect(effectName(assignment)),
          m_function(assignment.service ? assignment.service->function : QString()), m_cause(std::move(cause)),
          m_hasRelay(assignment.hasRelay), m_hasFault(hasFault), m_ownEffects(std::move(effects))
    {
        for (const Exchange &exchange : exchanges) {
            m_calls += exchange.calls;
            const bool isAlike = exchange.request.scope == m_run.request.scope &&
                                 exchange.request.payload == m_run.request.payload;
            if (isAlike && exchange.reply && exchange.reply->acknowledges())
                m_jobs.insert(exchange.reply->result.value_or(0), exchange.request);
        }
        m_ownEffects.removeIf([this](const Effect &one) { return !one.belongsTo(m_run.request); });
    }

    ServiceFailureText text() const
    {
        switch (m_violation.fault) {
        case ProgramFault::DuplicateEffect: return duplicate();
        case ProgramFault::MissingEffect: return m_run.request.rid.isEmpty() && m_calls.isEmpty() ? noCall() : missing();
        case ProgramFault::EffectWithoutJob: return withoutJob();
        case ProgramFault::WrongEffect: return wrongEffect();
        case ProgramFault::SharedKey: return sharedKey();
        case ProgramFault::NeedlessCall: return m_run.entry == EntryPoint::Relay ? restlessRelay() : retriedRejection();
        case ProgramFault::CallHoldsLock: return heldLock();
        case ProgramFault::WrongResult: return wrongResult();
        case ProgramFault::GaveUpEarly: return gaveUp();
        case ProgramFault::NoBackoff: return m_run.callsInBusiestLaterMinute() > kMaxCallsPerMinute ? overload() : noBackoff();
        case ProgramFault::LateResult: return lateResult();
        default: return noReturn();
        }
    }

private:
    QString effectText(const Effect &effect) const
    {
        return u"%1 %2 (%3, %4)"_s.arg(m_effect, QString::number(effect.id), quotedText(effect.scope),
                                       quotedText(effect.payload));
    }

    QString whyDuplicate(const Effect &first, const Effect &second) const
    {
        if (!first.key || !second.key)
            return ProgramText::tr("A call had no idempotency key, so the service could not recognise the repeat.");
        if (first.key != second.key) {
            const QString key = ProgramText::tr("key %1"); // shortKey() could hide the part that differs.
            return ProgramText::tr("The first call had %1, and the second had %2. The service took them for different requests.")
                .arg(key.arg(quotedText(*first.key)), key.arg(quotedText(*second.key)));
        }
        const auto call = std::ranges::find(m_calls, second.id, &ServiceCall::id);
        const ServiceCall firstCall = m_calls.value(std::ranges::find(m_calls, first.id, &ServiceCall::id) - m_calls.begin());
        return ProgramText::tr("The server forgot the key after %1, and the last attempt started after %2. Each timeout took %3.")
            .arg(simulatedSecondsText(first.expiresUs), simulatedSecondsText(call == m_calls.end() ? 0 : call->startUs),
                 simulatedSecondsText(firstCall.endUs - firstCall.startUs));
    }

    ServiceFailureText duplicate() const
    {
        const Effect first = m_violation.effects.value(0), second = m_violation.effects.value(1);
        return {u"duplicate-effect"_s,
                ProgramText::tr("duplicate %1").arg(m_effect),
                m_cause.isEmpty() ? ProgramText::tr("One request has a duplicate %1.").arg(m_effect)
                                  : ProgramText::tr("%1 creates a duplicate %2.").arg(m_cause, m_effect),
                ProgramText::tr("at most one %1 for this request").arg(m_effect),
                effectText(first) + u", "_s + effectText(second),
                whyDuplicate(first, second)};
    }

    /// Whether jobs with equal contents have too few effects between them. Only the program knows which job a key stands for.
    bool isAmbiguous() const { return !m_ownEffects.isEmpty() && m_ownEffects.size() < m_jobs.size(); }

    QString noCallText() const
    {
        if (isAmbiguous())
            return ProgramText::tr("For the missing %1, no call to %2() was made.").arg(m_effect, m_function);
        const qint64 job = m_jobs.key(m_run.request);
        return ProgramText::tr("The job %1 is committed, but no call to %2() was made for it.")
            .arg(job > 0 ? u"%1 (%2)"_s.arg(job).arg(quotedText(m_run.request.payload)) : quotedText(m_run.request.payload),
                 m_function);
    }

    QString whyMissing() const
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
        if (lost > 0 && isAmbiguous())
            return ProgramText::tr("The last call with %1 timed out without arriving, and was never repeated.")
                .arg(serviceKeyText(std::ranges::find_if(calls, isLost)->key));
        if (lost > 1 && lost == calls.size())
            return ProgramText::tr("All %1 calls for it timed out without arriving, and then the program gave up. An outage can "
                                   "outlast any number of attempts.")
                .arg(lost);
        if (lost > 0)
            return ProgramText::tr("Its last call timed out without arriving, and was never repeated. After a timeout, it is "
                                   "unknown whether a call took effect.");
        // After a fault, a known key may only be the repeat of the other job's call.
        if (!calls.isEmpty() && calls.constLast().outcome != New && (!isAmbiguous() || !m_hasFault))
            return ProgramText::tr("The last call had %1, which another request had already used, so the service did nothing.")
                .arg(serviceKeyText(calls.constLast().key));
        const QString text = noCallText();
        return m_hasRelay || !m_hasFault
                   ? text
                   : text + u' ' + ProgramText::tr("Make the call before the commit, or repeat it on every REPLAY.");
    }

    ServiceFailureText missing() const
    {
        ServiceFailureText text{u"missing-effect"_s,
                                ProgramText::tr("missing %1").arg(m_effect),
                                m_cause.isEmpty() ? ProgramText::tr("A job is left without its %1.").arg(m_effect)
                                                  : ProgramText::tr("%1 leaves a job without its %2.").arg(m_cause, m_effect),
                                ProgramText::tr("one %1 for the request %2").arg(m_effect, requestText(m_run.request)),
                                ProgramText::tr("nothing"),
                                whyMissing()};
        if (!isAmbiguous())
            return text;
        QStringList jobs, arrived;
        for (const qint64 job : m_jobs.keys())
            jobs << QString::number(job);
        for (const Effect &effect : m_ownEffects)
            arrived << u"%1 %2 (%3)"_s.arg(m_effect, QString::number(effect.id), serviceKeyText(effect.key));
        text.expected = ProgramText::tr("one %1 for each of the jobs %2").arg(m_effect, jobs.join(u", "_s));
        text.actual = arrived.join(u", "_s);
        text.explanation = ProgramText::tr("The jobs %1 have the same scope and payload, but the service has only %2.")
                               .arg(jobs.join(u", "_s), text.actual) +
                           u' ' + text.explanation;
        return text;
    }

    ServiceFailureText noCall() const
    {
        return {u"missing-effect"_s,
                ProgramText::tr("missing %1").arg(m_effect),
                ProgramText::tr("%1() is never called.").arg(m_function),
                ProgramText::tr("a call to %1()").arg(m_function),
                ProgramText::tr("nothing"),
                ProgramText::tr("Only the server can create the job.")};
    }

    ServiceFailureText withoutJob() const
    {
        return {u"effect-without-job"_s,
                ProgramText::tr("email without a job"),
                m_cause.isEmpty() ? ProgramText::tr("An email has no committed job.")
                                  : ProgramText::tr("%1 leaves an email without a job.").arg(m_cause),
                ProgramText::tr("emails only for committed jobs"),
                effectText(m_violation.effects.value(0)),
                ProgramText::tr("The email was sent before its job was committed, and no rollback can undo it.")};
    }

    ServiceFailureText wrongEffect() const
    {
        const Effect effect = m_violation.effects.value(0);
        return {u"wrong-effect"_s,
                ProgramText::tr("wrong scope or payload"),
                ProgramText::tr("%1() gets the wrong scope or payload.").arg(m_function),
                ProgramText::tr("the request’s scope and payload, unchanged"),
                effectText(effect),
                ProgramText::tr("No request has the scope %1 and the payload %2. Pass both unchanged.")
                    .arg(quotedText(effect.scope), quotedText(effect.payload))};
    }

    ServiceFailureText sharedKey() const
    {
        const Effect job = m_violation.effects.value(0);
        return {u"shared-key"_s,
                ProgramText::tr("one key for two orders"),
                ProgramText::tr("Two orders use the same key."),
                ProgramText::tr("a new job for each order"),
                ProgramText::tr("the key of an earlier order: %1").arg(effectText(job)),
                ProgramText::tr("The server already knew %1, so the second order got no job of its own.")
                    .arg(serviceKeyText(job.key))};
    }

    ServiceFailureText restlessRelay() const
    {
        const ServiceCall call = m_run.calls.value(0);
        const bool isRejected = call.outcome == ServiceCall::Outcome::Rejected;
        return {
            u"needless-call"_s,
            ProgramText::tr("needless call"),
            isRejected ? ProgramText::tr("The relay keeps retrying a rejected email.")
                       : ProgramText::tr("The relay keeps calling after everything is delivered."),
            ProgramText::tr("a pass without any call"),
            ProgramText::tr("another call for %1").arg(quotedText(call.payload)),
            isRejected
                ? ProgramText::tr("A rejected call will never succeed, so the relay must mark that email as done, or delete it.")
                : ProgramText::tr("Nothing that the relay commits says that this email was sent, so every pass repeats it.")};
    }

    ServiceFailureText retriedRejection() const
    {
        return {u"needless-call"_s,
                ProgramText::tr("needless call"),
                ProgramText::tr("send() retries after a rejection."),
                ProgramText::tr("no call after Rejected"),
                ProgramText::tr("%1 calls").arg(m_run.calls.size()),
                ProgramText::tr("The same call will always be rejected. Return FAILED at once.")};
    }

    ServiceFailureText heldLock() const
    {
        return {u"lock-held"_s,
                ProgramText::tr("call under the write lock"),
                ProgramText::tr("%1() is called while the write lock is held.").arg(m_function),
                ProgramText::tr("no open write transaction during a call"),
                ProgramText::tr("call under the write lock"),
                ProgramText::tr("A slow service would block every request. Commit before each call.")};
    }

    ServiceFailureText wrongResult() const
    {
        const QString &expected = m_violation.expectedResult;
        const QString actual = quotedText(m_run.returned.value_or(QString()));
        return {u"wrong-result"_s,
                ProgramText::tr("wrong result"),
                ProgramText::tr("send() returns %1 instead of %2.").arg(actual, quotedText(expected)),
                expected,
                actual,
                expected == u"UNKNOWN"
                    ? ProgramText::tr("Every attempt timed out, so the client cannot know whether the job exists.")
                : expected == u"FAILED" ? ProgramText::tr("The server rejected the order, so no job exists.")
                                        : ProgramText::tr("The server replied with the ID of the job. Return that ID.")};
    }

    ServiceFailureText gaveUp() const
    {
        const QString elapsed = simulatedSecondsText(m_run.returnedUs - m_run.calls.value(0).startUs);
        return {u"gave-up-early"_s,
                ProgramText::tr("gives up too early"),
                ProgramText::tr("send() gives up after %1.").arg(elapsed),
                ProgramText::tr("retries for about five minutes"),
                ProgramText::tr("UNKNOWN after %1").arg(elapsed),
                ProgramText::tr("A short outage should not lose an order. Keep retrying for about five minutes.")};
    }

    ServiceFailureText lateResult() const
    {
        const QString delay = simulatedSecondsText(m_run.returnedUs - m_run.calls.value(m_run.calls.size() - 1).endUs);
        return {u"late-result"_s,
                ProgramText::tr("waits after a rejection"),
                ProgramText::tr("send() waits after a rejection."),
                ProgramText::tr("FAILED at once"),
                ProgramText::tr("FAILED after %1").arg(delay),
                ProgramText::tr("It returns %1 after the rejection. Wait only before a retry.").arg(delay)};
    }

    ServiceFailureText overload() const
    {
        const int calls = m_run.callsInBusiestLaterMinute();
        return {u"no-backoff"_s,
                ProgramText::tr("no backoff"),
                ProgramText::tr("The client overloads a server that is down."),
                ProgramText::tr("at most %1 calls a minute, after the first minute").arg(kMaxCallsPerMinute),
                ProgramText::tr("%1 calls in one minute").arg(calls),
                ProgramText::tr("After the first minute of the outage, it still makes %1 calls in a minute; the limit is %2. "
                                "Every retry needs a wait that has grown.")
                    .arg(calls)
                    .arg(kMaxCallsPerMinute)};
    }

    ServiceFailureText noBackoff() const
    {
        const QList<qint64> waits = m_run.waitsUs();
        const QString actual = ProgramText::tr("first wait: %1, longest: %2")
                                   .arg(simulatedSecondsText(waits.value(0)),
                                        simulatedSecondsText(waits.isEmpty() ? 0 : std::ranges::max(waits)));
        return {u"no-backoff"_s,
                ProgramText::tr("no backoff"),
                ProgramText::tr("The waits between attempts do not grow enough."),
                ProgramText::tr("waits that grow to twice the first, and to at least a second"),
                actual,
                ProgramText::tr("Attempts: %1, %2. The load on the server does not fall while it is trying to recover.")
                    .arg(QString::number(m_run.calls.size()), actual)};
    }

    ServiceFailureText noReturn() const
    {
        const bool isRelay = m_run.entry == EntryPoint::Relay;
        return {u"no-return"_s,
                ProgramText::tr("no result"),
                ProgramText::tr("%1() does not return.").arg(entryPointName(m_run.entry)),
                isRelay ? ProgramText::tr("one pass, and then a return") : ProgramText::tr("a job ID, FAILED or UNKNOWN"),
                ProgramText::tr("no result"),
                {}};
    }

    const Violation &m_violation;
    Exchange m_run;
    QString m_effect, m_function, m_cause;
    bool m_hasRelay, m_hasFault;
    QList<ServiceCall> m_calls;
    QList<Effect> m_ownEffects;   ///< Those with the scope and payload of m_run's request, if the caller knows them.
    QMap<qint64, Request> m_jobs; ///< The acknowledged jobs with that scope and payload, by ID.
};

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

/// Improves on an explanation that knows only the calls.
QString explanationFromHistory(const ProgramFailure &failure, const QString &explanation)
{
    const ProgramFault fault = failure.violation.fault;
    const ExecutedStep &last = failure.steps.constLast();
    if (fault == ProgramFault::NeedlessCall && endsInTransaction(failure.lastRun().end.trace))
        return ProgramText::tr("Is COMMIT missing? %1() returns with its transaction open, so SQLite rolls back its writes.")
            .arg(entryPointName(last.step.entry));
    if (fault == ProgramFault::CallHoldsLock && beginsImplicitly(failure.lastRun().end.trace))
        return ProgramText::tr("Without isolation_level=None, a write begins a transaction by itself.") + u' ' + explanation;
    if (last.step.idleHours > 0)
        return ProgramText::tr("The same order works in a new process, but this one is %1 hours old. Each call of send() needs "
                               "its own deadline and waits.")
            .arg(last.step.idleHours);
    if (fault == ProgramFault::SharedKey && last.step.repeats > 2 && last.step.point > 0)
        return explanation + u' ' +
               ProgramText::tr("It took only %L1 orders for a key to repeat. A whole random UUID does not.").arg(last.step.point);
    const auto write = blamedWrite(failure.steps, failure.violation);
    if (!write)
        return explanation;
    constexpr qsizetype kLongestSql = 140;
    const QString line = QString::number(write->statement.source.value_or(SourceLine()).line),
                  sql = inOneLine(write->statement.text.simplified(), kLongestSql);
    return fault == ProgramFault::MissingEffect
               ? ProgramText::tr("The write at line %1 was committed, and later passes skip the email: “%2”.").arg(line, sql) +
                     u' ' + explanation
               : ProgramText::tr("The write at line %1 was committed, but later passes still select the email: %2")
                     .arg(line, sql);
}

} // namespace

ServiceFailureText serviceFailureText(const Violation &violation, const Assignment &assignment, const QList<Exchange> &exchanges,
                                      const QString &cause)
{
    return ServiceFailureWriter(violation, assignment, exchanges, cause).text();
}

ServiceFailureText serviceFailureText(const ProgramFailure &failure, const QString &cause)
{
    ServiceFailureText text = ServiceFailureWriter(failure.violation, *failure.assignment, exchangesOf(failure.steps), cause,
                                                   failure.steps.constLast().result.contents.effects,
                                                   failure.cause().step.isFault())
                                  .text();
    text.explanation = explanationFromHistory(failure, text.explanation);
    if (failure.violation.fault != ProgramFault::NoReturn)
        return text;
    const ProgramEnd &end = failure.lastRun().end;
    if (end.reason != ProgramEnd::Reason::Exited || end.errorOutput.trimmed().isEmpty()) {
        text.explanation = endText(end);
        return text;
    }
    text.headline = ProgramText::tr("%1() stops with an error.").arg(entryPointName(failure.lastRun().exchange.entry));
    text.explanation = errorMessageIn(end.errorOutput);
    return text;
}

std::optional<ServiceErrorText> serviceErrorText(const QList<Exchange> &exchanges)
{
    const Exchange last = exchanges.value(exchanges.size() - 1);
    const ServiceCall call = last.calls.value(last.calls.size() - 1);
    if (call.hasTimedOut() && !last.reply)
        return ServiceErrorText{{}, ProgramText::tr("%1() timed out, and submit() gave no reply.").arg(call.function)};
    if (!call.reported(ServiceCall::Outcome::Conflict))
        return std::nullopt;
    const bool isReusedId = std::ranges::any_of(
        exchanges, [&last](const Exchange &one) { return one.request.hasSameKey(last.request) && one.request != last.request; });
    if (isReusedId && !(last.reply && last.reply->kind == ReplyKind::PayloadConflict)) {
        return ServiceErrorText{ProgramText::tr("A different payload does not get PAYLOAD_CONFLICT."),
                                ProgramText::tr("%1() raised KeyConflict, because an earlier attempt with this request ID had "
                                                "another payload. Reply PAYLOAD_CONFLICT.")
                                    .arg(call.function),
                                true};
    }
    return ServiceErrorText{ProgramText::tr("Two requests use the same key."),
                            (isFreedRowId(call, exchanges)
                                 ? ProgramText::tr("%1() raised KeyConflict. A rollback frees a row’s ID for the next "
                                                   "request, so derive the key from the scope and the request ID.")
                                 : ProgramText::tr("%1() raised KeyConflict, because another request had used the same "
                                                   "key. Each scope and request ID needs a key of its own."))
                                .arg(call.function)};
}

} // namespace retrylab
