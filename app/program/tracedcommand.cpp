#include "program/tracedcommand.h"

#include "program/processsupervisor.h"
#include "program/syscallfilter.h"

#include <QDeadlineTimer>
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
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

namespace retrylab {

namespace {

constexpr int kLongestMs = 120'000;
constexpr std::size_t kMostProcesses = 100; ///< At the same time.
constexpr qint64 kMostWritten = 64 << 20;
constexpr qsizetype kMostSaid = 1 << 20;
constexpr int kMostOthers = 100;

QByteArray linkAt(const QByteArray &path)
{
    std::array<char, PATH_MAX> target;
    const ssize_t length = readlink(path.constData(), target.data(), target.size());
    return {target.data(), std::max<ssize_t>(length, 0)};
}

/// A line of a file in /proc that begins so, without its beginning.
QByteArray lineOf(const QByteArray &path, const QByteArray &name)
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

/// Files elsewhere that the program writes. Each is kept by a handle, which knows its name also when it was renamed, and
/// whether it is still there.
class OtherFiles
{
public:
    OtherFiles() = default;
    OtherFiles(const OtherFiles &) = delete;
    OtherFiles &operator=(const OtherFiles &) = delete;
    ~OtherFiles()
    {
        for (const Other &one : std::as_const(m_all))
            close(one.handle);
    }
    /// False if it is none that matters: kept by the system, or for speed alone.
    bool add(const QByteArray &process, const QByteArray &descriptor, const QByteArray &path)
    {
        for (const char *part : {"/dev/", "/proc/", "/sys/"}) {
            if (path.startsWith(part))
                return false;
        }
        if (path.contains("/__pycache__/") || path.contains("/.cache/"))
            return false;
        if (m_all.contains(path) || m_all.size() >= kMostOthers)
            return true;
        const bool appends = lineOf(process + "/fdinfo/" + descriptor, "flags:").toInt(nullptr, 8) & O_APPEND;
        if (const int handle = open((process + "/fd/" + descriptor).constData(), O_PATH | O_CLOEXEC); handle >= 0)
            m_all.insert(path, {handle, appends});
        return true;
    }
    void tell(ProgramEnd &end) const
    {
        for (const Other &one : m_all) {
            struct stat now
            {
            };
            if (fstat(one.handle, &now) != 0 || !S_ISREG(now.st_mode) || now.st_nlink == 0)
                continue;
            (one.appends ? end.logs : end.otherFiles)
                << QFile::decodeName(linkAt("/proc/self/fd/" + QByteArray::number(one.handle)));
        }
        end.logs.sort();
        end.otherFiles.sort();
    }

private:
    struct Other
    {
        int handle;
        bool appends;
    };
    QHash<QByteArray, Other> m_all;
};

/// The kernel copies what it knows, which may be more than these headers do.
template<typename Known>
struct Roomy
{
    Known known{};
    std::array<char, 256> more{};
};

class Watch
{
public:
    Watch(const TracedCommand &run, ProcessSupervisor &keeper)
        : m_run(run), m_keeper(keeper), m_folder(QFile::encodeName(run.folder))
    {
    }

    Result<ProgramEnd> toTheEnd();

private:
    using How = ProgramEnd::How;

    void end(How how, int number = 0);
    void takeNews();
    void readAll(int fd, QByteArray &to);
    void takeCall();
    SyscallAction askAbout(const seccomp_notif &held, SyscallKind kind);
    InterceptedSyscall describe(const seccomp_notif &held, SyscallKind kind);
    void answer(const seccomp_notif &held, int error = 0, bool pass = true) const;
    void abort(const seccomp_notif &held);
    bool takesLock(const seccomp_notif &held) const;

