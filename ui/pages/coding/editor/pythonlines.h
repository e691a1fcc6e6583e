#pragma once

#include <QList>
#include <QString>

namespace retrylab {

/// What a line of Python begins with.
enum class LineStart {
    Statement,
    Nothing,      ///< It is blank or a comment, between statements.
    Continuation, ///< Within brackets, or after a backslash.
    String,       ///< Within a string literal.
};

/// One entry for each line. The code need not be valid.
QList<LineStart> pythonLineStarts(const QString &code);
/// The first line of the statement that contains this line, or else of the next one. 0 if there is none. Lines count from 1.
int statementLineAt(const QString &code, int line);

} // namespace retrylab
