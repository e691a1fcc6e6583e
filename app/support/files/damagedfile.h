#pragma once

#include "support/base/error.h"

#include <QString>

namespace retrylab {

/// Where the last good copy of the file is kept: NAME-backup.EXT, beside it.
QString backupPathOf(const QString &path);
/// The first unused name of the form NAME-LABEL-1.EXT beside the file.
QString unusedPathBeside(const QString &path, QStringView label);
/// Copies the file to unusedPathBeside() and returns that path. Anything but a regular file is moved instead.
Result<QString> keepOriginal(const QString &path, QStringView label);

} // namespace retrylab
