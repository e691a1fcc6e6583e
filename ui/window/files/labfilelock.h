#pragma once

#include "session/backgroundtask.h"

#include <QLockFile>

#include <functional>
#include <memory>

namespace retrylab {

/// Marks a lab file as open, so that a second window can warn that it shares the file.
class LabFileLock
{
public:
    /// Releases the previous file. Calls `whenShared` later if another window has this one open.
    void acquire(const QString &labFile, const std::function<void()> &whenShared);

private:
    std::unique_ptr<QLockFile> m_lock; ///< Used only by the jobs of m_task.
    BackgroundTask m_task{QStringLiteral("file lock")};
};

} // namespace retrylab
