#include "handlers/report/survivedhistory.h"

#include "handlers/report/playback.h"

#include <algorithm>

namespace retrylab {

namespace {

ExecutedStep firstFaultIn(const QList<ExecutedStep> &steps)
{
    const auto fault = std::ranges::find_if(steps, [](const ExecutedStep &one) { return one.step.isFault(); });
    return fault == steps.end() ? steps.constLast() : *fault;
}

/// Whether the service recognises a repeat of its first effect.
bool isDeduplicatedByService(const ExecutedStep &step)
{
    return std::ranges::any_of(step.result.runs.value(0).exchange.calls, [](const ServiceCall &call) {
        return call.outcome == ServiceCall::Outcome::Replayed && call.id == 1;
    });
}

/// Higher for a history that is more like the earlier one, and then for one in which the fault has more to undo or to block.
int scoreOfSurvivor(const QList<ExecutedStep> &steps, const QList<ExecutedStep> &earlier)
{
    const ExecutedStep fault = firstFaultIn(steps);
    const TraceEntry *statement = interruptedStatement(fault.result);
    int score = (steps.size() > 1 ? 500 : 0) + (std::ranges::any_of(steps, isDeduplicatedByService) ? 300 : 0);
    if (!earlier.isEmpty()) {
        const ExecutedStep earlierFault = firstFaultIn(earlier);
        const TraceEntry *earlierStatement = interruptedStatement(earlierFault.result);
        score += fault.step.kind == earlierFault.step.kind && fault.step.request == earlierFault.step.request ? 400 : 0;
        score += statement && earlierStatement && statement->text == earlierStatement->text ? 200 : 0;
    }
    const QList<TraceEntry> &trace = fault.result.runs.constFirst().end.trace;
    const auto waits = [](const ProgramRun &run) {
        return std::ranges::count(run.end.trace, TraceEntry::Kind::LockWait, &TraceEntry::kind) > 0;
    };
    // The clearest race is that in which only the second process waits, whatever line failed before.
    if (fault.step.isRace())
        return score + (waits(fault.result.runs.constFirst()) && !waits(fault.result.runs.constLast()) ? 300 : 0);
    if (statement && !statement->text.startsWith(u"COMMIT", Qt::CaseInsensitive))
        score += std::min(int(std::ranges::count(trace, TraceEntry::Kind::Statement, &TraceEntry::kind)), 99);
    return score;
}

} // namespace

QList<ExecutedStep> survivedHistory(const ProgramReport &report, ProgramStage stage, const std::optional<ProgramFailure> &earlier)
{
    // With a service, the main check is the one that shows it deduplicating.
    const bool isSameStage = earlier && earlier->assignment == report.assignment &&
                             report.assignment->stageOf(earlier->check) == stage &&
                             earlier->check != report.checks.constFirst().check && !report.assignment->service;
    const ProgramCheck check = isSameStage ? earlier->check : report.assignment->stage(stage).mainCheck;
    if (report.resultOf(check).mayUndo) // The same cut can also lose the job.
        return {};
    const QList<ExecutedStep> earlierSteps = isSameStage ? earlier->steps : QList<ExecutedStep>();
    const QList<QList<ExecutedStep>> &candidates = report.resultOf(check).survived;
    const auto best = std::ranges::max_element(candidates, {}, [&](const QList<ExecutedStep> &steps) {
        return steps.isEmpty() ? -1 : scoreOfSurvivor(steps, earlierSteps);
    });
    QList<ExecutedStep> steps = best == candidates.end() ? QList<ExecutedStep>() : *best;
    if (const auto repeat = std::ranges::find_if(steps, isDeduplicatedByService);
        repeat != steps.end() &&
        std::any_of(steps.begin(), repeat + 1, [](const ExecutedStep &one) { return one.step.isFault(); }))
        steps.erase(repeat + 1, steps.end());
    // A history ends with a second retry that only confirms the first.
    while (steps.size() > 2 && steps.constLast().step.kind == ProgramStep::Kind::Send &&
           steps[steps.size() - 2].step.kind == ProgramStep::Kind::Send &&
           steps[steps.size() - 2].step.request == steps.constLast().step.request && steps.constLast().step.repeats == 1)
        steps.removeLast();
    if (steps.size() == 2 && steps.constFirst().step.isRace() && steps.constFirst().result.runs.constFirst().exchange.reply &&
        steps.constFirst().result.runs.constLast().exchange.reply)
        steps.removeLast();
    return steps;
}

} // namespace retrylab
