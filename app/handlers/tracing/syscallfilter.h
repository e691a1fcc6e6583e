#pragma once

#include <linux/filter.h>

#include <vector>

struct seccomp_data;

namespace retrylab {

/// Classifies an intercepted system call by its number.
enum class SyscallKind {
    Write,      ///< To a file, pipe or terminal.
    Resize,     ///< Of an open file.
    PathChange, ///< Creates, truncates, renames or removes a file by path.
    Sync,
    SyncAll, ///< Of one file system or all of them.
    Listen,  ///< On a socket.
    Lock,    ///< Acquires, releases or queries a file lock.
    Sleep,
    Foreign, ///< From another architecture, whose system call numbers differ.
};

/// A seccomp BPF filter that sends these calls to the tracer (SECCOMP_RET_USER_NOTIF) and allows the rest. Process creation is
/// never intercepted: a signal that arrives before the tracer receives a call fails it with EINTR, and no shell expects that from
/// fork().
std::vector<sock_filter> syscallFilter();

SyscallKind kindOf(const seccomp_data &call);
/// The file descriptor of a Write, Resize, Sync or Lock.
int descriptorOf(const seccomp_data &call);
/// The size of a Write; 0 if its arguments do not give it directly.
long long bytesOf(const seccomp_data &call);
/// The offset of a Write; -1 for the current file position.
long long offsetOf(const seccomp_data &call);

} // namespace retrylab
