#pragma once

#include "diagram/systemdiagram.h"

namespace retrylab {

/// Adds the workers, the relays, the file and the services.
void addServer(SystemDiagram &diagram, const DiagramSource &source);

} // namespace retrylab
