#pragma once

#include "narration/claim.h"
#include "narration/headline.h"
#include "support/harm/harmoracle.h"

// Checks what is said about a settled run against the harm oracle. tst_why checks the sentences about single steps.
namespace retrylab {

/// False if the oracle's result contradicts it.
bool isConsistent(const Claim &claim, const ExpectedRun &expected);
/// The first line must name every kind of harm, and its counts must be those of the files.
bool isConsistent(const Headline &headline, const ExpectedRun &expected);

} // namespace retrylab
