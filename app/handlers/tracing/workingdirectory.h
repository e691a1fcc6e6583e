#pragma once

#include "handlers/sandbox/programsandbox.h"

namespace retrylab {

/// Creates a sandbox's folders, and makes the contents of the source folders readable in its working directory. Small files are
/// copied. The rest is linked, unless the program could change the user's files through the links. Databases are left out,
/// because they would be the state of an earlier run.
Result<> createWorkingDirectory(const ProgramSandbox &sandbox, const QStringList &sourceFolders);

} // namespace retrylab
