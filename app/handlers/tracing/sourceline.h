#pragma once

#include <QByteArray>
#include <QString>

#include <optional>

namespace retrylab {

/// A source location reported by the program's interpreter.
struct SourceLine
{
    QString file;
    int line = 0;
    QString text; ///< Empty if the file cannot be read.

    /// A copy with the text read from the file.
    SourceLine withText() const;
    bool operator==(const SourceLine &) const = default;
};

/// Where an uncaught exception in Python or Node was raised: the innermost frame, preferring the user's code to libraries.
std::optional<SourceLine> exceptionLine(const QByteArray &errorOutput);

} // namespace retrylab
