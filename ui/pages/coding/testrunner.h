#pragma once

#include "handlers/stages/handlertest.h"
#include "session/backgroundtask.h"

namespace retrylab {

/// Runs one test at a time in the background, and counts its checks.
class TestRunner : public QObject
{
    Q_OBJECT
public:
    /// A test counts as running from here on, while its owner still prepares it.
    void begin(const Assignment &assignment, const QList<ProgramCheck> &checks);
    /// Wraps a step of the preparation, so that it is skipped if this test has been stopped by then.
    std::function<void()> unlessStopped(std::function<void()> step) const;
    /// `test` is called in another thread.
    void run(std::function<HandlerTest(const TestObserver &)> test);
    /// Kills the program. finished() is not emitted.
    void stop();

    bool isRunning() const { return m_isRunning; }
    int checksDone() const { return m_done; }
    int checkCount() const { return int(m_checks.size()); }
    /// The title of the check in progress.
    QString currentTitle() const;

Q_SIGNALS:
    void runningChanged(bool isRunning);
    void checked(const retrylab::CheckResult &result);
    void finished(const retrylab::HandlerTest &test);

private:
    void setRunning(bool isRunning);

    QList<ProgramCheck> m_checks; ///< In the order in which they run.
    int m_done = 0;
    int m_generation = 0;
    bool m_isRunning = false;
    BackgroundTask m_task{QStringLiteral("program")}; ///< Its destructor stops the test and waits for the program to exit.
};

} // namespace retrylab
