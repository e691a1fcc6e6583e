#include "handlers/checks/checkrunner.h"

#include "handlers/checks/historyshrinker.h"
#include "handlers/checks/warningsearch.h"
#include "handlers/tracing/tracerecorder.h"
#include "support/base/parallel.h"

#include <QFile>

#include <algorithm>
#include <atomic>

namespace retrylab {

namespace {

/// What a request without a fault was doing: hanging, raising an exception, making its first write, or else replying.
std::optional<SourceLine> tellingLineOf(const ProgramRun &run, bool isReplyWrong)
{
    using Kind = TraceEntry::Kind;
    const QList<TraceEntry> &trace = run.end.trace;
    if (!run.endedByItself() && run.end.lastLine)
        return run.end.lastLine;
    if (auto raised = run.exchange.hasResult() ? std::nullopt : exceptionLine(run.end.errorOutput))
        return raised;
    const auto write = std::ranges::find_if(trace, [](const TraceEntry &one) {
        return one.kind == Kind::FileOperation && one.text.startsWith(QStringLiteral("write ") + requestfile::name);
    });
    if (write != trace.end() && !isReplyWrong)
        return write->source;
    if (const auto returned = std::ranges::find_if(trace, [](const TraceEntry &one) { return one.origin.has_value(); });
        returned != trace.end())
        return returned->origin;
    if (const TraceEntry *caught = run.exchange.reply ? nullptr : lastCaughtError(trace))
        return caught->source;
    const auto last = std::find_if(trace.crbegin(), trace.crend(), [&run](const TraceEntry &one) {
        return one.source && (one.kind == Kind::Output || !run.exchange.reply);
    });
    return last == trace.crend() ? std::nullopt : last->source;
}

/// The program has named the file, so the checker reads it only if the program could.
std::optional<SourceLine> withReadableText(const std::optional<SourceLine> &source, const ProgramSandbox &sandbox)
{
    return source && sandbox.mayRead(source->file) ? std::optional(source->withText()) : std::nullopt;
}

/// For each fault, and for the step that violates the specification.
void addSourceLines(QList<ExecutedStep> &steps, const Violation &violation, const ProgramSandbox &sandbox)
{
    for (ExecutedStep &one : steps) {
        if (one.result.target)
            one.source = one.result.target->source;
        else if (&one == &steps.constLast() && one.step.kind == ProgramStep::Kind::Send &&
                 (!violation.isAboutService() || violation.fault == ProgramFault::NoReturn))
            one.source = tellingLineOf(one.result.runs.constFirst(), violation.exchange && !violation.hasExtraJob());
        if (auto &timedOut = one.result.timedOut)
            timedOut->source = withReadableText(timedOut->source, sandbox);
        one.source = withReadableText(one.source, sandbox);
    }
}

QStringList linesOfFile(const std::optional<SourceLine> &source)
{
    constexpr qint64 kMaxBytes = 1 << 20;
    QFile file(source ? source->file : QString());
    return source && file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.read(kMaxBytes)).split(u'\n') : QStringList();
}

} // namespace

CheckRunner::CheckRunner(std::deque<ProgramWorkspace> &workspaces, StepCache &cache, Setup setup)
    : m_workspaces(workspaces), m_cache(cache), m_setup(std::move(setup)),
      m_threads(m_setup.usesOneWorkspace ? 1 : workspaces.size())
{
}

HistoryRunner CheckRunner::runnerIn(ProgramWorkspace &workspace, StepCache &cache) const
{
    return {workspace, cache, m_setup.empty, m_setup.canWait};
}

