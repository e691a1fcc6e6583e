#include "handlers/tracing/pathrequest.h"

#include <QFile>

#include <array>
#include <climits>
#include <fcntl.h>
#include <linux/seccomp.h>
#include <sys/syscall.h>
#include <sys/uio.h>

namespace retrylab {

namespace {

struct PathArgument
{
    long call;
    AccessKind kind;
    int position;
    bool followsDirectory; ///< The argument before it is the descriptor to which it is relative.
};

constexpr PathArgument kPathArguments[] = {
    {__NR_openat, AccessKind::Write, 1, true},    {__NR_truncate, AccessKind::Write, 0, false},
    {__NR_unlinkat, AccessKind::Remove, 1, true}, {__NR_renameat2, AccessKind::Remove, 1, true},
    {__NR_renameat2, AccessKind::Write, 3, true}, {__NR_mkdirat, AccessKind::Create, 1, true},
#ifdef __NR_renameat
    {__NR_renameat, AccessKind::Remove, 1, true}, {__NR_renameat, AccessKind::Write, 3, true},
#endif
#ifdef __NR_open
    {__NR_open, AccessKind::Write, 0, false},     {__NR_creat, AccessKind::Write, 0, false},
    {__NR_unlink, AccessKind::Remove, 0, false},  {__NR_rmdir, AccessKind::Remove, 0, false},
    {__NR_rename, AccessKind::Remove, 0, false},  {__NR_rename, AccessKind::Write, 1, false},
    {__NR_mkdir, AccessKind::Create, 0, false},
#endif
};

/// Empty if it cannot be read.
QString absolutePathIn(const seccomp_notif &notification, const PathArgument &argument)
{
    const auto &arguments = notification.data.args;
    std::array<char, PATH_MAX + 1> text{};
    const iovec local{text.data(), PATH_MAX}, remote{reinterpret_cast<void *>(arguments[argument.position]), PATH_MAX};
    process_vm_readv(pid_t(notification.pid), &local, 1, &remote, 1, 0); // It stops at the end of the mapped memory.
    QString path = QFile::decodeName(text.data());
    if (path.isEmpty() || path.startsWith(u'/'))
        return path;
    const int directory = argument.followsDirectory ? int(arguments[argument.position - 1]) : AT_FDCWD;
    const QString link = directory == AT_FDCWD ? QStringLiteral("cwd") : QStringLiteral("fd/%1").arg(directory);
    return QFile::symLinkTarget(QStringLiteral("/proc/%1/%2").arg(notification.pid).arg(link)) + u'/' + path;
}

} // namespace

void notePathChange(RefusalLog &log, const ProgramSandbox &sandbox, const seccomp_notif &notification)
{
    for (const PathArgument &argument : kPathArguments) {
        const QString path = argument.call == notification.data.nr ? absolutePathIn(notification, argument) : QString();
        if (!path.isEmpty())
            log.noteAttempt(sandbox, argument.kind, path);
    }
}

} // namespace retrylab
