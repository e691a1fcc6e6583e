#pragma once

#include <QString>

#include <memory>

class QProcess;

namespace retrylab {

/// The name of the kill mechanism: "SIGKILL", or "TerminateProcess" on Windows.
QString killWord();
/// The signal number or exit code of a process killed that way.
int killNumber();
/// Describes a terminated process's signal number or exit code: "signal 9".
QString deathText(int number);

/// Makes Windows kill the child when this process ends for any reason. Call before starting it. Does nothing on Linux, where the
/// worker sets PR_SET_PDEATHSIG itself. Any other program needs a BoundProcess.
void bindToThisProcess(QProcess &process);
/// Like bindToThisProcess(), but Windows also kills the child and its descendants when the result is released. A `processLimit`
/// of 0 means none.
std::shared_ptr<void> startInOwnJob(QProcess &process, int processLimit);

/// Call at the end of main(). Returns the exit code, or exits at once on Windows, where unloading Qt can hang under Wine.
int leaveWith(int exitCode);

} // namespace retrylab
