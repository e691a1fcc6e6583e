#include "handlers/sandbox/confinementfilter.h"

#include "handlers/sandbox/landlockruleset.h"
#include "handlers/sandbox/seccompdata.h"

#include <cerrno>
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

namespace retrylab {

namespace {

class SeccompRules
{
public:
    /// With 0, the calls succeed and do nothing.
    void fail(std::initializer_list<long> calls, int error)
    {
        for (const long call : calls) {
            m_code.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, unsigned(call), 0, 1));
            m_code.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | unsigned(error)));
        }
    }

    /// Denies a call if these bits of an argument have this value.
    void denyIf(long call, int argument, unsigned bits, unsigned value)
    {
        m_code.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, unsigned(call), 0, 5));
        m_code.push_back(BPF_STMT(BPF_LD | BPF_W | BPF_ABS, argumentAt(argument)));
        m_code.push_back(BPF_STMT(BPF_ALU | BPF_AND | BPF_K, bits));
        m_code.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 0, 1));
        m_code.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EACCES));
        m_code.push_back(BPF_STMT(BPF_LD | BPF_W | BPF_ABS, unsigned(offsetof(seccomp_data, nr))));
    }

    std::vector<sock_filter> allowingTheRest() const
    {
        std::vector<sock_filter> code = m_code;
        code.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW));
        return code;
    }

private:
    std::vector<sock_filter> m_code{
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, unsigned(offsetof(seccomp_data, arch))),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, kArchitecture, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, unsigned(offsetof(seccomp_data, nr))),
#ifdef __X32_SYSCALL_BIT
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, __X32_SYSCALL_BIT, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
#endif
    };
};

/// Before ABI 3, Landlock stops only those truncations that open the file for writing.
void denyTruncation(SeccompRules &rules)
{
    rules.fail({__NR_truncate}, EACCES);
    rules.fail({__NR_openat2}, ENOSYS); // A filter cannot see its flags.
    for (const unsigned mode : {O_RDONLY, O_ACCMODE}) {
        rules.denyIf(__NR_openat, 2, O_TRUNC | O_ACCMODE, O_TRUNC | mode);
#ifdef __NR_open
        rules.denyIf(__NR_open, 1, O_TRUNC | O_ACCMODE, O_TRUNC | mode);
#endif
    }
}

/// A filter cannot see paths, and an error would break copying a file of the program's own.
void ignorePermissionChanges(SeccompRules &rules)
{
    constexpr long kFchmodat2 = 452;
    rules.fail({__NR_fchmod, __NR_fchmodat, kFchmodat2}, 0);
#ifdef __NR_chmod
    rules.fail({__NR_chmod}, 0);
#endif
}

void ignoreOwnerChanges(SeccompRules &rules)
{
    rules.fail({__NR_fchown, __NR_fchownat}, 0);
#ifdef __NR_chown
    rules.fail({__NR_chown, __NR_lchown}, 0);
#endif
}

} // namespace

std::vector<sock_filter> confinementFilter(const ProgramSandbox &sandbox)
{
    SeccompRules rules;
    rules.fail({__NR_io_uring_setup}, ENOSYS); // It would bypass this filter. Programs fall back to ordinary calls.
    rules.denyIf(__NR_kill, 0, ~0U, ~0U);      // A process ID of -1 means all of the user's processes.
    ignoreOwnerChanges(rules);
    if (!sandbox.isBuild)
        ignorePermissionChanges(rules);
    if (landlockAbi() < 3)
        denyTruncation(rules);
    if (sandbox.trust == ProgramSandbox::Trust::Class) {
        rules.fail({__NR_socket}, EACCES);
        rules.denyIf(__NR_socketpair, 1, SOCK_DGRAM, SOCK_DGRAM); // A datagram can be sent to any other socket.
        rules.fail({__NR_setsid, __NR_setpgid}, 0);               // The children stay in the group that is killed.
    }
    return rules.allowingTheRest();
}

} // namespace retrylab
