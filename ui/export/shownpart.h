#pragma once

#include <QList>

class QAbstractItemView;
class QWidget;

namespace retrylab {

// A part is a diagram or a table on screen that can be copied.

/// The part that contains the widget, or null.
QWidget *partContaining(QWidget *widget);
/// The visible parts of a window, in reading order, with the database tables last.
QList<QWidget *> shownPartsOf(const QWidget &window);
/// Null if the part paints itself.
QAbstractItemView *itemViewOf(QWidget &part);

} // namespace retrylab
