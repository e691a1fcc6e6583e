#pragma once

#include "program/programcommand.h"
#include "program/programreport.h"
#include "sheet/sheet.h"

namespace retrylab {

/// For people: one row per check, and the failures as notes.
Sheet checkSheet(const ProgramReport &report);
/// For CSV and JSON: one row per failure. The checks are among the facts.
Sheet failureSheet(const ProgramReport &report, const ProgramCommand &command);

} // namespace retrylab
