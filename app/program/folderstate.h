#pragma once

#include "base/error.h"

#include <QByteArray>
#include <QMap>
#include <QStringList>

#include <optional>

namespace retrylab {

/// All that lies in a folder at one moment, but for what SQLite builds anew when it opens a database. What did not change
/// from one state to the next is there only once.
class FolderState
{
public:
    /// before: of the same folder, a moment earlier.
    static FolderState read(const QString &folder, const FolderState &before = {});
    /// The folder then has this, and nothing else.
    Result<> write(const QString &folder) const;

    /// Null if there is no such file.
    QByteArray file(const QString &name) const { return m_files.value(name); }
    const QMap<QString, QByteArray> &files() const { return m_files; }
    qint64 bytes() const;
    FolderState without(const QStringList &names) const;
    bool operator==(const FolderState &) const = default;

private:
    QMap<QString, QByteArray> m_files; ///< By their paths inside; folders have a "/" at the end.
};

} // namespace retrylab
