#include "handlers/tracing/lockrequest.h"
#include "handlers/tracing/pathrequest.h"
#include "handlers/tracing/preload/diskerrors.h"
#include "handlers/tracing/processsupervisor.h"
#include "handlers/tracing/processtree.h"
#include "handlers/tracing/shiftedclock.h"
#include "handlers/tracing/syscallfilter.h"
#include "handlers/tracing/tracerecorder.h"
#include "handlers/tracing/tracers.h"
#include "support/i18n/contexts.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QFile>
#include <QHash>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <csignal>
#include <fcntl.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace retrylab {

namespace {

constexpr int kMaxExternalFiles = 100;

QByteArray symlinkTarget(const QByteArray &path)
{
    std::array<char, PATH_MAX> target;
    const ssize_t length = readlink(path.constData(), target.data(), target.size());
    return {target.data(), std::max<ssize_t>(length, 0)};
}

/// The rest of the line that starts with `name` in a /proc file.
QByteArray procField(const QByteArray &path, const QByteArray &name)
{
    QFile file(QFile::decodeName(path));
    if (!file.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return {};
    for (const QByteArray &line : file.readAll().split('\n')) {
        if (line.startsWith(name))
            return line.mid(name.size()).trimmed();
    }
    return {};
}

int processOf(const seccomp_notif &notification)
{
    return procField("/proc/" + QByteArray::number(notification.pid) + "/status", "Tgid:").toInt();
}

/// Files that the program writes outside its folder. An O_PATH descriptor for each one tracks it across renames and shows whether
/// it was deleted.
class ExternalFiles
{
public:
    ExternalFiles() = default;
    ExternalFiles(const ExternalFiles &) = delete;
    ExternalFiles &operator=(const ExternalFiles &) = delete;
    ~ExternalFiles()
    {
        for (const Entry &one : std::as_const(m_all))
            close(one.handle);
    }
    void add(const QByteArray &process, const QByteArray &descriptor, const QByteArray &path)
    {
        if (m_all.contains(path) || m_all.size() >= kMaxExternalFiles)
            return;
        const bool appends = procField(process + "/fdinfo/" + descriptor, "flags:").toInt(nullptr, 8) & O_APPEND;
        if (const int handle = open((process + "/fd/" + descriptor).constData(), O_PATH | O_CLOEXEC); handle >= 0)
            m_all.insert(path, {handle, appends});
    }
    void addTo(ProgramEnd &end) const
    {
        for (const Entry &one : m_all) {
            struct stat now
            {
            };
            if (fstat(one.handle, &now) != 0 || !S_ISREG(now.st_mode) || now.st_nlink == 0)
                continue;
            (one.appends ? end.logs : end.otherFiles)
                << QFile::decodeName(symlinkTarget("/proc/self/fd/" + QByteArray::number(one.handle)));
        }
        end.logs.sort();
        end.otherFiles.sort();
    }

private:
    struct Entry
    {
        int handle;
        bool appends;
    };
    QHash<QByteArray, Entry> m_all;
};

/// Leaves room for a kernel whose version of the struct is larger than the one in our headers.
template<typename Struct>
struct KernelBuffer
{
    Struct value{};
    std::array<char, 256> padding{};
};

class SyscallTracer
{
public:
    SyscallTracer(const TracedCommand &command, ProcessSupervisor &supervisor)
        : m_command(command), m_supervisor(supervisor), m_folder(QFile::encodeName(command.folder)), m_recorder(command.folder)
    {
    }

    Result<ProgramEnd> runToEnd();

private:
    using Reason = ProgramEnd::Reason;

    void finish(Reason reason, int code = 0);
    void handleStatus();
    void readAll(int fd, QByteArray &to);
    void handleSyscall();
    bool takeDiskError(const seccomp_notif &sync);
    SyscallAction chooseAction(const seccomp_notif &notification, SyscallKind kind);
    InterceptedSyscall describe(const seccomp_notif &notification, SyscallKind kind);
    void respond(const seccomp_notif &notification, int error = 0, bool execute = true);

    const TracedCommand &m_command;
    ProcessSupervisor &m_supervisor;
    const QByteArray m_folder;
    TraceRecorder m_recorder;
    SleepReader m_sleeps;
    ProgramEnd m_end;
    RefusalLog m_refusals;
    ExternalFiles m_externalFiles;
    QHash<quint32, SyscallKind> m_lastKindByThread; ///< The last intercepted call of each thread.
    qint64 m_written = 0;
    QDeadlineTimer m_runDeadline;
    int m_startErrno = 0, m_diskErrno = 0;
    bool m_hasInjectedNoSpace = false;
    bool m_cannotContinueCalls = false;
    bool m_hasCheckedClock = false;
    bool m_isFinished = false;
};

/// Only the first reason is recorded.
void SyscallTracer::finish(Reason reason, int code)
{
    if (!std::exchange(m_isFinished, true)) {
        m_end.reason = reason;
        m_end.code = code;
    }
}

Result<ProgramEnd> SyscallTracer::runToEnd()
{
    constexpr int kPollIntervalMs = 100;
    m_runDeadline.setRemainingTime(m_command.totalMs);
    QDeadlineTimer idleDeadline(m_command.timeoutMs), processCheck(kPollIntervalMs);
    while (!m_isFinished) {
        std::array<pollfd, 4> all{{{m_supervisor.listenerFd(), POLLIN, 0},
                                   {m_supervisor.outputFd(), POLLIN, 0},
                                   {m_supervisor.errorFd(), POLLIN, 0},
                                   {m_supervisor.statusFd(), POLLIN, 0}}};
        const int ready = retryOnEintr([&] { return poll(all.data(), all.size(), kPollIntervalMs); });
        if (ready <= 0 && idleDeadline.hasExpired())
            finish(Reason::IdleTimeout, m_command.timeoutMs / 1000);
        if (m_runDeadline.hasExpired())
            finish(Reason::TotalTimeout, m_command.totalMs / 1000);
        if (m_command.stop.stop_requested())
            finish(Reason::Stopped);
        if (processCheck.hasExpired()) {
            processCheck.setRemainingTime(kPollIntervalMs);
            const QList<qint64> processes = m_supervisor.processes();
            if (processes.size() > kMaxProgramProcesses)
                finish(Reason::TooManyProcesses);
            else if (residentBytesOf(processes) > kMaxResidentBytes)
                finish(Reason::TooMuchMemory);
        }
        readAll(m_supervisor.outputFd(), m_end.output);
        readAll(m_supervisor.errorFd(), m_end.errorOutput);
        if (all[0].revents & POLLIN && !m_isFinished)
            handleSyscall();
        else if (all[3].revents)
            handleStatus();
        if (ready > 0)
            idleDeadline.setRemainingTime(m_command.timeoutMs);
    }
    m_supervisor.killAll();
    readAll(m_supervisor.outputFd(), m_end.output);
    readAll(m_supervisor.errorFd(), m_end.errorOutput);
    if (m_cannotContinueCalls)
        return Error{ErrorCode::CannotHold, {}, ProgramText::tr("Tracing its system calls requires Linux 5.5 or later.")};
    if (m_startErrno != 0)
        return Error{ErrorCode::CannotStart, m_command.argv.constFirst(), qt_error_string(m_startErrno)};
    if (m_diskErrno != 0)
        return diskErrorIn(m_command, m_diskErrno != EIO, qt_error_string(m_diskErrno));
    m_externalFiles.addTo(m_end);
    m_end.trace = m_recorder.entries();
    return m_end;
}

void SyscallTracer::handleStatus()
{
    const std::optional<int> status = m_supervisor.readStatus(m_startErrno);
    if (!status)
        return;
    if (WIFSIGNALED(*status) && WTERMSIG(*status) == SIGXFSZ)
        finish(Reason::WroteTooMuch);
    else if (WIFSIGNALED(*status))
        finish(Reason::Signal, WTERMSIG(*status));
    else
        finish(Reason::Exited, WEXITSTATUS(*status));
}

void SyscallTracer::readAll(int fd, QByteArray &to)
{
    std::array<char, 16 * 1024> chunk;
    for (ssize_t length = 1; length > 0 && to.size() <= kMaxOutputBytes;) {
        length = retryOnEintr([&] { return read(fd, chunk.data(), chunk.size()); });
        to.append(chunk.data(), std::max<ssize_t>(length, 0));
    }
    if (to.size() > kMaxOutputBytes)
        finish(Reason::TooMuchOutput);
}

void SyscallTracer::handleSyscall()
{
    KernelBuffer<seccomp_notif> buffer;
    const seccomp_notif &notification = buffer.value;
    if (ioctl(m_supervisor.listenerFd(), SECCOMP_IOCTL_NOTIF_RECV, &buffer) != 0)
        return; // The calling thread has been killed or interrupted.
    const SyscallKind kind = kindOf(notification.data);
    SyscallAction action = SyscallAction::Allow;
    if (kind == SyscallKind::Foreign)
        finish(Reason::WrongArchitecture);
    else if (kind == SyscallKind::Listen)
        m_end.listens = true;
    else if (kind != SyscallKind::Sync || !takeDiskError(notification))
        action = chooseAction(notification, kind);
    m_hasInjectedNoSpace |= action == SyscallAction::NoSpace;
    if (m_isFinished) // Leave the call blocked until the process is killed.
        return;
    switch (action) {
    case SyscallAction::Drop: // These two apply only to the Python runner.
    case SyscallAction::LoseReply:
    case SyscallAction::Allow: return respond(notification);
    case SyscallAction::Skip: return respond(notification, 0, false);
    case SyscallAction::NoSpace: return respond(notification, ENOSPC, false);
    case SyscallAction::Kill: return finish(Reason::Killed);
    case SyscallAction::Busy: return respond(notification, EAGAIN, false);
    }
}

/// Returns whether the call is a report from the preloaded library.
bool SyscallTracer::takeDiskError(const seccomp_notif &sync)
{
    const qint64 error = qint64(kDiskErrorDescriptor) - descriptorOf(sync.data);
    if (error != ENOSPC && error != EDQUOT && error != EIO)
        return false;
    if (error != ENOSPC || !m_hasInjectedNoSpace) {
        m_diskErrno = int(error);
        finish(Reason::Stopped);
    }
    return true;
}

SyscallAction SyscallTracer::chooseAction(const seccomp_notif &notification, SyscallKind kind)
{
    const SyscallKind last = std::exchange(m_lastKindByThread[notification.pid], kind);
    if (kind == SyscallKind::Sleep && last != SyscallKind::Lock && last != SyscallKind::PathChange &&
        processOf(notification) != int(notification.pid))
        return SyscallAction::Allow; // A runtime's background thread.
    const InterceptedSyscall call = describe(notification, kind);
    if (m_written > kMaxWrittenBytes)
        finish(Reason::WroteTooMuch);
    if (m_isFinished)
        return SyscallAction::Kill;
    if (m_command.checksClock && m_command.clock && call.kind == InterceptedSyscall::Kind::Write &&
        !std::exchange(m_hasCheckedClock, true))
        m_end.readsShiftedClock = m_command.clock->affects(int(notification.pid));
    QElapsedTimer paused;
    paused.start();
    // A process that is paused here makes the call only when it resumes, but a sleep starts now.
    if (kind == SyscallKind::Sleep)
        m_recorder.record(call);
    const SyscallAction action = m_command.onSyscall ? m_command.onSyscall(call) : SyscallAction::Allow;
    m_runDeadline += paused.elapsed();
    if (kind != SyscallKind::Sleep && action != SyscallAction::Kill)
        m_recorder.record(call);
    if (kind == SyscallKind::Sleep && action == SyscallAction::Skip && m_command.clock)
        m_command.clock->advance(call.sleepUs);
    // Skip fsync for speed: the page cache survives a kill, and power cuts are only simulated.
    const bool isSync = call.kind == InterceptedSyscall::Kind::Sync || call.kind == InterceptedSyscall::Kind::SyncAll;
    return action == SyscallAction::Allow && isSync ? SyscallAction::Skip : action;
}

InterceptedSyscall SyscallTracer::describe(const seccomp_notif &notification, SyscallKind kind)
{
    InterceptedSyscall call{.outputSize = m_end.output.size()};
    if (kind == SyscallKind::Sleep)
        m_sleeps.describe(notification, call);
    if (kind == SyscallKind::PathChange) {
        notePathChange(m_refusals, m_command.sandbox, notification);
        m_end.refusal = m_refusals.first();
        m_end.lacksBytecode = m_refusals.lacksBytecode();
    }
    if (kind == SyscallKind::PathChange || kind == SyscallKind::Sleep || kind == SyscallKind::SyncAll) {
        call.kind = kind == SyscallKind::PathChange ? InterceptedSyscall::Kind::PathChange
                    : kind == SyscallKind::Sleep    ? InterceptedSyscall::Kind::Sleep
                                                    : InterceptedSyscall::Kind::SyncAll;
        return call;
    }
    const QByteArray process = "/proc/" + QByteArray::number(notification.pid);
    const QByteArray number = QByteArray::number(descriptorOf(notification.data));
    const QByteArray path = symlinkTarget(process + "/fd/" + number);
    if (!path.startsWith('/') || path.endsWith(" (deleted)")) // A pipe or an unlinked file.
        return call;
    const bool isInside = path.startsWith(m_folder) && (path.size() == m_folder.size() || path[m_folder.size()] == '/');
    const qint64 bytes = kind == SyscallKind::Write ? bytesOf(notification.data) : 0;
    if (!isInside && kind != SyscallKind::Sync && kind != SyscallKind::Lock &&
        !isSystemFileOrCache(QFile::decodeName(path), m_command.sandbox)) {
        m_externalFiles.add(process, number, path);
        m_written += bytes;
    }
    if (kind == SyscallKind::Lock && isWithin(QFile::decodeName(path), {m_command.sandbox.privateFolder})) {
        call.kind = InterceptedSyscall::Kind::Lock;
        describeLock(notification, call);
    }
    if (!isInside)
        return call;
    m_written += bytes;
    call.kind = kind == SyscallKind::Write    ? InterceptedSyscall::Kind::Write
                : kind == SyscallKind::Resize ? InterceptedSyscall::Kind::Resize
                : kind == SyscallKind::Lock   ? InterceptedSyscall::Kind::Lock
                                              : InterceptedSyscall::Kind::Sync;
    call.file = QFile::decodeName(path.mid(m_folder.size() + 1));
    call.offset = offsetOf(notification.data);
    if (call.offset < 0 && kind == SyscallKind::Write) // Use the current file position.
        call.offset = procField(process + "/fdinfo/" + number, "pos:").toLongLong();
    call.bytes = bytes;
    if (kind == SyscallKind::Lock)
        describeLock(notification, call);
    return call;
}

void SyscallTracer::respond(const seccomp_notif &notification, int error, bool execute)
{
    KernelBuffer<seccomp_notif_resp> buffer;
    buffer.value.id = notification.id;
    buffer.value.error = -error;
    buffer.value.flags = execute ? SECCOMP_USER_NOTIF_FLAG_CONTINUE : 0;
    // ENOENT is harmless: the tracee has been killed.
    if (ioctl(m_supervisor.listenerFd(), SECCOMP_IOCTL_NOTIF_SEND, &buffer) != 0 && errno == EINVAL) {
        m_cannotContinueCalls = true;
        finish(Reason::Stopped);
    }
}

} // namespace

Result<ProgramEnd> runUnderSeccomp(const TracedCommand &command)
{
    const auto supervisor = ProcessSupervisor::start(command);
    if (!supervisor)
        return supervisor.error();
    return SyscallTracer(command, **supervisor).runToEnd();
}

} // namespace retrylab
