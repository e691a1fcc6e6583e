#include "handlers/report/failurereport.h"

#include "handlers/report/playback.h"
#include "handlers/report/programtext.h"
#include "handlers/report/runtext.h"
#include "handlers/report/servicefailure.h"
#include "handlers/report/servicetext.h"
#include "handlers/tracing/tracerecorder.h"
#include "model/design/verdict.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

QString requestPhrase(const ProgramFailure &failure)
{
    const Request &last = failure.steps.constLast().step.request;
    const auto earlier = failure.steps.first(failure.steps.size() - 1);
    if (std::ranges::any_of(earlier, [](const ExecutedStep &one) { return one.step.kind == ProgramStep::Kind::Wait; }))
        return ProgramText::tr("A request on the next day");
    if (failure.check == ProgramCheck::SpecialText)
        return ProgramText::tr("An unusual value");
    if (std::ranges::any_of(earlier, [&last](const ExecutedStep &one) { return one.step.request == last; }))
        return ProgramText::tr("A retry");
    if (std::ranges::any_of(earlier, [&last](const ExecutedStep &one) { return one.step.request.hasSameKey(last); }))
        return ProgramText::tr("A different payload");
    return earlier.isEmpty() ? ProgramText::tr("A new request") : ProgramText::tr("A request with another key");
}

/// A line in a helper function that ran more than once is named with the line that called it.
QString lineText(const ExecutedStep &cause)
{
    const SourceLine source = cause.source.value_or(SourceLine());
    for (const TraceEntry &entry : cause.result.runs.constLast().end.trace) {
        if (!entry.source || entry.source->line != source.line)
            continue;
        const auto [own, other] = std::ranges::mismatch(source.callers, entry.source->callers);
        if (own != source.callers.end() && other != entry.source->callers.end())
            return ProgramText::tr("%1 (called from line %2)").arg(source.line).arg(*own);
    }
    return QString::number(source.line);
}

QString faultPhrase(const ProgramFailure &failure)
{
    using Kind = ProgramStep::Kind;
    const ExecutedStep &cause = failure.cause();
    const auto atLine = [&cause](const QString &withLine, const QString &without) {
        return cause.source ? withLine.arg(lineText(cause)) : without;
    };
    switch (cause.step.kind) {
    case Kind::Kill:
        return atLine(isKilledDuringLine(cause.result) ? ProgramText::tr("A crash during line %1")
                                                       : ProgramText::tr("A crash before line %1"),
                      cause.result.call ? ProgramText::tr("A crash") : ProgramText::tr("A lost reply"));
    case Kind::StatementError: return atLine(ProgramText::tr("An injected SQL error at line %1"), ProgramText::tr("A full disk"));
    case Kind::WriteError:
    case Kind::FullDisk: return atLine(ProgramText::tr("A full disk at line %1"), ProgramText::tr("A full disk"));
    case Kind::Race: return atLine(ProgramText::tr("A race at line %1"), ProgramText::tr("A race"));
    case Kind::SlowRace: return atLine(ProgramText::tr("A long pause at line %1"), ProgramText::tr("A long pause"));
    case Kind::LockTimeout:
    case Kind::LockHeld: return atLine(ProgramText::tr("A lock timeout at line %1"), ProgramText::tr("A lock timeout"));
    case Kind::PowerCut: return ProgramText::tr("A power cut");
    case Kind::ServiceFault: return serviceFaultPhrase(cause.step.service);
    case Kind::Send:
    case Kind::Wait:
    case Kind::TimeZone: break;
    }
    return failure.violation.isAboutService() ? ProgramText::tr("The program") : requestPhrase(failure);
}

