#pragma once

#include <QString>

#include <mutex>
#include <thread>

namespace retrylab {

/// With this environment variable, each change of the line is printed as a line on standard output.
inline constexpr char kProgressForWindow[] = "RETRYLAB_PROGRESS_FOR_WINDOW";

/// The text of the process's one line on standard error, until this object is destroyed. Nothing is written unless that is a
/// terminal. Thread-safe.
class ProgressLine
{
public:
    ProgressLine() = default;
    ~ProgressLine() { clear(); }
    Q_DISABLE_COPY_MOVE(ProgressLine)

    /// open: known and not yet tried; more may be found. part: of so many parts, when there are several.
    void show(int runs, int open, int part = 0, int parts = 0);
    /// For the table of journal modes and synchronous levels.
    void showSettings(int done, int total);
    void write(const QString &text);
    void clear() { write({}); }
};

/// While it exists, the line also counts the seconds, so that no command looks stuck.
class ProgressClock
{
public:
    ProgressClock();

private:
    std::jthread m_thread;
};

/// Erases the line, and keeps it away for as long as the lock is held. Take it before printing anything else.
[[nodiscard]] std::unique_lock<std::mutex> hideProgressLine();

} // namespace retrylab
