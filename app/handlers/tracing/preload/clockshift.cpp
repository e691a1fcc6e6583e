// Preloaded into a user's program (LD_PRELOAD) to move its wall clock forward. RETRYLAB_CLOCK names a file that holds the offset
// in microseconds. The file is mapped, so a change also reaches a process that is already running. Monotonic clocks are left
// alone. The kernel compares the deadlines of timed waits with the real clock, so wall-clock deadlines are moved back.
#include <cstdint>
#include <cstdlib>
#include <ctime>
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

// Bind to the oldest versions of these functions, so that the library also loads with glibc before 2.34.
#ifdef __x86_64__
__asm__(".symver dlsym,dlsym@GLIBC_2.2.5\n.symver dlvsym,dlvsym@GLIBC_2.2.5");
#else
__asm__(".symver dlsym,dlsym@GLIBC_2.17\n.symver dlvsym,dlvsym@GLIBC_2.17");
#endif

namespace {

constexpr std::int64_t kNanosecondsPerSecond = 1'000'000'000;

const volatile std::int64_t *offsetMicroseconds = nullptr;

__attribute__((constructor)) void mapOffset()
{
    const char *path = std::getenv("RETRYLAB_CLOCK");
    const int file = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (file < 0)
        return;
    if (void *mapped = mmap(nullptr, sizeof(std::int64_t), PROT_READ, MAP_SHARED, file, 0); mapped != MAP_FAILED)
        offsetMicroseconds = static_cast<const std::int64_t *>(mapped);
    close(file);
}

/// `sign` is 1 or -1.
timespec shifted(const timespec &time, int sign)
{
    const std::int64_t offset = offsetMicroseconds ? *offsetMicroseconds * 1000 * sign : 0;
    const std::int64_t nanoseconds = time.tv_nsec + offset % kNanosecondsPerSecond + kNanosecondsPerSecond;
    return {time.tv_sec + offset / kNanosecondsPerSecond + nanoseconds / kNanosecondsPerSecond - 1,
            nanoseconds % kNanosecondsPerSecond};
}

int readClock(clockid_t clock, timespec *now)
{
    const int result = int(syscall(SYS_clock_gettime, clock, now));
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
        *now = shifted(*now, 1);
    return result;
}

/// A deadline in the kernel's time. Monotonic deadlines and durations are far smaller than any date after 2001.
class RealDeadline
{
public:
    explicit RealDeadline(const timespec *deadline) : m_pointer(deadline)
    {
        if (deadline && deadline->tv_sec > 1'000'000'000) {
            m_moved = shifted(*deadline, -1);
            m_pointer = &m_moved;
        }
    }
    const timespec *get() const { return m_pointer; }

private:
    timespec m_moved{};
    const timespec *m_pointer;
};

/// Calls the C library's own function. On x86-64, dlsym() can return the obsolete pthread_cond_timedwait() of glibc 2.2.5.
template<typename... Arguments>
int callNext(const char *name, Arguments... arguments)
{
    void *function = dlvsym(RTLD_NEXT, name, "GLIBC_2.3.2");
    return reinterpret_cast<int (*)(Arguments...)>(function ? function : dlsym(RTLD_NEXT, name))(arguments...);
}

} // namespace

// Assembler names avoid redeclaring the C library's functions, whose prototypes differ between versions.
int shiftedClockGettime(clockid_t clock, timespec *now) __asm__("clock_gettime");
int shiftedGettimeofday(timeval *now, void *zone) __asm__("gettimeofday");
time_t shiftedTime(time_t *copy) __asm__("time");
int shiftedTimespecGet(timespec *now, int base) __asm__("timespec_get");

int shiftedClockGettime(clockid_t clock, timespec *now)
{
    return readClock(clock, now);
}

int shiftedGettimeofday(timeval *now, void *zone)
{
    const int result = int(syscall(SYS_gettimeofday, now, zone));
    if (result == 0 && now) {
        const timespec moved = shifted({now->tv_sec, now->tv_usec * 1000}, 1);
        *now = {moved.tv_sec, moved.tv_nsec / 1000};
    }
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

int shiftedTimespecGet(timespec *now, int base)
{
    return base == TIME_UTC ? (readClock(CLOCK_REALTIME, now) == 0 ? base : 0) : callNext("timespec_get", now, base);
}

// The timed waits, by the position of their deadline. Every other argument is passed on unchanged in its register.
#define WAIT_WITH_DEADLINE(name, parameters, ...) \
    int shifted_##name parameters __asm__(#name); \
    int shifted_##name parameters                 \
    {                                             \
        return callNext(#name, __VA_ARGS__);      \
    }
#define DEADLINE_SECOND(name) WAIT_WITH_DEADLINE(name, (long a, const timespec *until), a, RealDeadline(until).get())
#define DEADLINE_THIRD(name) WAIT_WITH_DEADLINE(name, (long a, long b, const timespec *until), a, b, RealDeadline(until).get())

DEADLINE_SECOND(sem_timedwait)
DEADLINE_SECOND(mtx_timedlock)
DEADLINE_SECOND(pthread_mutex_timedlock)
DEADLINE_SECOND(pthread_rwlock_timedrdlock)
DEADLINE_SECOND(pthread_rwlock_timedwrlock)
DEADLINE_THIRD(sem_clockwait)
DEADLINE_THIRD(cnd_timedwait)
DEADLINE_THIRD(pthread_cond_timedwait)
DEADLINE_THIRD(pthread_mutex_clocklock)
DEADLINE_THIRD(pthread_timedjoin_np)
WAIT_WITH_DEADLINE(pthread_cond_clockwait, (long a, long b, long c, const timespec *until), a, b, c, RealDeadline(until).get())
WAIT_WITH_DEADLINE(clock_nanosleep, (long a, long b, const timespec *until, long d), a, b, RealDeadline(until).get(), d)
