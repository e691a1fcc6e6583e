#pragma once

#include "handlers/checks/programattack.h"
#include "handlers/checks/programstage.h"

namespace retrylab {

/// An exception, a syntax error, or the line at which the program was stopped.
struct ProgramException
{
    SourceLine place;
    QString message;
};

/// The outcome of testing a request handler.
struct HandlerTest
{
    ProgramReport report = {};
    std::optional<ProgramException> exception = {}; ///< What kept the program from being tested, or ended firstFailure().

    /// The failure to fix first.
    std::optional<ProgramFailure> firstFailure() const;
    QList<ProgramStage> stagesWith(CheckResult::Status status) const;
    /// The first stage up to `last` that did not pass.
    std::optional<ProgramStage> firstOpenStage(ProgramStage last) const;
};

/// Finds the exception in a report.
HandlerTest handlerTestOf(const ProgramReport &report);

/// Links a running test to its caller.
struct TestObserver
{
    std::stop_token stop = {};
    std::function<void(const CheckResult &)> checked = {}; ///< Called on the testing thread for each requested check.
};

/// Runs the checks up to a stage on a copy of Python code, so the student can go on editing. After a failure, only the checks of
/// earlier stages are finished. Blocks.
HandlerTest testStage(const QString &code, ProgramStage stage, const TestObserver &observer = {});
/// How the course tests an assignment's file. The folder is not set.
ProgramAttackOptions courseOptions(const Assignment &assignment, const QString &path);
/// Runs every check of the handler, whatever fails. Durability is strict, as in the course. Blocks.
HandlerTest testCommand(const ProgramCommand &command, bool cutsPower, const TestObserver &observer = {});

/// The absolute path of the script that a command runs. Empty if it names no text file. Blocks.
QString sourcePathOf(const ProgramCommand &command);

} // namespace retrylab
