#pragma once

#include "handlers/tracing/programcommand.h"
#include "handlers/tracing/pythonfinder.h"
#include "handlers/tracing/skippedstatement.h"
#include "handlers/tracing/tracedcommand.h"

#include <QDateTime>

namespace retrylab {

/// How to start a user's program under each tracer, in any working directory.
class ProgramLaunch
{
public:
    /// Finds the interpreter, bypassing the shim of a version manager such as pyenv, which takes ten times as long to start. Runs
    /// the interpreter but not the program. Blocks.
    static Result<ProgramLaunch> prepare(const ProgramCommand &command);

    /// Set for a Python program.
    const std::optional<PythonInterpreter> &python() const { return m_python; }
    /// Writes the Python runner into `folder` and tests its hooks. Fails with ErrorCode::CannotHold if they do not work
    /// with this Python, and with another error if the machine is at fault.
    Result<> installRunner(const QString &folder, const std::stop_token &stop);
    /// If the Python script defines submit() and ignores its arguments, makes the launch call that function, and returns true.
    /// `folder` is as for installRunner().
    Result<bool> callSubmitFunction(const QString &folder);
    /// After callSubmitFunction() has returned true: the statements that the call leaves out. Runs none of the script. Blocks.
    Result<QList<SkippedStatement>> skippedStatements() const;
    /// After installRunner(), makes the runner call a function of the script, with this function of the module `services`. The
    /// arguments of commandFor() then begin with the script's function and the options in runner/assignment.py.
    void callFunctionsWith(const QString &service);
    /// The Python runner's clock starts in this minute, always at the same point of it. The default is the time of prepare().
    void startClockAt(const QDateTime &time);
    /// Fills in the tracer, the arguments, the sandbox and the environment.
    TracedCommand commandFor(TracerKind tracer, const QStringList &arguments) const;
    /// The folders whose files the program may open by a relative path.
    const QStringList &sourceFolders() const { return m_sourceFolders; }
    /// The command's sandbox, with a private folder that must be canonical.
    ProgramSandbox sandboxIn(const QString &privateFolder) const;

private:
    Result<> writeRunner(const QString &folder);
    void useInterpreter(const QString &executable);

    ProgramSandbox m_sandbox;
    ProgramSandbox m_interpreterSandbox; ///< For running the interpreter without the program.
    QStringList m_argv;
    std::optional<PythonInterpreter> m_python;
    QStringList m_sourceFolders;
    QStringList m_runnerArgv, m_runnerRequest;
    qint64 m_epochUs = 0; ///< Where simulated time starts.
};

} // namespace retrylab
