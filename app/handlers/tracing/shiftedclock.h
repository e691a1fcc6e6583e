#pragma once

#include <QDateTime>
#include <QFile>
#include <QStringList>

#include <atomic>

namespace retrylab {

/// The offset of a program's clock. The Python runner adds it to a fixed epoch. For other programs, the library in preload/ adds
/// it to the real time, which does not affect static executables or Go programs. Changes are thread-safe.
class ShiftedClock
{
public:
    static constexpr qint64 hourUs = 3'600'000'000;
    static constexpr char processPlaceholder[] = "@PROGRAM@";

    void setOffsetUs(qint64 offset) { *m_offset = offset; }
    /// Takes effect at once, also in running programs.
    void advance(qint64 microseconds);
    qint64 offsetUs() const { return *m_offset; }

    /// The variables that preload the library before `otherLibraries`. Empty if that is not possible. Call it before the clock is
    /// used. A confined program cannot open this process's descriptors, so it must inherit descriptors(), and its process ID must
    /// replace processPlaceholder.
    QStringList preloadEnvironment(const QString &otherLibraries);
    QList<int> descriptors() const;
    /// Whether a running process reads this clock through the library.
    bool affects(int process) const;

private:
    QFile m_library, m_offsetFile; ///< In memory, because the temporary folder may be mounted noexec.
    std::atomic<qint64> m_ownOffset = 0;
    std::atomic<qint64> *m_offset = &m_ownOffset; ///< Or the mapping of m_offsetFile.
};

/// Where the clock starts when an assignment with a service is tested: at 23:05 UTC on the next 31 December. Whenever the test
/// runs, a prompt retry then has the same hour, and a retry an hour later has another date. The start is never earlier than the
/// time stamps of the program's files, so a lock file can expire.
QDateTime serviceTestStart();

} // namespace retrylab
