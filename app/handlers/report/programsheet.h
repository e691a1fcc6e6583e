#pragma once

#include "export/sheet/sheet.h"
#include "handlers/checks/programreport.h"
#include "handlers/tracing/programcommand.h"

namespace retrylab {

/// For people: one row per check, and the failures as notes.
Sheet checkSheet(const ProgramReport &report);
/// For CSV and JSON: one row per failure. The checks are among the facts.
Sheet failureSheet(const ProgramReport &report, const ProgramCommand &command);
/// CSV has no facts, so it needs a row for each check without a verdict; otherwise it would look like a pass.
Sheet withUndecidedChecks(Sheet sheet, const ProgramReport &report);

} // namespace retrylab
