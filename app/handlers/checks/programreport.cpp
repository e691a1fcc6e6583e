#include "handlers/checks/programreport.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace retrylab {

using namespace Qt::StringLiterals;

const ExecutedStep &ProgramFailure::cause() const
{
    const auto fault = std::find_if(steps.crbegin(), steps.crend(), [](const ExecutedStep &one) { return one.step.isFault(); });
    return fault == steps.crend() ? steps.constLast() : *fault;
}

QString ProgramFailure::lesson() const
{
    using Kind = ProgramStep::Kind;
    using enum ProgramFault;
    const auto &[step, before, result, source] = cause();
    const ProgramFault fault = violation.fault;
    const bool isBlocked = fault == Half || fault == NotApplied || fault == NoAnswer;
    if (assignment->service)
        return codingError() ? QString() : assignment->service->lesson;
    // No lesson is about mistakes in Python or SQL, or about handling text.
    if (codingError() || check == ProgramCheck::SpecialText || (!step.isFault() && !lastRun().endedByItself()))
        return {};
    if (step.kind == Kind::PowerCut) {
        const bool usesWal = std::ranges::any_of(step.cut->loss.trace.ops,
                                                 [](const FileOp &op) { return op.role == FileRole::Wal; });
        return usesWal ? u"11-wal"_s : u"10-power-cut"_s;
    }
    if (step.isRace() && fault == Duplicate)
        return step.kind == Kind::SlowRace ? u"51-not-dead-only-slow"_s : u"25-look-up-too-early"_s;
    if (step.isRace())
        return step.kind == Kind::SlowRace ? u"04b-told-to-ask-again"_s : u"04-same-time"_s;
    if (step.kind == Kind::Kill) {
        // A kill between two writes to the database is harmless unless the journal is off or deleted.
        const bool isTornCommit = result.op && result.op->role == FileRole::Database && result.op->kind == FileOpKind::Write;
        if (isTornCommit || fault == Corrupt)
            return u"09-inside-commit"_s;
        if (result.runs.constFirst().exchange.reply)
            return u"05-killed-before-commit"_s;
        return fault == Duplicate ? u"07-effect-only"_s
               : isBlocked        ? u"28-reserved-for-ever"_s
               : fault == Lost    ? u"08-record-first"_s
                                  : u"06-killed-after-commit"_s;
    }
    if (step.isFault())
        return fault == Duplicate ? u"07-effect-only"_s : u"04b-told-to-ask-again"_s;
    if (std::ranges::any_of(steps, [](const ExecutedStep &one) { return one.step.kind == Kind::Wait; }))
        return u"12-retention"_s;
    if (violation.expected == Violation::Expected::Conflict || check == ProgramCheck::OtherPayload)
        return u"02-other-payload"_s;
    return isUncommitted() ? u"05-killed-before-commit"_s : u"01-first-request"_s;
}

bool ProgramFailure::isUncommitted() const
{
    const StepResult &last = steps.constLast().result;
    return steps.size() == 1 && !cause().step.isFault() && violation.fault == ProgramFault::Lost && last.contents.jobs.isEmpty();
}

const TraceEntry *ProgramFailure::codingError() const
{
    static const QRegularExpression pattern(u"^(?:Name|UnboundLocal|Type|Attribute|Index|Key|Programming|Interface)Error|"
                                            "^OperationalError: (?!database|disk)"_s);
    const QList<TraceEntry> &trace = lastRun().end.trace;
    const auto found = std::ranges::find_if(
        trace, [](const TraceEntry &one) { return one.kind >= TraceEntry::Kind::Exception && one.text.contains(pattern); });
    return found == trace.end() || lastRun().exchange.hasResult() ? nullptr : &*found;
}

ProgramCheck ProgramFailure::fittingCheck() const
{
    using enum ProgramCheck;
    using Kind = ProgramStep::Kind;
    const auto has = [this](const auto &matches) { return std::ranges::any_of(steps, matches, &ExecutedStep::step); };
    const auto hasRequest = [&has](const auto &matches) {
        return has([&matches](const ProgramStep &one) { return one.runsProgram() && matches(one.request); });
    };
    const auto conflicts = [&hasRequest](const Request &one) {
        return hasRequest([&one](const Request &other) { return one.hasSameKey(other) && one != other; });
    };
    const Request &last = steps.constLast().step.request;
    if (has([](const ProgramStep &one) { return one.isRace() || one.isLockWait() || one.timedOutLock >= 0 || one.cut; }))
        return check;
    const std::array<std::pair<bool, ProgramCheck>, 7> rules{{
        {has([](const ProgramStep &one) { return one.kind == Kind::Kill; }), KillSequences},
        {has(&ProgramStep::isFault), WriteError},
        {has([](const ProgramStep &one) { return !one.runsProgram(); }), LateRetry},
        {hasRequest(conflicts), OtherPayload},
        {hasRequest([&last](const Request &one) { return one.scope != last.scope; }), OtherScope},
        {hasRequest([&last](const Request &one) { return one.rid != last.rid; }), OtherId},
        {true, SpecialText}, // One request fails by itself, although the example does not.
    }};
    const ProgramCheck fitting = std::ranges::find_if(rules, [](const auto &rule) { return rule.first; })->second;
    return assignment->stageOf(fitting) < assignment->stageOf(check) ? fitting : check;
}

ProgramReport::ProgramReport(const Assignment &tested) : assignment(&tested)
{
    for (const ProgramCheck check : tested.checks())
        checks.append({check});
}

const CheckResult &ProgramReport::resultOf(ProgramCheck check) const
{
    static const CheckResult absent;
    const auto found = std::ranges::find(checks, check, &CheckResult::check);
    return found == checks.end() ? absent : *found;
}

void ProgramReport::setResult(const CheckResult &result)
{
    for (CheckResult &one : checks) {
        if (one.check == result.check)
            one = result;
    }
}

QList<ProgramFailure> ProgramReport::failures() const
{
    QList<ProgramFailure> all;
    for (const CheckResult &one : checks)
        all += one.failures;
    return all;
}

int ProgramReport::count(CheckResult::Status status) const
{
    return int(std::ranges::count(checks, status, &CheckResult::status));
}

} // namespace retrylab
