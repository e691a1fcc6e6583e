#pragma once

#include "handlers/sandbox/programsandbox.h"

#include <QStringList>
#include <QVersionNumber>

#include <optional>

namespace retrylab {

/// A Python 3 that starts and has the sqlite3 module.
struct PythonInterpreter
{
    QString executable;           ///< The real one, not a launcher or the shim of a version manager.
    QString version;              ///< "3.12.1"
    QStringList environment = {}; ///< "NAME=VALUE" overrides that it needs.
    QString sqliteVersion = {};

    bool isAtLeast(int minor) const { return QVersionNumber::fromString(version) >= QVersionNumber(3, minor); }
    /// Windows may redirect what the Microsoft Store's Python writes in the temporary folder.
    bool isFromStore() const { return executable.contains(u"/WindowsApps/", Qt::CaseInsensitive); }
};

/// Runs the command. Returns nothing if it is not a Python 3, and ErrorCode::CannotStart with the cause if it fails. Blocks.
Result<std::optional<PythonInterpreter>> probePython(const QStringList &command, const ProgramSandbox &sandbox);

/// Tries pythonLocations() in order. A Python that is too old or from the Microsoft Store is the last resort.
/// The error is ErrorCode::CannotStart if an installed Python fails, and otherwise says how to install one. Blocks.
Result<PythonInterpreter> findPython(const QStringList &preferred = {});

/// The interpreter of a virtual environment named .venv or venv in this folder; empty if there is none.
QString virtualEnvironmentIn(const QString &folder);

} // namespace retrylab
