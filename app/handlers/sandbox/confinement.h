#pragma once

#include "handlers/sandbox/programsandbox.h"

#include <functional>

namespace retrylab {

/// Whether this system enforces a sandbox's rules, which needs Linux with Landlock. The first call finds out with a write that
/// must fail.
bool canConfine();

/// Restricts the calling process for good, and ends it if that fails. It only makes system calls, so a child can call it between
/// fork() and execve().
using Confinement = std::function<void()>;

/// Does nothing for a sandbox that is not confined. An error is about starting `program`.
Result<Confinement> confinementFor(const ProgramSandbox &sandbox, const QString &program);

} // namespace retrylab
