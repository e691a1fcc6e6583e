#pragma once

#include <QString>

#include <optional>

namespace retrylab {

struct JsonSyntaxError
{
    qsizetype offset = 0; ///< Where the text has to be changed.
    QString cause;
};

/// The first syntax error in typed JSON, with its cause. Qt's parser reports most of them as "unterminated object" or "illegal
/// value", and often a line late. Nothing if the structure is valid.
std::optional<JsonSyntaxError> findJsonSyntaxError(QStringView text);

} // namespace retrylab
