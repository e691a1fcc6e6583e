#include "pages/coding/trysession.h"

#include <QDeadlineTimer>

namespace retrylab {

void TrySession::queue(std::function<void()> command)
{
    ++m_pending;
    m_task.queue([this, command = std::move(command), number = ++m_commands,
                  seen = m_interruptions.load()](const BackgroundTask::Context &context) {
        command();
        const QDeadlineTimer patience(2000); // After it, the next command no longer waits for this process.
        for (bool isDone = false; !isDone;) {
            isDone = seen != m_interruptions || context.isStale() || m_session.settle() ||
                     (number != m_commands && patience.hasExpired());
            context.post([this, isDone, run = m_session.run()] {
                m_run = run;
                m_pending -= int(isDone);
                Q_EMIT changed();
            });
        }
    });
}

/// Stops waiting for a process, which may never end, and drops the requests that are queued behind it.
void TrySession::interrupt()
{
    ++m_interruptions;
}

void TrySession::prepare(const InteractiveProgram &program)
{
    if (!isBusy() && m_run.tables.isEmpty())
        queue([this, program] { m_session.prepare(program); });
}

void TrySession::send(const InteractiveProgram &program, const std::optional<Request> &request, bool startsStepping, int killLine)
{
    queue([=, this, seen = m_interruptions.load()] {
        if (seen == m_interruptions && request)
            m_session.send(program, *request, startsStepping, killLine);
        else if (seen == m_interruptions)
            m_session.runRelay(program, startsStepping, killLine);
    });
}

void TrySession::control(int process, StepAction action)
{
    const InteractiveRun::Attempt *other = m_run.attemptOf(1 - process);
    if (action == StepAction::Kill || (other && other->status.state == SteppedProcess::State::Running))
        interrupt();
    queue([this, process, action] { m_session.control(process, action); });
}

void TrySession::killAll()
{
    if (!isBusy() && m_run.liveProcesses() == 0)
        return;
    interrupt();
    queue([this] { m_session.killAll(); });
    if (m_run.liveProcesses() > 0)
        m_killedAt = m_commands;
}

void TrySession::emptyTables()
{
    interrupt();
    queue([this] { m_session.emptyTables(); });
}

} // namespace retrylab
