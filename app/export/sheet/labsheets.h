#pragma once

#include "export/sheet/rowstatus.h"
#include "export/sheet/sheet.h"
#include "model/events/event.h"

namespace retrylab {

class Moment;

/// The tables at a moment: jobs and requests, and those of the outside world that the design needs. With the rows that only
/// an open transaction has, and the try that inserted each.
QList<Sheet> tableSheets(const Moment &moment, const RowFilter &filter = {});
/// The outcome matrix: a row for each case, in words for people and in numbers for machines. Those without an outcome
/// have not been run.
Sheet casesSheet(const QString &name, const QList<Case> &cases, const QHash<int, Outcome> &outcomes, const FileSettings &file);

QString countsText(const std::optional<Counts> &counts); ///< "(1, 1)", or "–".
/// The value of a "qualifier" field: qualifierId(), or null.
QVariant qualifierCell(const std::optional<Judgement> &judgement);
/// harmIds(), or an empty cell.
QVariant harmsCell(const std::optional<Judgement> &judgement);

} // namespace retrylab
