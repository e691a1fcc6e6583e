#pragma once

#include "base/error.h"

#include <QByteArray>
#include <QJsonDocument>
#include <QString>

#include <optional>

namespace retrylab {

/// The text of a file as people save it: UTF-8, or UTF-16 and UTF-32, with a byte-order mark or without, or Korean in the
/// code page that Notepad calls ANSI. Lines end with LF. Any other encoding is refused, and why is all that the error says.
Result<QString> textOf(const QByteArray &bytes);

/// What the text of such a file is in JSON, or why it is none.
struct JsonText
{
    struct Trouble
    {
        qsizetype line = 0; ///< From 1; 0: it is about the whole file.
        qsizetype column = 0;
        QString why;
    };
    static constexpr qsizetype maxValues = 2'000'000;

    QJsonDocument document;
    std::optional<Trouble> trouble;

    explicit JsonText(const QByteArray &bytes);
};

} // namespace retrylab
