// Loaded before the C library (LD_PRELOAD), it counts the writes or process starts of a process and its descendants, and fails
// those that a CallFaults selects. A write is any call that needs disk space in the folder RETRYLAB_FAULT_FOLDER.
#include "support/preload/callfaults.h"

#include <array>
#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/shm.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

using retrylab::CallFaults;

CallFaults *plan = nullptr;
const char *folder = nullptr;

/// Every argument is passed on unchanged in its register.
using Function = long (*)(long, long, long, long, long, long, long);

Function nextFunction(const char *name)
{
    return reinterpret_cast<Function>(dlsym(RTLD_NEXT, name));
}

__attribute__((constructor)) void mapPlan()
{
    folder = std::getenv("RETRYLAB_FAULT_FOLDER");
    const char *id = std::getenv("RETRYLAB_FAULT_PLAN"); // A confined program could not open a file for writing.
    if (!id || !folder)
        return;
    if (void *mapped = shmat(int(std::strtol(id, nullptr, 10)), nullptr, 0); reinterpret_cast<long>(mapped) != -1)
        plan = static_cast<CallFaults *>(mapped);
}

bool counts(CallFaults::Calls calls)
{
    return plan && plan->calls == calls;
}

bool failsNow()
{
    const int number = ++plan->count;
    if (number < plan->first || number > plan->last)
        return false;
    errno = plan->error;
    return true;
}

bool failsPath(long argument)
{
    const auto *path = reinterpret_cast<const char *>(argument); // NOLINT(performance-no-int-to-ptr)
    return counts(CallFaults::Writes) && std::strncmp(path, folder, std::strlen(folder)) == 0 && failsNow();
}

bool failsCreation(long path)
{
    const int error = errno;
    const bool exists = access(reinterpret_cast<const char *>(path), F_OK) == 0; // NOLINT(performance-no-int-to-ptr)
    errno = error;
    return !exists && failsPath(path);
}

__attribute__((noinline)) bool failsOpenFile(long descriptor)
{
    std::array<char, PATH_MAX> link{}, path{};
    return std::snprintf(link.data(), link.size(), "/proc/self/fd/%d", int(descriptor)) > 0 &&
           readlink(link.data(), path.data(), path.size() - 1) > 0 && failsPath(reinterpret_cast<long>(path.data()));
}

/// Before exec(), a child of QProcess has a stack of only 4 kB. It writes only to a pipe there.
bool failsDescriptor(long descriptor)
{
    return counts(CallFaults::Writes) && lseek(int(descriptor), 0, SEEK_CUR) >= 0 && failsOpenFile(descriptor);
}

bool failsStart()
{
    return counts(CallFaults::ProcessStarts) && failsNow();
}

} // namespace

// Another library's constructor can call a function before its pointer has been initialised.
#define FAIL_IF(name, condition)                                                                \
    static Function next_##name = nextFunction(#name);                                          \
    long failing_##name(long a, long b, long c, long d, long e, long f, long g) __asm__(#name); \
    long failing_##name(long a, long b, long c, long d, long e, long f, long g)                 \
    {                                                                                           \
        const Function next = next_##name ? next_##name : nextFunction(#name);                  \
        return (condition) ? -1 : next(a, b, c, d, e, f, g);                                    \
    }

FAIL_IF(write, failsDescriptor(a))
FAIL_IF(pwrite, failsDescriptor(a))
FAIL_IF(pwrite64, failsDescriptor(a))
FAIL_IF(ftruncate, failsDescriptor(a))
FAIL_IF(ftruncate64, failsDescriptor(a))
FAIL_IF(open, (b & O_CREAT) != 0 && failsCreation(a))
FAIL_IF(open64, (b & O_CREAT) != 0 && failsCreation(a))
FAIL_IF(mkdir, failsCreation(a))
FAIL_IF(symlink, failsCreation(b))

FAIL_IF(fork, failsStart())
FAIL_IF(clone, failsStart())
FAIL_IF(syscall, a == SYS_clone && failsStart())
FAIL_IF(execv, failsStart())
FAIL_IF(execve, failsStart())
