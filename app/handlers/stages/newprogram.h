#pragma once

#include "support/base/error.h"

#include <QStringList>

namespace retrylab {

/// The languages that --new-program accepts: "c", "javascript", …
QStringList programLanguages();
QString programSuffix(const QString &language); ///< The file extension: "py", …

enum class ProgramTemplate {
    Correct,
    Starter, ///< Has no deduplication, for homework.
};
/// Fails if the path already exists.
Result<> makeProgram(const QString &language, const QString &path, ProgramTemplate kind = ProgramTemplate::Correct);
/// Copies a file of :/program-template, whose comments refer to it as `usualName`. Fails if the path already exists.
Result<> copyProgramTemplate(const QString &templateName, const QString &usualName, const QString &path);

} // namespace retrylab
