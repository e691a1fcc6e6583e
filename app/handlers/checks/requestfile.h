#pragma once

#include "storage/labfile/rows.h"
#include "storage/labfile/settings.h"
#include "support/base/error.h"

#include <QMap>

namespace retrylab {

/// The SQLite file passed to a user's program. It has only the textbook's `jobs` and `requests` tables. These functions block and
/// need exclusive use of the file.
namespace requestfile {

/// File names within a workspace folder.
inline const QString name = QStringLiteral("lab.sqlite");
inline const QString journalName = name + QStringLiteral("-journal");
inline const QString walName = name + QStringLiteral("-wal");

Result<> create(const QString &path, Journal journal);

/// The contents after SQLite's crash recovery, which any connection performs on its first read.
struct Contents
{
    bool intact = false;
    QMap<qint64, QString> jobs = {}; ///< Payloads by ID.
    qint64 records = 0;              ///< Rows in `requests`, which a program does not have to use.

    Counts counts() const { return {jobs.size(), records}; }
    bool operator==(const Contents &) const = default;
};
Contents inspect(const QString &path);

Result<> deleteRecords(const QString &path);

} // namespace requestfile

} // namespace retrylab
