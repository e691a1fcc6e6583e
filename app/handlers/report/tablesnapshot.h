#pragma once

#include "handlers/files/requestfile.h"
#include "handlers/tracing/folderstate.h"

#include <QStringList>

namespace retrylab {

/// The committed rows of a program's database at one moment, as text.
struct TableSnapshot
{
    struct Table
    {
        QString name;
        QStringList columns;
        QList<QStringList> rows; ///< The first ones, if there are very many. Long values are cut short.
        qint64 rowCount = 0;
        bool operator==(const Table &) const = default;
    };
    bool isIntact = false;
    QList<Table> tables; ///< In the order of their creation, so `jobs` is first.
    QList<Effect> effects = {};

    /// Writes the files into `scratchFolder` and lets SQLite recover them there. Blocks.
    static Result<TableSnapshot> read(const FolderState &files, const QString &scratchFolder);
    /// The text of a cell with this value.
    static QString cellText(const QString &value);
    /// It has no columns if it does not exist.
    Table table(const QString &name) const;
    bool operator==(const TableSnapshot &) const = default;
};

} // namespace retrylab
