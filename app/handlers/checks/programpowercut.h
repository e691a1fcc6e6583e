#pragma once

#include "handlers/files/commitsettings.h"
#include "handlers/files/crashstateclass.h"
#include "handlers/checks/replyreader.h"
#include "model/design/request.h"
#include "storage/durability/story.h"
#include "storage/labfile/diskstate.h"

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
    DiskState disk;               ///< The files after the restart, before recovery.
    QList<TraceEntry> trace = {}; ///< What the program had done by then.
    /// If set, SQLite's files are complete, and these other files have lost their data because they were never synced.
    QStringList lostFiles = {};
    bool isHarmless = false;                     ///< Only an example: a kill can leave the same rows.
    bool hasIdleConnection = false;              ///< Another connection was open, so closing did not checkpoint.
    bool restoresJournal = false;                ///< The journal's deletion was not durable.
    std::optional<CommitSettings> settings = {}; ///< Of the request's last commit.
};

struct PowerCuts
{
    bool isSupported = false;          ///< False if the disk model cannot represent the program's file use; nothing was tested.
    QStringList unsupportedFiles = {}; ///< The synced files beside the database that are the reason.
    QList<PowerCutFinding> findings;
    std::optional<PowerCutFinding> harmless = {}; ///< A cut after the reply that leaves the same rows as a kill, to show.
    int cutPoints = 0;
    quint64 states = 0; ///< Disk states explored.
    std::optional<CommitSettings> settings = {};
    bool needsSoleConnection = false; ///< In WAL mode, it could not be tested with another connection open.
};

/// Replays a run without faults in the disk model. `classes` are the states that kills can leave; those are left out.
/// Unless `isStrict`, findings in which a deleted journal reappears are in addition to all others, so the caller can set them
/// aside.
PowerCuts simulatePowerCuts(const ObservedRun &run, const QList<TraceEntry> &entries, const ProgramAnswer &answer,
                            const std::vector<CrashStateClass> &classes, bool isStrict, const std::stop_token &stop);

} // namespace retrylab
