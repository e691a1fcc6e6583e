#include "handlers/checks/historyrunner.h"

#include <utility>

namespace retrylab {

namespace {

/// The state of one history while it runs.
class HistoryExecution
{
public:
    HistoryExecution(ProgramWorkspace &workspace, StepCache &cache, const FolderState &empty, bool canWait)
        : m_workspace(workspace), m_cache(cache), m_canWait(canWait), m_state{empty}
    {
    }

    Result<HistoryResult> run(const ProgramHistory &history)
    {
        for (const ProgramStep &step : history) {
            if (step.kind == Kind::TimeZone) {
                m_result.steps.append({step, m_state, {}});
                m_state.zone = step.point;
            } else if (!(step.kind == Kind::Wait ? wait(step.point) : step.kind == Kind::Send ? send(step) : execute(step))) {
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
        if (!execute(step))
            return false;
        const StepResult &result = m_result.steps.constLast().result;
        const ProgramRun &last = result.runs.constFirst();
        const bool isHang = !last.endedByItself() && !isExcused;
        if (last.exchange.reply && !isHang)
            return true;
        if (isExcused)
            return wait(1) && send(step);
        m_result.violation = m_specification.missingReply(step.request, result.contents);
        m_result.isHang = isHang && last.end.reason != ProgramEnd::Reason::SleptTooLong;
        return false;
    }

    bool execute(const ProgramStep &step)
    {
        const bool isImpatient = step.isFault() || (m_mayBeBlocked && m_canWait);
        const auto result = m_cache.execute(m_workspace, m_state, step,
                                            isImpatient ? Patience::MayBeBlocked : Patience::ReplyDue);
        if (!result) {
            m_error = result.error();
            return false;
        }
        QList<Exchange> exchanges;
        for (const ProgramRun &one : result->runs) {
            if (one.end.reason == ProgramEnd::Reason::Stopped)
                return false;
            exchanges << one.exchange;
            m_mayBeBlocked = m_mayBeBlocked || (step.isFault() && (!step.isRace() || !one.exchange.reply));
        }
        m_result.steps.append({step, m_state, *result});
        m_state = {result->files, m_state.hours + (step.kind == Kind::SlowRace), m_state.zone};
        m_result.violation = m_specification.apply(exchanges, result->contents);
        return !m_result.violation;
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

Result<std::shared_ptr<const Observation>> HistoryRunner::observeAfter(const ProgramHistory &prefix, const ProgramStep &step)
{
    HistoryExecution execution(m_workspace, m_cache, m_empty, m_canWait);
    if (const auto result = execution.run(prefix); !result)
        return result.error();
    return m_cache.observe(m_workspace, execution.state(), step, ProgramWorkspace::Patience::MayBeBlocked);
}

} // namespace retrylab
