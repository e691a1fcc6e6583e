#pragma once

#include "model/design/design.h"

#include <QCoreApplication>
#include <QDir>
#include <QHash>
#include <QMap>
#include <QStringList>

#include <optional>

namespace retrylab {

/// Stores each of the user's designs as ID.json in a folder, which other windows may change at the same time.
/// The methods block on the disk.
class DesignStore
{
    Q_DECLARE_TR_FUNCTIONS(DesignStore)
public:
    struct Contents
    {
        QList<Design> designs;      ///< In order of creation.
        std::optional<Error> error; ///< Lists the unreadable files, which are left alone.
    };
    struct Unsaved
    {
        QStringList ids;
        std::optional<Error> error;
    };

    explicit DesignStore(const QString &folder) : m_folder(folder) {}

    /// Unique across windows. Does not block.
    static QString newId();

    Contents load();
    /// Writes what differs, and what earlier calls could not write. If another window has changed the same design, its version
    /// is kept as a copy.
    Unsaved update(const QList<Design> &before, const QList<Design> &after);

private:
    QString pathOf(const QString &id) const;
    Result<> replace(const QString &id, const std::optional<Design> &design);

    QDir m_folder;
    QHash<QString, QByteArray> m_lastSeen;          ///< Each file by ID, as this window last read or wrote it.
    QMap<QString, std::optional<Design>> m_pending; ///< No value means that the design was deleted.
};

} // namespace retrylab
