#pragma once

#include "support/base/error.h"

#include <QStringList>

namespace retrylab {

/// What a tested program, or its build, may use. All paths are canonical.
struct ProgramSandbox
{
    enum class Trust {
        Own,             ///< One's own program. Its writes are confined where that is possible.
        Class,           ///< Reads and sockets are confined too. It does not start where that is impossible.
        UnconfinedClass, ///< It has only the private folders and the environment of a class's program.
        Full,            ///< It has the user's permissions, environment and home folder.
    };

    Trust trust = Trust::Own;
    QStringList writable = {};
    QStringList readable = {};  ///< For Trust::Class, in addition to the system's folders and the writable ones.
    QString privateFolder = {}; ///< Contains the three folders below. They are empty strings without it.
    bool isBuild = false;       ///< It may create symbolic links and change permissions.

    QString workingDirectory() const;
    QString temporaryFolder() const;
    QString homeFolder() const;
    /// Creates the private and writable folders that are missing, as they are if an unconfined program has deleted them.
    Result<> createFolders() const;

    bool isConfined() const;
    QStringList writablePaths() const;
    QStringList readablePaths() const;
    /// These follow symbolic links. The file need not exist.
    bool mayWrite(const QString &path) const;
    bool mayRead(const QString &path) const;
};

/// Whether the path is one of these or lies below one. It only compares the texts.
bool isWithin(const QString &path, const QStringList &folders);
/// The canonical paths of those that exist.
QStringList canonicalPaths(const QStringList &paths);

} // namespace retrylab
