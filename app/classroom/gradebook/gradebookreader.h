#pragma once

#include "classroom/gradebook/gradebook.h"

namespace retrylab {

/// An error gives only the reason, and names the row or the kind of file.
Result<Gradebook> parseGradebook(const QByteArray &bytes);
/// Blocks.
Result<Gradebook> readGradebook(const QString &path);

} // namespace retrylab
