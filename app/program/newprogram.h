#pragma once

#include "base/error.h"

#include <QStringList>

namespace retrylab {

/// What --new-program can write: "c", "javascript", …
QStringList programLanguages();
QString programSuffix(const QString &language); ///< "py", …
/// Writes a right program to begin with. Refuses to replace anything.
Result<> makeProgram(const QString &language, const QString &path);

} // namespace retrylab
