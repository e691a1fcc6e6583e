#pragma once

#include "course/lessons/lessonreader.h"
#include "course/lessons/lessonrunner.h"
#include "pages/course/lessonreport.h"
#include "session/backgroundtask.h"

namespace retrylab {

/// The window's end of the lessons: reads them, runs them and writes hand-ins, in a thread of its own, with its own
/// workers. Every call is queued and returns at once; the answers come back as signals.
class LessonSession : public QObject
{
    Q_OBJECT
public:
    explicit LessonSession(const QString &workerProgram, QObject *parent = nullptr);
    /// Ends every worker and waits until they are gone and the hand-ins are written.
    ~LessonSession() override;

    void read(const QString &directory);
    /// A new lesson from the template.
    void make(const QString &folder);
    /// See saveReport(). `notice` is passed on to wrote().
    void write(const QString &path, ReportFormat format, const QByteArray &bytes, const QString &notice);
    /// A later call ends the one before it, which then gives no answer any more.
    void run(const QList<LessonRun> &runs);
    void cancel();

Q_SIGNALS:
    void lessonsRead(const QString &directory, const retrylab::LessonShelf &shelf);
    void failed(const retrylab::Error &error);
    void made(const QString &folder);
    void wrote(const QString &path, const QString &notice);
    void progressed(int done, int total);
    void finished(const retrylab::Findings &findings, const std::optional<retrylab::Error> &error);

private:
    LessonRunner *m_runner;            ///< Owned by m_task.
    BackgroundTask::Context m_running; ///< The job that last started m_runner. Used only in the background thread.
    BackgroundTask m_task;
};

} // namespace retrylab
