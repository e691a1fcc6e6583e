#pragma once

#include "session/backgroundtask.h"

#include <QLockFile>

#include <functional>
#include <memory>

namespace retrylab {

/// Marks a lab file as open, so that a second window can avoid it, or warn that it shares the file.
class LabFileLock
{
public:
    /// Releases the previous file. Tells `done` later whether another window has this one open.
    void acquire(const QString &labFile, const std::function<void(bool isShared)> &done);

private:
    // Used only by the jobs of m_task.
    std::unique_ptr<QLockFile> m_lock;
    QString m_path;
    BackgroundTask m_task{QStringLiteral("file lock")};
};

} // namespace retrylab
