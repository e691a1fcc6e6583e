#include "pages/lecture/presenting/guaranteeprefetcher.h"

namespace retrylab {

GuaranteePrefetcher::GuaranteePrefetcher(const QString &workerProgram) : m_source(workerProgram), m_commits(workerProgram)
{
    const auto onChange = [this] {
        if (!m_source.isSearching())
            continueWithNext();
    };
    QObject::connect(&m_source, &GuaranteeSource::changed, &m_source, onChange, Qt::QueuedConnection);
}

void GuaranteePrefetcher::setSteps(const QList<SavedRun> &steps)
{
    m_tables.clear();
    if (std::ranges::any_of(steps, &SavedRun::isGuaranteeTable))
        m_tables << chapterTable();
    QList<FileSettings> commits;
    for (const SavedRun &step : steps) {
        if (step.commitCut)
            commits << step.commitCut->settings();
        const Experiment &experiment = step.recording.experiment;
        if (step.isText() || problemOf(experiment.design))
            continue;
        if (const auto table = GuaranteeTable::of({experiment.design}, GuaranteeSettings::of(experiment));
            !m_tables.contains(table))
            m_tables << table;
    }
    m_commits.setWanted(commits);
    continueWithNext();
}

void GuaranteePrefetcher::continueWithNext()
{
    do {
        if (m_tables.isEmpty())
            return m_source.setActive(false);
        m_source.setTable(m_tables.takeFirst());
        m_source.setActive(true);
    } while (!m_source.isSearching());
}

} // namespace retrylab