/// %1 is the fault.
QString outcomeSentence(const ProgramFailure &failure)
{
    const Violation &violation = failure.violation;
    if (violation.exchange && !violation.hasExtraJob())
        return violation.exchange->reply ? ProgramText::tr("%1 leads to a wrong reply.")
                                         : ProgramText::tr("%1 leaves the client without a final reply.");
    switch (violation.fault) {
    case ProgramFault::Duplicate: return ProgramText::tr("%1 creates a duplicate job.");
    case ProgramFault::ReusedId: return ProgramText::tr("%1 leaves jobs for two payloads under one ID.");
    case ProgramFault::Corrupt: return ProgramText::tr("%1 corrupts the database.");
    case ProgramFault::WrongJob: return ProgramText::tr("%1 leaves a job with the wrong payload.");
    default: break;
    }
    return failure.isUncommitted() ? ProgramText::tr("%1 gets a reply, but no job.")
                                   : ProgramText::tr("%1 loses an acknowledged job.");
}

QString expectedText(const Violation &violation)
{
    switch (violation.expected) {
    case Violation::Expected::New: return ProgramText::tr("NEW with the ID of a new job");
    case Violation::Expected::Replay: return replyText(Reply{ReplyKind::Replay, violation.job, {}});
    case Violation::Expected::NewOrReplay: return ProgramText::tr("NEW or REPLAY with the ID of this request’s job");
    case Violation::Expected::Conflict: return replyWord(ReplyKind::PayloadConflict);
    case Violation::Expected::Job:
        return ProgramText::tr("job %1 with payload %2, as acknowledged").arg(violation.job).arg(quotedText(violation.payload));
    case Violation::Expected::NoSuchJob: return ProgramText::tr("at most one job per key, with the request’s payload");
    case Violation::Expected::Readable: return ProgramText::tr("a readable database");
    }
    return {};
}

QString wrongReplyText(const Violation &violation, const StepResult &result)
{
    using Expected = Violation::Expected;
    const Exchange exchange = violation.exchange.value_or(Exchange());
    const Reply reply = exchange.reply.value_or(Reply());
    QString text = replyText(reply);
    if (reply.acknowledges() && (violation.expected == Expected::New || violation.expected == Expected::NewOrReplay) &&
        (reply.kind == ReplyKind::New || violation.fault == ProgramFault::Lost))
        text = ProgramText::tr("%1, which is not a committed job of this request").arg(text);
    if (result.runs.size() == 1)
        return text;
    const Exchange &first = result.runs.constLast().exchange;
    const bool isFirst = first.request == exchange.request && first.reply == reply;
    return (isFirst ? ProgramText::tr("%1 (first process)") : ProgramText::tr("%1 (second process)")).arg(text);
}

QString actualText(const ProgramFailure &failure)
{
    const Violation &violation = failure.violation;
    const StepResult &last = failure.steps.constLast().result;
    if (violation.exchange && !violation.exchange->reply) {
        const ProgramRun &run = last.runs.constFirst();
        return run.endedByItself() && !run.end.output.trimmed().isEmpty() ? runText(run) : endText(run.end);
    }
    if (violation.exchange)
        return wrongReplyText(violation, last);
    if (violation.expected == Violation::Expected::Readable)
        return ProgramText::tr("SQLite cannot read the jobs table, or its integrity check fails");
    if (!last.contents.jobs.contains(violation.job))
        return ProgramText::tr("no job %1").arg(violation.job);
    const QString payload = quotedText(last.contents.jobs[violation.job]);
    return (violation.expected == Violation::Expected::Job
                ? ProgramText::tr("job %1 with payload %2")
                : ProgramText::tr("job %1 with payload %2, which no reply accounts for"))
        .arg(QString::number(violation.job), payload);
}

FailureReport requestFailureReport(const ProgramFailure &failure, const QString &fault)
{
    const auto ofService = failure.violation.exchange ? serviceErrorReport(failure) : std::nullopt;
    FailureReport report = ofService ? *ofService : FailureReport{{}, diagnosisOf(failure)};
    if (!report.headline.isEmpty())
        return report;
    report.headline = outcomeSentence(failure).arg(fault);
    report.expected = expectedText(failure.violation);
    report.actual = actualText(failure);
    return report;
}

