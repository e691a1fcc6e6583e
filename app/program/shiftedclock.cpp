#include "program/shiftedclock.h"

#include <QCoreApplication>

#include <cstring>

namespace retrylab {

namespace {

/// LD_PRELOAD cannot quote spaces or colons, so an open file is named by its descriptor.
QByteArray descriptorPath(const QFile &file)
{
    return "/proc/" + QByteArray::number(QCoreApplication::applicationPid()) + "/fd/" + QByteArray::number(file.handle());
}

bool createAndOpen(QFile &file, const QByteArray &contents, QIODevice::OpenMode mode)
{
    const bool isWritten = file.open(QIODevice::WriteOnly) && file.write(contents) == contents.size() && file.flush();
    file.close();
    return isWritten && file.open(mode);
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

ShiftedClock::ShiftedClock(const QString &prefix)
    : m_library(prefix + QStringLiteral("-clockshift.so")), m_offset(prefix + QStringLiteral("-clock"))
{
    QFile builtIn(QStringLiteral(":/clockshift.so"));
    if (builtIn.open(QIODevice::ReadOnly) && createAndOpen(m_library, builtIn.readAll(), QIODevice::ReadOnly) &&
        createAndOpen(m_offset, QByteArray(sizeof(qint64), '\0'), QIODevice::ReadWrite))
        m_mappedOffset = m_offset.map(0, sizeof(qint64));
}

QList<QByteArray> ShiftedClock::environment() const
{
    if (!m_mappedOffset)
        return {};
    return {"LD_PRELOAD=" + (qgetenv("LD_PRELOAD") + ' ' + descriptorPath(m_library)).trimmed(),
            "RETRYLAB_CLOCK=" + descriptorPath(m_offset)};
}

void ShiftedClock::setHours(int hours)
{
    const qint64 seconds = qint64(hours) * 3600;
    if (m_mappedOffset)
        std::memcpy(m_mappedOffset, &seconds, sizeof seconds);
}

bool ShiftedClock::affects(int process) const
{
    const QString folder = QStringLiteral("/proc/%1/").arg(process);
    QFile maps(folder + QStringLiteral("maps"));
    return m_mappedOffset && maps.open(QIODevice::ReadOnly) && maps.readAll().contains("-clock\n") &&
           !isGoExecutable(folder + QStringLiteral("exe"));
}

} // namespace retrylab
