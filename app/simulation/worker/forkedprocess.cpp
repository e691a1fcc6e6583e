#include "simulation/worker/forkedprocess.h"

#include <algorithm>
#include <utility>

#ifdef Q_OS_LINUX
#include <cerrno>
#include <csignal>
#include <cstring>
#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#endif

namespace retrylab {

std::unique_ptr<ForkedProcess> ForkedProcess::from(const std::shared_ptr<WorkerTemplate> &parentTemplate)
{
    const auto channel = parentTemplate ? parentTemplate->fork() : std::nullopt;
    return std::unique_ptr<ForkedProcess>(channel ? new ForkedProcess(*channel, parentTemplate) : nullptr);
}

ForkedProcess::ForkedProcess(WorkerChannel channel, const std::shared_ptr<WorkerTemplate> &parentTemplate)
    : m_template(parentTemplate), m_channel(channel), m_readable(channel.output, QSocketNotifier::Read),
      m_writable(channel.input, QSocketNotifier::Write)
{
    m_writable.setEnabled(false);
    connect(&m_readable, &QSocketNotifier::activated, this, &ForkedProcess::listen);
    connect(&m_writable, &QSocketNotifier::activated, this, &ForkedProcess::send);
}

#ifdef Q_OS_LINUX

namespace {
/// Of a template that has everything loaded. One that takes longer was stopped, or is no template.
constexpr int kLongestBirthMs = 1000;

/// A signal may interrupt any of these calls.
template<typename Call>
auto finished(const Call &call)
{
    auto result = call();
    while (result < 0 && errno == EINTR)
        result = call();
    return result;
}

} // namespace

ForkedProcess::~ForkedProcess()
{
    // Only who is born can be reaped. Without its template the channel of any other ends.
    for (int tries = 0; tries < 2 && !m_pid && !m_isOver; ++tries) {
        pollfd born{m_channel.output, POLLIN, 0};
        if (finished([&] { return poll(&born, 1, kLongestBirthMs); }) == 1)
            read();
        else if (const auto parentTemplate = m_template.lock())
            parentTemplate->end();
    }
    reap();
    m_readable.setEnabled(false);
    m_writable.setEnabled(false);
    m_channel.close();
}

/// What it has said; nothing if it says no more, which m_isOver tells.
QByteArray ForkedProcess::read()
{
    char bytes[16 * 1024];
    alignas(cmsghdr) char room[CMSG_SPACE(sizeof(ucred))];
    iovec to{bytes, sizeof bytes};
    msghdr message{};
    message.msg_iov = &to;
    message.msg_iovlen = 1;
    message.msg_control = room;
    message.msg_controllen = sizeof room;
    const ssize_t length = finished([&] { return recvmsg(m_channel.output, &message, MSG_DONTWAIT); });
    m_isOver = length == 0 || (length < 0 && errno != EAGAIN);
    const cmsghdr *header = length > 0 && !m_pid ? CMSG_FIRSTHDR(&message) : nullptr;
    if (header && header->cmsg_type == SCM_CREDENTIALS) {
        ucred who;
        std::memcpy(&who, CMSG_DATA(header), sizeof who);
        m_pid = who.pid;
        const int off = 0;
        setsockopt(m_channel.output, SOL_SOCKET, SO_PASSCRED, &off, sizeof off);
    }
    return {bytes, std::max<ssize_t>(length, 0)};
}

void ForkedProcess::listen()
{
    const QByteArray bytes = read();
    if (m_isOver) {
        m_readable.setEnabled(false);
        m_writable.setEnabled(false);
        if (m_pid)
            Q_EMIT ended(reap());
        else if (m_killPending)
            Q_EMIT ended(SIGKILL); // As its template was, which had not come to forking it.
        else
            Q_EMIT forkFailed();
    } else if (m_killPending) {
        kill(); // Now that it can be.
    } else if (!bytes.isEmpty()) {
        Q_EMIT heard(bytes);
    }
}

void ForkedProcess::write(const QByteArray &bytes)
{
    m_unsent += bytes;
    send();
}

void ForkedProcess::send()
{
    while (!m_unsent.isEmpty()) {
        const ssize_t sent = finished([this] {
            return ::send(m_channel.input, m_unsent.constData(), std::size_t(m_unsent.size()), MSG_NOSIGNAL | MSG_DONTWAIT);
        });
        if (sent < 0 && errno != EAGAIN)
            m_unsent.clear(); // It has ended, as listen() will hear.
        if (sent < 0)
            break;
        m_unsent.remove(0, sent);
    }
    m_writable.setEnabled(!m_unsent.isEmpty());
}

void ForkedProcess::kill()
{
    m_killPending = true;
    if (m_pid)
        ::kill(pid_t(m_pid), SIGKILL);
    else if (const auto parentTemplate = m_template.lock(); parentTemplate && !m_isOver)
        parentTemplate->end();
}

/// One that has closed its channel is ending; if it is not, it is of no use.
int ForkedProcess::reap()
{
    if (!m_pid)
        return 0;
    const pid_t pid = pid_t(std::exchange(m_pid, 0));
    ::kill(pid, SIGKILL);
    int status = 0;
    // __WALL: also those whose end sends no signal, as that of QProcess's children.
    finished([&] { return waitpid(pid, &status, __WALL); });
    return WIFSIGNALED(status) ? WTERMSIG(status) : 0;
}

#else

ForkedProcess::~ForkedProcess() = default;
void ForkedProcess::listen() {}
void ForkedProcess::write(const QByteArray &) {}
void ForkedProcess::send() {}
void ForkedProcess::kill() {}

#endif

} // namespace retrylab
