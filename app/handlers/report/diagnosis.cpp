#include "handlers/report/diagnosis.h"

#include "handlers/report/faultdiagnosis.h"
#include "handlers/report/replydiagnosis.h"
#include "handlers/report/requestdiagnosis.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// A kill between two commits, or one that leaves a file of the program's own.
QString lessonForKill(const ProgramFailure &failure)
{
    const auto &[step, before, result, source] = failure.cause();
    const bool leavesOwnFile = std::ranges::any_of(result.files.without(before.files.files().keys()).files().keys(),
                                                   [](const QString &name) { return name.endsWith(u"lock"); });
    const bool isInsideCommit = result.target && result.target->file == requestfile::name;
    const bool isHalfDone = result.contents.intact && result.contents.jobs.size() != result.contents.records && !isInsideCommit;
    if (isHalfDone && failure.violation.fault == ProgramFault::Lost && result.contents.records > result.contents.jobs.size())
        return u"42-a-record-of-nothing"_s;
    return isHalfDone || leavesOwnFile ? u"80-where-did-it-crash"_s : QString();
}

/// For a failure whose cause is unknown, as in a program that the Python runner does not follow.
ProgramDiagnosis adviceForSymptom(const ProgramFailure &failure)
{
    const ProgramStep &cause = failure.cause().step;
    const Violation &violation = failure.violation;
    if (failure.codingError() || failure.check == ProgramCheck::SpecialText)
        return {};
    if (cause.kind == ProgramStep::Kind::Kill)
        return {.lesson = lessonForKill(failure)};
    if (!std::ranges::all_of(failure.steps, &ProgramStep::runsProgram, &ExecutedStep::step))
        return {}; // Retention is taught after the handler's stages.
    const std::optional<Reply> reply = violation.exchange ? violation.exchange->reply : std::nullopt;
    if (!reply || (cause.isFault() && !(cause.isRace() && reply->kind == ReplyKind::Replay)))
        return {};
    if (violation.expected == Violation::Expected::Conflict && reply->acknowledges())
        return {.remedy = ProgramText::tr("If the key has a record, compare its whole payload with the new one, and reply "
                                          "PAYLOAD_CONFLICT if they differ."),
                .lesson = u"02-other-payload"_s};
    const auto isRetry = [&cause](const ExecutedStep &one) { return one.step.request == cause.request; };
    const bool missesRetry = violation.expected == Violation::Expected::Replay && reply->kind == ReplyKind::New;
    return {.lesson = missesRetry && std::ranges::all_of(failure.steps, isRetry) ? u"01-first-request"_s : QString()};
}

} // namespace

ProgramDiagnosis diagnosisOf(const ProgramFailure &failure)
{
    auto known = replyDiagnosisOf(failure);
    if (!known)
        known = failure.cause().step.isFault() ? faultDiagnosisOf(failure) : requestDiagnosisOf(failure);
    return known ? *known : adviceForSymptom(failure);
}

} // namespace retrylab
