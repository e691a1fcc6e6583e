#pragma once

#include "model/events/event.h"
#include "trace/runtrace.h"

#include <optional>

// The only two ways in which a trace is shortened. Both leave alone any row that changes something or is a crash.
namespace retrylab {

/// Replaces two or more attempts that repeat the one before them, without another row in between, by one Group row.
void groupRepeatedAttempts(RunTrace &trace, bool isQueue);
/// Removes the rows of the clients without a column. A highlighted row stays if no other row gives its part of the proof.
void omitOtherClients(RunTrace &trace);
/// Appends the Others row at `lastEvent`. `replies` has what each client without a column received for its latest attempt.
void countOtherClients(RunTrace &trace, const Experiment &experiment, const QList<std::optional<Reply>> &replies, int lastEvent);

} // namespace retrylab
