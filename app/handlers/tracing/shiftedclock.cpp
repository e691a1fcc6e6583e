#include "handlers/tracing/shiftedclock.h"

#include <QTimeZone>

#include <new>
#include <utility>

#ifdef Q_OS_LINUX
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>
#endif

namespace retrylab {

namespace {

QString descriptorPath(const QFile &file)
{
    return QStringLiteral("/proc/%1/fd/%2").arg(QLatin1StringView(ShiftedClock::processPlaceholder)).arg(file.handle());
}

bool createInMemory([[maybe_unused]] QFile &file, [[maybe_unused]] const char *name, [[maybe_unused]] const QByteArray &contents)
{
#ifdef Q_OS_LINUX
    constexpr int kAboveShellDescriptors = 100; // A script's "exec 9>lock" must not replace it.
    int descriptor = memfd_create(name, MFD_CLOEXEC | MFD_ALLOW_SEALING);
    if (descriptor < 0)
        return false;
    if (const int higher = fcntl(descriptor, F_DUPFD_CLOEXEC, kAboveShellDescriptors); higher >= 0)
        close(std::exchange(descriptor, higher));
    return file.open(descriptor, QIODevice::ReadWrite, QFile::AutoCloseHandle) && file.write(contents) == contents.size() &&
           file.flush() && fcntl(descriptor, F_ADD_SEALS, F_SEAL_SHRINK) == 0; // Truncating a mapped file would crash us.
#else
    return false;
#endif
}

/// Go's runtime reads the clock without the C library.
bool isGoExecutable(const QString &path)
{
    QFile file(path);
    const uchar *bytes = file.open(QIODevice::ReadOnly) ? file.map(0, file.size()) : nullptr;
    constexpr qint64 kSectionNamesBytes = 64 << 10; // The section names are at either end of the file.
    const QByteArrayView all(bytes, bytes ? file.size() : 0);
    const qsizetype part = std::min<qsizetype>(all.size(), kSectionNamesBytes);
    return all.first(part).contains(".note.go.buildid") || all.last(part).contains(".note.go.buildid") ||
           all.first(part).contains(QByteArrayView("\4\0\0\0Go\0\0", 8));
}

} // namespace

QDateTime serviceTestStart()
{
    const int year = QDateTime::currentDateTimeUtc().date().addDays(1).year();
    return QDateTime(QDate(year, 12, 31), QTime(23, 5), QTimeZone::utc());
}

QStringList ShiftedClock::preloadEnvironment(const QString &otherLibraries)
{
    QFile builtIn(QStringLiteral(":/clockshift.so"));
    if (!m_library.isOpen() && builtIn.open(QIODevice::ReadOnly) &&
        createInMemory(m_library, "retrylab-library", builtIn.readAll()) &&
        createInMemory(m_offsetFile, "retrylab-clock", QByteArray(sizeof(qint64), '\0'))) {
        if (uchar *mapped = m_offsetFile.map(0, sizeof(qint64)))
            m_offset = new (mapped) std::atomic<qint64>(m_ownOffset.load());
    }
    if (m_offset == &m_ownOffset)
        return {};
    const QString libraries = descriptorPath(m_library) + u' ' + otherLibraries;
    return {QStringLiteral("LD_PRELOAD=") + libraries.trimmed(),
            QStringLiteral("RETRYLAB_CLOCK=") + descriptorPath(m_offsetFile)};
}

QList<int> ShiftedClock::descriptors() const
{
    return m_offsetFile.isOpen() ? QList{m_library.handle(), m_offsetFile.handle()} : QList<int>();
}

void ShiftedClock::advance(qint64 microseconds)
{
    *m_offset += microseconds;
}

bool ShiftedClock::affects(int process) const
{
    const QString folder = QStringLiteral("/proc/%1/").arg(process);
    QFile maps(folder + QStringLiteral("maps"));
    return maps.open(QIODevice::ReadOnly) && maps.readAll().contains("memfd:retrylab-clock") &&
           !isGoExecutable(folder + QStringLiteral("exe"));
}

} // namespace retrylab
