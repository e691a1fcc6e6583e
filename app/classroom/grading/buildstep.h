#pragma once

#include "handlers/tracing/programcommand.h"

#include <QString>

#include <stop_token>

namespace retrylab {

struct BuildResult
{
    enum class Status { Succeeded, Failed, TimedOut, TooMuchOutput, Stopped };
    Status status = Status::Succeeded;
    QString output = {}; ///< The beginning of standard output and standard error.
};

/// Runs a build command in its directory, with limits on time and output. On Unix, the processes that it starts end with it, and
/// everywhere with this process. A failure that the machine caused is an error. Blocks; callable from any thread.
Result<BuildResult> runBuild(const ProgramCommand &command, int timeoutMs, const std::stop_token &stop);

} // namespace retrylab
