#pragma once

#include "support/base/error.h"

#include <QDir>
#include <QString>

#include <optional>

namespace retrylab {

/// A temporary folder that goes with its object, and also when a signal ends the program: see goWithSignals(). What a
/// program left that was killed or lost its power goes when the next one makes its first.
class ScratchFolder
{
public:
    /// nameTemplate is a path that ends in XXXXXX. By default, the folder is in the system's folder for temporary files.
    explicit ScratchFolder(const QString &nameTemplate = {});
    ~ScratchFolder();
    ScratchFolder(const ScratchFolder &) = delete;
    ScratchFolder &operator=(const ScratchFolder &) = delete;

    bool isValid() const { return !m_error; }
    QString path() const { return m_path; }
    /// Why it is not valid.
    Error error() const { return m_error.value_or(Error()); }
    QString filePath(const QString &name) const { return isValid() ? QDir(m_path).filePath(name) : QString(); }

    /// From here on SIGINT, SIGTERM and SIGHUP remove the folders that are there before they end the program. For a
    /// program whose main thread may be busy: it needs no event loop. Call it before any thread is
    /// made. On Windows, it handles Ctrl+C, Ctrl+Break and closing the console.
    static void goWithSignals();

private:
    QString m_root; ///< Holds the marker and m_path, so whatever writes to m_path cannot reach the marker.
    QString m_path;
    std::optional<Error> m_error;
    int m_lock = -1; ///< Marks the folder as in use. The system releases it however the process ends.
};

} // namespace retrylab
