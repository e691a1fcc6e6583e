#pragma once

#include "cli/invocation.h"
#include "cli/options.h"
#include "cli/output.h"

// The functions that the command table refers to. Each gets validated arguments and returns an ExitCode.
namespace retrylab {

int attackCommand(const Invocation &call, const Options &options);
int attackProgramCommand(const Invocation &call, const Options &options);
int chaosCommand(const Invocation &call, const Options &options);
int checkCommand(const Invocation &call, const Options &options);
int codeCommand(const Invocation &call, const Options &options);
int completeCommand(const Invocation &call, const Options &options);
int designsCommand(const Invocation &call, const Options &options);
int gradeCommand(const Invocation &call, const Options &options);
int guaranteesCommand(const Invocation &call, const Options &options);
int helpCommand(const Invocation &call, const Options &options);
int killPointsCommand(const Invocation &call, const Options &options);
int lessonsCheckCommand(const Invocation &call, const Options &options);
int lessonsCollectCommand(const Invocation &call, const Options &options);
int lessonsListCommand(const Invocation &call, const Options &options);
int lessonsNewCommand(const Invocation &call, const Options &options);
int manPageCommand(const Invocation &call, const Options &options);
int newCommand(const Invocation &call, const Options &options);
int testFileCommand(const Invocation &call, const Options &options);
int newProgramCommand(const Invocation &call, const Options &options);
int pageCommand(const Invocation &call, const Options &options);
int powerCutCommand(const Invocation &call, const Options &options);
int powerCutTableCommand(const Invocation &call, const Options &options);
int raceCommand(const Invocation &call, const Options &options);
int reconcileCommand(const Invocation &call, const Options &options);
int retentionCommand(const Invocation &call, const Options &options);
int schedulesCommand(const Invocation &call, const Options &options);
int submitCommand(const Invocation &call, const Options &options);
int trafficCommand(const Invocation &call, const Options &options);

} // namespace retrylab
