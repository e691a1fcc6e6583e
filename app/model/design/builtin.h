#pragma once

#include "model/design/design.h"

// The table of built-in designs. It also provides builtInDesigns() and designGroups(), which menus and lists use.
namespace retrylab {

/// The oldest first. A command that prints a row for each design uses this order, so that new rows are appended.
QList<Design> designsInReleaseOrder();
/// The built-in design that does the same work, and survives a fault that this one fails. Null if there is none. Following it
/// never leads back to an earlier design.
const Design *correctedDesign(const Design &design);

} // namespace retrylab
