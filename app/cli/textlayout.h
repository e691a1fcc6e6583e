#pragma once

#include "export/sheet/sheet.h"

#include <QStringList>

#include <optional>

namespace retrylab {

inline constexpr int defaultTextWidth = 80;

/// The value of COLUMNS, or else the width of the terminal on standard output. Empty for a pipe or file.
std::optional<int> terminalWidth();

/// Breaks a line at spaces (greedy word wrap). A word longer than width stays whole.
/// A no-break space prevents a break and is printed as a space.
QStringList wrapLine(const QString &line, int width);

/// Wraps the notes. In a note that has several lines already, continuation lines are indented.
Sheet withWrappedNotes(Sheet sheet, int width);

/// Narrows the widest text columns until the table fits, if possible, and continues their cells in additional rows.
Sheet withWrappedCells(Sheet sheet, int width);

} // namespace retrylab
