#include "handlers/tracing/processsupervisor.h"

#include "handlers/sandbox/confinement.h"
#include "handlers/sandbox/sandboxlaunch.h"
#include "handlers/tracing/processtree.h"
#include "handlers/tracing/shiftedclock.h"
#include "handlers/tracing/syscallfilter.h"
#include "support/i18n/contexts.h"
#include "support/platform/death.h"
#include "support/platform/startfailure.h"

#include <QDir>
#include <QFile>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>
#include <utility>
#include <vector>

#ifndef SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV // The headers may be older than Linux 5.19.
#define SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV (1UL << 5)
#endif

namespace retrylab {

namespace {

/// Sent to the parent over the socket pair. FilterInstalled carries the seccomp listener descriptor (SCM_RIGHTS).
enum class MessageKind { FilterInstalled, FilterFailed, StartFailed, Exited };
struct Message
{
    MessageKind kind = MessageKind::FilterInstalled;
    int value = 0; ///< An errno value or a waitpid(2) status.
};

struct Channel
{
    int fd;

    void send(Message message, int descriptor = -1) const
    {
        iovec payload{&message, sizeof message};
        alignas(cmsghdr) char control[CMSG_SPACE(sizeof(int))] = {};
        msghdr header{};
        header.msg_iov = &payload;
        header.msg_iovlen = 1;
        if (descriptor >= 0) {
            header.msg_control = control;
            header.msg_controllen = sizeof control;
            cmsghdr *controlHeader = CMSG_FIRSTHDR(&header);
            controlHeader->cmsg_level = SOL_SOCKET;
            controlHeader->cmsg_type = SCM_RIGHTS;
            controlHeader->cmsg_len = CMSG_LEN(sizeof descriptor);
            std::memcpy(CMSG_DATA(controlHeader), &descriptor, sizeof descriptor);
        }
        sendmsg(fd, &header, MSG_NOSIGNAL);
    }
    /// Returns false if all senders have exited.
    bool receive(Message &message, int &descriptor) const
    {
        iovec payload{&message, sizeof message};
        alignas(cmsghdr) char control[CMSG_SPACE(sizeof(int))] = {};
        msghdr header{};
        header.msg_iov = &payload;
        header.msg_iovlen = 1;
        header.msg_control = control;
        header.msg_controllen = sizeof control;
        if (retryOnEintr([&] { return recvmsg(fd, &header, MSG_CMSG_CLOEXEC); }) != ssize_t(sizeof message))
            return false;
        if (const cmsghdr *controlHeader = CMSG_FIRSTHDR(&header); controlHeader && controlHeader->cmsg_type == SCM_RIGHTS)
            std::memcpy(&descriptor, CMSG_DATA(controlHeader), sizeof descriptor);
        return true;
    }
};

/// Everything the child needs, prepared in advance because allocating between fork() and execve() is unsafe.
struct LaunchParameters
{
    char *const *argv;
    char *const *environment;
    const char *workingDirectory;
    sock_fprog filter;
    int terminal;
    int errors;
    Channel channel;
    const Confinement &confine;
    const QList<int> &clockDescriptors;
};

/// Lets the program and its descendants open the clock's files through the program's own entry in /proc.
void shareClock(const LaunchParameters &launch)
{
    constexpr std::size_t kWidth = sizeof ShiftedClock::processPlaceholder - 1;
    for (const int descriptor : launch.clockDescriptors)
        fcntl(descriptor, F_SETFD, 0);
    for (char *const *entry = launch.environment; *entry; ++entry) {
        if (char *place = std::strstr(*entry, ShiftedClock::processPlaceholder)) {
            std::memset(place, '/', kWidth);
            std::to_chars(place, place + kWidth, getpid());
        }
    }
}

[[noreturn]] void execProgram(const LaunchParameters &launch)
{
    setsid();
    prctl(PR_SET_PDEATHSIG, SIGKILL); // In case the supervisor is killed too.
    const int devNull = open("/dev/null", O_RDONLY);
    dup2(devNull, STDIN_FILENO);
    dup2(launch.terminal, STDOUT_FILENO);
    dup2(launch.errors, STDERR_FILENO);
    if (devNull > STDERR_FILENO)
        close(devNull);
    for (int signal = 1; signal < NSIG; ++signal)
        std::signal(signal, SIG_DFL);
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
    limitFileSizes();
    launch.confine();
    shareClock(launch);
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    const auto installFilter = [&](unsigned flags) {
        return int(syscall(__NR_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER | flags, &launch.filter));
    };
    int listener = installFilter(SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV);
    if (listener < 0 && errno == EINVAL) // Linux before 5.19: a call restarted by a signal is intercepted a second time.
        listener = installFilter(0);
    if (listener < 0) {
        launch.channel.send({MessageKind::FilterFailed, errno});
        _exit(1);
    }
    launch.channel.send({MessageKind::FilterInstalled, 0}, listener);
    if (*launch.workingDirectory == '\0' || chdir(launch.workingDirectory) == 0)
        execve(launch.argv[0], launch.argv, launch.environment);
    launch.channel.send({MessageKind::StartFailed, errno});
    _exit(1);
}

/// Kills this subreaper's children, and the orphans it then inherits, until none remain. Needed if the parent has died.
void killChildren(pid_t program)
{
    char path[64];
    std::snprintf(path, sizeof path, "/proc/self/task/%d/children", int(getpid()));
    do {
        const int file = open(path, O_RDONLY | O_CLOEXEC);
        if (file < 0) { // This kernel has no child lists, so kill the process group.
            kill(-program, SIGKILL);
            return;
        }
        char list[4096];
        const ssize_t length = read(file, list, sizeof list - 1);
        close(file);
        list[length > 0 ? length : 0] = '\0';
        char *end = list;
        for (long child = std::strtol(list, &end, 10); child > 0 && *end == ' '; child = std::strtol(end, &end, 10))
            kill(pid_t(child), SIGKILL);
    } while (waitpid(-1, nullptr, 0) > 0 || errno != ECHILD);
}

void closeAllBut(int one)
{
    close_range(0, unsigned(one) - 1, 0);
    close_range(unsigned(one) + 1, ~0u, 0);
}

[[noreturn]] void superviseProgram(const LaunchParameters &launch, pid_t parent)
{
    setsid(); // Detach from the terminal, so that Ctrl+C reaches only Retry Lab.
    // The name lets it survive "killall -9 retrylab". AddressSanitizer's prctl() would wait forever for a lock that another
    // thread held during fork().
    syscall(__NR_prctl, PR_SET_NAME, "supervisor");
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    prctl(PR_SET_PDEATHSIG, SIGTERM);
    sigset_t signals;
    sigfillset(&signals);
    sigprocmask(SIG_SETMASK, &signals, nullptr);
    std::signal(SIGCHLD, SIG_DFL);
    if (getppid() != parent)
        _exit(1);
    const pid_t program = fork();
    if (program == 0)
        execProgram(launch);
    if (program < 0)
        launch.channel.send({MessageKind::StartFailed, errno});
    closeAllBut(launch.channel.fd);
    sigemptyset(&signals);
    sigaddset(&signals, SIGCHLD);
    sigaddset(&signals, SIGTERM);
    int signal = SIGCHLD;
    while (sigwait(&signals, &signal) == 0 && signal != SIGTERM) {
        int status = 0;
        for (pid_t ended = waitpid(-1, &status, WNOHANG); ended > 0; ended = waitpid(-1, &status, WNOHANG)) {
            if (ended == program)
                launch.channel.send({MessageKind::Exited, status});
        }
    }
    killChildren(program);
    _exit(0);
}

std::vector<char *> pointersTo(QList<QByteArray> &texts)
{
    std::vector<char *> all;
    for (QByteArray &text : texts)
        all.push_back(text.data());
    all.push_back(nullptr);
    return all;
}

/// Descriptors 0 to 2 are free if this process started with them closed, but the child needs them for its standard streams.
int moveAboveStdio(int fd)
{
    if (fd < 0 || fd > STDERR_FILENO)
        return fd;
    const int other = fcntl(fd, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
    close(fd);
    return other;
}

Error tracingError(const QStringList &argv, int number)
{
    if (isMachineErrno(number))
        return startErrorFor(argv.constFirst(), number);
    const QString cause = number == EBUSY
                              ? ProgramText::tr("another seccomp listener is active; on WSL 2, turn off mirrored networking")
                              : qt_error_string(number);
    return {ErrorCode::CannotHold, {}, ProgramText::tr("This system does not permit tracing its system calls (%1).").arg(cause)};
}

QList<QByteArray> utf8Of(const QStringList &texts)
{
    QList<QByteArray> all;
    for (const QString &text : texts)
        all << text.toUtf8();
    return all;
}

} // namespace

Result<std::unique_ptr<ProcessSupervisor>> ProcessSupervisor::start(const TracedCommand &command)
{
    const QStringList &argv = command.argv;
    if (const auto created = command.sandbox.createFolders(); !created)
        return created.error();
    std::unique_ptr<ProcessSupervisor> supervisor(new ProcessSupervisor);
    supervisor->m_terminal = moveAboveStdio(posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK));
    std::array<char, 64> name{};
    if (supervisor->m_terminal < 0 || grantpt(supervisor->m_terminal) != 0 || unlockpt(supervisor->m_terminal) != 0 ||
        ptsname_r(supervisor->m_terminal, name.data(), name.size()) != 0)
        return tracingError(argv, errno);
    supervisor->m_slave = moveAboveStdio(open(name.data(), O_RDWR | O_NOCTTY | O_CLOEXEC));
    termios mode{};
    if (supervisor->m_slave < 0 || tcgetattr(supervisor->m_slave, &mode) != 0)
        return tracingError(argv, errno);
    cfmakeraw(&mode); // Pass the output through unchanged.
    tcsetattr(supervisor->m_slave, TCSANOW, &mode);
    ProgramSandbox sandbox = command.sandbox;
    sandbox.writable << QFile::decodeName(name.data()); // For /dev/stdout.
    const auto confine = confinementFor(sandbox, argv.constFirst());
    if (!confine)
        return confine.error();
    std::array<int, 2> errors{-1, -1}, channel{-1, -1};
    if (pipe2(errors.data(), O_CLOEXEC) != 0)
        return tracingError(argv, errno);
    supervisor->m_errors = moveAboveStdio(errors[0]);
    supervisor->m_errorsWriteEnd = moveAboveStdio(errors[1]);
    fcntl(supervisor->m_errors, F_SETFL, O_NONBLOCK);
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, channel.data()) != 0)
        return tracingError(argv, errno);
    supervisor->m_channel = moveAboveStdio(channel[0]);
    channel[1] = moveAboveStdio(channel[1]);

    const QByteArray directory = QFile::encodeName(sandbox.workingDirectory());
    const QList<int> clockDescriptors = command.clock ? command.clock->descriptors() : QList<int>();
    QList<QByteArray> argumentTexts = utf8Of(argv);
    QList<QByteArray> environmentTexts = utf8Of(environmentIn(sandbox, command.environment).toStringList());
    const std::vector<char *> arguments = pointersTo(argumentTexts), environment = pointersTo(environmentTexts);
    std::vector<sock_filter> filter = syscallFilter();
    const LaunchParameters launch{arguments.data(),      environment.data(),
                                  directory.constData(), {static_cast<unsigned short>(filter.size()), filter.data()},
                                  supervisor->m_slave,   supervisor->m_errorsWriteEnd,
                                  {channel[1]},          *confine,
                                  clockDescriptors};
    const pid_t parent = getpid();
    supervisor->m_pid = fork();
    if (supervisor->m_pid == 0)
        superviseProgram(launch, parent);
    const int number = errno;
    close(channel[1]);
    if (supervisor->m_pid < 0)
        return tracingError(argv, number);
    Message message;
    if (!Channel{supervisor->m_channel}.receive(message, supervisor->m_listener))
        return Error{ErrorCode::CannotStart, argv.constFirst(), deathText(SIGKILL)};
    if (message.kind != MessageKind::FilterInstalled)
        return tracingError(argv, message.value);
    if (supervisor->m_listener < 0) // The kernel drops a passed descriptor if the receiver has too many.
        return tracingError(argv, EMFILE);
    return supervisor;
}

