#pragma once

#include "support/base/error.h"

#include <QStringList>

namespace retrylab {

/// Creates a private working directory for a program, so that files it creates by a relative path do not reach the user's
/// folders. What the source folders contain stays readable by the same relative paths: through symbolic links, or on Windows as
/// copies of their small files. Databases are left out, because they would be the state of an earlier run. Returns the canonical
/// path.
Result<QString> createWorkingDirectory(const QString &path, const QStringList &sourceFolders);

} // namespace retrylab
