#pragma once

#include "history/moment.h"
#include "timeline/mark.h"

// Finds the steps that caused a bad outcome and gives their marks the Bad tone.
namespace retrylab {

/// Marks the step of a handling that repeated an effect, the lookups that let it happen, and its reply. `job` is the duplicate
/// job; without one, the duplicate is the handling's latest service call.
void markDuplicate(QList<Mark> &marks, const QList<Handling> &handlings, int handling, std::optional<qint64> job,
                   const QList<Event> &events);
/// Marks the lookup that made a handling acknowledge a request whose effect is missing.
void markMisleadingLookup(QList<Mark> &marks, const Handling &handling);
/// Marks the step with which a delayed request overwrote a newer value.
void markStaleWrite(QList<Mark> &marks, const Handling &handling);
/// Whether the event adds a second email or charge for a request. `moment` is the state after the event.
bool repeatsExternalEffect(const Event &event, const Moment &moment);

} // namespace retrylab
