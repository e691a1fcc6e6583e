#pragma once

#include "base/error.h"
#include "design/request.h"

#include <QByteArray>
#include <QStringList>

namespace retrylab {

/// How a program of the user's own is called: COMMAND FILE SCOPE RID PAYLOAD.
struct ProgramCommand
{
    QStringList words; ///< The program's path, and the arguments that it always gets.

    /// As one types it in a terminal; quotation marks hold words together, and no shell reads it. The program must be there.
    static Result<ProgramCommand> fromText(const QString &text);
    /// A program, or a source that an interpreter runs: which one, its name or first line says.
    static Result<ProgramCommand> fromFile(const QString &path);

    /// What a version manager as pyenv puts before an interpreter takes ten times as long as the interpreter to start. The same
    /// without it, as the interpreter itself says where it is. Blocks.
    ProgramCommand withoutShim() const;

    QList<QByteArray> with(const QString &file, const Request &request) const;
    QString text() const; ///< To be typed.
};

/// What it has answered: the last line that is an answer, however it is dressed, as in ('NEW', 1).
struct ProgramAnswer
{
    Reply reply;
    qsizetype end = 0; ///< Of it, in what the program has said.

    static std::optional<ProgramAnswer> in(const QByteArray &said);
};

} // namespace retrylab
