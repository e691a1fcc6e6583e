#pragma once

#include "base/error.h"

#include <QStringList>

namespace retrylab {

/// The languages that --new-program accepts: "c", "javascript", …
QStringList programLanguages();
QString programSuffix(const QString &language); ///< The file extension: "py", …
/// Writes a correct starter program. Fails if the path already exists.
Result<> makeProgram(const QString &language, const QString &path);

} // namespace retrylab
