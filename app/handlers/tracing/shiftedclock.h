#pragma once

#include <QFile>
#include <QStringList>

#include <atomic>

namespace retrylab {

/// A clock that is ahead of the real one. The Python runner is told the offset. Other programs get it through the library in
/// preload/, which does not affect static executables or Go programs. Changes are thread-safe.
class ShiftedClock
{
public:
    void setHours(int hours);
    /// Takes effect at once, also in running programs.
    void advance(qint64 microseconds);
    qint64 offsetUs() const { return *m_offset; }

    /// The variables that preload the library. Empty if that is not possible. Call it before the clock is used.
    QStringList preloadEnvironment();
    /// Whether a running process reads this clock through the library.
    bool affects(int process) const;

private:
    QFile m_library, m_offsetFile; ///< In memory, because the temporary folder may be mounted noexec.
    std::atomic<qint64> m_ownOffset = 0;
    std::atomic<qint64> *m_offset = &m_ownOffset; ///< Or the mapping of m_offsetFile.
};

} // namespace retrylab