ProcessSupervisor::~ProcessSupervisor()
{
    killAll();
    for (int fd : {m_listener, m_terminal, m_slave, m_errors, m_errorsWriteEnd, m_channel}) {
        if (fd >= 0)
            close(fd);
    }
}

std::optional<int> ProcessSupervisor::readStatus(int &startErrno)
{
    Message message;
    int none = -1;
    if (!Channel{m_channel}.receive(message, none))
        return SIGKILL; // The supervisor itself was killed.
    if (message.kind == MessageKind::StartFailed)
        startErrno = message.value;
    return message.kind == MessageKind::Exited ? std::optional(message.value) : std::nullopt;
}

QList<qint64> ProcessSupervisor::processes() const
{
    return descendantsOf(m_pid);
}

void ProcessSupervisor::killAll()
{
    if (m_pid <= 0)
        return;
    // Kill the whole tree in rounds. A killed process cannot fork, and few forks succeed between rounds.
    for (QList<qint64> left = processes(); !left.empty(); left = processes()) {
        for (const qint64 one : std::as_const(left))
            kill(pid_t(one), SIGKILL);
        usleep(500);
    }
    kill(m_pid, SIGTERM);
    retryOnEintr([this] { return waitpid(m_pid, nullptr, 0); });
    m_pid = 0;
}

} // namespace retrylab
