#include "session/fixsource.h"

#include "advice/fixsearch.h"
#include "support/platform/priority.h"

namespace retrylab {

FixSource::FixSource(const QString &workerProgram) : m_runner(workerProgram, [this](const Error &error) { finish(error); }) {}

void FixSource::setCandidates(const QList<Fix> &fixes)
{
    if (fixes == m_candidates)
        return;
    m_candidates = fixes;
    restart();
}

void FixSource::restart()
{
    m_fix.reset();
    m_failure.clear();
    m_isSearching = !m_candidates.isEmpty();
    if (!m_isSearching)
        return m_runner.stop();
    m_runner.start([this, fixes = m_candidates](const QString &folder, WorkerPool &pool, const BackgroundTask::Context &context) {
        lowerThreadPriority();
        const auto deliver = [this, context](const Result<std::optional<Fix>> &result) {
            context.post([this, result] { finish(result); });
        };
        return std::make_shared<FixSearch>(fixes, folder, pool, deliver);
    });
}

void FixSource::finish(const Result<std::optional<Fix>> &result)
{
    m_isSearching = false;
    m_runner.stop();
    if (result)
        m_fix = *result;
    else
        m_failure.report(result.error());
    Q_EMIT finished();
}

} // namespace retrylab
