#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QMap>
#include <QStringList>

#include <optional>

namespace retrylab {

/// An in-memory copy of a folder, except the -shm files, which SQLite rebuilds when it opens a database. Successive states share
/// the data of unchanged files (implicit sharing).
class FolderState
{
public:
    /// `before` is an earlier state of the same folder to share data with.
    static FolderState read(const QString &folder, const FolderState &before = {});
    /// Replaces the entire contents of the folder. Fails with readError(), if there is one.
    Result<> write(const QString &folder) const;
    /// Set if the system failed to read a file, so that the state is incomplete.
    const std::optional<Error> &readError() const { return m_readError; }

    /// Null if there is no such file.
    QByteArray file(const QString &name) const { return m_files.value(name); }
    const QMap<QString, QByteArray> &files() const { return m_files; }
    qint64 bytes() const;
    FolderState without(const QStringList &names) const;
    bool operator==(const FolderState &) const = default;

private:
    QMap<QString, QByteArray> m_files; ///< By relative path. Folder paths end in "/".
    std::optional<Error> m_readError;
};

} // namespace retrylab