/// What kept the last run from giving a result. Empty if it gave one.
QStringList missingResultNotes(const ProgramRun &run)
{
    if (run.exchange.hasResult() || run.exchange.isInterrupted || run.end.reason == ProgramEnd::Reason::Killed)
        return {};
    if (run.endedByItself() && run.end.code != 0 && !run.end.errorOutput.trimmed().isEmpty())
        return {ProgramText::tr("The program stopped with an error: “%1”.").arg(errorMessageIn(run.end.errorOutput))};
    QStringList notes;
    if (!run.endedByItself() && run.end.lastLine)
        notes << ProgramText::tr("The program did not finish. Check for an endless loop at line %1.").arg(run.end.lastLine->line);
    if (const TraceEntry *caught = run.endedByItself() ? lastCaughtError(run.end.trace) : firstCaughtError(run.end.trace))
        notes << caughtErrorText(*caught);
    return notes;
}

} // namespace

FailureReport FailureReport::of(const ProgramFailure &failure)
{
    const QString fault = faultPhrase(failure);
    FailureReport report = failure.violation.isAboutService() ? serviceFailureReport(failure, fault)
                                                              : requestFailureReport(failure, fault);
    for (const ProgramRun &run : failure.steps.constLast().result.runs) {
        if (run.end.refusal)
            report.observations << run.end.refusal->text();
        if (report.diagnosis.cause.isEmpty())
            report.observations += missingResultNotes(run);
    }
    if (failure.needsNoFault && failure.assignment->service)
        report.observations << ProgramText::tr("The program fails even without the faults that this check injects.");
    report.observations.removeDuplicates();
    report.lineAtFault = report.diagnosis.source;
    const TraceEntry *error = failure.cause().step.isFault() ? nullptr : failure.codingError();
    if (error && error->kind == TraceEntry::Kind::Exception && report.diagnosis.cause.isEmpty())
        report.lineAtFault = error->source;
    return report;
}

QString FailureReport::explanation() const
{
    QStringList sentences{diagnosis.cause};
    if (diagnosis.cause.isEmpty() && observations.isEmpty() && !expected.isEmpty())
        sentences << ProgramText::tr("Expected: %1. Actual: %2").arg(expected, actual.endsWith(u'.') ? actual : actual + u'.');
    sentences << observations << diagnosis.remedy;
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString programFaultId(ProgramFault fault)
{
    switch (fault) {
    case ProgramFault::Duplicate: return verdictId(Verdict::Duplicate);
    case ProgramFault::ReusedId: return verdictId(Verdict::ReusedId);
    case ProgramFault::Lost: return verdictId(Verdict::Lost);
    case ProgramFault::Half: return verdictId(Verdict::Half);
    case ProgramFault::NotApplied: return verdictId(Verdict::Nothing);
    case ProgramFault::Corrupt: return verdictId(Verdict::Corrupt);
    case ProgramFault::WrongAnswer: return u"wrong-answer"_s;
    case ProgramFault::NoAnswer: return u"no-answer"_s;
    case ProgramFault::WrongJob: return u"wrong-job"_s;
    case ProgramFault::DuplicateEffect: return u"duplicate-effect"_s;
    case ProgramFault::MissingEffect: return u"missing-effect"_s;
    case ProgramFault::EffectWithoutJob: return u"effect-without-job"_s;
    case ProgramFault::WrongEffect: return u"wrong-effect"_s;
    case ProgramFault::SharedKey: return u"shared-key"_s;
    case ProgramFault::NeedlessCall: return u"needless-call"_s;
    case ProgramFault::CallHoldsLock: return u"lock-held"_s;
    case ProgramFault::NoReturn: return u"no-return"_s;
    case ProgramFault::WrongResult: return u"wrong-result"_s;
    case ProgramFault::GaveUpEarly: return u"gave-up-early"_s;
    case ProgramFault::NoBackoff: return u"no-backoff"_s;
    case ProgramFault::LateResult: return u"late-result"_s;
    }
    return {};
}

} // namespace retrylab
