#include "session/commitsource.h"

#include "export/runfile/commitstore.h"
#include "simulation/search/commitanalyser.h"

#include <algorithm>
#include <map>

namespace retrylab {

namespace {

std::shared_ptr<const CommitAnalysis> &sharedAnalysis(const QString &workerProgram, const FileSettings &settings)
{
    static std::map<std::tuple<QString, Journal, Synchronous>, std::shared_ptr<const CommitAnalysis>> analyses;
    return analyses[{workerProgram, settings.journal, settings.synchronous}];
}

} // namespace

CommitSource::CommitSource(const QString &workerProgram)
    : m_workerProgram(workerProgram), m_runner(workerProgram, [this](const Error &error) { finish(error); })
{
}

void CommitSource::setWanted(const QList<FileSettings> &settings)
{
    if (std::exchange(m_wanted, settings) == settings)
        return;
    m_failure.clear();
    advance();
}

std::shared_ptr<const CommitAnalysis> CommitSource::find(const FileSettings &settings) const
{
    return sharedAnalysis(m_workerProgram, settings);
}

void CommitSource::advance()
{
    const auto missing = std::ranges::find_if(m_wanted, [this](const FileSettings &settings) { return !find(settings); });
    if (missing == m_wanted.end() || m_failure.error()) {
        m_running.reset();
        return m_runner.stop();
    }
    const FileSettings settings{missing->journal, missing->synchronous};
    if (std::exchange(m_running, settings) == settings)
        return;
    m_runner.start([this, settings, program = m_workerProgram](const QString &folder, WorkerPool &pool,
                                                               const BackgroundTask::Context &context) -> std::shared_ptr<void> {
        const ResultCache cache = ResultCache::ofUser(program);
        const auto deliver = [this, context](const Result<CommitAnalysis> &result) {
            context.post([this, result] { finish(result); });
        };
        if (const auto stored = loadCommitAnalysis(cache, settings)) {
            deliver(*stored);
            return {};
        }
        return std::make_shared<CommitAnalyser>(settings, folder, pool, context.stopToken(),
                                                [cache, deliver](const Result<CommitAnalysis> &result) {
                                                    if (result)
                                                        saveCommitAnalysis(cache, *result);
                                                    deliver(result);
                                                });
    });
}

void CommitSource::finish(const Result<CommitAnalysis> &result)
{
    if (result)
        sharedAnalysis(m_workerProgram, result->settings) = std::make_shared<const CommitAnalysis>(*result);
    else
        m_failure.report(result.error());
    m_running.reset();
    advance();
    Q_EMIT changed();
}

} // namespace retrylab
