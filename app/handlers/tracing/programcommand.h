#pragma once

#include "handlers/sandbox/programsandbox.h"

#include <QStringList>

namespace retrylab {

/// The command line of a user's program, which is run as COMMAND FILE SCOPE RID PAYLOAD.
struct ProgramCommand
{
    QStringList argv;       ///< The program's path and its fixed arguments.
    QString directory = {}; ///< Where the program expects to be started. Empty for the current directory.
    ProgramSandbox sandbox = {};

    /// Splits a typed command, honouring quotes and ~/, without a shell. A script's name alone is enough. Fails if the
    /// program does not exist. Python is looked for only when the program is started.
    static Result<ProgramCommand> fromText(const QString &text, const QString &directory = {});
    /// An executable, or a script whose extension or #! line selects the interpreter.
    static Result<ProgramCommand> fromFile(const QString &path);

    QString text() const; ///< Quoted so that fromText() can parse it.
};

/// Whether this name stands for any Python 3, which is then looked for as findPython() does.
bool isAnyPython(const QString &name);

} // namespace retrylab
