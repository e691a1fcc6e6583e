#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace retrylab {

/// A source location reported by the program's interpreter.
struct SourceLine
{
    QString file;
    int line = 0;
    QString text;            ///< Empty if the file cannot be read.
    QList<int> callers = {}; ///< The lines of this file that led to it, innermost first. Empty if they are unknown.

    /// A copy with the text read from the file.
    SourceLine withText() const;
    bool operator==(const SourceLine &other) const { return file == other.file && line == other.line && text == other.text; }
};

/// Where an uncaught exception in Python or Node was raised: the innermost frame, preferring the user's code to libraries.
std::optional<SourceLine> exceptionLine(const QByteArray &errorOutput);

} // namespace retrylab
