// Loaded before the C library (LD_PRELOAD), it reports the Landlock ABI in RETRYLAB_LANDLOCK_ABI. With 0, Landlock is missing.
#include <cerrno>
#include <cstdlib>
#include <dlfcn.h>

namespace {

constexpr long kCreateRuleset = 444, kQueryVersion = 1;

/// Every argument is passed on unchanged in its register.
using Syscall = long (*)(long, long, long, long, long, long, long);

Syscall nextSyscall()
{
    return reinterpret_cast<Syscall>(dlsym(RTLD_NEXT, "syscall"));
}

const Syscall next = nextSyscall(); // A child of QProcess has too small a stack for dlsym().

} // namespace

long syscallWithOldLandlock(long number, long a, long b, long c, long d, long e, long f) __asm__("syscall");
long syscallWithOldLandlock(long number, long a, long b, long c, long d, long e, long f)
{
    if (const char *text = number == kCreateRuleset ? std::getenv("RETRYLAB_LANDLOCK_ABI") : nullptr) {
        const long abi = std::strtol(text, nullptr, 10);
        if (abi == 0) {
            errno = ENOSYS;
            return -1;
        }
        if (int(c) == kQueryVersion)
            return abi;
    }
    return (next ? next : nextSyscall())(number, a, b, c, d, e, f);
}
