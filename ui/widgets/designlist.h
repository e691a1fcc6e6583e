#pragma once

#include "model/design/design.h"
#include "widgets/plaincombo.h"

#include <functional>

class QMenu;

namespace retrylab {

/// Fills the list with one entry per design, starting at index `first`, and keeps the current index. Each group is headed by its
/// title and a line on when to use it.
void nameDesigns(QComboBox &list, const QList<Design> &designs, int first = 0);

/// Adds the designs to an empty menu: the first group directly, and each other group as a submenu. The data of each action is the
/// design's ID.
void addDesigns(QMenu &menu, const QList<Design> &own, const std::function<void(const Design &)> &pick);

} // namespace retrylab
