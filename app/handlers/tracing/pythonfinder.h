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

    bool isAtLeast(int minor) const { return QVersionNumber::fromString(version) >= QVersionNumber(3, minor); }
};

/// Runs the command once. Blocks.
std::optional<PythonInterpreter> probePython(const QStringList &command);

/// Tries the active virtual environment, `preferred`, the active conda environment, python3, python and py, and then the folders
/// that installers use without changing PATH. The error says how to install Python. Blocks.
Result<PythonInterpreter> findPython(const QStringList &preferred = {});

/// The interpreter of a virtual environment named .venv or venv in this folder; empty if there is none.
QString virtualEnvironmentIn(const QString &folder);

} // namespace retrylab