Result<CheckResult> CheckRunner::run(ProgramCheck check, const QList<PlannedHistory> &histories)
{
    const auto results = runAll(histories);
    if (!results)
        return results.error();
    CheckResult outcome{.check = check, .histories = int(histories.size())};
    const bool hasHung = std::ranges::any_of(*results, &HistoryResult::isHang);
    m_hangCount += int(hasHung);
    for (qsizetype i = 0; i < histories.size() && !m_setup.stop.stop_requested(); ++i) {
        const HistoryResult &result = (*results)[i];
        if (!result.violation && m_setup.keepsHistories)
            outcome.survived << result.steps;
        if (!result.violation)
            continue;
        const auto known = std::ranges::find(outcome.failures, result.violation->fault,
                                             [](const ProgramFailure &one) { return one.violation.fault; });
        if (known != outcome.failures.end()) {
            known->occurrences += histories[i].faultPoints;
            continue;
        }
        // Parallel runs may compete for something that the checker cannot see, such as a port.
        const auto isConfirmed = m_threads > 1 && !hasHung ? isReproducible(histories[i].steps) : true;
        if (!isConfirmed)
            return isConfirmed.error();
        if (!*isConfirmed) {
            m_threads = 1;
            m_cache.clear();
            return run(check, histories);
        }
        auto shortest = hasHung ? result : shrink(check, histories[i].steps, result);
        if (!shortest)
            return shortest.error();
        const Violation violation = shortest->violation.value_or(*result.violation);
        addSourceLines(shortest->steps, violation, m_workspaces.front().sandbox());
        const bool needsNoFault = std::ranges::any_of(histories[i].steps, &ProgramStep::isFault) &&
                                  std::ranges::none_of(shortest->steps, &ProgramStep::isFault, &ExecutedStep::step);
        outcome.failures.append({check, violation, shortest->steps, histories[i].faultPoints, &m_workspaces.front().assignment(),
                                 linesOfFile(shortest->steps.constLast().source), needsNoFault});
    }
    if (!outcome.failures.isEmpty())
        outcome.status = CheckResult::Status::Failed;
    else if (std::ranges::any_of(*results, &HistoryResult::needsClock))
        outcome.reason = CheckResult::Reason::NeedsClockToDecide;
    else if (!m_setup.stop.stop_requested())
        outcome.status = CheckResult::Status::Passed;
    if (outcome.status == CheckResult::Status::Passed)
        outcome.warnings = findWarnings(check, *results);
    return outcome;
}

Result<std::vector<HistoryResult>> CheckRunner::runAll(const QList<PlannedHistory> &histories)
{
    std::vector<HistoryResult> results(histories.size());
    std::vector<std::optional<Error>> errors(m_threads);
    std::atomic<qsizetype> next = 0;
    std::stop_source cancel;
    const std::stop_callback forward(m_setup.stop, [&cancel] { cancel.request_stop(); });
    const auto work = [&](std::size_t thread) {
        ProgramWorkspace &workspace = m_workspaces[thread];
        workspace.setStopToken(cancel.get_token());
        for (qsizetype i = next++; i < histories.size() && !cancel.stop_requested(); i = next++) {
            auto result = runnerIn(workspace, m_cache).run(histories[i].steps);
            if (result)
                results[i] = std::move(*result);
            else
                errors[thread] = result.error();
            const auto &steps = results[i].steps;
            const bool hasTimedOut = results[i].needsClock && !steps.isEmpty() && steps.constLast().step.runsProgram() &&
                                     !steps.constLast().result.runs.constFirst().endedByItself();
            if (errors[thread] || results[i].isHang || hasTimedOut)
                cancel.request_stop();
        }
        workspace.setStopToken(m_setup.stop);
    };
    runOnThreads(int(std::min(m_threads, results.size())), work);
    for (const auto &error : errors) {
        if (error)
            return *error;
    }
    return results;
}

Result<bool> CheckRunner::isReproducible(const ProgramHistory &history)
{
    StepCache fresh;
    const auto result = runnerIn(m_workspaces.front(), fresh).run(history);
    if (!result && result.error().code != ErrorCode::CannotHold)
        return result.error();
    return result && result->violation;
}

Result<HistoryResult> CheckRunner::shrink(ProgramCheck check, ProgramHistory history, HistoryResult result)
{
    const auto faultOf = [](const HistoryResult &one) {
        return one.violation ? std::optional(one.violation->fault) : std::nullopt;
    };
    const auto fault = faultOf(result);
    std::optional<Error> error;
    const auto fails = [&](const ProgramHistory &candidate) {
        auto tried = error ? *error : runnerIn(m_workspaces.front(), m_cache).run(candidate);
        if (!tried && tried.error().code != ErrorCode::CannotHold)
            error = tried.error();
        if (!tried || faultOf(*tried) != fault)
            return false;
        result = std::move(*tried);
        return true;
    };
    while (history.size() > 1 && fails(history.first(history.size() - 1))) // Steps after the violation never ran.
        history.removeLast();
    // These checks send only the example, which is known to work without their fault.
    const bool keepsFaults = check == ProgramCheck::Kill || check == ProgramCheck::WriteError || check == ProgramCheck::Race;
    if (check != ProgramCheck::PowerCut) // The files that a cut leaves depend on the steps before it.
        shrinkHistory(history, keepsFaults, fails);
    if (error)
        return *error;
    return result;
}

} // namespace retrylab
