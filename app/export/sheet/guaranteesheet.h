#pragma once

#include "export/sheet/sheet.h"
#include "guarantees/guarantee.h"

namespace retrylab {

/// One row for each design. For machines, the design's ID and the five states come first.
Sheet guaranteeSheet(const GuaranteeTable &table);

} // namespace retrylab
