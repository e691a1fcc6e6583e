// Loaded before the C library (LD_PRELOAD), it makes file locks fail as on an NFS share without a lock service.
#include <cerrno>
#include <cstdarg>
#include <dlfcn.h>
#include <linux/fcntl.h> // Only the constants: <fcntl.h> may rename fcntl() to fcntl64().

namespace {

int refuseLock()
{
    errno = ENOLCK;
    return -1;
}

int controlWithoutLocks(const char *name, int file, int command, va_list arguments)
{
    if (command == F_GETLK || command == F_SETLK || command == F_SETLKW)
        return refuseLock();
    return reinterpret_cast<int (*)(int, int, ...)>(dlsym(RTLD_NEXT, name))(file, command, va_arg(arguments, void *));
}

} // namespace

// Under its own name, it would hide struct flock.
int flockWithoutLocks(int, int) __asm__("flock");
int flockWithoutLocks(int, int)
{
    return refuseLock();
}

extern "C" int fcntl(int file, int command, ...)
{
    va_list arguments;
    va_start(arguments, command);
    const int result = controlWithoutLocks("fcntl", file, command, arguments);
    va_end(arguments);
    return result;
}

extern "C" int fcntl64(int file, int command, ...)
{
    va_list arguments;
    va_start(arguments, command);
    const int result = controlWithoutLocks("fcntl64", file, command, arguments);
    va_end(arguments);
    return result;
}
