#pragma once

#include "export/sheet/sheet.h"
#include "model/history/commitanalysis.h"

namespace retrylab {

/// One row for each outcome of the cut after each step, with the columns of casesSheet().
Sheet commitSheet(const CommitAnalysis &commit);

} // namespace retrylab