    const TracedCommand &m_run;
    ProcessSupervisor &m_keeper;
    const QByteArray m_folder;
    ProgramEnd m_end;
    OtherFiles m_others;
    QHash<quint32, SyscallKind> m_lastOf; ///< What each thread did last, as far as it was held.
    qint64 m_written = 0;
    int m_notStarted = 0;
    bool m_isAborted = false;
    bool m_isOver = false;
};

/// The first reason stays.
void Watch::end(How how, int number)
{
    if (!std::exchange(m_isOver, true)) {
        m_end.how = how;
        m_end.number = number;
    }
}

Result<ProgramEnd> Watch::toTheEnd()
{
    constexpr int kLookAroundMs = 100;
    const QDeadlineTimer longest(kLongestMs);
    QDeadlineTimer patience(m_run.timeoutMs), lookAround(kLookAroundMs);
    while (!m_isOver) {
        std::array<pollfd, 4> all{{{m_keeper.calls(), POLLIN, 0},
                                   {m_keeper.said(), POLLIN, 0},
                                   {m_keeper.errorOutput(), POLLIN, 0},
                                   {m_keeper.news(), POLLIN, 0}}};
        const int ready = retryOnEintr([&] { return poll(all.data(), all.size(), kLookAroundMs); });
        if (ready > 0)
            patience.setRemainingTime(m_run.timeoutMs);
        else if (patience.hasExpired())
            end(How::Silent, m_run.timeoutMs / 1000);
        if (longest.hasExpired())
            end(How::Endless, kLongestMs / 1000);
        if (m_run.stop.stop_requested())
            end(How::Stopped);
        if (lookAround.hasExpired()) {
            lookAround.setRemainingTime(kLookAroundMs);
            if (m_keeper.processes().size() > kMostProcesses)
                end(How::TooManyProcesses);
        }
        readAll(m_keeper.said(), m_end.said);
        readAll(m_keeper.errorOutput(), m_end.errorOutput);
        if (all[0].revents & POLLIN && !m_isOver)
            takeCall();
        else if (all[3].revents)
            takeNews();
    }
    m_keeper.endAll();
    readAll(m_keeper.said(), m_end.said);
    readAll(m_keeper.errorOutput(), m_end.errorOutput);
    if (m_notStarted != 0)
        return Error{ErrorCode::CannotStart, QFile::decodeName(m_run.words.constFirst()), qt_error_string(m_notStarted)};
    m_others.tell(m_end);
    return m_end;
}

void Watch::takeNews()
{
    const std::optional<int> status = m_keeper.takeStatus(m_notStarted);
    if (!status)
        return;
    if (m_isAborted)
        end(How::Held);
    else if (WIFSIGNALED(*status) && WTERMSIG(*status) == SIGXFSZ)
        end(How::WroteTooMuch);
    else if (WIFSIGNALED(*status))
        end(How::Signal, WTERMSIG(*status));
    else
        end(How::Exited, WEXITSTATUS(*status));
}

void Watch::readAll(int fd, QByteArray &to)
{
    std::array<char, 16 * 1024> some;
    for (ssize_t length = 1; length > 0 && to.size() <= kMostSaid;) {
        length = retryOnEintr([&] { return read(fd, some.data(), some.size()); });
        to.append(some.data(), std::max<ssize_t>(length, 0));
    }
    if (to.size() > kMostSaid)
        end(How::TooMuchOutput);
}

void Watch::takeCall()
{
    Roomy<seccomp_notif> roomy;
    const seccomp_notif &held = roomy.known;
    if (ioctl(m_keeper.calls(), SECCOMP_IOCTL_NOTIF_RECV, &roomy) != 0)
        return; // It was ended meanwhile.
    const SyscallKind kind = kindOf(held.data);
    SyscallAction holding = SyscallAction::Pass;
    if (kind == SyscallKind::Alien)
        end(How::OtherProcessor);
    else if (kind == SyscallKind::Listen)
        m_end.listens = true;
    else if (!m_isAborted)
        holding = askAbout(held, kind);
    if (m_isOver) // It waits for an answer until it is ended.
        return;
    switch (holding) {
    case SyscallAction::Pass: return answer(held);
    case SyscallAction::Skip: return answer(held, 0, false);
    case SyscallAction::Refuse: return answer(held, ENOSPC, false);
    case SyscallAction::End: return end(How::Held);
    case SyscallAction::Abort: return abort(held);
    }
}

SyscallAction Watch::askAbout(const seccomp_notif &held, SyscallKind kind)
{
    const SyscallKind last = std::exchange(m_lastOf[held.pid], kind);
    if (kind == SyscallKind::Sleep && last != SyscallKind::Lock && last != SyscallKind::Names)
        return SyscallAction::Pass;
    const InterceptedSyscall call = describe(held, kind);
    if (m_written > kMostWritten)
        end(How::WroteTooMuch);
    if (m_isOver)
        return SyscallAction::End;
    const SyscallAction holding = m_run.hold ? m_run.hold(call) : SyscallAction::Pass;
    // No machine stops here: what it has written is there for every process, and the disk can be left out.
    const bool isSync = call.kind == InterceptedSyscall::Kind::Sync || call.kind == InterceptedSyscall::Kind::SyncAll;
    return holding == SyscallAction::Pass && isSync ? SyscallAction::Skip : holding;
}

InterceptedSyscall Watch::describe(const seccomp_notif &held, SyscallKind kind)
{
    InterceptedSyscall call{.said = m_end.said.size()};
    if (kind == SyscallKind::Names || kind == SyscallKind::Sleep || kind == SyscallKind::SyncAll) {
        call.kind = kind == SyscallKind::Names   ? InterceptedSyscall::Kind::Names
                    : kind == SyscallKind::Sleep ? InterceptedSyscall::Kind::Waits
                                                 : InterceptedSyscall::Kind::SyncAll;
        return call;
    }
    const QByteArray process = "/proc/" + QByteArray::number(held.pid);
    const QByteArray number = QByteArray::number(descriptorOf(held.data));
    const QByteArray path = linkAt(process + "/fd/" + number);
    if (!path.startsWith('/') || path.endsWith(" (deleted)")) // A pipe, or a file that nobody else will ever see.
        return call;
    const bool isInside = path.startsWith(m_folder) && (path.size() == m_folder.size() || path[m_folder.size()] == '/');
    const qint64 bytes = kind == SyscallKind::Write ? bytesOf(held.data) : 0;
    if (!isInside && kind != SyscallKind::Sync && kind != SyscallKind::Lock && m_others.add(process, number, path))
        m_written += bytes;
    if (!isInside)
        return call;
    m_written += bytes;
    call.kind = kind == SyscallKind::Write    ? InterceptedSyscall::Kind::Write
                : kind == SyscallKind::Resize ? InterceptedSyscall::Kind::Resize
                : kind == SyscallKind::Lock   ? InterceptedSyscall::Kind::Lock
                                              : InterceptedSyscall::Kind::Sync;
    call.file = QFile::decodeName(path.mid(m_folder.size() + 1));
    call.offset = offsetOf(held.data);
    if (call.offset < 0 && kind == SyscallKind::Write) // It goes to where the file stands.
        call.offset = lineOf(process + "/fdinfo/" + number, "pos:").toLongLong();
    call.bytes = bytes;
    call.takes = kind == SyscallKind::Lock && takesLock(held);
    call.program = QFile::decodeName(linkAt(process + "/exe"));
    return call;
}

/// What kind of lock it is lies in the program's own memory. Where that cannot be read, it may be any.
bool Watch::takesLock(const seccomp_notif &held) const
{
    if (held.data.nr == __NR_flock)
        return !(held.data.args[1] & LOCK_UN);
    if (held.data.args[1] == F_GETLK || held.data.args[1] == F_OFD_GETLK)
        return false;
    struct flock lock
    {
    };
    const iovec here{&lock, sizeof lock}, there{reinterpret_cast<void *>(held.data.args[2]), sizeof lock};
    if (process_vm_readv(pid_t(held.pid), &here, 1, &there, 1, 0) != ssize_t(sizeof lock))
        return true;
    // SQLite asks for this one in the same breath as for the one before it.
    constexpr off_t kShared = 0x40000002;
    return lock.l_type != F_UNLCK && !(lock.l_type == F_RDLCK && lock.l_start == kShared);
}

void Watch::answer(const seccomp_notif &held, int error, bool pass) const
{
    Roomy<seccomp_notif_resp> roomy;
    roomy.known.id = held.id;
    roomy.known.error = -error;
    roomy.known.flags = pass ? SECCOMP_USER_NOTIF_FLAG_CONTINUE : 0;
    ioctl(m_keeper.calls(), SECCOMP_IOCTL_NOTIF_SEND, &roomy); // Fails if it was ended meanwhile.
}

void Watch::abort(const seccomp_notif &held)
{
    m_isAborted = true;
    const QByteArray process = lineOf("/proc/" + QByteArray::number(held.pid) + "/status", "Tgid:");
    syscall(__NR_tgkill, process.toInt(), held.pid, SIGABRT);
    answer(held, EINTR, false);
}

} // namespace

Result<ProgramEnd> runTraced(const TracedCommand &run)
{
    const auto keeper = ProcessSupervisor::start(run.words, run.settings, run.withLocks);
    if (!keeper)
        return keeper.error();
    return Watch(run, **keeper).toTheEnd();
}

} // namespace retrylab
