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
};

/// Parses a traceback from Python's faulthandler. Returns the innermost frame, preferring the user's code to libraries.
std::optional<SourceLine> abortedLine(const QByteArray &errorOutput);
/// The same for an uncaught exception in Python or Node.
std::optional<SourceLine> exceptionLine(const QByteArray &errorOutput);

} // namespace retrylab
