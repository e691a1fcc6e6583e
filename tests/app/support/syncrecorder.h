#pragma once

#include <QFile>
#include <QStringList>

#include <sys/syscall.h>
#include <unistd.h>

namespace retrylab {

/// While this is set, it receives the path of each file and folder that this thread syncs.
inline thread_local QStringList *syncedPaths = nullptr;

} // namespace retrylab

/// Replaces the C library's function in the test program.
extern "C" [[gnu::weak]] int fsync(int file) // NOLINT(misc-definitions-in-headers): the linker keeps one weak definition.
{
    if (retrylab::syncedPaths)
        *retrylab::syncedPaths << QFile::symLinkTarget(QStringLiteral("/proc/self/fd/%1").arg(file));
    return int(syscall(SYS_fsync, file));
}
