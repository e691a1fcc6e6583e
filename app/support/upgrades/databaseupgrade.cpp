#include "support/upgrades/databaseupgrade.h"

using namespace Qt::StringLiterals;

namespace retrylab {

/// Version 2 allowed NULL in requests.result, and version 3 added the outbox. In version 4, jobs may have a key.
QStringList labFileUpgrade(bool hasRecordKey)
{
    return {u"CREATE TABLE requests_new(scope TEXT NOT NULL, rid TEXT NOT NULL, payload TEXT NOT NULL, result INTEGER, "
            "stored_at INTEGER NOT NULL%1)"_s.arg(hasRecordKey ? u", PRIMARY KEY(scope, rid)"_s : QString()),
            u"INSERT INTO requests_new SELECT scope, rid, payload, result, stored_at FROM requests ORDER BY rowid"_s,
            u"DROP TABLE requests"_s,
            u"ALTER TABLE requests_new RENAME TO requests"_s,
            u"CREATE TABLE IF NOT EXISTS outbox(id INTEGER PRIMARY KEY, recipient TEXT NOT NULL, text TEXT NOT NULL, "
            "sent_at INTEGER)"_s,
            u"PRAGMA user_version=4"_s};
}

/// Version 2 added the cache, and version 3 the payload of a charge.
QStringList servicesFileUpgrade()
{
    return {u"CREATE TABLE IF NOT EXISTS numbers(id INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE, result INTEGER NOT NULL)"_s,
            u"ALTER TABLE charges ADD COLUMN payload TEXT"_s, u"PRAGMA user_version=3"_s};
}

} // namespace retrylab
