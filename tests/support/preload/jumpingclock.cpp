// Loaded before the C library (LD_PRELOAD), it sets the system's clock on and back by an hour at every look.
#include <atomic>
#include <ctime>
#include <dlfcn.h>
#include <sys/time.h>

namespace {

time_t jump()
{
    static std::atomic<unsigned> looks = 0;
    return ++looks % 2 ? 3600 : -3600;
}

} // namespace

extern "C" int clock_gettime(clockid_t clock, timespec *now) noexcept
{
    static const auto real = reinterpret_cast<int (*)(clockid_t, timespec *)>(dlsym(RTLD_NEXT, "clock_gettime"));
    const int result = real(clock, now);
    if (clock == CLOCK_REALTIME)
        now->tv_sec += jump();
    return result;
}

extern "C" int gettimeofday(timeval *now, void *) noexcept
{
    timespec exact;
    const int result = clock_gettime(CLOCK_REALTIME, &exact);
    *now = {exact.tv_sec, exact.tv_nsec / 1000};
    return result;
}

extern "C" time_t time(time_t *now) noexcept
{
    timespec exact;
    clock_gettime(CLOCK_REALTIME, &exact);
    if (now)
        *now = exact.tv_sec;
    return exact.tv_sec;
}
