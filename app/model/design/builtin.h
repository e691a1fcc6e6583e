#pragma once

#include "model/design/design.h"

// The table of built-in designs. It also provides builtInDesigns() and designGroups(), which menus and lists use.
namespace retrylab {

/// The oldest first. A command that prints a row for each design uses this order, so that new rows are appended.
QList<Design> designsInReleaseOrder();
/// The built-in design that corrects this one, and survives every kill of its worker. Null if there is none.
const Design *correctedDesign(const Design &design);

} // namespace retrylab
