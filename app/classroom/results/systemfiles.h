#pragma once

#include <QString>

namespace retrylab {

/// Whether a path is, or is inside, something that an operating system or an office program creates by itself.
bool isSystemFile(const QString &path);

} // namespace retrylab
