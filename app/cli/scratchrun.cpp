#include "cli/scratchrun.h"

#include <QDir>
#include <QEventLoop>

namespace retrylab {

ScratchRun::ScratchRun() : m_pool(WorkerPool::defaultProgram(), 1, true) {}

Result<std::unique_ptr<ScratchRun>> ScratchRun::make(const Experiment &experiment, const QString &name, const Options &options,
                                                     const RunOptions &runOptions)
{
    std::unique_ptr<ScratchRun> scratch(new ScratchRun);
    scratch->m_pool.forkWorkers();
    scratch->m_pool.replenish();
    const auto folder = WorkFolder::make(options.keep, {name}, options.force);
    if (!folder)
        return folder.error();
    scratch->m_folder = *folder;
    const QString file = QDir((*folder)->path()).filePath(name + QStringLiteral(".sqlite"));
    auto run = makeScratchRun(experiment, file, scratch->m_pool, runOptions);
    if (!run)
        return run.error();
    scratch->m_run = std::move(*run);
    return scratch;
}

bool ScratchRun::wait()
{
    if (!m_run->isSettled()) {
        QEventLoop loop;
        QObject::connect(m_run.get(), &Run::settled, &loop, &QEventLoop::quit, Qt::QueuedConnection);
        loop.exec();
    }
    return !now().error();
}

} // namespace retrylab
