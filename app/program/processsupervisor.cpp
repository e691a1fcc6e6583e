#include "program/processsupervisor.h"

#include "i18n/contexts.h"
#include "program/syscallfilter.h"

#include <QDir>
#include <QFile>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>
#include <utility>
#include <vector>

extern char **environ;

namespace retrylab {

namespace {

/// On the channel. Held comes with a descriptor.
enum class News { Held, NotHeld, NotStarted, Ended };
struct Message
{
    News news = News::Held;
    int value = 0; ///< errno, or a status as of waitpid(2).
};

struct Channel
{
    int fd;

    void send(Message message, int passed = -1) const
    {
        iovec part{&message, sizeof message};
        alignas(cmsghdr) char room[CMSG_SPACE(sizeof(int))] = {};
        msghdr head{};
        head.msg_iov = &part;
        head.msg_iovlen = 1;
        if (passed >= 0) {
            head.msg_control = room;
            head.msg_controllen = sizeof room;
            cmsghdr *with = CMSG_FIRSTHDR(&head);
            with->cmsg_level = SOL_SOCKET;
            with->cmsg_type = SCM_RIGHTS;
            with->cmsg_len = CMSG_LEN(sizeof passed);
            std::memcpy(CMSG_DATA(with), &passed, sizeof passed);
        }
        sendmsg(fd, &head, MSG_NOSIGNAL);
    }
    /// False if nobody is left to say anything.
    bool receive(Message &message, int &passed) const
    {
        iovec part{&message, sizeof message};
        alignas(cmsghdr) char room[CMSG_SPACE(sizeof(int))] = {};
        msghdr head{};
        head.msg_iov = &part;
        head.msg_iovlen = 1;
        head.msg_control = room;
        head.msg_controllen = sizeof room;
        if (retryOnEintr([&] { return recvmsg(fd, &head, MSG_CMSG_CLOEXEC); }) != ssize_t(sizeof message))
            return false;
        if (const cmsghdr *with = CMSG_FIRSTHDR(&head); with && with->cmsg_type == SCM_RIGHTS)
            std::memcpy(&passed, CMSG_DATA(with), sizeof passed);
        return true;
    }
};

/// All that the new process needs, made before it is there: between fork() and execve() nothing may ask for memory.
struct Start
{
    char *const *words;
    char *const *environment;
    sock_fprog filter;
    int terminal;
    int errors;
    Channel channel;
};

constexpr rlim_t kLargestFile = 256 << 20; // One that is larger is stopped before; this is for writes that do not say how much.

[[noreturn]] void becomeProgram(const Start &start)
{
    setsid();
    const int nothing = open("/dev/null", O_RDONLY);
    dup2(nothing, STDIN_FILENO);
    dup2(start.terminal, STDOUT_FILENO);
    dup2(start.errors, STDERR_FILENO);
    if (nothing > STDERR_FILENO)
        close(nothing);
    for (int signal = 1; signal < NSIG; ++signal)
        std::signal(signal, SIG_DFL);
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
    const rlimit noCore{0, 0}, file{kLargestFile, kLargestFile};
    setrlimit(RLIMIT_CORE, &noCore);
    setrlimit(RLIMIT_FSIZE, &file);
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    const auto hold = [&](unsigned flags) {
        return int(syscall(__NR_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER | flags, &start.filter));
    };
    int calls = hold(SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV);
    if (calls < 0 && errno == EINVAL) // Linux before 5.19: there a signal sends a call anew, which is then held once more.
        calls = hold(0);
    if (calls < 0) {
        start.channel.send({News::NotHeld, errno});
        _exit(1);
    }
    start.channel.send({News::Held, 0}, calls);
    execve(start.words[0], start.words, start.environment);
    start.channel.send({News::NotStarted, errno});
    _exit(1);
}

/// Its children, and those that are left to it when these die, until there is none. For when nobody else is there to do it.
void endChildren(pid_t program)
{
    char path[64];
    std::snprintf(path, sizeof path, "/proc/self/task/%d/children", int(getpid()));
    do {
        const int file = open(path, O_RDONLY | O_CLOEXEC);
        if (file < 0) { // A kernel without such lists.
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

[[noreturn]] void keep(const Start &start, pid_t parent)
{
    setsid(); // Ctrl+C in the terminal is for the lab.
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
        becomeProgram(start);
    if (program < 0)
        start.channel.send({News::NotStarted, errno});
    closeAllBut(start.channel.fd);
    sigemptyset(&signals);
    sigaddset(&signals, SIGCHLD);
    sigaddset(&signals, SIGTERM);
    int signal = SIGCHLD;
    while (sigwait(&signals, &signal) == 0 && signal != SIGTERM) {
        int status = 0;
        for (pid_t ended = waitpid(-1, &status, WNOHANG); ended > 0; ended = waitpid(-1, &status, WNOHANG)) {
            if (ended == program)
                start.channel.send({News::Ended, status});
        }
    }
    endChildren(program);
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

/// Where this process was started without standard input or output, their numbers are free, and the program gets them.
int aside(int fd)
{
    if (fd < 0 || fd > STDERR_FILENO)
        return fd;
    const int other = fcntl(fd, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
    close(fd);
    return other;
}

Error cannotHold(int number)
{
    return {ErrorCode::CannotHold, {}, qt_error_string(number)};
}

} // namespace

Result<std::unique_ptr<ProcessSupervisor>> ProcessSupervisor::start(const QList<QByteArray> &words,
                                                                    const QList<QByteArray> &settings, bool withLocks)
{
    std::unique_ptr<ProcessSupervisor> keeper(new ProcessSupervisor);
    keeper->m_terminal = aside(posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK));
    std::array<char, 64> name{};
    if (keeper->m_terminal < 0 || grantpt(keeper->m_terminal) != 0 || unlockpt(keeper->m_terminal) != 0 ||
        ptsname_r(keeper->m_terminal, name.data(), name.size()) != 0)
        return cannotHold(errno);
    keeper->m_slave = aside(open(name.data(), O_RDWR | O_NOCTTY | O_CLOEXEC));
    termios mode{};
    if (keeper->m_slave < 0 || tcgetattr(keeper->m_slave, &mode) != 0)
        return cannotHold(errno);
    cfmakeraw(&mode); // Bytes come as they were written.
    tcsetattr(keeper->m_slave, TCSANOW, &mode);
    std::array<int, 2> errors{-1, -1}, channel{-1, -1};
    if (pipe2(errors.data(), O_CLOEXEC) != 0)
        return cannotHold(errno);
    keeper->m_errors = aside(errors[0]);
    keeper->m_errorsIn = aside(errors[1]);
    fcntl(keeper->m_errors, F_SETFL, O_NONBLOCK);
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, channel.data()) != 0)
        return cannotHold(errno);
    keeper->m_channel = aside(channel[0]);
    channel[1] = aside(channel[1]);

    QList<QByteArray> argumentTexts = words, environmentTexts = settings;
    for (char **one = environ; *one; ++one)
        environmentTexts << *one;
    const std::vector<char *> arguments = pointersTo(argumentTexts), environment = pointersTo(environmentTexts);
    std::vector<sock_filter> filter = syscallFilter(withLocks);
    const Start start{arguments.data(), environment.data(), {static_cast<unsigned short>(filter.size()), filter.data()},
                      keeper->m_slave,  keeper->m_errorsIn, {channel[1]}};
    const pid_t parent = getpid();
    keeper->m_pid = fork();
    if (keeper->m_pid == 0)
        keep(start, parent);
    const int number = errno;
    close(channel[1]);
    if (keeper->m_pid < 0)
        return cannotHold(number);
    Message message;
    if (!Channel{keeper->m_channel}.receive(message, keeper->m_calls) || message.news != News::Held)
        return cannotHold(message.value);
    return keeper;
}

ProcessSupervisor::~ProcessSupervisor()
{
    endAll();
    for (int fd : {m_calls, m_terminal, m_slave, m_errors, m_errorsIn, m_channel}) {
        if (fd >= 0)
            close(fd);
    }
}

std::optional<int> ProcessSupervisor::takeStatus(int &notStarted)
{
    Message message;
    int none = -1;
    if (!Channel{m_channel}.receive(message, none))
        return SIGKILL; // Somebody has ended the keeper.
    if (message.news == News::NotStarted)
        notStarted = message.value;
    return message.news == News::Ended ? std::optional(message.value) : std::nullopt;
}

std::vector<pid_t> ProcessSupervisor::processes() const
{
    std::vector<pid_t> all{m_pid};
    for (std::size_t i = 0; i < all.size(); ++i) {
        const QString threads = QStringLiteral("/proc/%1/task").arg(all[i]);
        for (const QString &thread : QDir(threads).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            QFile list(threads + u'/' + thread + QStringLiteral("/children"));
            if (!list.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
                continue;
            for (const QByteArray &child : list.readAll().split(' ')) {
                if (const pid_t pid = child.toInt(); pid > 0)
                    all.push_back(pid);
            }
        }
    }
    all.erase(all.begin());
    return all;
}

void ProcessSupervisor::endAll()
{
    if (m_pid <= 0)
        return;
    // All at once, again and again: who is killed starts nothing more, and few get to it meanwhile.
    for (std::vector<pid_t> left = processes(); !left.empty(); left = processes()) {
        for (const pid_t one : left)
            kill(one, SIGKILL);
        usleep(500);
    }
    kill(m_pid, SIGTERM);
    retryOnEintr([this] { return waitpid(m_pid, nullptr, 0); });
    m_pid = 0;
}

} // namespace retrylab
