#include "handlers/sandbox/confinement.h"

#include "support/platform/startfailure.h"

#include <atomic>
#include <cerrno>

#ifdef RETRYLAB_SECCOMP
#include "handlers/sandbox/confinementfilter.h"
#include "handlers/sandbox/landlockruleset.h"

#include <csignal>
#include <fcntl.h>
#include <linux/seccomp.h>
#include <memory>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <system_error>
#include <thread>
#include <unistd.h>
#endif

namespace retrylab {

#ifdef RETRYLAB_SECCOMP

namespace {

struct KernelRules
{
    explicit KernelRules(const ProgramSandbox &sandbox) : ruleset(sandbox), filter(confinementFilter(sandbox)) {}

    /// Affects the calling thread, and whatever it starts. Sets errno if it fails.
    bool apply()
    {
        const sock_fprog program{static_cast<unsigned short>(filter.size()), filter.data()};
        return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && ruleset.apply() &&
               syscall(__NR_seccomp, SECCOMP_SET_MODE_FILTER, 0, &program) == 0;
    }

    LandlockRuleset ruleset;
    std::vector<sock_filter> filter;
};

/// Returns 0 if a confined thread cannot open a file for writing, or else an errno value.
int testConfinement()
{
    KernelRules rules({});
    int error = rules.ruleset.error();
    const auto writeCanary = [&rules, &error] {
        if (!rules.apply()) {
            error = errno;
            return;
        }
        // Anyone else may write this file, and no full disk can prevent that.
        const int canary = open("/proc/thread-self/comm", O_WRONLY | O_CLOEXEC);
        error = canary < 0 ? errno : ENOSYS;
        if (canary >= 0)
            close(canary);
        if (error == EACCES)
            error = 0;
    };
    try {
        if (error == 0)
            std::thread(writeCanary).join();
    } catch (const std::system_error &) {
        return EAGAIN;
    }
    return error;
}

} // namespace

Result<Confinement> confinementFor(const ProgramSandbox &sandbox, const QString &program)
{
    if (!sandbox.isConfined())
        return Confinement([] {});
    if (!canConfine())
        return startErrorFor(program, ENOSYS);
    const auto rules = std::make_shared<KernelRules>(sandbox);
    if (const int error = rules->ruleset.error(); error != 0)
        return startErrorFor(program, error);
    return Confinement([rules] {
        constexpr unsigned kCloseOnExec = 1U << 2; // CLOSE_RANGE_CLOEXEC: Landlock does not cover files that are already open.
        syscall(__NR_close_range, STDERR_FILENO + 1, ~0U, kCloseOnExec);
        if (!rules->apply())
            kill(getpid(), SIGKILL); // This end counts as the machine's fault.
    });
}

#else

namespace {

int testConfinement()
{
    return ENOSYS;
}

} // namespace

Result<Confinement> confinementFor(const ProgramSandbox &sandbox, const QString &program)
{
    if (sandbox.isConfined())
        return startErrorFor(program, ENOSYS);
    return Confinement([] {});
}

#endif

bool canConfine()
{
    constexpr int kUntested = -1;
    static std::atomic<int> known = kUntested;
    if (known != kUntested)
        return known == 0;
    const int error = testConfinement();
    if (isMachineErrno(error)) // A passing shortage must not leave a program unconfined.
        return true;
    known = error;
    return error == 0;
}

} // namespace retrylab
