#pragma once

#include <QString>

namespace retrylab {

/// A name that is valid on every platform, and is neither a path nor a Windows device. An ordinary name stays as it is.
QString safeFileName(const QString &name);

/// Applies safeFileName() to each component, so that the path cannot leave the folder that it is appended to.
QString safeRelativePath(const QString &path);

} // namespace retrylab
