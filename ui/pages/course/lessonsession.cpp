#include "pages/course/lessonsession.h"

namespace retrylab {

LessonSession::LessonSession(const QString &workerProgram, QObject *parent)
    : QObject(parent), m_runner(new LessonRunner(workerProgram)), m_task(QStringLiteral("lessons"), m_runner)
{
    connect(m_runner, &LessonRunner::progressed, m_runner, [this](int done, int total) {
        m_running.post([this, done, total] { Q_EMIT progressed(done, total); });
    });
    connect(m_runner, &LessonRunner::finished, m_runner, [this](const Findings &findings, const std::optional<Error> &error) {
        m_running.post([this, findings, error] { Q_EMIT finished(findings, error); });
    });
}

LessonSession::~LessonSession()
{
    m_runner->interrupt();
}

void LessonSession::read(const QString &directory)
{
    m_task.queueAlways([this, directory](const BackgroundTask::Context &context) {
        context.post([this, directory, shelf = readLessons(directory)] { Q_EMIT lessonsRead(directory, shelf); });
    });
}

void LessonSession::make(const QString &folder)
{
    m_task.queueAlways([this, folder](const BackgroundTask::Context &context) {
        context.post([this, folder, result = makeLesson(folder)] {
            if (result)
                Q_EMIT made(folder);
            else
                Q_EMIT failed(result.error());
        });
    });
}

void LessonSession::write(const QString &path, ReportFormat format, const QByteArray &bytes, const QString &notice)
{
    m_task.queueAlways([this, path, format, bytes, notice](const BackgroundTask::Context &context) {
        context.post([this, notice, written = saveReport(path, format, bytes)] {
            if (written)
                Q_EMIT wrote(*written, notice);
            else
                Q_EMIT failed(written.error());
        });
    });
}

void LessonSession::run(const QList<LessonRun> &runs)
{
    m_task.restart([this, runs](const BackgroundTask::Context &context) {
        m_running = context;
        m_runner->start(runs);
    });
}

void LessonSession::cancel()
{
    m_task.restart([this](const BackgroundTask::Context &) { m_runner->cancel(); });
}

} // namespace retrylab
