#pragma once

#include "base/error.h"
#include "design/request.h"

#include <QByteArray>
#include <QStringList>

namespace retrylab {

/// The command line of a user's program, which is run as COMMAND FILE SCOPE RID PAYLOAD.
struct ProgramCommand
{
    QStringList argv; ///< The program's path and its fixed arguments.

    /// Splits a typed command, honouring quotes and ~/, without a shell. Fails if the program does not exist.
    static Result<ProgramCommand> fromText(const QString &text);
    /// An executable, or a script whose extension or #! line selects the interpreter.
    static Result<ProgramCommand> fromFile(const QString &path);

    /// Bypasses the shim of a version manager such as pyenv, which takes ten times as long to start as the interpreter. Runs the
    /// interpreter once to get its real path, so it blocks.
    ProgramCommand withoutShim() const;

    QList<QByteArray> argumentsFor(const QString &file, const Request &request) const;
    QString text() const; ///< Quoted so that fromText() can parse it.
};

/// The last line of the output that parses as a reply. Colours and surrounding punctuation are ignored, as in ('NEW', 1).
struct ProgramAnswer
{
    Reply reply;
    qsizetype end = 0; ///< The byte offset just past the reply in the output.

    static std::optional<ProgramAnswer> parse(const QByteArray &output);
};

} // namespace retrylab
