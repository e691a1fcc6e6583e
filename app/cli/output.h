#pragma once

#include "cli/exitcode.h"
#include "support/base/error.h"

#include <QByteArray>
#include <QList>

namespace retrylab {

/// Prints one line on standard error, after the program's name.
void complain(const QString &line);
/// Prints on standard output.
void printText(const QString &text);
/// These print the problem and return its exit code.
ExitCode usageError(const QString &line);
ExitCode runError(const Error &error);
/// ExitOk if there are none. A refusal is a usage error.
ExitCode reportErrors(const QList<Error> &errors);
void warnIgnored(const QString &optionName, const QString &context);

/// Writes a file atomically, or writes to standard output if the path is "-". See replacing.h for `force`.
Result<> writeOutput(const QString &typedPath, const QByteArray &bytes, bool force = false);

/// For the end of main(): on a full disk, printing only fails here. Returns the final exit code.
int flushOutput(int exitCode);

} // namespace retrylab
