#pragma once

#include "support/base/error.h"

namespace retrylab {

enum class GivenFile {
    LabFileOrRuns, ///< Also one that is missing or damaged, which its reader reports.
    Class,         ///< A folder or zip file of hand-ins.
};

/// What the window should open a path as, or why it cannot open it. Waits for the disk.
Result<GivenFile> classifyGivenFile(const QString &path);

} // namespace retrylab
