#pragma once

#include "handlers/sandbox/programsandbox.h"
#include "support/platform/boundprocess.h"

#include <QProcessEnvironment>

namespace retrylab {

/// A class's programs get only the variables that toolchains need, because their output reaches a feedback page.
/// `overrides` are "NAME=VALUE", or "NAME" to remove a variable.
QProcessEnvironment environmentIn(const ProgramSandbox &sandbox, const QStringList &overrides = {});

/// Starts a program with the sandbox's rules, environment and folders. A working directory that is already set stays.
/// Blocks until the program runs.
Result<> launchIn(const ProgramSandbox &sandbox, BoundProcess &process, const QStringList &argv,
                  const QStringList &overrides = {});

/// Limits the size of the files that the calling process writes, and turns off core dumps. Does nothing on Windows.
void limitFileSizes();

} // namespace retrylab
