// Preloaded into a user's program (LD_PRELOAD) to move its wall clock forward. RETRYLAB_CLOCK names a file that holds the offset
// in seconds. The file is mapped, so a change also reaches a process that is already running. Monotonic clocks are left alone,
// because the kernel compares them with the deadlines of timed waits.
#include <cstdint>
#include <cstdlib>
#include <ctime>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

namespace {

const volatile std::int64_t *offsetSeconds = nullptr;

__attribute__((constructor)) void mapOffset()
{
    const char *path = std::getenv("RETRYLAB_CLOCK");
    const int file = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (file < 0)
        return;
    if (void *mapped = mmap(nullptr, sizeof(std::int64_t), PROT_READ, MAP_SHARED, file, 0); mapped != MAP_FAILED)
        offsetSeconds = static_cast<const std::int64_t *>(mapped);
    close(file);
}

/// Uses the system call directly: dlsym() would tie the library to a recent version of glibc.
int readClock(clockid_t clock, timespec *now)
{
    const int result = int(syscall(SYS_clock_gettime, clock, now));
    if (result == 0 && offsetSeconds && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
        now->tv_sec += *offsetSeconds;
    return result;
}

} // namespace

// Assembler names avoid redeclaring the C library's functions, whose prototypes differ between versions.
int shiftedClockGettime(clockid_t clock, timespec *now) __asm__("clock_gettime");
int shiftedGettimeofday(timeval *now, void *zone) __asm__("gettimeofday");
time_t shiftedTime(time_t *copy) __asm__("time");

int shiftedClockGettime(clockid_t clock, timespec *now)
{
    return readClock(clock, now);
}

int shiftedGettimeofday(timeval *now, void *zone)
{
    const int result = int(syscall(SYS_gettimeofday, now, zone));
    if (result == 0 && now && offsetSeconds)
        now->tv_sec += *offsetSeconds;
    return result;
}

time_t shiftedTime(time_t *copy)
{
    timespec now{};
    readClock(CLOCK_REALTIME, &now);
    if (copy)
        *copy = now.tv_sec;
    return now.tv_sec;
}
