#pragma once

#include "support/terminal.h"

#include <QCoreApplication>
#include <QTemporaryDir>
#include <QTest>

#include <unistd.h>

namespace retrylab {

/// Runs a shell command in a private mount namespace in which the folder $D is an empty disk of the given size. $R is retrylab.
inline Ended onSmallDisk(const QString &folder, const QString &size, const QString &command)
{
    const QTemporaryDir runtime; // In a user namespace, Qt would create root's runtime folder for another owner.
    const QString script = R"(D=$1; R=$2; export XDG_RUNTIME_DIR="$4"; mount -t tmpfs -o size="$3" tmpfs "$D" || exit; )" +
                           command;
    // Root needs no user namespace, and cannot create one inside a chroot.
    return runProgram("unshare", {geteuid() == 0 ? "-m" : "-rm", "sh", "-c", script, "sh", folder,
                                  QCoreApplication::applicationDirPath() + "/retrylab", size, runtime.path()});
}

/// The environment variables that load a library before the C library.
inline QHash<QString, QString> preloading(const QString &library)
{
    // AddressSanitizer refuses to start after a preloaded library unless it is told to.
    return {{"LD_PRELOAD", library}, {"ASAN_OPTIONS", qEnvironmentVariable("ASAN_OPTIONS") + ":verify_asan_link_order=0"}};
}

/// The product takes no part in this probe.
#define SKIP_WITHOUT_SMALL_DISK()                                                               \
    if (const Ended probe = onSmallDisk(QTemporaryDir().path(), "8k", "true"); probe.code != 0) \
    QSKIP(qPrintable("this system does not allow mounting a small disk: " + probe.err.trimmed()))

} // namespace retrylab
