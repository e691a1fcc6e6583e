#pragma once

#include "durability/story.h"
#include "labfile/diskstate.h"
#include "program/observedrun.h"
#include "program/requestfile.h"

#include <stop_token>

namespace retrylab {

/// How a power cut produced a disk state, according to the disk model.
struct PowerLoss
{
    Trace trace; ///< The operations that the program issued.
    Story story; ///< Which of them reached the disk.
};

/// A state that a power cut can leave but a kill cannot.
struct PowerCutFinding
{
    bool afterReply = false; ///< The client had already received its reply.
    requestfile::Contents contents;
    PowerLoss loss;
    DiskState disk; ///< The files after the restart, before recovery.
};

struct PowerCuts
{
    bool isSupported = false; ///< False if the disk model cannot represent the program's file use; nothing was tested.
    QList<PowerCutFinding> findings;
    int cutPoints = 0;
    quint64 states = 0;   ///< Disk states explored.
    bool mayUndo = false; ///< A deleted journal can reappear and roll back the last acknowledged commit.
    bool stopped = false;
};

struct ProgramPowerCutInput
{
    const ObservedRun &run;
    std::optional<qsizetype> replyEnd; ///< The reply's end offset in the output, if it acknowledged the request.
    requestfile::Contents end;         ///< The final state without faults.
    QList<Counts> killCounts;          ///< Row counts that kills can leave, which are already tested.
    QList<Counts> killCountsAfterReply;
    std::stop_token stop;
};

PowerCuts simulatePowerCuts(const ProgramPowerCutInput &input);

} // namespace retrylab
