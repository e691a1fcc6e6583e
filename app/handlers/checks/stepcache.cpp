#include "handlers/checks/stepcache.h"

#include <QCryptographicHash>
#include <QDataStream>
#include <QIODevice>

#include <algorithm>

namespace retrylab {

namespace {

QByteArray cacheKeyOf(const ProgramState &state, const ProgramStep &step)
{
    QByteArray bytes;
    QDataStream stream(&bytes, QIODevice::WriteOnly);
    stream << state.files.files() << state.hours << state.zone << state.elapsedUs << step.hasIdleConnection << int(step.kind)
           << step.point << step.timeouts << step.timedOutLock << int(step.entry) << int(step.rivalEntry) << step.repeats
           << step.idleHours << step.service.lostCall << step.service.lostReply << step.service.downSeconds
           << step.service.timeoutSeconds << step.service.losesOnlyReplies << step.setsClockBack << step.keySearch;
    for (const Request &request : {step.request, step.rival})
        stream << request.scope << request.rid << request.payload;
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha1);
}

bool wasStopped(const StepResult &result)
{
    return std::ranges::any_of(result.runs, [](const ProgramRun &run) { return run.end.reason == ProgramEnd::Reason::Stopped; });
}

} // namespace

Result<std::shared_ptr<const Observation>> StepCache::observe(ProgramWorkspace &workspace, const ProgramState &state,
                                                              const ProgramStep &step, Patience patience)
{
    const QByteArray key = cacheKeyOf(state, {.request = step.request,
                                              .timeouts = step.timeouts,
                                              .timedOutLock = step.timedOutLock,
                                              .hasIdleConnection = step.hasIdleConnection,
                                              .entry = step.entry});
    if (const std::lock_guard lock(m_mutex); m_observations.contains(key))
        return m_observations.value(key);
    auto seen = workspace.observe(state, step, patience);
    if (!seen)
        return seen.error();
    auto shared = std::make_shared<const Observation>(std::move(*seen));
    const std::lock_guard lock(m_mutex);
    ++m_runs;
    if (wasStopped(shared->result))
        return shared;
    if (!m_results.contains(key))
        m_results.insert(key, shared->result);
    if (!m_observations.contains(key)) // Another thread may have been faster, and its snapshots may be in use.
        m_observations.insert(key, shared);
    return m_observations.value(key);
}

Result<StepResult> StepCache::execute(ProgramWorkspace &workspace, const ProgramState &state, const ProgramStep &step,
                                      Patience patience)
{
    if (step.kind == ProgramStep::Kind::Kill) {
        const auto seen = observe(workspace, state, step, Patience::MayBeBlocked);
        if (!seen)
            return seen.error();
        return wasStopped((*seen)->result) ? (*seen)->result : (*seen)->killedAt(step, workspace.replyReader());
    }
    if (step.cut)
        return workspace.execute(state, step, patience);
    const QByteArray key = cacheKeyOf(state, step);
    if (const std::lock_guard lock(m_mutex); m_results.contains(key)) {
        // A run that an impatient client cut short says nothing about a patient one.
        StepResult known = m_results.value(key);
        if (patience == Patience::MayBeBlocked || known.runs.constFirst().endedByItself())
            return known;
    }
    auto result = workspace.execute(state, step, patience);
    if (result && !wasStopped(*result)) {
        const std::lock_guard lock(m_mutex);
        m_runs += int(result->runs.size());
        m_results.insert(key, *result);
    }
    return result;
}

void StepCache::clear()
{
    const std::lock_guard lock(m_mutex);
    m_observations.clear();
    m_results.clear();
}

int StepCache::runs() const
{
    const std::lock_guard lock(m_mutex);
    return m_runs;
}

} // namespace retrylab
