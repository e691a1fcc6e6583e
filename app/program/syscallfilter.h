#pragma once

#include <linux/filter.h>

#include <vector>

struct seccomp_data;

namespace retrylab {

/// What a held system call does, as far as its number tells.
enum class SyscallKind {
    Write,  ///< Into an open file, a pipe, a terminal.
    Resize, ///< Of an open file.
    Names,  ///< Makes, empties, renames or removes a file by its path.
    Sync,
    SyncAll, ///< Of a whole disk, or of all of them.
    Listen,  ///< For others to connect.
    Lock,    ///< Of a file: asks for it, gives it back, or looks who has it.
    Sleep,
    Alien, ///< From a program for another kind of processor, whose calls have other numbers.
};

/// Nothing that starts a process is among them: a signal that comes before the lab has looked at a call fails it with EINTR,
/// and no shell expects that of fork().
///
/// The filter for seccomp(2) that holds all of these, locks and sleeps only if asked, and lets everything else pass.
std::vector<sock_filter> syscallFilter(bool withLocks);

SyscallKind kindOf(const seccomp_data &call);
/// Which file a Write, Resize, Sync or Lock is about.
int descriptorOf(const seccomp_data &call);
/// How many bytes a Write brings, as far as its arguments say; else 0.
long long bytesOf(const seccomp_data &call);
/// Where it brings them; -1: to where the file stands.
long long offsetOf(const seccomp_data &call);

} // namespace retrylab
