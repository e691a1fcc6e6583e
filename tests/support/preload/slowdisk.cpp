// Loaded before the C library (LD_PRELOAD), it makes every sync take as long as on a busy disk.
#include <dlfcn.h>
#include <unistd.h>

namespace {

int slowly(const char *call, int file)
{
    usleep(30'000);
    return reinterpret_cast<int (*)(int)>(dlsym(RTLD_NEXT, call))(file);
}

} // namespace

extern "C" int fsync(int file) { return slowly("fsync", file); }
extern "C" int fdatasync(int file) { return slowly("fdatasync", file); }
