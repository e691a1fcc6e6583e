#pragma once

#include "course/lessons/finding.h"
#include "simulation/engine/runexecutor.h"
#include "storage/labfile/scratchfolder.h"

#include <memory>
#include <stop_token>

namespace retrylab {

/// Makes the runs of a lesson for real, one after the other, each on a new lab file. One thread with an event loop;
/// it waits for files, so not the window's.
class LessonRunner : public QObject
{
    Q_OBJECT
public:
    explicit LessonRunner(const QString &workerProgram, QObject *parent = nullptr);
    ~LessonRunner() override;

    /// What is under way is given up without an answer.
    void start(const QList<LessonRun> &runs);
    void cancel();
    /// For good, before the object goes: what waits for the disk gives up. From any thread.
    void interrupt() { m_stop.request_stop(); }

Q_SIGNALS:
    void progressed(int done, int total);
    /// Also after an error, with what was found before it.
    void finished(const retrylab::Findings &findings, const std::optional<retrylab::Error> &error);

private:
    void startNext();
    void startProcesses(const Experiment &experiment);
    Experiment experimentToShow() const;
    bool followUp(Run &run);
    void note(const Run &run, const QString &moment);
    void searched(const ScheduleReport &report);
    void attacked(const RepairResult &result, const std::optional<Error> &error);
    void end(const std::optional<Error> &error);
    const LessonRun &present() const { return m_runs[m_at]; }

    std::stop_source m_stop;
    WorkerPool m_pool;
    QList<LessonRun> m_runs;
    int m_at = 0;
    int m_followUp = 0; ///< Of the present run, the next one to do.
    Findings m_findings;
    std::unique_ptr<ScratchFolder> m_folder;
    std::unique_ptr<ScheduleSearch> m_search;
    std::unique_ptr<RepairChecker> m_repairChecker;
    std::unique_ptr<RunExecutor> m_executor;
};

} // namespace retrylab
