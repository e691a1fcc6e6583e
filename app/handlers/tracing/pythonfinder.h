#pragma once

#include "support/base/error.h"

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

/// Runs the command once. Blocks.
std::optional<PythonInterpreter> probePython(const QStringList &command);

/// Tries pythonLocations() in order. A Python that is too old or from the Microsoft Store is the last resort.
/// The error says how to install Python. Blocks.
Result<PythonInterpreter> findPython(const QStringList &preferred = {});

/// The interpreter of a virtual environment named .venv or venv in this folder; empty if there is none.
QString virtualEnvironmentIn(const QString &folder);

} // namespace retrylab
