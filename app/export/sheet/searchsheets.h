#pragma once

#include "export/sheet/sheet.h"
#include "simulation/search/attack.h"
#include "simulation/search/chaos.h"
#include "simulation/search/schedules.h"

namespace retrylab {

// What the searches over many runs have found, for the terminal and the window.

/// A row for each way in which a design was broken.
Sheet attackSheet(const AttackReport &report, const Experiment &base);
/// A row for each verdict.
Sheet chaosSheet(const ChaosReport &report, const Experiment &base);
/// A row for each kind of end.
Sheet schedulesSheet(const ScheduleReport &report, const Experiment &race);
/// Prints an attack or schedules sheet. If the search is incomplete, the note that says so goes above the table.
void printSearch(Sheet sheet, Format format, QTextStream &out);
/// The experiment that was searched, for Sheet::facts.
QVariantMap factsOf(const Experiment &race);

} // namespace retrylab
