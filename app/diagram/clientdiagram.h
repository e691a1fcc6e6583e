#pragma once

#include "diagram/systemdiagram.h"

// The clients of a diagram, and their messages.
namespace retrylab {

void addClients(SystemDiagram &diagram, const DiagramSource &source);
/// The request that it has sent and the reply that it has received, without their fate in the network or in the server.
QList<DiagramMessage> messagesKnownTo(const DiagramClient &client);

} // namespace retrylab
