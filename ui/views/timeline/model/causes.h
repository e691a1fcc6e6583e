#pragma once

#include "model/events/cause.h"
#include "model/events/event.h"
#include "views/timeline/model/mark.h"

// Highlights the marks of the events to which a cause points. `event` is the one that revealed the harm.
namespace retrylab {

/// Marks the step that repeated an effect, the lookups that let it happen, and the reply of its handling.
void markDuplicate(QList<Mark> &marks, const QList<Handling> &handlings, const Cause &cause, const QList<Event> &events);
/// Marks the lookup that found the record of a missing effect.
void markMisleadingLookup(QList<Mark> &marks, const Cause &cause, int event);
/// Marks the step with which a delayed request overwrote a newer value.
void markStaleWrite(QList<Mark> &marks, const Handling &handling, int event);

} // namespace retrylab
