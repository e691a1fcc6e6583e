#include "handlers/checks/historyrunner.h"

#include "handlers/checks/repeatedcalls.h"
#include "handlers/checks/textvariants.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// Whether a run without a reply rejected its request, as opposed to crashing on it.
bool isRefusal(const ProgramRun &run)
{
    static const QRegularExpression deliberate(QStringLiteral("\\b(?:raise|assert|throw)\\b"));
    const auto raised = exceptionLine(run.end.errorOutput);
    // The limits on a key's length may be those of a file name or a constraint.
    return run.end.reason == ProgramEnd::Reason::Exited &&
           (!raised || raised->text.contains(deliberate) || hasVeryLongKey(run.exchange.request) ||
            hasEmptyKey(run.exchange.request));
}

/// COMMIT reports an error but takes effect if its last fsync fails, as with synchronous=EXTRA. A program that tries again then
/// finds its own record, just as the client's retry would.
bool replaysAfterFailedSync(const ProgramStep &step, const StepResult &result)
{
    if (step.kind != ProgramStep::Kind::WriteError || !result.target || result.target->kind != InterceptedSyscall::Kind::Sync)
        return false;
    const std::optional<Reply> &reply = result.runs.constFirst().exchange.reply;
    return reply && reply->kind == ReplyKind::Replay;
}

/// The state of one history while it runs.
class HistoryExecution
{
public:
    HistoryExecution(ProgramWorkspace &workspace, StepCache &cache, const FolderState &empty, bool canWait)
        : m_workspace(workspace), m_cache(cache), m_canWait(canWait), m_state{empty},
          m_specification(workspace.assignment().invariant)
    {
    }

    Result<HistoryResult> run(const ProgramHistory &history)
    {
        for (const ProgramStep &step : history) {
            if (step.kind == Kind::TimeZone) {
                m_result.steps.append({step, m_state, {}});
                m_state.zone = step.point;
            } else if (!take(step)) {
                break;
            }
        }
        if (m_error)
            return *m_error;
        return m_result;
    }
    const ProgramState &state() const { return m_state; }

private:
    using Kind = ProgramStep::Kind;
    using Patience = ProgramWorkspace::Patience;

    // These return false if the history cannot continue.

    bool take(const ProgramStep &step)
    {
        if (step.kind == Kind::Wait)
            return wait(step.point);
        if (step.hourlyRuns > 1)
            return runHourly(step);
        const bool isRequest = step.kind == Kind::Send && step.entry == EntryPoint::Submit;
        return (isRequest ? send(step) : execute(step)) && accept(violationOfRule(step));
    }

    std::optional<Violation> violationOfRule(const ProgramStep &step) const
    {
        const StepResult &result = m_result.steps.constLast().result;
        return step.rule ? step.rule(m_specification, {result.runs.constFirst().exchange}, result.contents) : std::nullopt;
    }

    bool accept(const std::optional<Violation> &violation)
    {
        m_result.violation = violation;
        m_result.isHang = violation && violation->fault == ProgramFault::NoReturn &&
                          m_result.steps.constLast().result.runs.constFirst().end.mayBeHostsFault();
        return !violation;
    }

    /// Time passes only where it can matter, so that histories share their runs. Of several runs in a row that change nothing,
    /// only the last is kept.
    bool runHourly(const ProgramStep &step)
    {
        bool followsIdleRun = false;
        for (int runs = 1; execute(step); ++runs) {
            const ExecutedStep last = m_result.steps.constLast();
            const ProgramRun &run = last.result.runs.constFirst();
            const bool isIdle = last.result.files == last.before.files, readsClock = run.end.lastReadingUs.has_value();
            // It takes a second run to show that a call is repeated.
            const bool isSettled = isIdle && !readsClock && (runs > 1 || !step.rule || run.exchange.calls.isEmpty());
            const auto violation = violationOfRule(step);
            if (isIdle && followsIdleRun)
                removePreviousRun();
            if (step.rule && (!violation || runs == step.hourlyRuns || isSettled || !run.endedByItself()))
                return accept(violation);
            if (runs == step.hourlyRuns || isSettled)
                return wait(step.hourlyRuns - runs + 1);
            followsIdleRun = isIdle && runs > 1 && m_result.steps[m_result.steps.size() - 2].step.kind == Kind::Wait;
            if ((readsClock || !step.rule) && !wait(1))
                break;
        }
        return false;
    }

    /// The steps end with a wait, a run, a wait and a run.
    void removePreviousRun()
    {
        const qsizetype previous = m_result.steps.size() - 3;
        m_result.steps[previous - 1].step.point += m_result.steps[previous + 1].step.point;
        m_result.steps.remove(previous, 2);
    }

    bool wait(int hours)
    {
        m_result.needsClock = !m_canWait;
        if (!m_canWait)
            return false;
        m_result.steps.append({{Kind::Wait, {}, hours}, m_state, {}});
        m_state.hours += hours;
        m_mayBeBlocked = false;
        return true;
    }

