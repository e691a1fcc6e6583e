#pragma once

#include "handlers/sandbox/accessrefusal.h"
#include "handlers/tracing/programcommand.h"

#include <QString>

#include <stop_token>

namespace retrylab {

struct BuildResult
{
    enum class Status { Succeeded, Failed, TimedOut, TooMuchOutput, Stopped };
    Status status = Status::Succeeded;
    QString output = {}; ///< The beginning of standard output and standard error.
    std::optional<AccessRefusal> refusal = {};
};

/// Runs a build command in its directory and sandbox, with limits on time and output. The processes that it starts end with it.
/// A failure that the machine caused is an error. Blocks; callable from any thread.
Result<BuildResult> runBuild(const ProgramCommand &command, int timeoutMs, const std::stop_token &stop);

} // namespace retrylab
