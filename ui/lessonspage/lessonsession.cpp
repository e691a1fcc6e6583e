#include "lessonspage/lessonsession.h"

namespace retrylab {

LessonSession::LessonSession(const QString &workerProgram, QObject *parent)
    : QObject(parent), m_runner(new LessonRunner(workerProgram))
{
    m_thread.setObjectName(QStringLiteral("lessons"));
    m_runner->moveToThread(&m_thread);
    connect(&m_thread, &QThread::finished, m_runner, &QObject::deleteLater);
    const auto tell = [this](auto what) {
        QMetaObject::invokeMethod(this, [this, request = m_answering, what] {
            if (request == m_request)
                what();
        }, Qt::QueuedConnection);
    };
    // In the runner's thread, which knows what it is answering.
    connect(m_runner, &LessonRunner::progressed, m_runner, [this, tell](int done, int total) {
        tell([this, done, total] { Q_EMIT progressed(done, total); });
    });
    connect(m_runner, &LessonRunner::finished, m_runner, [this, tell](const Findings &findings, const std::optional<Error> &error) {
        tell([this, findings, error] { Q_EMIT finished(findings, error); });
    });
    m_thread.start();
}

LessonSession::~LessonSession()
{
    m_runner->interrupt();
    queue([this] { m_thread.quit(); }); // Behind what is to be saved.
    m_thread.wait();
}

void LessonSession::queue(std::function<void()> job)
{
    QMetaObject::invokeMethod(m_runner, std::move(job), Qt::QueuedConnection);
}

void LessonSession::read(const QString &directory)
{
    queue([this, directory] { Q_EMIT lessonsRead(directory, readLessons(directory)); });
}

void LessonSession::make(const QString &folder)
{
    queue([this, folder] {
        if (const auto made = makeLesson(folder); !made)
            Q_EMIT failed(made.error());
    });
}

void LessonSession::write(const QString &path, ReportFormat format, const QByteArray &bytes)
{
    queue([this, path, format, bytes] {
        if (const auto written = saveReport(path, format, bytes); !written)
            Q_EMIT failed(written.error());
        else
            Q_EMIT wrote(*written);
    });
}

void LessonSession::run(const QList<LessonRun> &runs)
{
    queue([this, runs, request = ++m_request] {
        m_answering = request;
        m_runner->start(runs);
    });
}

void LessonSession::cancel()
{
    ++m_request;
    queue([this] { m_runner->cancel(); });
}

} // namespace retrylab
