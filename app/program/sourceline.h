#pragma once

#include <QByteArray>
#include <QString>

#include <optional>

namespace retrylab {

/// Where a program was, as far as its interpreter says it.
struct SourceLine
{
    QString file;
    int line = 0;
    QString text; ///< Empty if the file cannot be read.
};

/// From what Python's faulthandler wrote at the end of a process: the innermost line that is the user's own and no library's.
std::optional<SourceLine> pythonLine(const QByteArray &errorOutput);

} // namespace retrylab
