#pragma once

#include "design/request.h"
#include "durability/story.h"
#include "labfile/diskstate.h"
#include "program/crashstateclass.h"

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
    std::optional<Reply> reply;   ///< What the client had already received.
    std::optional<Counts> counts; ///< None if the file is corrupt.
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
};

/// Replays a run without faults in the disk model. `output` is its standard output, and `classes` are the states that kills can
/// leave; those are left out.
PowerCuts simulatePowerCuts(const ObservedRun &run, const QByteArray &output, const std::vector<CrashStateClass> &classes,
                            const std::stop_token &stop);

} // namespace retrylab
