#pragma once

#include "support/base/error.h"

// A process can fail to start because of its program, or because the machine has run out of processes, memory, descriptors or
// disk space. The latter must never count against the program.
namespace retrylab {

/// Whether this errno value blames the machine.
bool isMachineErrno(int number);

/// ErrorCode::CannotStart for an errno value.
Error startErrorFor(const QString &program, int number);

/// The line of a failed program's output that blames the machine, such as "sh: Cannot fork". Empty if there is none.
QString machineFailureIn(const QString &output);

/// Whether the system's message about a failed call blames the machine, and not one file or program.
bool blamesMachine(const QString &systemMessage);

/// Whether this is an ErrorCode::CannotStart that blames the machine.
bool isMachineStartFailure(const Error &error);

} // namespace retrylab
