#include "handlers/tracing/processtree.h"

#include <QDir>
#include <QFile>

#if defined(Q_OS_WIN)
#include <windows.h>

#include <psapi.h>
#elif defined(Q_OS_MACOS)
#include <libproc.h>
#else
#include <unistd.h>
#endif

namespace retrylab {

namespace {

qint64 residentBytesOfOne([[maybe_unused]] qint64 process)
{
#if defined(Q_OS_WIN)
    PROCESS_MEMORY_COUNTERS counters = {};
    if (const HANDLE handle = OpenProcess(PROCESS_QUERY_LIMITED_INFORMATION, FALSE, DWORD(process))) {
        K32GetProcessMemoryInfo(handle, &counters, sizeof counters);
        CloseHandle(handle);
    }
    return qint64(counters.WorkingSetSize);
#elif defined(Q_OS_MACOS)
    rusage_info_v0 usage = {};
    proc_pid_rusage(int(process), RUSAGE_INFO_V0, reinterpret_cast<rusage_info_t *>(&usage));
    return qint64(usage.ri_phys_footprint); // Unlike the resident size, it includes compressed memory.
#else
    QFile file(QStringLiteral("/proc/%1/statm").arg(process));
    const QByteArrayList pages = file.open(QIODevice::ReadOnly | QIODevice::Unbuffered) ? file.readAll().split(' ')
                                                                                        : QByteArrayList();
    return (pages.value(1).toLongLong() - pages.value(2).toLongLong()) * sysconf(_SC_PAGESIZE); // Without shared libraries.
#endif
}

} // namespace

QList<qint64> descendantsOf(qint64 process)
{
    QList<qint64> all{process};
    for (qsizetype i = 0; i < all.size(); ++i) {
        const QString threads = QStringLiteral("/proc/%1/task").arg(all[i]);
        for (const QString &thread : QDir(threads).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            QFile list(threads + u'/' + thread + QStringLiteral("/children"));
            if (!list.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
                continue;
            for (const QByteArray &child : list.readAll().split(' ')) {
                if (const qint64 pid = child.toLongLong(); pid > 0)
                    all << pid;
            }
        }
    }
    return all.sliced(1);
}

qint64 residentBytesOf(const QList<qint64> &processes)
{
    qint64 total = 0;
    for (const qint64 process : processes)
        total += residentBytesOfOne(process);
    return total;
}

} // namespace retrylab
