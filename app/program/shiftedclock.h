#pragma once

#include <QByteArray>
#include <QFile>
#include <QList>

namespace retrylab {

/// A wall clock that can be moved forward, for the programs that are started with environment(). It works through the preloaded
/// library in preload/, so it does not affect static executables or Go programs.
class ShiftedClock
{
public:
    /// Creates two files whose paths begin with `prefix`. If that fails, environment() is empty.
    explicit ShiftedClock(const QString &prefix);

    QList<QByteArray> environment() const;
    /// Takes effect at once, also in running programs.
    void setHours(int hours);
    /// Whether a running process reads this clock.
    bool affects(int process) const;

private:
    QFile m_library, m_offset;
    uchar *m_mappedOffset = nullptr;
};

} // namespace retrylab
