#pragma once

#include "labfile/settings.h"
#include "program/programcommand.h"
#include "program/programreport.h"

#include <functional>

namespace retrylab {

struct ProgramAttackOptions
{
    ProgramCommand command;
    Request request;                   ///< The example from which all requests are derived.
    Journal journal = Journal::Delete; ///< With Wal, the file is created in WAL mode.
    QString folder;                    ///< Must be empty and used by nothing else.
    bool cutsPower = false;
    quint32 seed = 1;
    QList<ProgramCheck> checks = programChecks(); ///< Must include their prerequisites. The power cut also needs `cutsPower`.
    int timeoutMs = TracedCommand().timeoutMs;
    std::stop_token stop = {};
    std::function<void(const CheckResult &)> checked = {}; ///< Called on the calling thread after each check.
};

/// Model-based testing: runs the histories of every ProgramCheck on a user's program, and compares them with the Specification.
/// Blocks; callable from any thread.
ProgramReport attackProgram(const ProgramAttackOptions &options);

} // namespace retrylab
