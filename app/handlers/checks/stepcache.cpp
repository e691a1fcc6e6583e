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

/// Makes other threads wait while this one runs a step, so that it runs only once.
class StepCache::Claim
{
public:
    Claim(StepCache &cache, QByteArray key) : m_cache(cache), m_key(std::move(key))
    {
        std::unique_lock lock(cache.m_mutex);
        cache.m_released.wait(lock, [this] { return !m_cache.m_claimed.contains(m_key); });
        cache.m_claimed.insert(m_key);
    }
    ~Claim()
    {
        const std::lock_guard lock(m_cache.m_mutex);
        m_cache.m_claimed.remove(m_key);
        m_cache.m_released.notify_all();
    }
    Q_DISABLE_COPY_MOVE(Claim)

private:
    StepCache &m_cache;
    QByteArray m_key;
};

Result<std::shared_ptr<const Observation>> StepCache::observe(ProgramWorkspace &workspace, const ProgramState &state,
                                                              const ProgramStep &step, Patience patience)
{
    const QByteArray key = cacheKeyOf(state, {.request = step.request,
                                              .timeouts = step.timeouts,
                                              .timedOutLock = step.timedOutLock,
                                              .hasIdleConnection = step.hasIdleConnection,
                                              .entry = step.entry});
    const Claim claim(*this, key);
    if (const std::lock_guard lock(m_mutex); m_observations.contains(key))
        return m_observations.value(key);
    auto seen = workspace.observe(state, step, patience);
    if (!seen)
        return seen.error();
    auto shared = std::make_shared<const Observation>(std::move(*seen));
    const std::lock_guard lock(m_mutex);
    if (wasStopped(shared->result))
        return shared;
    if (!m_results.contains(key))
        m_results.insert(key, shared->result);
    m_observations.insert(key, shared);
    return shared;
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
    const Claim claim(*this, key);
    if (const std::lock_guard lock(m_mutex); m_results.contains(key)) {
        // A run that an impatient client cut short says nothing about a patient one.
        StepResult known = m_results.value(key);
        if (patience == Patience::MayBeBlocked || known.runs.constFirst().endedByItself())
            return known;
    }
    auto result = workspace.execute(state, step, patience);
    if (result && !wasStopped(*result)) {
        const std::lock_guard lock(m_mutex);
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
    int runs = 0;
    for (const StepResult &result : m_results)
        runs += int(result.runs.size());
    return runs;
}

} // namespace retrylab
