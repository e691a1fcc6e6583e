#pragma once

#include <QStringList>

// What a class's programs need to read outside the system's folders. No result contains the user's home folder, data folder,
// temporary folder or current directory.
namespace retrylab {

/// The variables that tell interpreters and compilers where to look. Each is a list of paths.
QStringList searchPathVariables();
/// The variables that name an installation, such as an active virtual environment.
QStringList installationVariables();

/// Where "pip install --user" installs, as PYTHONUSERBASE names it. Empty if it has installed nothing.
QString pythonUserBase();

/// An executable, and the programs and libraries that were installed with it.
QStringList installationOf(const QString &executable);
/// The programs and files that the user's command names, and the installations and packages that the environment names.
QStringList toolchainOf(const QStringList &words);

} // namespace retrylab
