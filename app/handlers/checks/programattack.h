#pragma once

#include "handlers/checks/programreport.h"
#include "handlers/tracing/programcommand.h"
#include "storage/labfile/settings.h"
#include "support/base/parallel.h"

#include <functional>

namespace retrylab {

struct ProgramAttackOptions
{
    ProgramCommand command;
    Request request;                   ///< The example from which all requests are derived.
    Journal journal = Journal::Delete; ///< With Wal, the file is created in WAL mode.
    QString folder;                    ///< Must be empty and used by nothing else.
    bool cutsPower = false;
    bool requiresStrictDurability = false; ///< A deleted journal can reappear unless its directory was synced.
    quint32 seed = 1;
    const Assignment *assignment = &handlerAssignment();
    QList<ProgramCheck> checks = assignment
                                     ->checks(); ///< Must include their prerequisites. The power cut also needs `cutsPower`.
    int timeoutMs = TracedCommand().timeoutMs;
    bool repeatsTimeouts = true; ///< A timeout in real time counts only if it happens twice.
    /// They are tried in this order until one can follow the program. The Python runner is tried only for Python programs.
    QList<TracerKind> tracers = {TracerKind::Python, TracerKind::Seccomp, TracerKind::None};
    bool testsEveryRule = false; ///< For grading; see Assignment::prerequisitesWithinRule().
    bool keepsHistories = false; ///< Fill in CheckResult::survived.
    int threads = parallelThreadCount();
    std::stop_token stop = {};
    /// Called on the calling thread after each check, and again if its result changes or testing starts over.
    std::function<void(const CheckResult &)> checked = {};
};

/// Model-based testing: runs the histories of an assignment's checks on a user's program, and compares them with the
/// Specification. Blocks; callable from any thread.
ProgramReport attackProgram(const ProgramAttackOptions &options);

} // namespace retrylab
