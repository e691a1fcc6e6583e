#pragma once

#include "simulation/engine/run.h"

#include <deque>
#include <memory>

namespace retrylab {

/// How many scratch runs execute concurrently. More are slower on two cores.
constexpr int runsAtATime = 4;

/// Creates an empty lab file and a run on it, which is not started yet.
Result<std::unique_ptr<Run>> makeScratchRun(Experiment experiment, const QString &file, WorkerPool &pool,
                                            const RunOptions &options);
/// A path for a temporary lab file that no earlier run has used.
QString unusedLabFile(const QString &folder);
/// Removes a lab file, its services file and their journals.
void removeLabFiles(const QString &labFile);

struct RunResult
{
    Recording recording; ///< Has no events if the file could not be created.
    Moment end;
    QList<Decision> decisions;
    bool isCutShort = false;
    std::optional<Error> error;

    /// The error kept the run from reaching its end, so it must not be judged.
    bool isAborted() const { return error && !end.hasEnded(); }
};

/// Executes experiments at full speed, several at a time, each on a new lab file. Results are delivered in the order of
/// submission, so callers are deterministic. It needs an event loop in the thread of its pool.
class RunExecutor : public QObject
{
    Q_OBJECT
public:
    struct Job
    {
        Experiment experiment;
        /// Never called from within submit(). It may submit, cancel or destroy the executor.
        std::function<void(const RunResult &)> finished;
        /// Called before the run starts.
        std::function<void(Run &)> prepare = {};
        /// Called whenever the run has settled without an error. Returns true if it acted on the run, false to finish the job.
        std::function<bool(Run &)> followUp = {};
        /// If set, the file is called keepAs.sqlite and is kept. Otherwise it is never synced, and is removed afterwards.
        QString keepAs = {};
        std::optional<RunOptions::Continuation> continues = {};
    };

    /// The folder must exist. The pool must outlive the executor.
    RunExecutor(QString folder, WorkerPool &pool, int concurrency = runsAtATime);
    ~RunExecutor() override;

    int concurrency() const { return m_concurrency; }
    /// Every submitted job has been delivered or cancelled.
    bool isIdle() const { return m_entries.empty(); }
    void submit(Job job);
    /// Ends all runs and drops all jobs, without further callbacks.
    void cancel();

private:
    struct Entry;

    void startPending();
    void onSettled(Entry &entry);
    void deliver();

    QString m_folder;
    WorkerPool &m_pool;
    int m_concurrency;
    std::deque<std::shared_ptr<Entry>> m_entries; ///< Not delivered yet, in order of submission.
    std::size_t m_started = 0;                    ///< Counted from the front of m_entries.
    int m_running = 0;
};

} // namespace retrylab
