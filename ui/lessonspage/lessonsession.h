#pragma once

#include "lessons/lessonreader.h"
#include "lessons/lessonrunner.h"
#include "lessonspage/lessonreport.h"

#include <QThread>

#include <functional>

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
    /// A new lesson from the template, which is read then.
    void make(const QString &folder);
    /// See saveReport().
    void write(const QString &path, ReportFormat format, const QByteArray &bytes);
    /// A later call ends the one before it, which then gives no answer any more.
    void run(const QList<LessonRun> &runs);
    void cancel();

Q_SIGNALS:
    void lessonsRead(const QString &directory, const retrylab::LessonShelf &shelf);
    void failed(const retrylab::Error &error);
    void wrote(const QString &path);
    void progressed(int done, int total);
    void finished(const retrylab::Findings &findings, const std::optional<retrylab::Error> &error);

private:
    void queue(std::function<void()> job);

    QThread m_thread;
    LessonRunner *m_runner; ///< Lives in m_thread and is deleted there.
    int m_request = 0;      ///< The latest run: answers to others are not told.
    int m_answering = 0;    ///< What m_runner is at; of its thread.
};

} // namespace retrylab