    /// Liveness: a request gets a final reply at once, or an hour after the last fault, when any lease has expired.
    bool send(const ProgramStep &step)
    {
        const bool isExcused = m_mayBeBlocked;
        const Specification before = m_specification;
        const requestfile::Contents rowsBefore = m_result.steps.isEmpty() ? requestfile::Contents{true}
                                                                          : m_result.steps.constLast().result.contents;
        if (!execute(step))
            return false;
        const StepResult &result = m_result.steps.constLast().result;
        const ProgramRun &last = result.runs.constFirst();
        const bool isHang = !last.endedByItself() && !isExcused;
        if (last.exchange.reply && !isHang)
            return true;
        if (step.mayBeRefused && result.contents == rowsBefore && !before.hasAcknowledged(step.request) && isRefusal(last)) {
            m_specification = before;
            m_result.refused << step.request;
            return true;
        }
        if (isExcused)
            return wait(1) && send(step);
        m_result.violation = m_specification.missingReply(step.request, result.contents);
        m_result.isHang = isHang && last.end.reason != ProgramEnd::Reason::SleptTooLong;
        return false;
    }

    bool execute(const ProgramStep &step)
    {
        const bool isImpatient = step.entry == EntryPoint::Submit && step.kind != Kind::ServiceFault &&
                                 (step.isFault() || (m_mayBeBlocked && m_canWait));
        const auto result = m_cache.execute(m_workspace, m_state, step,
                                            isImpatient ? Patience::MayBeBlocked : Patience::ReplyDue);
        if (!result) {
            m_error = result.error();
            return false;
        }
        if (step.repeats == 1)
            return record(step, *result);
        ProgramStep call = step;
        const qsizetype effects = m_result.steps.isEmpty() ? 0 : m_result.steps.constLast().result.contents.effects.size();
        for (const StepResult &part : splitRepeatedCalls(*result, m_state.files, effects)) {
            const QList<ServiceCall> &calls = part.runs.constFirst().exchange.calls;
            call.point = calls.isEmpty() ? (step.repeats == 2 ? call.point + 1 : 0) : calls.constFirst().order;
            if (!record(call, part))
                return false;
        }
        return true;
    }

    bool record(const ProgramStep &step, const StepResult &result)
    {
        QList<Exchange> exchanges;
        if (replaysAfterFailedSync(step, result))
            exchanges.append({step.request}); // The program's first attempt, which has no reply.
        for (const ProgramRun &one : result.runs) {
            if (one.end.reason == ProgramEnd::Reason::Stopped)
                return false;
            exchanges << one.exchange;
            m_mayBeBlocked = m_mayBeBlocked || (step.isFault() && (!step.isRace() || !one.exchange.reply));
        }
        m_result.steps.append({step, m_state, result});
        m_state.files = result.files;
        advanceClock(step, result);
        if (step.checksOnlyRule)
            return true;
        if (accept(m_specification.apply(exchanges, result.contents)) && result.keepsWriteLock) {
            m_result.violation = m_specification.missingReply(step.request, result.contents);
            m_result.isHang = true;
        }
        return !m_result.violation;
    }

    /// The next process starts after the last reading. Programs that never read the clock can thus share more of their runs.
    void advanceClock(const ProgramStep &step, const StepResult &result)
    {
        constexpr qint64 kStartUs = 20'000, kRebootUs = 1'000'000;
        constexpr qint64 kLongestStepUs = 600'000'000; // Skipped sleeps must not use up the time for which keys are kept.
        const qint64 latest = m_state.elapsedUs + kLongestStepUs;
        m_state.hours += int(step.kind == Kind::SlowRace);
        m_state.elapsedUs += step.cut ? kRebootUs : 0;
        for (const ProgramRun &run : result.runs) {
            if (const auto reading = run.end.lastReadingUs)
                m_state.elapsedUs = std::clamp(*reading - m_state.hours * ShiftedClock::hourUs + kStartUs, m_state.elapsedUs,
                                               latest);
        }
    }

    ProgramWorkspace &m_workspace;
    StepCache &m_cache;
    bool m_canWait;
    ProgramState m_state;
    Specification m_specification;
    bool m_mayBeBlocked = false; ///< A fault within the last hour may have left a lease or a lock.
    HistoryResult m_result;
    std::optional<Error> m_error;
};

} // namespace

HistoryRunner::HistoryRunner(ProgramWorkspace &workspace, StepCache &cache, FolderState empty, bool canWait)
    : m_workspace(workspace), m_cache(cache), m_empty(std::move(empty)), m_canWait(canWait)
{
}

Result<HistoryResult> HistoryRunner::run(const ProgramHistory &history)
{
    return HistoryExecution(m_workspace, m_cache, m_empty, m_canWait).run(history);
}

Result<StepResult> HistoryRunner::runUnchecked(const ProgramStep &step)
{
    return m_cache.execute(m_workspace, {m_empty}, step, ProgramWorkspace::Patience::ReplyDue);
}

Result<std::shared_ptr<const Observation>> HistoryRunner::observeAfter(const ProgramHistory &prefix, const ProgramStep &step)
{
    HistoryExecution execution(m_workspace, m_cache, m_empty, m_canWait);
    if (const auto result = execution.run(prefix); !result)
        return result.error();
    return m_cache.observe(m_workspace, execution.state(), step, ProgramWorkspace::Patience::MayBeBlocked);
}

} // namespace retrylab
