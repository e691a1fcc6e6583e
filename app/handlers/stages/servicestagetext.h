#pragma once

#include "handlers/stages/stagetext.h"

// The tasks of the assignments that call a service.

namespace retrylab {

StageText outboxStageText();
StageText paymentStageText();
StageText clientStageText();
InterfaceText serviceInterfaceText(const Assignment::Service &service);

} // namespace retrylab
