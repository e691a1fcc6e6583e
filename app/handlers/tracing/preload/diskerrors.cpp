// Preloaded into a user's program to report its disk errors to the tracer. It sees the functions that SQLite calls, but not the
// C library's internal calls.
#include "handlers/tracing/preload/diskerrors.h"

#include <cerrno>
#include <dlfcn.h>
#include <sys/syscall.h>
#include <unistd.h>

// As in clockshift.cpp.
#ifdef __x86_64__
__asm__(".symver dlsym,dlsym@GLIBC_2.2.5");
#else
__asm__(".symver dlsym,dlsym@GLIBC_2.17");
#endif

namespace {

/// None of the functions has more than four arguments. Each is passed on unchanged in its register.
using FileFunction = long (*)(long, long, long, long);

long callAndReport(FileFunction &next, const char *name, long a, long b, long c, long d)
{
    if (!next)
        next = reinterpret_cast<FileFunction>(dlsym(RTLD_NEXT, name));
    const long result = next(a, b, c, d);
    if (const int error = errno; int(result) == -1 && (error == ENOSPC || error == EDQUOT || error == EIO)) {
        syscall(SYS_fsync, retrylab::kDiskErrorDescriptor - error);
        errno = error;
    }
    return result;
}

} // namespace

#define REPORT_DISK_ERRORS(name)                                          \
    long reporting_##name(long a, long b, long c, long d) __asm__(#name); \
    long reporting_##name(long a, long b, long c, long d)                 \
    {                                                                     \
        static FileFunction next = nullptr;                               \
        return callAndReport(next, #name, a, b, c, d);                    \
    }

REPORT_DISK_ERRORS(open)
REPORT_DISK_ERRORS(open64)
REPORT_DISK_ERRORS(write)
REPORT_DISK_ERRORS(pwrite)
REPORT_DISK_ERRORS(pwrite64)
REPORT_DISK_ERRORS(pread)
REPORT_DISK_ERRORS(pread64)
REPORT_DISK_ERRORS(ftruncate)
REPORT_DISK_ERRORS(ftruncate64)
