#pragma once

#include "narration/headline.h"
#include "support/harm/harmoracle.h"

// Checks what is said about a settled run against the harm oracle.
namespace retrylab {

/// The first line must name every kind of harm, and its counts must be those of the files.
bool isConsistent(const Headline &headline, const ExpectedRun &expected);

} // namespace retrylab
