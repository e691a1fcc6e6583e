#pragma once

#include "storage/labfile/recordingvfs.h"
#include "storage/labfile/rows.h"
#include "storage/labfile/settings.h"
#include "storage/labfile/sqlitefile.h"
#include "support/base/error.h"

#include <QSqlDatabase>
#include <QSqlQuery>

#include <limits>
#include <memory>
#include <optional>

namespace retrylab {

/// One connection to a lab file. It belongs to the thread that opened it (QSqlDatabase does).
/// Every call may wait for the disk, and for other connections up to FileSettings::lockWaitMs.
class LabFile
{
public:
    /// Marks a lab file in its header (sqlite.org/fileformat2.html#application_id): "RtLb".
    static constexpr quint32 applicationId = 0x52744c62;
    /// See labFileUpgrade() for the earlier versions.
    static constexpr quint32 formatVersion = 4;

    static Result<> inspect(const QString &path); ///< As inspectFile().
    using Care = FileCare;
    /// Makes an empty lab file, as createFile().
    static Result<> create(const QString &path, TableKeys keys = {}, Care care = Care::Durable);
    /// The statements that make the tables of one.
    static QStringList tables(TableKeys keys = {});
    /// The journal mode that the header of a lab file names: Wal, or else Delete, the default of the other modes.
    static std::optional<Journal> journalOf(const QString &path);
    /// Inspects first; never creates.
    static Result<std::unique_ptr<LabFile>> open(const QString &path, const FileSettings &settings, bool skipsSyncs = false);

    ~LabFile();
    LabFile(const LabFile &) = delete;
    LabFile &operator=(const LabFile &) = delete;

    const QString &path() const { return m_path; }
    QSqlDatabase database() const;
    /// Notes what this connection changes in the files, without the bytes, between its start() and stop().
    RecordingVfs &recorder() { return m_vfs; }

    /// In WAL mode, closes the connection without a checkpoint and opens it again, as the next program would; in the
    /// other modes any read does what an opening does. Prepared statements of the connection must be gone. If it cannot be
    /// opened, every call says why until it can be.
    Result<> openAnew();

    /// Which rows of a table are wanted, by their keys.
    struct Wanted
    {
        int last = 0;                                     ///< So many of the last ones, and if that is more,
        qint64 from = std::numeric_limits<qint64>::max(); ///< all from this one on;
        QList<qint64> also = {};                          ///< and these.
    };
    /// Reads the tables in one read transaction. In the order of their keys.
    Result<Tables> read(const Wanted &jobs, const Wanted &records, const Wanted &messages) const;
    Result<Tables> read(int last) const { return read({last}, {last}, {last}); }
    /// The first `limit` rows after `key`.
    struct After
    {
        qint64 key = 0;
        qsizetype limit = 0;
        std::optional<qint64> sentAfter = std::nullopt; ///< For the outbox: also the sent messages after this earlier key.
        QList<qint64> also = {};                        ///< Earlier rows to read again. They do not count towards the limit.
    };
    /// In one read transaction too.
    Result<Tables> readAfter(const After &jobs, const After &records, const After &messages) const;
    Result<Counts> counts() const;
    /// A number that changes when another connection commits (sqlite.org/pragma.html#pragma_data_version).
    Result<qint64> dataVersion() const;
    /// Empties the tables and gives them these keys, and no others. Brings an older lab file's format up to date, which no
    /// mere look at it does.
    Result<> reset(TableKeys keys);
    /// Puts these into tables that are empty.
    Result<> fill(const Tables &rows);
    /// As reset(), but keeps the rows, and with them the keys that jobs have; refuses if two records share a key that is to
    /// become primary.
    Result<> setKeys(TableKeys keys);
    /// All of them, or those that were stored up to this second of the lab clock; says how many.
    Result<qint64> deleteRecords(std::optional<qint64> storedUpTo = {});
    /// How long further calls wait for other connections, in milliseconds.
    void setLockWait(int ms);
    /// Carries all that the WAL holds over into the database, as far as nobody is in the way, and leaves it empty.
    void emptyWal() const { (void)run(QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)")); }
    /// Makes the files like new ones with the same rows: no free pages, and an empty WAL. Does less if another program is in the way.
    void compact() const;
    /// PRAGMA integrity_check.
    Result<bool> isIntact() const;

private:
    LabFile(const QString &path, const QString &connection, const FileSettings &settings);

    /// What its tables have now.
    struct State
    {
        TableKeys keys;
        QStringList upgrade; ///< Empty if the file has the current version.
    };
    Result<State> state() const;
    Result<bool> hasJobKeys() const;
    template<typename Which>
    Result<Tables> readRows(const Which &jobs, const Which &records, const Which &messages) const;
    template<typename Row, typename Which>
    Result<> readTable(const QString &name, const QString &columns, const Which &which, QList<Row> &rows, qint64 &count,
                       bool &damaged) const;
    /// A statement that is done, and at its first row if it has one.
    Result<QSqlQuery> run(const QString &sql) const;
    Result<qint64> number(const QString &sql) const; ///< The first value of the first row.
    Result<> transact(const QStringList &statements) const;

    QString m_path;
    QString m_connection;
    FileSettings m_settings;
    RecordingVfs m_vfs; ///< Outlives the connection.
};

} // namespace retrylab
