#include "storage/services/outsidefile.h"

#include "storage/labfile/diskfiles.h"
#include "support/platform/nativepath.h"
#include "support/upgrades/databaseupgrade.h"

#include <QFileInfo>
#include <QSqlError>
#include <QUuid>

namespace retrylab {

namespace {

/// NULL, of which a UNIQUE column may hold many.
QVariant orNull(const QString &text)
{
    return text.isEmpty() ? QVariant(QMetaType::fromType<QString>()) : QVariant(text);
}

/// Qt would make NULL of a null string.
QVariant notNull(const QString &text)
{
    return text.isNull() ? QStringLiteral("") : text;
}

QStringList tables()
{
    return {QStringLiteral("CREATE TABLE mails(id INTEGER PRIMARY KEY, number TEXT UNIQUE, recipient TEXT NOT NULL, "
                           "text TEXT NOT NULL)"),
            QStringLiteral("CREATE TABLE charges(id INTEGER PRIMARY KEY, key TEXT UNIQUE, reference TEXT NOT NULL, "
                           "refunded INTEGER NOT NULL DEFAULT 0, payload TEXT)"),
            // Few are, and each look asks which.
            QStringLiteral("CREATE INDEX refunds ON charges(id) WHERE refunded"),
            QStringLiteral("CREATE TABLE numbers(id INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE, result INTEGER NOT NULL)")};
}

} // namespace

Result<std::unique_ptr<OutsideFile>> OutsideFile::open(const QString &path, bool skipsSyncs)
{
    if (!QFileInfo::exists(path)) {
        const auto made = createFile(path, mark, tables(), skipsSyncs ? FileCare::Scratch : FileCare::Durable);
        if (!made && !QFileInfo::exists(path)) // Else another process was quicker.
            return made.error();
    }
    if (const auto known = inspectFile(path, mark); !known)
        return known.error();
    // From here on the object removes the connection, also when opening fails.
    std::unique_ptr<OutsideFile> file(new OutsideFile(path, QUuid::createUuid().toString()));
    // WAL with NORMAL never waits for the disk, and neither does who looks for who writes: what was committed outlives
    // any process, if not a power cut.
    const FileSettings settings{Journal::Wal, skipsSyncs ? Synchronous::Off : Synchronous::Normal};
    const auto db = openUnread(file->m_connection, path, settings.lockWaitMs);
    if (!db)
        return db.error();
    if (skipsSyncs) // Also while switching to WAL.
        QSqlQuery(*db).exec(QStringLiteral("PRAGMA synchronous=0"));
    if (const auto applied = applySettings(*db, path, settings); !applied)
        return applied.error();
    if (const auto ready = file->bringUpToDate(); !ready)
        return ready.error();
    return file;
}

Result<> OutsideFile::copyTo(const QString &path) const
{
    if (const auto removed = removeOrphanedSideFiles(path); !removed)
        return removed;
    const auto copied = run(QStringLiteral("VACUUM INTO ?"), {nativePath(path)});
    return copied ? Result<>(Done{}) : copied.error();
}

bool OutsideFile::isUpToDate() const
{
    const auto version = run(QStringLiteral("PRAGMA user_version"));
    return version && version->value(0).toUInt() == mark.formatVersion;
}

/// A file of an older format gets what it lacks, and keeps all that is in it.
Result<> OutsideFile::bringUpToDate()
{
    if (isUpToDate())
        return Done{};
    const auto migrated = transact(servicesFileUpgrade());
    return migrated || isUpToDate() ? Result<>(Done{}) : migrated; // Another process may have been quicker.
}

OutsideFile::~OutsideFile()
{
    QSqlDatabase::removeDatabase(m_connection);
}

Result<QSqlQuery> OutsideFile::run(const QString &sql, const QVariantList &values) const
{
    QSqlQuery query(database());
    query.setForwardOnly(true);
    bool ok = query.prepare(sql);
    for (const QVariant &value : values)
        query.addBindValue(value);
    ok = ok && query.exec();
    if (ok && query.isSelect())
        query.next();
    if (query.lastError().isValid())
        return errorFromSql(query.lastError(), m_path);
    return query;
}

Result<> OutsideFile::transact(const QStringList &statements) const
{
    for (const QString &sql : QStringList{QStringLiteral("BEGIN IMMEDIATE")} + statements + QStringList{QStringLiteral("COMMIT")}) {
        if (const auto done = run(sql); !done) {
            (void)run(QStringLiteral("ROLLBACK"));
            return done.error();
        }
    }
    return Done{};
}

Result<OutsideFile::Row> OutsideFile::insert(const QString &sql, const QVariantList &values, const QString &sameKey)
{
    m_version.reset();
    auto inserted = run(sql + QStringLiteral(" ON CONFLICT DO NOTHING"), values);
    if (!inserted)
        return inserted.error();
    if (inserted->numRowsAffected() > 0)
        return Row{inserted->lastInsertId().toLongLong(), false};
    const auto known = run(sameKey, {values.constFirst()});
    if (!known)
        return known.error();
    return Row{known->value(0).toLongLong(), true};
}

Result<OutsideFile::Row> OutsideFile::send(const MailRow &mail)
{
    return insert(QStringLiteral("INSERT INTO mails(number, recipient, text) VALUES(?, ?, ?)"),
                  {orNull(mail.number), notNull(mail.recipient), notNull(mail.text)},
                  QStringLiteral("SELECT id FROM mails WHERE number=?"));
}

Result<OutsideFile::Row> OutsideFile::charge(const QString &key, const QString &reference, const QString &payload)
{
    return insert(QStringLiteral("INSERT INTO charges(key, reference, payload) VALUES(?, ?, ?)"),
                  {orNull(key), notNull(reference), notNull(payload)}, QStringLiteral("SELECT id FROM charges WHERE key=?"));
}

Result<std::optional<QString>> OutsideFile::payloadOfCharge(qint64 charge) const
{
    const auto row = run(QStringLiteral("SELECT payload FROM charges WHERE id=?"), {charge});
    if (!row)
        return row.error();
    return row->isValid() && !row->isNull(0) ? std::optional(row->value(0).toString()) : std::nullopt;
}

Result<OutsideFile::Row> OutsideFile::refund(qint64 charge)
{
    m_version.reset();
    const auto refunded = run(QStringLiteral("UPDATE charges SET refunded=1 WHERE id=? AND NOT refunded"), {charge});
    if (!refunded)
        return refunded.error();
    if (refunded->numRowsAffected() > 0)
        return Row{charge, false};
    const auto known = run(QStringLiteral("SELECT COUNT(*) FROM charges WHERE id=?"), {charge});
    if (!known)
        return known.error();
    if (known->value(0).toInt() == 0)
        return Error{ErrorCode::Sql, m_path, QStringLiteral("no charge %1").arg(charge)};
    return Row{charge, true};
}

Result<OutsideFile::Row> OutsideFile::keep(const QString &key, qint64 result)
{
    auto kept = insert(QStringLiteral("INSERT INTO numbers(key, result) VALUES(?, ?)"), {key, result},
                       QStringLiteral("SELECT result FROM numbers WHERE key=?"));
    if (kept && !kept->known)
        kept->id = result;
    return kept;
}

Result<OutsideFile::Row> OutsideFile::find(const QString &key)
{
    const auto known = run(QStringLiteral("SELECT result FROM numbers WHERE key=?"), {key});
    if (!known)
        return known.error();
    return Row{known->value(0).toLongLong(), known->isValid()};
}

Result<bool> OutsideFile::forget()
{
    m_version.reset();
    const auto forgotten = run(QStringLiteral("DELETE FROM numbers"));
    if (!forgotten)
        return forgotten.error();
    return forgotten->numRowsAffected() > 0;
}

Result<> OutsideFile::clear()
{
    m_version.reset();
    m_seen.reset();
    return transact({QStringLiteral("DELETE FROM mails"), QStringLiteral("DELETE FROM charges"), QStringLiteral("DELETE FROM numbers")});
}

Result<OutsideChanges> OutsideFile::look()
{
    // The version is taken before the rows: a commit in between is seen again by the next look, never missed.
    qint64 version = 0;
    {
        const auto now = run(QStringLiteral("PRAGMA data_version"));
        if (!now)
            return now.error();
        version = now->value(0).toLongLong();
    }
    if (m_seen && m_version == version)
        return OutsideChanges{};
    if (const auto begun = run(QStringLiteral("BEGIN")); !begun)
        return begun.error();
    auto changes = readChanges();
    (void)run(QStringLiteral("COMMIT"));
    if (changes)
        m_version = version;
    return changes;
}

Result<OutsideChanges> OutsideFile::readChanges()
{
    OutsideChanges changes;
    changes.all = !m_seen;
    Seen seen = m_seen.value_or(Seen());
    auto mails = run(QStringLiteral("SELECT id, number, recipient, text FROM mails WHERE id > ? ORDER BY id"), {seen.lastMail});
    if (!mails)
        return mails.error();
    for (; mails->isValid(); mails->next()) {
        changes.added.mails.append({mails->value(0).toLongLong(), mails->value(1).toString(), mails->value(2).toString(),
                                    mails->value(3).toString()});
        seen.lastMail = changes.added.mails.constLast().id;
    }
    const qint64 lastCharge = seen.lastCharge;
    auto charges = run(QStringLiteral("SELECT id, key, reference, refunded FROM charges WHERE id > ? ORDER BY id"), {lastCharge});
    if (!charges)
        return charges.error();
    for (; charges->isValid(); charges->next()) {
        changes.added.charges.append({charges->value(0).toLongLong(), charges->value(1).toString(),
                                      charges->value(2).toString(), charges->value(3).toBool()});
        seen.lastCharge = changes.added.charges.constLast().id;
    }
    auto refunds = run(QStringLiteral("SELECT id FROM charges WHERE refunded"));
    if (!refunds)
        return refunds.error();
    for (; refunds->isValid(); refunds->next()) {
        const qint64 id = refunds->value(0).toLongLong();
        if (id <= lastCharge && !seen.refunded.contains(id))
            changes.refunded.append(id);
        seen.refunded.insert(id);
    }
    const auto numbers = run(QStringLiteral("SELECT COUNT(*) FROM numbers"));
    if (!numbers)
        return numbers.error();
    if (numbers->value(0).toLongLong() < seen.numbers) { // They only go all at once.
        changes.forgotten = true;
        seen.numbers = seen.lastNumber = 0;
    }
    auto kept = run(QStringLiteral("SELECT id, key, result FROM numbers WHERE id > ? ORDER BY id"), {seen.lastNumber});
    if (!kept)
        return kept.error();
    for (; kept->isValid(); kept->next()) {
        changes.added.numbers.append({kept->value(0).toLongLong(), kept->value(1).toString(), kept->value(2).toLongLong()});
        seen.lastNumber = changes.added.numbers.constLast().id;
        ++seen.numbers;
    }
    seen.mails += changes.added.mails.size();
    seen.charges += changes.added.charges.size();
    const auto counts = run(QStringLiteral("SELECT (SELECT COUNT(*) FROM mails), (SELECT COUNT(*) FROM charges)"));
    if (!counts)
        return counts.error();
    if (counts->value(0).toLongLong() != seen.mails || counts->value(1).toLongLong() != seen.charges) {
        if (changes.all) // Reading again would not help: a row has an ID that the services never assign.
            return Error{ErrorCode::Corrupt, m_path, {}};
        // Rows are gone, and their ids may have been given out again.
        m_seen.reset();
        return readChanges();
    }
    m_seen = seen;
    return changes;
}

} // namespace retrylab
