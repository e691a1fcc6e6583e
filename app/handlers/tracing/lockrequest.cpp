#include "handlers/tracing/lockrequest.h"

#include <QFile>

#include <algorithm>
#include <array>
#include <ctime>
#include <fcntl.h>
#include <linux/seccomp.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>

namespace retrylab {

namespace {

template<typename Struct>
bool readArgument(const seccomp_notif &notification, int index, Struct &value)
{
    const iovec local{&value, sizeof value}, remote{reinterpret_cast<void *>(notification.data.args[index]), sizeof value};
    return process_vm_readv(pid_t(notification.pid), &local, 1, &remote, 1, 0) == ssize_t(sizeof value);
}

/// /proc/locks marks each blocked request with "->". It names no process for open file description locks, so match the inode.
void allowBlocking(const seccomp_notif &notification, InterceptedSyscall &call)
{
    struct stat file = {};
    const QByteArray path = "/proc/" + QByteArray::number(notification.pid) + "/fd/" +
                            QByteArray::number(notification.data.args[0]);
    call.mayBlock = true;
    if (stat(path.constData(), &file) != 0)
        return;
    call.isBlocked = [inode = QByteArray(':' + QByteArray::number(qulonglong(file.st_ino)) + ' ')] {
        QFile locks(QStringLiteral("/proc/locks"));
        const QList<QByteArray> lines = (locks.open(QIODevice::ReadOnly) ? locks.readAll() : QByteArray()).split('\n');
        return std::ranges::any_of(lines, [&](const QByteArray &line) { return line.contains("->") && line.contains(inode); });
    };
}

} // namespace

void SleepReader::describe(const seccomp_notif &notification, InterceptedSyscall &call)
{
    constexpr std::array<qint64, 12> kDelaysMs{1, 2, 5, 10, 15, 20, 25, 25, 25, 50, 50, 100}; // Then always the last.
    const auto &arguments = notification.data.args;
    const bool hasClock = notification.data.nr == __NR_clock_nanosleep;
    const bool isDeadline = hasClock && (arguments[1] & TIMER_ABSTIME);
    timespec time{}, now{};
    if (!readArgument(notification, hasClock ? 2 : 0, time) || (isDeadline && clock_gettime(clockid_t(arguments[0]), &now) != 0))
        return;
    const qint64 seconds = std::clamp<qint64>(time.tv_sec, 0, now.tv_sec + 1'000'000) - now.tv_sec;
    call.sleepUs = std::max<qint64>(seconds * 1'000'000 + (time.tv_nsec - now.tv_nsec) / 1000, 0);
    const qint64 expectedUs = kDelaysMs[std::min(m_delays, kDelaysMs.size() - 1)] * 1000;
    // The last delay is cut short to end at the timeout.
    const bool isLast = m_delays > 0 && call.sleepUs < expectedUs;
    if (!isDeadline && (call.sleepUs == expectedUs || isLast))
        call.sleep = SleepKind::BusyHandler;
    m_delays = call.sleep == SleepKind::BusyHandler && !isLast ? m_delays + 1 : 0;
}

void describeLock(const seccomp_notif &notification, InterceptedSyscall &call)
{
    // The bytes that SQLite locks: PENDING, RESERVED and the start of SHARED in the database, and the write lock in the WAL
    // index.
    constexpr off_t kPending = 0x40000000, kReserved = 0x40000001, kSharedFirst = 0x40000002, kWalWriter = 120;
    const auto command = notification.data.args[1];
    if (notification.data.nr == __NR_flock) {
        call.acquiresLock = !(command & LOCK_UN);
        call.lock = LockKind::File;
        if (call.acquiresLock && !(command & LOCK_NB))
            allowBlocking(notification, call);
        return;
    }
    if (command == F_GETLK || command == F_OFD_GETLK)
        return;
    struct flock lock = {};
    const bool isRead = readArgument(notification, 2, lock);
    // SQLite locks its SHARED range directly after the PENDING byte, so the two count as one request.
    call.acquiresLock = !isRead || (lock.l_type != F_UNLCK && !(lock.l_type == F_RDLCK && lock.l_start == kSharedFirst));
    if (call.acquiresLock && (command == F_SETLKW || command == F_OFD_SETLKW))
        allowBlocking(notification, call);
    const off_t writer = call.file.endsWith(u"-shm") ? kWalWriter : kReserved;
    const bool coversWriter = isRead && lock.l_start <= writer && (lock.l_len == 0 || writer < lock.l_start + lock.l_len);
    if (coversWriter && (lock.l_type == F_UNLCK || lock.l_start == writer))
        call.holdsWriteLock = lock.l_type == F_WRLCK;
    if (call.holdsWriteLock == true)
        call.lock = LockKind::Write;
    else if (lock.l_type == F_RDLCK && lock.l_start == kPending)
        call.lock = LockKind::Shared;
    else if (lock.l_type == F_WRLCK && lock.l_start == kSharedFirst)
        call.lock = LockKind::Exclusive;
    else if (writer == kReserved && lock.l_start < kPending)
        call.lock = LockKind::File;
}

} // namespace retrylab
