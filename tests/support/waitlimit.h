#pragma once

#include <QtGlobal>

namespace retrylab {

/// How long a test waits for anything that must happen. It only detects a hang: a shorter limit would assert the machine's speed.
/// RETRYLAB_WAIT_SECONDS lowers it, so that a test under development fails sooner.
inline int waitLimitMs()
{
    const int seconds = qEnvironmentVariableIntValue("RETRYLAB_WAIT_SECONDS");
    return (seconds > 0 ? seconds : 600) * 1000;
}

} // namespace retrylab
