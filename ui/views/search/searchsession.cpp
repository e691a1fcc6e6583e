#include "views/search/searchsession.h"

#include "simulation/worker/workerpool.h"
#include "storage/labfile/scratchfolder.h"

#include <QElapsedTimer>

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

namespace retrylab {

/// Runs the searches in the background thread.
class SearchSession::Searcher : public QObject
{
public:
    Searcher(SearchSession &session, QString workerProgram) : m_session(session), m_program(std::move(workerProgram)) {}

    void start(const BackgroundTask::Context &context, const SearchQuestion &question, AttackKind last)
    {
        m_context = context;
        m_folder = std::make_unique<ScratchFolder>();
        if (!m_folder->isValid()) {
            const Error error = m_folder->error();
            return m_context.post([this, error] { m_session.end(error); });
        }
        const Experiment &experiment = question.experiment;
        const int warm = question.way == Way::Chance ? 3 : 0;
        m_pool = std::make_unique<WorkerPool>(m_program, warm, true);
        m_pool->forkWorkers();
        m_pool->startAhead(std::max(warm, experiment.workers));
        switch (question.way) {
        case Way::Attack:
            return run<Attack>(experiment, AttackOptions{.last = last, .messages = experiment.messages}, m_folder->path(),
                               *m_pool);
        case Way::Orders:
            return run<ScheduleSearch>(
                experiment, ScheduleOptions{.kills = question.killsToo, .merge = !question.eachByItself, .tellsShortest = true},
                m_folder->path(), *m_pool, runsAtATime);
        case Way::Chance: return run<Chaos>(experiment, question.kills, m_folder->path(), *m_pool);
        }
    }
    void cancel()
    {
        if (m_cancel)
            m_cancel();
    }
    /// Waits for the workers to exit.
    void clear()
    {
        m_cancel = {};
        m_search.reset();
        m_pool.reset();
        m_folder.reset();
        m_lastProgress.invalidate();
    }

private:
    static constexpr int kProgressEveryMs = 100;

    template<typename Search, typename... Arguments>
    void run(Arguments &&...arguments)
    {
        auto search = std::make_unique<Search>(std::forward<Arguments>(arguments)...);
        connect(search.get(), &Search::progressed, this, [this](const auto &...values) {
            if (m_lastProgress.isValid() && m_lastProgress.elapsed() < kProgressEveryMs)
                return;
            m_lastProgress.start();
            m_context.post([this, values...] { updateProgress(values...); });
        });
        if constexpr (std::is_same_v<Search, Attack>) {
            connect(search.get(), &Attack::found, this,
                    [this](const Weakness &one) { m_context.post([this, one] { m_session.take(one); }); });
            connect(search.get(), &Attack::phaseStarted, this, [this](AttackKind phase, const AttackReport &soFar) {
                m_context.post([this, phase, soFar] { m_session.startPhase(phase, soFar); });
            });
        }
        // Queued, so that the search is not deleted while its own code is on the stack.
        connect(
            search.get(), &Search::finished, this,
            [this, context = m_context](const auto &report) {
                if (context.isStale() || !m_search)
                    return;
                clear();
                m_context.post([this, report] {
                    m_session.take(report);
                    m_session.end(report.error);
                });
            },
            Qt::QueuedConnection);
        m_cancel = [search = search.get()] { search->cancel(); };
        Search &started = *search;
        m_search = std::move(search);
        started.start();
    }

    // These run in the GUI thread.
    void updateProgress(int runs, int open)
    {
        m_session.m_progress = {runs, open};
        Q_EMIT m_session.changed();
    }
    void updateProgress(AttackKind, int runs, int open) { updateProgress(runs, open); }
    void updateProgress(const ChaosTotals &totals)
    {
        ChaosReport soFar;
        soFar.totals = totals;
        m_session.take(soFar);
        Q_EMIT m_session.changed();
    }

    SearchSession &m_session; ///< Outlives the thread.
    QString m_program;
    BackgroundTask::Context m_context;
    QElapsedTimer m_lastProgress;
    std::unique_ptr<ScratchFolder> m_folder; // Declared first, so that the workers exit before it is removed.
    std::unique_ptr<WorkerPool> m_pool;
    std::unique_ptr<QObject> m_search;
    std::function<void()> m_cancel;
};

SearchSession::SearchSession(const QString &workerProgram, QObject *parent)
    : QObject(parent), m_searcher(new Searcher(*this, workerProgram)), m_task(QStringLiteral("search"), m_searcher)
{
}

void SearchSession::start(const SearchQuestion &question, AttackKind last)
{
    drop();
    m_question = question;
    m_last = last;
    m_isRunning = true;
    m_task.queue([this, question, last](const BackgroundTask::Context &context) { m_searcher->start(context, question, last); });
    Q_EMIT changed();
}

void SearchSession::cancel()
{
    if (m_isRunning)
        m_task.queue([this](const BackgroundTask::Context &) { m_searcher->cancel(); });
}

void SearchSession::drop()
{
    if (m_question)
        m_task.restart([this](const BackgroundTask::Context &) { m_searcher->clear(); });
    m_question.reset();
    m_isRunning = false;
    m_progress = {};
    m_phase = AttackKind::Kill;
    m_attackSoFar = {};
    m_report.reset();
    m_outcomes.clear();
    Q_EMIT changed();
}

void SearchSession::take(const Weakness &weakness)
{
    m_attackSoFar.weaknesses.append(weakness);
    sortWeaknesses(m_attackSoFar.weaknesses);
    m_outcomes = outcomesOf(m_attackSoFar);
    Q_EMIT changed();
}

void SearchSession::startPhase(AttackKind phase, const AttackReport &soFar)
{
    const QList<Weakness> found = std::exchange(m_attackSoFar, soFar).weaknesses;
    m_attackSoFar.weaknesses = found;
    m_phase = phase;
    m_progress = {};
    Q_EMIT changed();
}

void SearchSession::take(const SearchReport &report)
{
    m_report = report;
    m_outcomes = std::visit([](const auto &one) { return outcomesOf(one); }, report);
}

void SearchSession::end(const std::optional<Error> &error)
{
    m_isRunning = false;
    if (error) { // What it has not found says nothing about the design.
        m_report.reset();
        m_outcomes.clear();
    }
    Q_EMIT changed();
    if (error)
        Q_EMIT failed(*error);
}

} // namespace retrylab
