#pragma once

#include <QString>

#include <optional>

namespace retrylab {

/// The languages in which the code of a design can be generated.
enum class CodeLanguage { Python, JavaScript };
inline constexpr CodeLanguage codeLanguages[]{CodeLanguage::Python, CodeLanguage::JavaScript};

/// The name on the command line and in the settings: "python".
QString codeLanguageId(CodeLanguage language);
std::optional<CodeLanguage> codeLanguageFromId(QStringView id);
/// "Python".
QString codeLanguageName(CodeLanguage language);
/// The file extension, without the dot.
QString codeFileSuffix(CodeLanguage language);
std::optional<CodeLanguage> codeLanguageOfFile(const QString &path);

/// The text as a string literal. Unprintable characters are escaped.
QString codeLiteral(const QString &text, CodeLanguage language);

} // namespace retrylab
