#pragma once

#include <QtGlobal>

namespace retrylab {

/// How long a test waits for anything that must happen. It only detects a hang: a shorter limit would assert the machine's speed.
/// RETRYLAB_WAIT_SECONDS changes it: lower for a test under development, higher for the long searches of the exhaustive part.
inline int waitLimitMs()
{
    const int seconds = qEnvironmentVariableIntValue("RETRYLAB_WAIT_SECONDS");
    return (seconds > 0 ? seconds : 110) * 1000;
}

} // namespace retrylab
