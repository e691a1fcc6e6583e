#include "pages/puzzles/puzzlesession.h"

#include "course/puzzles/puzzlerun.h"
#include "simulation/worker/workerpool.h"
#include "storage/labfile/scratchfolder.h"

#include <memory>
#include <utility>

namespace retrylab {

struct PuzzleSession::Resources : QObject
{
    explicit Resources(QString workerProgram) : program(std::move(workerProgram)) {}

    QString program;
    std::unique_ptr<ScratchFolder> folder;
    std::unique_ptr<WorkerPool> pool;
    std::unique_ptr<PuzzleRun> run;
};

PuzzleSession::PuzzleSession(const QString &workerProgram)
    : m_resources(new Resources(workerProgram)), m_task(QStringLiteral("puzzle"), m_resources)
{
}

void PuzzleSession::open(const Puzzle &puzzle, const QList<PuzzleMove> &moves)
{
    m_task.restart([this, puzzle, moves](const BackgroundTask::Context &context) {
        const auto report = [this, context](const PuzzleState &state) {
            const Recording recording = m_resources->run ? m_resources->run->recording() : Recording();
            context.post([this, state, recording] { Q_EMIT changed(state, recording); });
        };
        Resources &own = *m_resources;
        own.run.reset();
        if (!own.pool) {
            own.folder = std::make_unique<ScratchFolder>();
            if (!own.folder->isValid()) {
                const Error error = own.folder->error();
                return report({.moment = Moment(puzzle.given), .error = error});
            }
            own.pool = std::make_unique<WorkerPool>(own.program, 0, true);
            own.pool->forkWorkers();
        }
        own.run = std::make_unique<PuzzleRun>(puzzle, own.folder->path(), *own.pool);
        connect(own.run.get(), &PuzzleRun::changed, own.run.get(), report);
        own.run->restart(moves);
    });
}

void PuzzleSession::close()
{
    m_task.restart([this](const BackgroundTask::Context &) {
        m_resources->run.reset();
        m_resources->pool.reset();
        m_resources->folder.reset();
    });
}

void PuzzleSession::play(const PuzzleMove &move)
{
    withRun([move](PuzzleRun &run) { run.play(move); });
}

void PuzzleSession::undo()
{
    withRun(&PuzzleRun::undo);
}

void PuzzleSession::withRun(const std::function<void(PuzzleRun &)> &action)
{
    m_task.queue([this, action](const BackgroundTask::Context &) {
        if (m_resources->run)
            action(*m_resources->run);
    });
}

} // namespace retrylab
