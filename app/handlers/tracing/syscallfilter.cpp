#include "handlers/tracing/syscallfilter.h"

#include "handlers/sandbox/seccompdata.h"

#include <cerrno>
#include <cstddef>
#include <fcntl.h>
#include <iterator>
#include <linux/seccomp.h>
#include <sys/syscall.h>

namespace retrylab {

namespace {

struct SyscallRule
{
    long number;
    SyscallKind kind;
};

constexpr SyscallRule kFileRules[] = {
    {__NR_write, SyscallKind::Write},         {__NR_pwrite64, SyscallKind::Write},        {__NR_writev, SyscallKind::Write},
    {__NR_pwritev, SyscallKind::Write},       {__NR_pwritev2, SyscallKind::Write},        {__NR_sendfile, SyscallKind::Write},
    {__NR_splice, SyscallKind::Write},        {__NR_copy_file_range, SyscallKind::Write}, {__NR_ftruncate, SyscallKind::Resize},
    {__NR_fallocate, SyscallKind::Resize},    {__NR_truncate, SyscallKind::PathChange},   {__NR_openat2, SyscallKind::PathChange},
    {__NR_unlinkat, SyscallKind::PathChange}, {__NR_renameat2, SyscallKind::PathChange},  {__NR_mkdirat, SyscallKind::PathChange},
    {__NR_linkat, SyscallKind::PathChange},   {__NR_symlinkat, SyscallKind::PathChange},  {__NR_fsync, SyscallKind::Sync},
    {__NR_fdatasync, SyscallKind::Sync},      {__NR_listen, SyscallKind::Listen},         {__NR_sync, SyscallKind::SyncAll},
    {__NR_syncfs, SyscallKind::SyncAll},
#ifdef __NR_renameat
    {__NR_renameat, SyscallKind::PathChange},
#endif
#ifdef __NR_open // Legacy calls that newer architectures do not have.
    {__NR_creat, SyscallKind::PathChange},    {__NR_unlink, SyscallKind::PathChange},     {__NR_rename, SyscallKind::PathChange},
    {__NR_mkdir, SyscallKind::PathChange},    {__NR_rmdir, SyscallKind::PathChange},      {__NR_link, SyscallKind::PathChange},
    {__NR_symlink, SyscallKind::PathChange},
#endif
};

constexpr SyscallRule kLockRules[] = {
    {__NR_flock, SyscallKind::Lock},
    {__NR_nanosleep, SyscallKind::Sleep},
    {__NR_clock_nanosleep, SyscallKind::Sleep},
};

constexpr int kLockCommands[] = {F_GETLK, F_SETLK, F_SETLKW, F_OFD_GETLK, F_OFD_SETLK, F_OFD_SETLKW};

/// A call that is intercepted only if an argument has one of these bits set.
struct FlagRule
{
    long number;
    int argument;
    unsigned bits;
    SyscallKind kind;
};

constexpr FlagRule kFlagRules[] = {
    {__NR_openat, 2, O_CREAT | O_TRUNC, SyscallKind::PathChange},
#ifdef __NR_open
    {__NR_open, 1, O_CREAT | O_TRUNC, SyscallKind::PathChange},
#endif
};

} // namespace

std::vector<sock_filter> syscallFilter()
{
    const sock_filter notify = BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF);
    const sock_filter allow = BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
    const sock_filter unsupported = BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS);
    std::vector<sock_filter> filter{
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, unsigned(offsetof(seccomp_data, arch))),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, kArchitecture, 1, 0),
        notify,
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, unsigned(offsetof(seccomp_data, nr))),
        // I/O through io_uring would bypass the filter. Programs fall back to ordinary calls on ENOSYS.
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, unsigned(__NR_io_uring_setup), 0, 1),
        unsupported,
#ifdef __X32_SYSCALL_BIT
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, __X32_SYSCALL_BIT, 0, 1),
        unsupported,
#endif
    };
    const auto notifyOnAll = [&filter, &notify](const auto &calls) {
        for (const SyscallRule &one : calls) {
            filter.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, unsigned(one.number), 0, 1));
            filter.push_back(notify);
        }
    };
    notifyOnAll(kFileRules);
    for (const FlagRule &one : kFlagRules) {
        filter.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, unsigned(one.number), 0, 4));
        filter.push_back(BPF_STMT(BPF_LD | BPF_W | BPF_ABS, argumentAt(one.argument)));
        filter.push_back(BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, one.bits, 0, 1));
        filter.push_back(notify);
        filter.push_back(allow);
    }
    notifyOnAll(kLockRules);
    filter.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, unsigned(__NR_fcntl), 0, 1 + 2 * std::size(kLockCommands)));
    filter.push_back(BPF_STMT(BPF_LD | BPF_W | BPF_ABS, argumentAt(1)));
    for (const int command : kLockCommands) {
        filter.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, unsigned(command), 0, 1));
        filter.push_back(notify);
    }
    filter.push_back(allow);
    return filter;
}

SyscallKind kindOf(const seccomp_data &call)
{
    if (call.arch != kArchitecture)
        return SyscallKind::Foreign;
    for (const SyscallRule &one : kFileRules) {
        if (one.number == call.nr)
            return one.kind;
    }
    for (const FlagRule &one : kFlagRules) {
        if (one.number == call.nr)
            return one.kind;
    }
    for (const SyscallRule &one : kLockRules) {
        if (one.number == call.nr)
            return one.kind;
    }
    return call.nr == __NR_fcntl ? SyscallKind::Lock : SyscallKind::Foreign;
}

int descriptorOf(const seccomp_data &call)
{
    return int(call.args[call.nr == __NR_splice || call.nr == __NR_copy_file_range ? 2 : 0]);
}

long long bytesOf(const seccomp_data &call)
{
    switch (call.nr) {
    case __NR_write:
    case __NR_pwrite64: return (long long)(call.args[2]);
    case __NR_sendfile: return (long long)(call.args[3]);
    case __NR_splice:
    case __NR_copy_file_range: return (long long)(call.args[4]);
    default: return 0;
    }
}

long long offsetOf(const seccomp_data &call)
{
    return call.nr == __NR_pwrite64 ? (long long)(call.args[3]) : -1;
}

} // namespace retrylab
