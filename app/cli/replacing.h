#pragma once

#include "support/base/error.h"
#include "support/files/atomicwrite.h"

#include <QList>
#include <QString>
#include <QStringList>

// Which existing files a command may replace. Without --force, these are only:
//  - a file that already has the new bytes;
//  - at a name that the user typed, an empty file, a figure by another figure, and runs without slide texts by other runs.
// Files are recognised by content. The refusals of writeWhole() apply even with --force.
namespace retrylab {

enum class OutputKind {
    Figure,  ///< A PDF or a picture.
    Runs,    ///< A run file or web page without slide texts.
    Lecture, ///< One that may have slide texts.
    Other,
};

/// For use before long work: refuses a typed name at which writeOutputs() is certain to refuse this kind of output.
Result<> checkOutputName(const QString &typedPath, OutputKind kind, bool force);

/// Whether writing this file would replace one with other bytes.
bool changesExistingFile(const OutputFile &file);

/// Like writeFiles(), but writes nothing if a file needs --force. `namedPaths` are those of the set that the user typed.
[[nodiscard]] QList<Error> writeOutputs(const FileSet &set, const QStringList &namedPaths, bool force);

/// For lab files whose names the command chooses. --force replaces them, but no other database.
Result<> checkLabFileNames(const QStringList &paths, bool force);

} // namespace retrylab
