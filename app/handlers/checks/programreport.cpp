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

QList<ProgramWarning> ProgramReport::warnings() const
{
    QList<ProgramWarning> all;
    for (const CheckResult &one : checks)
        all += one.warnings;
    return all;
}

int ProgramReport::count(CheckResult::Status status) const
{
    return int(std::ranges::count(checks, status, &CheckResult::status));
}

} // namespace retrylab
