#pragma once

#include "model/events/outcome.h"
#include "storage/labfile/diskstate.h"

#include <optional>

namespace retrylab {

class Run;

/// The files from which the server restarts after a power cut.
struct Restart
{
    DiskState files;
    PowerCutReport report;
};

/// How to execute an experiment. Unlike the experiment, these options are not saved with the run.
struct RunOptions
{
    struct Continuation
    {
        const Run *run = nullptr; ///< It has just lost its power. It is read only while the new run is constructed.
        Restart restart;
    };

    /// Replaces the contents of the tables.
    std::optional<Tables> initialRows = {};
    /// For a file that is discarded: syncs are recorded but not issued. A kill cannot tell the difference.
    bool skipsSyncs = false;
    /// Nobody watches the run, so a process that dies without being killed is a problem with the machine, and not an experiment.
    bool isUnattended = false;
    /// Stops traffic while a run file can still hold it.
    bool staysSavable = false;
    /// Where the files after a power cut go. By default, beside the lab file.
    QString cutFolder = {};
    /// Makes this a copy of another run. The file is overwritten.
    std::optional<Continuation> continues = {};
};

} // namespace retrylab
