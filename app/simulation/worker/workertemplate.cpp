#include "simulation/worker/workertemplate.h"

#include "support/platform/boundprocess.h"

#include <QCoreApplication>

#ifdef Q_OS_LINUX
#include <csignal>
#include <cstring>
#include <sched.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>
#endif

namespace retrylab {

#ifdef Q_OS_LINUX

namespace {

/// One byte, and with it the sockets for the new process.
struct Order
{
    char byte = 0;
    iovec bytes{&byte, 1};
    alignas(cmsghdr) char room[CMSG_SPACE(sizeof(WorkerChannel))]{};
    msghdr message{};

    Order()
    {
        message.msg_iov = &bytes;
        message.msg_iovlen = 1;
        message.msg_control = room;
        message.msg_controllen = sizeof room;
    }
};

} // namespace

void WorkerChannel::close() const
{
    ::close(input);
    ::close(output);
}

WorkerTemplate::WorkerTemplate(const QString &program)
{
    // Where nobody waits for children their numbers are free at once, and a kill could meet another process.
    struct sigaction atDeath = {};
    sigaction(SIGCHLD, nullptr, &atDeath);
    int ends[2];
    if (atDeath.sa_handler == SIG_IGN || socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
        return;
    m_orders = ends[0];
    m_process.setProgram(program);
    m_process.setArguments(
        {QStringLiteral("--parent"), QString::number(QCoreApplication::applicationPid()), QStringLiteral("--template")});
    m_process.setStandardErrorFile(QProcess::nullDevice());
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("LD_BIND_NOW"), QStringLiteral("1")); // Else each worker would look functions up anew.
    m_process.setProcessEnvironment(environment);
    m_process.setChildProcessModifier([input = ends[1]] { dup2(input, STDIN_FILENO); });
    avoidFork(m_process);
    // A template says nothing: this is a worker of another version, or no worker at all.
    QObject::connect(&m_process, &QProcess::readyReadStandardOutput, &m_process, &QProcess::kill);
    m_process.start();
    close(ends[1]);
}

WorkerTemplate::~WorkerTemplate()
{
    if (m_orders >= 0)
        close(m_orders);
    m_process.disconnect();
    m_process.kill();
    m_process.waitForFinished(-1);
}

std::optional<WorkerChannel> WorkerTemplate::fork()
{
    int input[2], output[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, input) != 0)
        return std::nullopt;
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, output) != 0) {
        WorkerChannel{input[0], input[1]}.close();
        return std::nullopt;
    }
    const WorkerChannel ours{input[0], output[0]}, theirs{input[1], output[1]};
    const int on = 1; // With what the new process says, the kernel says who it is.
    setsockopt(ours.output, SOL_SOCKET, SO_PASSCRED, &on, sizeof on);
    Order order;
    cmsghdr *header = CMSG_FIRSTHDR(&order.message);
    header->cmsg_level = SOL_SOCKET;
    header->cmsg_type = SCM_RIGHTS;
    header->cmsg_len = CMSG_LEN(sizeof theirs);
    std::memcpy(CMSG_DATA(header), &theirs, sizeof theirs);
    const bool sent = sendmsg(m_orders, &order.message, MSG_NOSIGNAL | MSG_DONTWAIT) == 1;
    theirs.close();
    if (sent)
        return ours;
    ours.close();
    return std::nullopt;
}

void WorkerTemplate::end()
{
    m_process.kill();
}

bool WorkerTemplate::serve()
{
    for (;;) {
        Order order;
        if (recvmsg(STDIN_FILENO, &order.message, MSG_CMSG_CLOEXEC) != 1)
            return false;
        const cmsghdr *header = CMSG_FIRSTHDR(&order.message);
        if (!header || header->cmsg_type != SCM_RIGHTS || header->cmsg_len != CMSG_LEN(sizeof(WorkerChannel)))
            return false;
        WorkerChannel channel{};
        std::memcpy(&channel, CMSG_DATA(header), sizeof channel);
        // A sibling of this process, not its child: the app hears of its end, reaps it, and takes it along when it dies.
        // The kernel takes the signal that tells of its end from this process, so that none may be asked for.
        const bool isNew = syscall(SYS_clone, CLONE_PARENT, nullptr, nullptr, nullptr, nullptr) == 0;
        if (isNew) {
            dup2(channel.input, STDIN_FILENO);
            dup2(channel.output, STDOUT_FILENO);
        }
        channel.close();
        if (isNew)
            return true;
    }
}

#else

WorkerTemplate::WorkerTemplate(const QString &)
{
    Q_UNUSED(m_orders)
}
WorkerTemplate::~WorkerTemplate() = default;
std::optional<WorkerChannel> WorkerTemplate::fork()
{
    return std::nullopt;
}
void WorkerTemplate::end() {}
bool WorkerTemplate::serve()
{
    return false;
}

#endif

} // namespace retrylab
