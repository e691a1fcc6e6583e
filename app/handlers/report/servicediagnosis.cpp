#include "handlers/report/servicediagnosis.h"

#include "handlers/report/blamedwrite.h"
#include "handlers/report/servicefailure.h"

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

std::optional<SourceLine> lineOfCallThatCreated(const ProgramFailure &failure, const Effect &effect)
{
    for (const ExecutedStep &step : failure.steps) {
        for (const ProgramRun &run : step.result.runs) {
            for (const TraceEntry &entry : run.end.trace) {
                if (entry.service && entry.service->outcome == ServiceCall::Outcome::New && entry.service->id == effect.id)
                    return entry.source;
            }
        }
    }
    return std::nullopt;
}

ProgramDiagnosis duplicateDiagnosis(const ProgramFailure &failure, const QString &text)
{
    const Effect first = failure.violation.effects.value(0), second = failure.violation.effects.value(1);
    if (first.key && first.key == second.key)
        return {text, {}, u"12-retention"_s};
    const QString &lesson = failure.assignment->service.value_or(Assignment::Service()).lesson;
    if (!first.key || !second.key)
        return {text, lineOfCallThatCreated(failure, first.key ? second : first), lesson};
    // A relay's keys also differ if the email was queued twice, and then its call is not at fault.
    return {text, failure.assignment->hasRelay ? std::nullopt : lineOfCallThatCreated(failure, second), lesson};
}

} // namespace

ProgramDiagnosis serviceDiagnosisOf(const ProgramFailure &failure)
{
    const QString text = serviceFailureText(failure).explanation;
    const Violation &violation = failure.violation;
    const auto write = blamedWrite(failure.steps, violation);
    const std::optional<SourceLine> source = write ? write->statement.source : std::nullopt;
    switch (violation.fault) {
    case ProgramFault::DuplicateEffect: return duplicateDiagnosis(failure, text);
    case ProgramFault::EffectWithoutJob:
        return {text, lineOfCallThatCreated(failure, violation.effects.value(0)), u"14-outbox"_s};
    case ProgramFault::MissingEffect: {
        const bool isLostInCrash = failure.assignment->hasRelay && failure.cause().step.kind == ProgramStep::Kind::Kill;
        const bool marksOtherRows = write && write->statement.changedRows > 1;
        return {text, source, isLostInCrash && !marksOtherRows ? u"14-outbox"_s : QString()};
    }
    case ProgramFault::NoBackoff: return {text, {}, u"20b-backoff-and-jitter"_s};
    default: return {text}; // For a needless call, either the write or the query may be wrong.
    }
}

} // namespace retrylab
