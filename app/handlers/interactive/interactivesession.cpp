#include "handlers/interactive/interactivesession.h"

#include "handlers/tracing/workingdirectory.h"
#include "support/files/writeerror.h"

#include <QDeadlineTimer>
#include <QDir>

namespace retrylab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

Result<> InteractiveSession::createDatabase()
{
    m_log.reset();
    m_hasWorkingDirectory = false;
    m_root = std::make_unique<ScratchFolder>();
    if (auto created = m_root->isValid() ? createFolder(m_root->filePath(u"data"_s)) : m_root->error(); !created)
        return created;
    m_folder = QDir(m_root->filePath(u"data"_s)).canonicalPath();
    if (auto created = requestfile::create(m_folder + u'/' + requestfile::name, Journal::Delete, m_assignment.schema,
                                           m_assignment.service.has_value());
        !created)
        return created;
    auto log = std::make_unique<InteractiveLog>(FolderState::read(m_folder), m_assignment);
    if (const std::optional<Error> error = log->run().error)
        return *error;
    m_log = std::move(log);
    return Done{};
}

void InteractiveSession::emptyTables()
{
    m_slots = {};
    m_clock.setOffsetUs(0);
    m_idle.invalidate();
    const auto created = createDatabase();
    m_error = created ? std::nullopt : std::optional(created.error());
}

std::optional<ProgramLaunch> InteractiveSession::launchFor(const InteractiveProgram &program)
{
    // A failure that has never added a row, such as a missing COMMIT, need not keep its fix from being checked.
    const auto isObsolete = [&program](const InteractiveRun &run) {
        return run.failure && run.tables.size() == 1 && run.attempts.constLast().code != program.code;
    };
    if (!m_log || isObsolete(m_log->run()))
        emptyTables();
    if (!m_log)
        return std::nullopt;
    if (const auto &attempts = m_log->run().attempts; !attempts.isEmpty() && attempts.constLast().code != program.code) {
        killAll();
        settle();
    }
    if (!m_launcher)
        m_launcher.emplace();
    const auto launch = m_launcher->launchFor(program, m_assignment);
    m_error = launch ? std::nullopt : std::optional(launch.error());
    if (launch)
        return *launch;
    m_launcher.reset();
    return std::nullopt;
}

void InteractiveSession::send(const InteractiveProgram &program, const Request &request, bool startsStepping, int killLine)
{
    start(program, m_assignment.stepFor(request), startsStepping, killLine);
}

void InteractiveSession::runRelay(const InteractiveProgram &program, bool startsStepping, int killLine)
{
    start(program, {.entry = EntryPoint::Relay}, startsStepping, killLine);
}

/// Called in the thread of a process.
SyscallAction InteractiveSession::serve()
{
    ServiceMode mode = ServiceMode::LosesNextReply;
    const ServiceFault fault{.lostReply = m_serviceMode.compare_exchange_strong(mode, ServiceMode::Works) ? 0 : -1,
                             .downSeconds = mode == ServiceMode::Down ? ServiceFault::forever : 0};
    return ServiceFaultInjector(fault, m_clock).nextAction();
}

void InteractiveSession::start(const InteractiveProgram &program, const ProgramStep &step, bool startsStepping, int killLine)
{
    const std::optional<ProgramLaunch> launch = launchFor(program);
    const int process = m_slots[0].process ? 1 : 0;
    if (!launch || m_slots[process].process)
        return;
    const ProgramSandbox sandbox = launch->sandboxIn(m_folder + u"-private"_s);
    if (!m_hasWorkingDirectory) {
        if (const auto created = createWorkingDirectory(sandbox, launch->sourceFolders()); !created) {
            m_error = created.error();
            return;
        }
        m_hasWorkingDirectory = true;
    }
    if (!m_slots[1 - process].process && m_idle.isValid()) // A lease expires between requests, but not during a pause.
        m_clock.advance(m_idle.nsecsElapsed() / 1000);

    TracedCommand command = m_assignment.commandFor(*launch, TracerKind::Python, step, m_folder + u'/' + requestfile::name);
    command.onSyscall = [this](const InterceptedSyscall &) { return serve(); };
    command.folder = m_folder;
    command.sandbox = sandbox;
    command.clock = &m_clock;
    const qsizetype attempt = m_log->begin({{.request = step.request, .entry = step.entry}, program.code, process, killLine});
    m_slots[process] = {std::make_unique<SteppedProcess>(command, startsStepping, killLine), attempt};
}

void InteractiveSession::control(int process, StepAction action)
{
    const Slot &slot = m_slots.at(process);
    if (!slot.process || (action != StepAction::Kill && !isIn(process, SteppedProcess::State::Paused)))
        return;
    m_log->activate(slot.attempt);
    if (action == StepAction::Kill)
        slot.process->kill();
    else
        slot.process->resume(action);
    // Each wake-up uses some of SQLite's busy timeout, so a wait for one of its locks lasts until poll() sees a release.
    if (isIn(1 - process, SteppedProcess::State::Sleeping)) {
        const std::optional<LockKind> awaited = statusOf(1 - process).awaitedLock;
        m_slots[1 - process].mayProceed = !awaited || awaited == LockKind::File || awaited == LockKind::Other;
    }
    poll(process, 0ms);
}

void InteractiveSession::killAll()
{
    for (int process = 0; process < InteractiveRun::maxProcesses; ++process)
        control(process, StepAction::Kill);
}

const SteppedProcess::Status &InteractiveSession::statusOf(int process) const
{
    return m_log->run().attempts[m_slots[process].attempt].status;
}

bool InteractiveSession::isIn(int process, SteppedProcess::State state) const
{
    return m_slots[process].process && statusOf(process).state == state;
}

void InteractiveSession::poll(int process, std::chrono::milliseconds timeout)
{
    Slot &slot = m_slots[process];
    const SteppedProcess::Status status = slot.process->wait(timeout);
    if (status.progress.unlocks > statusOf(process).progress.unlocks)
        m_slots[1 - process].mayProceed = true;
    m_log->update(slot.attempt, status);
    if (status.state == SteppedProcess::State::Ended) {
        slot = {};
        m_idle.start();
    }
}

/// A sleep lasts as long as the other process stays paused. If both sleep, they take turns until one gives up.
bool InteractiveSession::wakeOne()
{
    for (const int process : {1 - m_lastWoken, m_lastWoken}) {
        const bool isOtherPaused = isIn(1 - process, SteppedProcess::State::Paused);
        if (isIn(process, SteppedProcess::State::Sleeping) &&
            (std::exchange(m_slots[process].mayProceed, false) || !isOtherPaused)) {
            m_lastWoken = process;
            m_slots[process].process->wake(!isOtherPaused);
            poll(process, 0ms);
            return true;
        }
    }
    return false;
}

bool InteractiveSession::settle()
{
    const auto isRunning = [this](int process) { return isIn(process, SteppedProcess::State::Running); };
    const QDeadlineTimer deadline(100ms);
    while (isRunning(0) || isRunning(1) || wakeOne()) {
        if (deadline.hasExpired())
            return false;
        for (const int process : {0, 1}) {
            if (isRunning(process))
                poll(process, 50ms);
        }
    }
    if (m_log)
        m_log->check(FolderState::read(m_folder));
    return true;
}

InteractiveRun InteractiveSession::run() const
{
    InteractiveRun run = m_log ? m_log->run() : InteractiveRun();
    run.assignment = &m_assignment;
    run.error = m_error ? m_error : run.error;
    return run;
}

} // namespace retrylab
