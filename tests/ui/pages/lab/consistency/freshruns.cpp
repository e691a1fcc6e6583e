#include "ui/pages/lab/consistency/freshruns.h"

#include "support/limitedeventloop.h"

#include <algorithm>

namespace retrylab::consistency {

FreshRuns::FreshRuns() : m_pool(WorkerPool::defaultProgram(), 2, true), m_executor(m_folder.path(), m_pool) {}

Recording FreshRuns::run(Experiment experiment)
{
    constexpr qsizetype cacheSize = 500;
    experiment.emptyFirst = true;
    experiment.madeFor.clear();
    experiment.script = {};
    for (const auto &[known, recording] : std::as_const(m_cache)) {
        if (known == experiment)
            return recording;
    }
    LimitedEventLoop loop;
    m_executor.submit({experiment, [&](const RunResult &result) {
                           m_cache.prepend({experiment, result.recording});
                           loop.quit();
                       }});
    loop.exec();
    if (m_cache.size() > cacheSize)
        m_cache.removeLast();
    return m_cache.constFirst().second;
}

QList<Recording> FreshRuns::runOutcomes(Experiment experiment)
{
    experiment.cutOutcome = 0;
    QList<Recording> runs{run(experiment)};
    const QList<Event> events = runs.constFirst().events;
    const auto restart = std::ranges::find_if(events, [](const Event &event) { return event.cut.has_value(); });
    while (restart != events.end() && ++experiment.cutOutcome < restart->cut->outcomes.size())
        runs << run(experiment);
    return runs;
}

} // namespace retrylab::consistency
