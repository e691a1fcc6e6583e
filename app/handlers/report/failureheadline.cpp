#include "handlers/report/failureheadline.h"

#include "handlers/report/diagnosis.h"
#include "handlers/report/failureadvice.h"
#include "handlers/report/failuretext.h"
#include "handlers/report/playback.h"
#include "handlers/report/servicefailure.h"
#include "handlers/report/servicetext.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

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

QString causePhrase(const ProgramFailure &failure)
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
    return requestPhrase(failure);
}

} // namespace

QString failureHeadline(const ProgramFailure &failure)
{
    const QString cause = causePhrase(failure);
    const Violation &violation = failure.violation;
    if (violation.isAboutService())
        return serviceFailureText(failure, failure.cause().step.isFault() ? cause : QString()).headline;
    if (violation.exchange && !violation.hasExtraJob()) {
        if (const auto error = serviceErrorText(exchangesOf(failure.steps)); error && !error->headline.isEmpty())
            return error->headline;
        return (violation.exchange->reply ? ProgramText::tr("%1 leads to a wrong reply.")
                                          : ProgramText::tr("%1 leaves the client without a final reply."))
            .arg(cause);
    }
    return (violation.fault == ProgramFault::Duplicate  ? ProgramText::tr("%1 creates a duplicate job.")
            : violation.fault == ProgramFault::ReusedId ? ProgramText::tr("%1 leaves jobs for two payloads under one ID.")
            : violation.fault == ProgramFault::Corrupt  ? ProgramText::tr("%1 corrupts the database.")
            : violation.fault == ProgramFault::WrongJob ? ProgramText::tr("%1 leaves a job with the wrong payload.")
            : failure.isUncommitted()                   ? ProgramText::tr("%1 gets a reply, but no job.")
                                                        : ProgramText::tr("%1 loses an acknowledged job."))
        .arg(cause);
}

QString failureExplanation(const ProgramFailure &failure)
{
    const ExecutedStep &cause = failure.cause();
    const QString diagnosis = diagnosisOf(failure).text;
    QStringList sentences{diagnosis, refusalText(failure)};
    if (cause.step.withholdsFix) {
        sentences += faultLines(cause);
    } else if (const auto &cut = cause.step.cut) {
        sentences << (cut->lostFiles.isEmpty() ? commitSettingsText(cut->settings) : QString()) << faultLines(cause).constLast();
    } else if (failure.violation.fault == ProgramFault::Duplicate && cause.step.isRace() &&
               cause.step.rival == cause.step.request && failure.steps.size() == 1) {
        sentences << ProgramText::tr("Both processes handled the same request, and both inserted a job.");
    } else {
        sentences << lookupText(failure);
        if (diagnosis.isEmpty())
            sentences << ProgramText::tr("Expected: %1. Actual: %2").arg(expectedText(failure), actualText(failure));
    }
    sentences.removeAll(QString());
    sentences.removeDuplicates();
    return sentences.join(u' ');
}

} // namespace retrylab
