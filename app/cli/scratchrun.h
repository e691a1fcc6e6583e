#pragma once

#include "cli/options.h"
#include "cli/workfolder.h"
#include "simulation/engine/runexecutor.h"

namespace retrylab {

/// One run on a new lab file of its own, for verbs that do one thing after the other on it.
class ScratchRun
{
public:
    /// The file is called name.sqlite.
    static Result<std::unique_ptr<ScratchRun>> make(const Experiment &experiment, const QString &name, const Options &options,
                                                    const RunOptions &runOptions = {});

    Run &run() { return *m_run; }
    const Moment &now() const { return m_run->timeline().latest(); }
    /// Until nothing is left to do; false if something failed.
    bool wait();

private:
    WorkerPool m_pool;
    std::shared_ptr<WorkFolder> m_folder;
    std::unique_ptr<Run> m_run; ///< Goes first: its workers use the folder.

    ScratchRun();
};

} // namespace retrylab
