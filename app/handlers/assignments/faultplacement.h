#pragma once

#include "handlers/checks/historyplanner.h"

// Variants of a step with one fault each. The step is observed after `prefix`, so these functions run the program.

namespace retrylab {

/// A kill right after each change that recovery keeps: a commit, or an effect of a service.
QList<ProgramStep> crashesOf(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step);
/// Each call to the service is lost, and so is each reply.
QList<ProgramStep> timeoutsOf(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step);
/// `rival` runs during a pause before each lock request and each call to the service, unless the write lock is held.
QList<ProgramStep> racesOf(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step,
                           const ProgramStep &rival);

// In these series, the calls of every failed attempt arrive, so a key that changes causes a second effect.

/// A long series of crashes.
QList<PlannedHistory> repeatedCrashes(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step,
                                      const ProgramHistory &suffix);
/// Series of lost replies for the example request. With `includesCrashes`, crashes are mixed in.
QList<PlannedHistory> repeatedTimeouts(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step,
                                       const ProgramHistory &suffix, bool includesCrashes);

ProgramStep withServiceFault(ProgramStep step, const ServiceFault &fault);
/// One history for each of the faults.
QList<PlannedHistory> historiesAround(const ProgramHistory &prefix, const QList<ProgramStep> &faults,
                                      const ProgramHistory &suffix);

/// Whether the program reads the clock in this step.
bool readsClock(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step);

} // namespace retrylab
