#pragma once

#include <QString>

class QTextCursor;

namespace retrylab {

inline constexpr int kIndentWidth = 4;

// Each function makes one undoable change.

/// Starts a line with the indentation that Python expects after the current one.
void insertIndentedLine(QTextCursor &cursor);
/// Indents the selected lines. Without a selection, inserts spaces up to the next level.
void indentAt(QTextCursor &cursor);
/// Removes one level from the selected lines or the current one.
void unindentAt(const QTextCursor &cursor);
/// If only spaces precede the cursor, deletes them back to the previous level and returns true.
bool deleteIndentBefore(QTextCursor &cursor);

/// Inserts Python code. Its indentation is converted to spaces, or to tabs if the rest of the file uses only those. String
/// literals are left alone.
void insertPastedCode(QTextCursor &cursor, const QString &text);

} // namespace retrylab
