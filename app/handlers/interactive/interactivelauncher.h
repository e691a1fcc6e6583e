#pragma once

#include "handlers/checks/assignment.h"
#include "handlers/tracing/programlaunch.h"
#include "storage/labfile/scratchfolder.h"

#include <optional>

namespace retrylab {

/// A Python handler to run by hand.
struct InteractiveProgram
{
    QString code;
    std::optional<ProgramCommand> command = {}; ///< Starts a file that contains `code`. Without it, a temporary copy runs.
};

/// Keeps the Python runner installed between requests, because installing it takes longer than a request.
class InteractiveLauncher
{
public:
    /// No process may exist if the program has changed. Blocks.
    Result<ProgramLaunch> launchFor(const InteractiveProgram &program, const Assignment &assignment);

private:
    Result<> install(const ProgramCommand &command);

    ScratchFolder m_folder;
    QStringList m_argv; ///< The command that m_script starts.
    ProgramLaunch m_script;
    std::optional<QString> m_code; ///< The code that m_current starts.
    ProgramLaunch m_current;
};

} // namespace retrylab
