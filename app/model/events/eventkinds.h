#pragma once

#include "model/events/event.h"

// The properties of each kind of event. The table in eventkinds.cpp drives run files, their validation and the diagrams.
namespace retrylab {

/// The name in run files and web pages. A released name never changes.
QString eventKindName(EventKind kind);
std::optional<EventKind> eventKindFromName(QStringView name);
/// False for events that would add nothing to a diagram. The others each have their own position in it.
bool isShownInDiagram(EventKind kind);
/// Other code uses the required fields unchecked, so a run file that lacks one is rejected.
bool hasRequiredFields(const Event &event);

} // namespace retrylab
