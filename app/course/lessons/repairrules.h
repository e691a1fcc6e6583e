#pragma once

#include "course/lessons/lesson.h"

#include <optional>

namespace retrylab {

/// The length in seconds of the lease that the student can add to the reservation; 0 if the task offers none.
int offeredLease(const Task &task);

/// A repair as it is stored: its comma-separated steps, followed by "lease" if it adds one.
QString repairAnswer(const Design &given, const Design &repaired);
/// The inverse of repairAnswer(). The design may be invalid.
Design repairedDesign(const Design &given, const Task &task, const QString &answer);
/// The moves between the steps, and one more for adding a lease.
int repairMoves(const Design &given, const Design &repaired);

/// Slow work that a design does while it holds the write lock.
enum class LockMisuse {
    ExternalCall, ///< The repair passes, but earns no star.
    LongJob,      ///< Only in a task that offers a lease. The repair does not pass.
};
/// Nothing if there is none, or if the task's own solution does the same.
std::optional<LockMisuse> lockMisuseIn(const Task &task, const Design &repaired);
/// Explains it in the current language.
QString lockMisuseText(LockMisuse misuse);

} // namespace retrylab
