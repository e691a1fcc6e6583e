#pragma once

#include "support/base/error.h"

#include <QTemporaryDir>

#include <memory>

namespace retrylab {

/// A temporary folder that goes with its object, and also when a signal ends the program: see goWithSignals(). What a
/// program left that was killed or lost its power goes when the next one makes its first.
class ScratchFolder
{
public:
    /// nameTemplate as of QTemporaryDir; empty: in the system's folder for temporary files.
    explicit ScratchFolder(const QString &nameTemplate = {});
    ~ScratchFolder();
    ScratchFolder(const ScratchFolder &) = delete;
    ScratchFolder &operator=(const ScratchFolder &) = delete;

    bool isValid() const { return m_folder->isValid(); }
    QString path() const { return m_folder->path(); }
    /// Why it is not valid.
    Error error() const;
    QString filePath(const QString &name) const { return m_folder->filePath(name); }

    /// From here on SIGINT, SIGTERM and SIGHUP remove the folders that are there before they end the program. For a
    /// program whose main thread may be busy: it needs no event loop. Call it before any thread is
    /// made. On Windows, it handles Ctrl+C, Ctrl+Break and closing the console.
    static void goWithSignals();

private:
    QString m_template;
    std::unique_ptr<QTemporaryDir> m_folder;
    int m_lock = -1; ///< Marks the folder as in use. The system releases it however the process ends.
};

} // namespace retrylab
