#pragma once

#include <QList>

namespace retrylab {

class Moment;
class RowsModel;

/// Chooses `count` rows of a table that is too long for a figure, and returns them in table order. Duplicated and lost rows
/// come first, then those of the request in progress or last killed, then the newest. The rows of a request stay together.
/// If a `request` is selected, by its number in the assessment, and has rows in the table, only those are chosen.
QList<int> chooseRows(const RowsModel &table, const Moment &moment, int count, int request = -1);

} // namespace retrylab
