#include "session/scratchrunner.h"

#include "simulation/worker/workerpool.h"
#include "storage/labfile/scratchfolder.h"

namespace retrylab {

class ScratchRunner::Resources : public QObject
{
public:
    explicit Resources(QString workerProgram) : m_program(std::move(workerProgram)) {}

    Result<> start(const Job &job, const BackgroundTask::Context &context)
    {
        m_work.reset();
        if (!m_pool) {
            m_folder = std::make_unique<ScratchFolder>();
            if (!m_folder->isValid())
                return m_folder->error();
            m_pool = std::make_unique<WorkerPool>(m_program, 0, true);
            m_pool->forkWorkers();
        }
        m_work = job(m_folder->path(), *m_pool, context);
        return Done{};
    }
    void release()
    {
        m_work.reset();
        m_pool.reset();
        m_folder.reset();
    }

private:
    QString m_program;
    std::unique_ptr<ScratchFolder> m_folder;
    std::unique_ptr<WorkerPool> m_pool;
    std::shared_ptr<void> m_work;
};

ScratchRunner::ScratchRunner(const QString &workerProgram, std::function<void(const Error &)> onError)
    : m_onError(std::move(onError)), m_resources(new Resources(workerProgram)), m_task(QStringLiteral("scratch"), m_resources)
{
}

void ScratchRunner::start(Job job)
{
    m_isActive = true;
    m_task.restart([this, job = std::move(job)](const BackgroundTask::Context &context) {
        if (const auto started = m_resources->start(job, context); !started)
            context.post([this, error = started.error()] { m_onError(error); });
    });
}

void ScratchRunner::stop()
{
    if (std::exchange(m_isActive, false))
        m_task.restart([this](const BackgroundTask::Context &) { m_resources->release(); });
}

} // namespace retrylab
