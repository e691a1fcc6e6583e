#include "simulation/engine/runexecutor.h"

#include "support/platform/nativepath.h"

#include <QDir>
#include <QPointer>

#include <atomic>

namespace retrylab {

Result<std::unique_ptr<Run>> makeScratchRun(Experiment experiment, const QString &file, WorkerPool &pool,
                                            const RunOptions &options)
{
    if (const auto made = createLabFiles(file, tableKeysOf(experiment), FileCare::Scratch); !made)
        return made.error();
    experiment.emptyFirst = false;
    return std::make_unique<Run>(experiment, file, pool, options);
}

QString unusedLabFile(const QString &folder)
{
    // A name is never reused: a worker that is still closing the previous file would delete the new file's WAL.
    static std::atomic<quint64> files = 0;
    for (;;) { // An interrupted command may have left files in a folder of the user's.
        QString path = QDir(folder).filePath(QStringLiteral("run-%1.sqlite").arg(++files));
        if (!QFileInfo::exists(path) && !QFileInfo::exists(outsidePathOf(path)))
            return path;
    }
}

void removeLabFiles(const QString &labFile)
{
    if (labFile.isEmpty())
        return;
    for (const QString &path : {labFile, outsidePathOf(labFile)}) {
        for (int file = 0; file < DiskFiles::count; ++file)
            removeFile(path + DiskFiles::suffix(file));
    }
}

struct RunExecutor::Entry
{
    Job job;
    QString file;
    std::unique_ptr<Run> run;
    std::optional<RunResult> result;

    void endRun()
    {
        if (!run)
            return;
        const QString afterCut = run->file();
        run.reset();
        if (!job.keepAs.isEmpty())
            return;
        removeLabFiles(file);
        if (afterCut != file)
            removeLabFiles(afterCut);
    }
};

RunExecutor::RunExecutor(QString folder, WorkerPool &pool, int concurrency)
    : m_folder(std::move(folder)), m_pool(pool), m_concurrency(concurrency)
{
}

RunExecutor::~RunExecutor()
{
    cancel();
}

void RunExecutor::submit(Job job)
{
    m_entries.emplace_back(std::make_shared<Entry>())->job = std::move(job);
    startPending();
}

void RunExecutor::cancel()
{
    for (const auto &entry : m_entries)
        entry->endRun();
    m_entries.clear();
    m_started = 0;
    m_running = 0;
}

void RunExecutor::startPending()
{
    while (m_running < m_concurrency && m_started < m_entries.size()) {
        const std::shared_ptr<Entry> entry = m_entries[m_started++];
        const Job &job = entry->job;
        entry->file = job.keepAs.isEmpty() ? unusedLabFile(m_folder)
                                           : QDir(m_folder).filePath(job.keepAs + QStringLiteral(".sqlite"));
        auto made = makeScratchRun(job.experiment, entry->file, m_pool,
                                   {.skipsSyncs = job.keepAs.isEmpty(), .isUnattended = true, .continues = job.continues});
        if (!made) {
            entry->result.emplace().error = made.error();
            QMetaObject::invokeMethod(this, &RunExecutor::deliver, Qt::QueuedConnection);
            continue;
        }
        ++m_running;
        entry->run = std::move(*made);
        if (job.prepare)
            job.prepare(*entry->run);
        const auto settled = [this, weak = std::weak_ptr(entry)] {
            if (const auto alive = weak.lock(); alive && alive->run)
                onSettled(*alive);
        };
        // Queued, because the run is deleted in response.
        connect(entry->run.get(), &Run::settled, this, settled, Qt::QueuedConnection);
        entry->run->start();
    }
}

void RunExecutor::onSettled(Entry &entry)
{
    Run &run = *entry.run;
    const auto followUp = [&] { return !run.timeline().latest().error() && entry.job.followUp && entry.job.followUp(run); };
    while (run.isSettled() && followUp()) {}
    if (!run.isSettled())
        return;
    const Moment &end = run.timeline().latest();
    entry.result = RunResult{run.recording(), end, run.decisions(), run.isCutShort(), end.error()};
    entry.endRun();
    --m_running;
    deliver();
}

void RunExecutor::deliver()
{
    const QPointer<RunExecutor> self(this);
    while (self && !m_entries.empty() && m_entries.front()->result) {
        const std::shared_ptr<Entry> entry = std::move(m_entries.front());
        m_entries.pop_front();
        --m_started;
        entry->job.finished(*entry->result);
    }
    if (self)
        startPending();
}

} // namespace retrylab
