#include "engine/batch.h"

#include <QDir>

#include <algorithm>
#include <limits>
#include <numeric>

namespace retrylab {

namespace {

/// The sooner a worker dies, the earlier its case begins: by the time that the last one dies, another case has given back a
/// worker for its retry, and none has to be started.
std::vector<int> orderOf(const QList<Case> &cases)
{
    const auto gapOf = [&cases](int index) { return cases[index].experiment.killGap.value_or(std::numeric_limits<int>::max()); };
    std::vector<int> order(std::size_t(cases.size()));
    std::iota(order.begin(), order.end(), 0);
    std::stable_sort(order.begin(), order.end(), [&](int a, int b) { return gapOf(a) < gapOf(b); });
    return order;
}

} // namespace

Batch::Batch(QList<Case> cases, QString folder, WorkerPool &pool, int atATime, QObject *parent)
    : QObject(parent), m_cases(std::move(cases)), m_folder(std::move(folder)), m_pool(pool), m_atATime(atATime),
      m_order(orderOf(m_cases)), m_runs(std::size_t(m_cases.size()))
{
}

Batch::~Batch() = default;

void Batch::start()
{
    startNext();
}

void Batch::startNext()
{
    while (m_running < m_atATime && m_next < m_order.size()) {
        const int index = m_order[m_next++];
        const Case &one = m_cases[index];
        const QString file = QDir(m_folder).filePath(one.id + QStringLiteral(".sqlite"));
        const auto made = LabFile::create(file, one.experiment.design.recordKey, LabFile::Care::Scratch);
        if (!made) {
            Q_EMIT caseFailed(index, made.error());
            continue;
        }
        Experiment experiment = one.experiment;
        experiment.emptyFirst = false;
        auto &run = m_runs[std::size_t(index)];
        run = std::make_unique<Run>(experiment, file, m_pool);
        if (m_keepsDecisions)
            run->keepDecisions();
        ++m_running;
        // Queued: the run must have left its own code before it is deleted.
        connect(run.get(), &Run::settled, this, [this, index] { end(index); }, Qt::QueuedConnection);
        run->start();
    }
    if (m_running == 0 && m_next == m_order.size())
        Q_EMIT finished();
}

void Batch::end(int index)
{
    auto &run = m_runs[std::size_t(index)];
    if (!run)
        return;
    const Recording recording = run->recording();
    const Outcome outcome = outcomeOf(run->timeline().latest());
    if (m_keepsDecisions)
        Q_EMIT enacted(index, enactmentOf(*run));
    run.reset();
    --m_running;
    Q_EMIT caseEnded(index, recording, outcome);
    startNext();
}

} // namespace retrylab
