#pragma once

#include "support/base/error.h"

namespace retrylab {

/// Writes the web service of the guide "HTTP and PostgreSQL". Fails if the path exists, or with ErrorCode::BadArgument if
/// Python would import the file in place of another module, as it would http.py. Blocks.
Result<> writeHttpExample(const QString &path);

} // namespace retrylab
