#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QJsonDocument>
#include <QString>

#include <optional>

namespace retrylab {

/// Decodes UTF-8, or the encoding that a byte-order mark names, and converts line endings to LF. Rejects anything else.
/// An error gives only the reason; the caller names the file.
Result<QString> textOf(const QByteArray &bytes);
/// The same, but keeps the line endings.
Result<QString> decodedText(const QByteArray &bytes);
/// For showing or recognising a file, never for saving it: like textOf(), but invalid bytes become U+FFFD. Empty if it is binary.
QString readableText(const QByteArray &bytes);

/// Decodes a file with textOf() and parses it as JSON. On failure, `trouble` describes the error.
struct JsonText
{
    struct Trouble
    {
        qsizetype line = 0; ///< 1-based; 0 if the error concerns the whole file.
        qsizetype column = 0;
        QString why;
    };
    static constexpr qsizetype maxValues = 2'000'000;

    QJsonDocument document;
    std::optional<Trouble> trouble;

    explicit JsonText(const QByteArray &bytes);
};

} // namespace retrylab
