#pragma once

#include "model/design/request.h"
#include "storage/labfile/rows.h"
#include "storage/labfile/settings.h"
#include "support/base/error.h"

#include <QMap>

namespace retrylab {

/// What a service has done: an email, a charge, or a job on the server.
struct Effect
{
    qint64 id = 0;
    std::optional<QString> key = {};
    QString scope = {}, payload = {};
    qint64 expiresUs = 0; ///< When the service forgets the key, if it ever does.

    bool belongsTo(const Request &request) const { return scope == request.scope && payload == request.payload; }
    bool operator==(const Effect &) const = default;
};

/// The SQLite file passed to a user's program, and the services' ledger next to it. These functions block and need exclusive use
/// of the files.
namespace requestfile {

/// File names within a workspace folder.
inline const QString name = QStringLiteral("lab.sqlite");
inline const QString journalName = name + QStringLiteral("-journal");
inline const QString walName = name + QStringLiteral("-wal");

Result<> create(const QString &path, Journal journal, const QString &schema, bool hasLedger = false);

/// The contents after SQLite's crash recovery, which any connection performs on its first read.
struct Contents
{
    bool intact = false;             ///< The file is undamaged, and has a readable `jobs` table.
    QMap<qint64, QString> jobs = {}; ///< Payloads by ID.
    qint64 records = 0;              ///< Rows in `requests`, which a program does not have to use.
    QList<Effect> effects = {};
    bool isDamaged = false;

    Counts counts() const { return {jobs.size(), records}; }
    bool operator==(const Contents &) const = default;
};
/// Fails only because of the machine. Whatever the program has done to the file is part of the contents.
Result<Contents> inspect(const QString &path);

Result<> deleteRecords(const QString &path);

} // namespace requestfile

} // namespace retrylab
