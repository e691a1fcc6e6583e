#pragma once

#include "trace/runtrace.h"

// The only two ways in which a trace is shortened. Both leave alone any row that changes something or proves a harm.
namespace retrylab {

/// Replaces two or more attempts that repeat the one before them, without another row in between, by one Group row.
void groupRepeatedAttempts(RunTrace &trace, bool isQueue);
/// Merges equal consecutive rows in the lane of the other clients, and puts the client or the count into their captions.
void mergeOtherClients(RunTrace &trace);

} // namespace retrylab
