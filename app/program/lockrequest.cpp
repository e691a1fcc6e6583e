#include "program/lockrequest.h"

#include <fcntl.h>
#include <linux/seccomp.h>
#include <sys/file.h>
#include <sys/syscall.h>
#include <sys/uio.h>

namespace retrylab {

void describeLock(const seccomp_notif &notification, InterceptedSyscall &call)
{
    // The bytes that SQLite locks: RESERVED and the start of SHARED in the database, and the write lock in the WAL index.
    constexpr off_t kReserved = 0x40000001, kSharedFirst = 0x40000002, kWalWriter = 120;
    const auto command = notification.data.args[1];
    if (notification.data.nr == __NR_flock) {
        call.acquiresLock = !(command & LOCK_UN);
        call.mayBlock = call.acquiresLock && !(command & LOCK_NB);
        return;
    }
    if (command == F_GETLK || command == F_OFD_GETLK)
        return;
    struct flock lock = {};
    const iovec local{&lock, sizeof lock}, remote{reinterpret_cast<void *>(notification.data.args[2]), sizeof lock};
    const bool isRead = process_vm_readv(pid_t(notification.pid), &local, 1, &remote, 1, 0) == ssize_t(sizeof lock);
    // SQLite locks its SHARED range directly after the PENDING byte, so the two count as one request.
    call.acquiresLock = !isRead || (lock.l_type != F_UNLCK && !(lock.l_type == F_RDLCK && lock.l_start == kSharedFirst));
    call.mayBlock = call.acquiresLock && (command == F_SETLKW || command == F_OFD_SETLKW);
    const off_t writer = call.file.endsWith(u"-shm") ? kWalWriter : kReserved;
    const bool coversWriter = isRead && lock.l_start <= writer && (lock.l_len == 0 || writer < lock.l_start + lock.l_len);
    if (coversWriter && (lock.l_type == F_UNLCK || lock.l_start == writer))
        call.holdsWriteLock = lock.l_type == F_WRLCK;
}

} // namespace retrylab
