#pragma once

#include "storage/labfile/sqlitefile.h"
#include "storage/services/outsiderows.h"

#include <QSet>
#include <QSqlQuery>
#include <QVariant>

#include <memory>
#include <optional>

namespace retrylab {

/// What became different in the services' file between two looks.
struct OutsideChanges
{
    bool all = false;       ///< These are all the rows; those known before are gone.
    OutsideTables added;
    QList<qint64> refunded; ///< Charges known before, by id.
    bool forgotten = false; ///< The numbers known before are gone.
    bool isEmpty() const { return !all && !forgotten && added == OutsideTables() && refunded.isEmpty(); }
};

/// One connection to the file of the services outside: the mails they have sent, the charges they have made, and the numbers
/// that a cache keeps. It belongs to the thread that opened it. Each change is a transaction of its own, and outlives the
/// process that made it, but for those numbers: see forget().
class OutsideFile
{
public:
    /// "RtOu". Version 2 added the numbers, and version 3 the payload of a charge.
    static constexpr FileMark mark{0x52744f75, 3};

    /// Makes the file if there is none. Refuses, and never changes, what is no such file; see inspectFile().
    static Result<std::unique_ptr<OutsideFile>> open(const QString &path, bool skipsSyncs = false);
    ~OutsideFile();
    OutsideFile(const OutsideFile &) = delete;
    OutsideFile &operator=(const OutsideFile &) = delete;

    /// The row of what was asked for, and whether it was there before, so that nothing was done now.
    struct Row
    {
        qint64 id = 0;
        bool known = false;
    };
    /// Sends a mail. A number is sent only once; an empty one is none. The mail's id is not looked at.
    Result<Row> send(const MailRow &mail);
    /// Charges. A key is charged only once, even if that was paid back; an empty one is none.
    Result<Row> charge(const QString &key, const QString &reference, const QString &payload = {});
    /// Nothing for a charge that is older than version 3 of the file.
    Result<std::optional<QString>> payloadOfCharge(qint64 charge) const;
    /// Pays a charge back, once.
    Result<Row> refund(qint64 charge);
    /// Has the cache keep a request's number with its result, once. The row's id is the result that it keeps.
    Result<Row> keep(const QString &key, qint64 result);
    /// Whether the cache knows this number. The row's id is the result.
    Result<Row> find(const QString &key);
    /// The cache loses its numbers, as one does that is restarted. Says whether it had any.
    Result<bool> forget();
    /// Forgets everything. Message numbers begin anew with an emptied outbox, so that both must be emptied together.
    Result<> clear();

    /// Writes a consistent copy. The path must not exist.
    Result<> copyTo(const QString &path) const;

    /// What is new since this object's last look. Costs microseconds when nothing is.
    Result<OutsideChanges> look();

private:
    OutsideFile(const QString &path, const QString &connection) : m_path(path), m_connection(connection) {}

    QSqlDatabase database() const { return QSqlDatabase::database(m_connection, false); }
    /// The statement, done and at its first row if it has one.
    Result<QSqlQuery> run(const QString &sql, const QVariantList &values = {}) const;
    bool isUpToDate() const;
    Result<> bringUpToDate();
    Result<> transact(const QStringList &statements) const;
    Result<Row> insert(const QString &sql, const QVariantList &values, const QString &sameKey);
    Result<OutsideChanges> readChanges();

    /// How far look() has seen.
    struct Seen
    {
        qint64 mails = 0; ///< How many, and the last one's id.
        qint64 lastMail = 0;
        qint64 charges = 0;
        qint64 lastCharge = 0;
        QSet<qint64> refunded;
        qint64 numbers = 0;
        qint64 lastNumber = 0;
    };
    QString m_path;
    QString m_connection;
    std::optional<qint64> m_version; ///< PRAGMA data_version at the last look; none: this connection has changed something.
    std::optional<Seen> m_seen;
};

} // namespace retrylab
