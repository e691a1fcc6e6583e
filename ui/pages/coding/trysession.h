#pragma once

#include "handlers/interactive/interactivesession.h"
#include "session/backgroundtask.h"

#include <atomic>

namespace retrylab {

/// Runs the commands of an InteractiveSession in order, outside the GUI thread.
class TrySession : public QObject
{
    Q_OBJECT

public:
    explicit TrySession(const Assignment &assignment) : m_session(assignment) { m_run.assignment = &assignment; }

    const InteractiveRun &run() const { return m_run; }
    bool isBusy() const { return m_pending > 0; }
    /// Whether the last command was a killAll() that found a process.
    bool wasKilledImplicitly() const { return m_killedAt == m_commands; }

    void prepare(const InteractiveProgram &program);
    /// Without a request, it starts a pass of the relay.
    void send(const InteractiveProgram &program, const std::optional<Request> &request, bool startsStepping, int killLine);
    /// Takes effect at once, even in a running process.
    void setServiceMode(ServiceMode mode) { m_session.setServiceMode(mode); }
    ServiceMode serviceMode() const { return m_session.serviceMode(); }
    void control(int process, StepAction action);
    void killAll();
    void emptyTables();

Q_SIGNALS:
    void changed();

private:
    void queue(std::function<void()> command);
    void interrupt();

    InteractiveRun m_run;
    int m_pending = 0;
    int m_killedAt = -1;                                  ///< The number of that command.
    std::atomic<int> m_commands = 0, m_interruptions = 0; ///< So far.
    InteractiveSession m_session;
    BackgroundTask m_task{QStringLiteral("try-it")};
};

} // namespace retrylab
