#include "app/support/syncrecorder.h"
#include "storage/labfile/diskfiles.h"
#include "storage/labfile/observer.h"
#include "support/labtest.h"
#include "support/ordinaryuser.h"
#include "support/terminal.h"

#include <QProcess>
#include <QSqlQuery>

#include <sys/stat.h>
#include <unistd.h>

using namespace retrylab;

namespace {

QByteArray contents(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void fill(const QString &path, const QByteArray &bytes)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(file.write(bytes), bytes.size());
}

void execute(const QString &file, const QString &sql)
{
    const Ended shell = sqliteShell(file, sql);
    QVERIFY2(shell.code == 0, qPrintable(shell.err));
}

} // namespace

/// The lab file: made whole, opened only if it is one, and never harmed by a look.
class TestLabFile : public QObject
{
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_folder;
    QString at(const char *name) const { return m_folder->filePath(QString::fromUtf8(name)); }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(m_folder->isValid());
        // For the ordinary user, too.
        chmod(QFile::encodeName(m_folder->path()).constData(), 0755);
    }

    /// A file's name is in its folder, which a power cut sets back like anything that was not synced.
    void newFileOutlivesAPowerCut()
    {
        QStringList all;
        syncedPaths = &all;
        const auto made = LabFile::create(at("lab.sqlite"));
        syncedPaths = nullptr;
        QVERIFY(made);
        QCOMPARE(all.constLast(), m_folder->path());
    }

    /// What is closed after a kill may not open again: every call says so, until it does.
    void cannotBeOpenedAnew()
    {
        chmod(QFile::encodeName(m_folder->path()).constData(), 0777);
        const OrdinaryUser user;
        const QString path = at("lab.sqlite");
        QVERIFY(LabFile::create(path));
        const auto file = LabFile::open(path, {Journal::Wal});
        QVERIFY(file);
        QVERIFY(chmod(QFile::encodeName(path).constData(), 0) == 0);
        for (int i = 0; i < 2; ++i) {
            const auto opened = (*file)->openAnew();
            QVERIFY(!opened);
            QVERIFY2(opened.error().text().contains(path), qPrintable(opened.error().text()));
        }
        (*file)->setLockWait(7);
        QVERIFY(!(*file)->dataVersion() && !(*file)->counts() && !(*file)->read(1) && !(*file)->isIntact());
        QVERIFY(!(*file)->deleteRecords() && !(*file)->reset(true) && !(*file)->setKeys(true));
        QVERIFY(chmod(QFile::encodeName(path).constData(), 0644) == 0);
        QVERIFY((*file)->openAnew());
        QVERIFY((*file)->dataVersion() && (*file)->reset(true));
    }

    /// What the app registers in its SQLite is not known in another that a Qt may bring.
    void qtHasAnotherSqlite()
    {
        QVERIFY(LabFile::create(at("lab.sqlite")));
        const auto opened = openConnection("other", at("lab.sqlite"), {}, "vfs=that-is-registered-elsewhere");
        QSqlDatabase::removeDatabase("other");
        QVERIFY(!opened);
        QVERIFY2(opened.error().text().startsWith("This Qt build bundles its own SQLite."), qPrintable(opened.error().text()));
    }

    void madeFileIsALabFile()
    {
        const QString path = at("sub/folder/lab 한글 ?#%.sqlite");
        QVERIFY(!LabFile::create(path)); // A folder that a signal has just removed does not come back.
        QVERIFY(!QFile::exists(at("sub")));
        QVERIFY(QDir().mkpath(at("sub/folder")));
        QVERIFY(LabFile::create(path));
        QVERIFY(LabFile::inspect(path));
        const auto file = LabFile::open(path, {});
        QVERIFY(file);
        QCOMPARE(*(*file)->counts(), Counts());
        QVERIFY(*(*file)->isIntact());
        QCOMPARE(QDir(at("sub/folder")).entryList(QDir::Files).size(), 1);
        QProcess id;
        id.start(QStringLiteral("sqlite3"), {path, QStringLiteral("PRAGMA application_id")});
        QVERIFY(id.waitForFinished(waitLimitMs()));
        QCOMPARE(id.readAllStandardOutput().trimmed().toUInt(), LabFile::applicationId);
    }

    void existingFileIsNotReplaced()
    {
        fill(at("x"), "mine");
        QVERIFY(!LabFile::create(at("x")));
        QCOMPARE(contents(at("x")), "mine");
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files).size(), 1);
    }

    void othersAreRefusedUnchanged_data()
    {
        QTest::addColumn<int>("code");
        QTest::newRow("missing") << int(ErrorCode::FileMissing);
        QTest::newRow("folder") << int(ErrorCode::FileIsFolder);
        QTest::newRow("link to nowhere") << int(ErrorCode::DanglingLink);
        QTest::newRow("pipe") << int(ErrorCode::NotADatabase);
        QTest::newRow("empty") << int(ErrorCode::NotADatabase);
        QTest::newRow("text") << int(ErrorCode::NotADatabase);
        QTest::newRow("only a header") << int(ErrorCode::NotADatabase);
        QTest::newRow("another program's") << int(ErrorCode::NotALabFile);
        QTest::newRow("another program's in WAL mode") << int(ErrorCode::NotALabFile);
        QTest::newRow("a newer lab's") << int(ErrorCode::NewerLabFile);
        QTest::newRow("unreadable") << int(ErrorCode::FileNotReadable);
        QTest::newRow("read-only") << int(ErrorCode::FileNotWritable);
        QTest::newRow("in a read-only folder") << int(ErrorCode::FileNotWritable);
    }
    void othersAreRefusedUnchanged()
    {
        QFETCH(int, code);
        const QByteArray kind = QTest::currentDataTag();
        const QString path = at("x.sqlite");
        const QFile::Permissions readable = QFile::ReadOwner | QFile::ReadGroup | QFile::ReadOther;
        QFile::Permissions permissions = readable | QFile::WriteOwner | QFile::WriteGroup | QFile::WriteOther;
        if (kind == "folder") {
            QDir().mkdir(path);
        } else if (kind == "link to nowhere") {
            QVERIFY(QFile::link(at("nowhere"), path));
        } else if (kind == "pipe") {
            QCOMPARE(mkfifo(QFile::encodeName(path).constData(), 0644), 0);
        } else if (kind == "empty") {
            fill(path, "");
        } else if (kind == "text") {
            fill(path, QByteArray("Dear diary, ").repeated(50));
        } else if (kind == "only a header") {
            fill(path, QByteArray("SQLite format 3\0", 16));
        } else if (kind.startsWith("another program's")) {
            if (kind.endsWith("WAL mode"))
                execute(path, QStringLiteral("PRAGMA journal_mode=WAL"));
            execute(path, QStringLiteral("CREATE TABLE jobs(id INTEGER PRIMARY KEY, payload); "
                                       "INSERT INTO jobs VALUES(1, 'theirs')"));
        } else if (kind == "a newer lab's") {
            QVERIFY(LabFile::create(path));
            execute(path, QStringLiteral("PRAGMA user_version=%1").arg(LabFile::formatVersion + 1));
        } else if (kind != "missing") {
            QVERIFY(LabFile::create(path));
            if (kind == "unreadable")
                permissions = QFile::WriteOwner;
            else if (kind == "read-only")
                permissions = readable;
        }
        if (QFileInfo(path).isFile())
            QFile::setPermissions(path, permissions);
        if (kind == "in a read-only folder")
            chmod(QFile::encodeName(m_folder->path()).constData(), 0555);
        const QByteArray before = QFileInfo(path).isFile() ? contents(path) : QByteArray();
        const QStringList names = QDir(m_folder->path()).entryList(QDir::AllEntries | QDir::System);
        {
            const OrdinaryUser user;
            const auto file = LabFile::open(path, {});
            QVERIFY(!file);
            QCOMPARE(int(file.error().code), code);
            QVERIFY(file.error().text().contains(path));
        }
        chmod(QFile::encodeName(m_folder->path()).constData(), 0755);
        if (QFileInfo(path).isFile())
            QCOMPARE(contents(path), before);
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::AllEntries | QDir::System), names);
    }

    /// A lab file by its header, made to keep its reader busy for ever, or to do more than it is asked.
    void trapsAreRefused_data()
    {
        QTest::addColumn<QString>("sql");
        QTest::newRow("endless view for a table")
            << "DROP TABLE jobs; CREATE VIEW jobs AS WITH RECURSIVE n(id) AS (SELECT 1 UNION ALL SELECT id+1 FROM n) SELECT id, 'x' AS payload FROM n";
        QTest::newRow("virtual table") << "DROP TABLE jobs; CREATE VIRTUAL TABLE jobs USING fts5(payload)";
        QTest::newRow("trigger") << "CREATE TRIGGER t AFTER INSERT ON jobs BEGIN DELETE FROM jobs; END";
    }
    void trapsAreRefused()
    {
        QFETCH(QString, sql);
        QVERIFY(LabFile::create(at("x.sqlite")));
        execute(at("x.sqlite"), sql);
        const auto file = LabFile::open(at("x.sqlite"), {});
        QVERIFY(!file);
        QCOMPARE(file.error().code, ErrorCode::NotALabFile);
    }

    void cannotMakeFileInReadOnlyFolder()
    {
        chmod(QFile::encodeName(m_folder->path()).constData(), 0555);
        {
            const OrdinaryUser user;
            const auto made = LabFile::create(at("x.sqlite"));
            QVERIFY(!made);
            QCOMPARE(made.error().code, ErrorCode::CannotCreate);
            QVERIFY(!LabFile::create(at("sub/x.sqlite")));
        }
        chmod(QFile::encodeName(m_folder->path()).constData(), 0755);
        QVERIFY(QDir(m_folder->path()).isEmpty());
    }

    void cannotMakeFileThroughLinkToNowhere()
    {
        QVERIFY(QFile::link(at("nowhere"), at("x.sqlite")));
        QVERIFY(!LabFile::create(at("x.sqlite")));
        QVERIFY(!QFileInfo::exists(at("nowhere")));
    }

    void settingsArePragmas_data()
    {
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<Synchronous>("synchronous");
        for (Journal journal : allJournals()) {
            for (Synchronous level : allSynchronous()) {
                QTest::addRow("%s %s", qPrintable(journalWord(journal)), qPrintable(synchronousWord(level)))
                    << journal << level;
            }
        }
    }
    void settingsArePragmas()
    {
        QFETCH(Journal, journal);
        QFETCH(Synchronous, synchronous);
        QVERIFY(LabFile::create(at("x.sqlite")));
        const auto file = LabFile::open(at("x.sqlite"), {journal, synchronous, 7});
        QVERIFY(file);
        const auto pragma = [&](const char *name) {
            QSqlQuery query((*file)->database());
            return query.exec(QStringLiteral("PRAGMA ") + QString::fromUtf8(name)) && query.next()
                ? query.value(0).toString() : QString();
        };
        QCOMPARE(pragma("journal_mode").toUpper(), journalWord(journal));
        QCOMPARE(pragma("synchronous").toInt(), int(synchronous));
        QCOMPARE(pragma("busy_timeout").toInt(), 7);
        QCOMPARE(LabFile::journalOf(at("x.sqlite")), journal == Journal::Wal ? Journal::Wal : Journal::Delete);
    }

    void openInUseAndAcrossRestarts()
    {
        const QString path = at("x.sqlite");
        QVERIFY(LabFile::create(path));
        {
            const auto file = LabFile::open(path, {Journal::Wal});
            QVERIFY(file);
            // Another program at any moment, with the file open here.
            execute(path, QStringLiteral("INSERT INTO jobs(payload) VALUES('a')"));
            QCOMPARE((*file)->counts()->jobs, 1);
        }
        const auto again = LabFile::open(path, {});
        QVERIFY(again);
        QCOMPARE((*again)->counts()->jobs, 1);
        QCOMPARE(countsByShell(path), QStringLiteral("1,0"));
    }

    void primaryKeyComesAndGoes()
    {
        const QString path = at("x.sqlite");
        QVERIFY(LabFile::create(path, false));
        const auto file = LabFile::open(path, {});
        QVERIFY(file);
        const QString insert = QStringLiteral("INSERT INTO requests VALUES('s', 'r', 'p', 1, 0)");
        execute(path, insert);
        QVERIFY((*file)->setKeys(true));
        execute(path, QStringLiteral("INSERT OR IGNORE INTO requests VALUES('s', 'r', 'p', 1, 0)"));
        QCOMPARE((*file)->counts()->records, 1);
        QVERIFY((*file)->setKeys(false));
        execute(path, insert);
        QCOMPARE((*file)->counts()->records, 2);
        const auto refused = (*file)->setKeys(true);
        QVERIFY(!refused);
        QCOMPARE(refused.error().code, ErrorCode::DuplicateKeys);
        QCOMPARE((*file)->counts()->records, 2);
        QVERIFY((*file)->reset(true));
        QCOMPARE(*(*file)->counts(), Counts());
    }

    /// A lab file of an older format: looking leaves it as it is, preparing it for a run brings it up to date with its rows.
    void olderLabFileIsBroughtUpToDate_data()
    {
        QTest::addColumn<int>("format");
        QTest::addColumn<bool>("keep");
        for (int format : {1, 2}) {
            QTest::addRow("format %d, rows kept", format) << format << true;
            QTest::addRow("format %d, emptied", format) << format << false;
        }
    }
    void olderLabFileIsBroughtUpToDate()
    {
        QFETCH(int, format);
        QFETCH(bool, keep);
        const QString path = at("old.sqlite");
        execute(path, QStringLiteral("PRAGMA application_id=%1; PRAGMA user_version=%2; "
                                   "CREATE TABLE jobs(id INTEGER PRIMARY KEY, payload TEXT NOT NULL); "
                                   "CREATE TABLE requests(scope TEXT NOT NULL, rid TEXT NOT NULL, payload TEXT NOT NULL, "
                                   "result INTEGER%3, stored_at INTEGER NOT NULL, PRIMARY KEY(scope, rid)); "
                                   "INSERT INTO jobs VALUES(7, 'p'); INSERT INTO requests VALUES('s', 'r', 'p', 7, 40)")
                        .arg(LabFile::applicationId).arg(format).arg(format == 1 ? QStringLiteral(" NOT NULL") : QString()));
        const QByteArray before = contents(path);
        {
            const auto file = LabFile::open(path, {});
            QVERIFY2(file, file ? "" : qPrintable(file.error().text()));
            QCOMPARE((*file)->read(10)->records, (QList<RecordRow>{{1, "s", "r", "p", 7, 40}}));
            QVERIFY((*file)->read(10)->outbox.isEmpty());
        }
        QCOMPARE(contents(path), before);
        {
            const auto file = LabFile::open(path, {});
            QVERIFY(keep ? (*file)->setKeys(true) : (*file)->reset(true));
            QCOMPARE(*(*file)->counts(), (keep ? Counts{1, 1} : Counts{0, 0}));
            execute(path, QStringLiteral("INSERT INTO requests VALUES('s', 'r2', 'p', NULL, 50)"));
            execute(path, QStringLiteral("INSERT INTO outbox(recipient, text) VALUES('s', 'p')"));
            const auto rows = (*file)->read(10);
            QCOMPARE(rows->outbox, (QList<OutboxRow>{{1, "s", "p", {}}}));
            QVERIFY(!rows->records.constLast().result);
            QCOMPARE(rows->records.constLast().storedAt, 50);
            if (keep)
                QCOMPARE(rows->records.constFirst(), (RecordRow{1, "s", "r", "p", 7, 40}));
            // Once is enough: the table is not built again.
            QVERIFY((*file)->setKeys(true));
            QCOMPARE(*(*file)->read(10), *rows);
        }
        // A Retry Lab that knows only the older format refuses it now: it would take NULL for a result.
        QCOMPARE(contents(path).mid(60, 4), QByteArray("\0\0\0\4", 4));
    }

    void lockedFileIsSaidToBeLocked()
    {
        const QString path = at("x.sqlite");
        QVERIFY(LabFile::create(path));
        const auto holder = LabFile::open(path, {});
        QVERIFY(holder);
        QVERIFY(QSqlQuery((*holder)->database()).exec(QStringLiteral("BEGIN EXCLUSIVE")));
        const auto file = LabFile::open(path, {Journal::Delete, Synchronous::Full, 10});
        if (file) {
            const auto emptied = (*file)->reset(true);
            QVERIFY(!emptied);
            QCOMPARE(emptied.error().code, ErrorCode::Locked);
        } else {
            QCOMPARE(file.error().code, ErrorCode::Locked);
        }
    }

    /// What the observer tells, applied to what was known, is always what is in the file.
    void observerTellsEveryChange_data()
    {
        QTest::addColumn<int>("rows");
        QTest::newRow("few rows, all read") << 3;
        QTest::newRow("many rows, only new ones read") << 700;
    }
    void observerTellsEveryChange()
    {
        QFETCH(int, rows);
        const QString path = at("x.sqlite");
        QVERIFY(LabFile::create(path));
        Observer observer(std::move(*LabFile::open(path, {})));
        const auto other = LabFile::open(path, {});
        QMap<qint64, QString> known;
        QMap<qint64, qint64> records; // Results; in progress is -1.
        QMap<qint64, qint64> messages; // When they were sent; not yet is -1.
        const auto look = [&] {
            const auto changes = observer.look();
            QVERIFY(changes);
            for (qint64 id : changes->jobsRemoved)
                QVERIFY(known.remove(id) == 1);
            for (const JobRow &row : changes->jobsAdded) {
                QVERIFY(!known.contains(row.id));
                known.insert(row.id, row.payload);
            }
            for (qint64 id : changes->recordsRemoved)
                QVERIFY(records.remove(id) == 1);
            for (const RecordRow &row : changes->recordsAdded)
                records.insert(row.rowid, row.result.value_or(-1));
            QMap<qint64, QString> real;
            QSqlQuery query((*other)->database());
            QVERIFY(query.exec(QStringLiteral("SELECT id, payload FROM jobs")));
            while (query.next())
                real.insert(query.value(0).toLongLong(), query.value(1).toString());
            QCOMPARE(known, real);
            QMap<qint64, qint64> realRecords;
            QVERIFY(query.exec(QStringLiteral("SELECT rowid, IFNULL(result, -1) FROM requests")));
            while (query.next())
                realRecords.insert(query.value(0).toLongLong(), query.value(1).toLongLong());
            QCOMPARE(records, realRecords);
            for (qint64 id : changes->outboxRemoved)
                QVERIFY(messages.remove(id) == 1);
            for (const OutboxRow &row : changes->outboxAdded) {
                QVERIFY(!messages.contains(row.id));
                messages.insert(row.id, row.sentAt.value_or(-1));
            }
            QMap<qint64, qint64> realMessages;
            QVERIFY(query.exec(QStringLiteral("SELECT id, IFNULL(sent_at, -1) FROM outbox")));
            while (query.next())
                realMessages.insert(query.value(0).toLongLong(), query.value(1).toLongLong());
            QCOMPARE(messages, realMessages);
            QCOMPARE(changes->counts.jobs, real.size());
            QCOMPARE(changes->counts.records, records.size());
        };
        const auto change = [&](const QString &sql) {
            QSqlQuery query((*other)->database());
            QVERIFY2(query.exec(sql), qPrintable(sql));
            look();
        };
        look();
        change(QStringLiteral("WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i+1 FROM n WHERE i<%1) "
                              "INSERT INTO jobs(payload) SELECT 'p'||i FROM n").arg(rows));
        look(); // Nothing new.
        change(QStringLiteral("INSERT INTO requests VALUES('s', 'r', 'p', 1, 0)"));
        change(QStringLiteral("INSERT INTO requests VALUES('s', 'r2', 'p', NULL, 0)"));
        change(QStringLiteral("UPDATE requests SET result=2 WHERE rid='r2'")); // Finished where it stands.
        change(QStringLiteral("INSERT INTO jobs(payload) VALUES('more')"));
        change(QStringLiteral("DELETE FROM jobs WHERE id=2"));
        change(QStringLiteral("DELETE FROM jobs WHERE id=(SELECT MAX(id) FROM jobs)"));
        change(QStringLiteral("INSERT INTO jobs(payload) VALUES('the same id again')"));
        change(QStringLiteral("INSERT INTO outbox(recipient, text) VALUES('a', '1'), ('b', '2'), ('c', '3')"));
        change(QStringLiteral("UPDATE outbox SET sent_at=5 WHERE id=1")); // Marked where it stands.
        change(QStringLiteral("UPDATE outbox SET sent_at=6 WHERE id=3"));
        change(QStringLiteral("INSERT INTO outbox(recipient, text) VALUES('d', '4')"));
        change(QStringLiteral("UPDATE outbox SET sent_at=7 WHERE sent_at IS NULL"));
        change(QStringLiteral("INSERT INTO outbox(recipient, text) VALUES('e', '5')"));
        change(QStringLiteral("DELETE FROM outbox WHERE id=2"));
        for (int batch = 0; batch < 3; ++batch) { // A backlog of more rows than the limit.
            change(QStringLiteral("WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i+1 FROM n WHERE i<%1) "
                                  "INSERT INTO outbox(recipient, text) SELECT 'r', 't' FROM n").arg(Observer::rowLimit / 2));
        }
        change(QStringLiteral("UPDATE outbox SET sent_at=8 WHERE id=6"));
        change(QStringLiteral("UPDATE outbox SET sent_at=9 WHERE id>6")); // The first unsent message stays unsent.
        change(QStringLiteral("INSERT INTO outbox(recipient, text) VALUES('f', '6')"));
        change(QStringLiteral("UPDATE outbox SET sent_at=10 WHERE sent_at IS NULL"));
        change(QStringLiteral("DELETE FROM outbox"));
        change(QStringLiteral("DELETE FROM requests"));
        change(QStringLiteral("DELETE FROM jobs"));
        change(QStringLiteral("INSERT INTO jobs(payload) VALUES('from 1 again')"));
    }

    /// Of a large file the last rows are carried, those that somebody looks at, and all are counted.
    void observerOfALargeFile()
    {
        constexpr int limit = Observer::rowLimit;
        const QString path = at("x.sqlite");
        QVERIFY(LabFile::create(path));
        const auto other = LabFile::open(path, {});
        const auto change = [&](const QString &sql) {
            QSqlQuery query((*other)->database());
            QVERIFY2(query.exec(sql), qPrintable(sql));
        };
        const auto insert = [&](int rows) {
            change(QStringLiteral("WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i+1 FROM n WHERE i<%1) "
                                  "INSERT INTO jobs(payload) SELECT 'p' FROM n").arg(rows));
        };
        const auto idsOf = [](const QList<JobRow> &rows) {
            QList<qint64> ids;
            for (const JobRow &row : rows)
                ids << row.id;
            return ids;
        };
        const auto range = [](qint64 first, qint64 last) {
            QList<qint64> ids;
            for (qint64 id = first; id <= last; ++id)
                ids << id;
            return ids;
        };
        insert(limit + 5);
        Observer observer(std::move(*LabFile::open(path, {})));
        QCOMPARE(idsOf(observer.look()->jobsAdded), range(6, limit + 5));
        insert(5); // A run's own rows stay.
        auto seen = observer.look(Observer::Carry::All);
        QCOMPARE(idsOf(seen->jobsAdded), range(limit + 6, limit + 10));
        QVERIFY(seen->jobsDropped.isEmpty());
        observer.hold({8, 9, 2}, {}); // 2 is not carried.
        insert(3);
        seen = observer.look(Observer::Carry::Last);
        QCOMPARE(idsOf(seen->jobsAdded), range(limit + 11, limit + 13));
        QCOMPARE(seen->jobsDropped, (QList<qint64>{6, 7, 10, 11, 12, 13}));
        QVERIFY(seen->jobsRemoved.isEmpty());
        QCOMPARE(seen->counts.jobs, limit + 13);
        QVERIFY(observer.look(Observer::Carry::Last)->isEmpty());
        // Changed where it stood while others came: seen as soon as none come.
        change(QStringLiteral("UPDATE jobs SET payload='q' WHERE id=%1").arg(limit));
        insert(1);
        seen = observer.look(Observer::Carry::Last);
        QCOMPARE(seen->jobsDropped, QList<qint64>{14});
        seen = observer.look(Observer::Carry::Last);
        QCOMPARE(seen->jobsRemoved, QList<qint64>{limit});
        QCOMPARE(seen->jobsAdded, (QList<JobRow>{{limit, QStringLiteral("q")}}));
        // One that is held is told when it goes, others that are not carried only count.
        change(QStringLiteral("DELETE FROM jobs WHERE id IN (1, 8)"));
        seen = observer.look(Observer::Carry::Last);
        QCOMPARE(seen->jobsRemoved, QList<qint64>{8});
        change(QStringLiteral("DELETE FROM jobs WHERE id=3"));
        seen = observer.look(Observer::Carry::Last);
        QVERIFY(!seen->isEmpty() && seen->jobsRemoved.isEmpty() && seen->jobsAdded.isEmpty());
        QCOMPARE(seen->counts.jobs, limit + 11);
        // More than are carried, at once.
        insert(2 * limit);
        seen = observer.look(Observer::Carry::Last);
        QCOMPARE(idsOf(seen->jobsAdded), range(2 * limit + 15, 3 * limit + 14));
        QCOMPARE(seen->jobsDropped.size(), limit);
        QVERIFY(seen->jobsRemoved.isEmpty());
        change(QStringLiteral("DELETE FROM jobs"));
        change(QStringLiteral("INSERT INTO jobs(payload) VALUES('from 1 again')"));
        seen = observer.look(Observer::Carry::Last);
        QCOMPARE(seen->jobsRemoved.size(), limit + 1); // 9 was held.
        QCOMPARE(idsOf(seen->jobsAdded), range(1, 1));
    }

    void recordsAreDeletedByAge()
    {
        const QString path = at("x.sqlite");
        QVERIFY(LabFile::create(path));
        const auto file = LabFile::open(path, {});
        execute(path, QStringLiteral("INSERT INTO jobs VALUES(1, 'p'); INSERT INTO requests VALUES "
                                   "('s', 'older', 'p', 1, -5), ('s', 'old', 'p', NULL, 3600), ('s', 'young', 'p', 1, 3601)"));
        QCOMPARE(*(*file)->deleteRecords(-6), 0);
        QCOMPARE(*(*file)->deleteRecords(3600), 2);
        QCOMPARE((*file)->read(10)->records, (QList<RecordRow>{{3, "s", "young", "p", 1, 3601}}));
        QCOMPARE(*(*file)->deleteRecords(std::numeric_limits<qint64>::max()), 1);
        QCOMPARE(countsByShell(path), QStringLiteral("1,0")); // The effect stays.
    }

    /// What is damaged is named, and the rest is read.
    void damagedOutbox()
    {
        const QString path = at("x.sqlite");
        QVERIFY(LabFile::create(path));
        execute(path, QStringLiteral("INSERT INTO jobs VALUES(1, 'p'); INSERT INTO outbox VALUES(1, 's', 'p', NULL)"));
        QProcess query;
        query.start(QStringLiteral("sqlite3"), {path, QStringLiteral("SELECT (rootpage - 1) * page_size FROM sqlite_master, "
                                                                     "pragma_page_size WHERE name='outbox'")});
        QVERIFY(query.waitForFinished(waitLimitMs()));
        QByteArray bytes = contents(path);
        const qsizetype page = query.readAllStandardOutput().trimmed().toLongLong();
        QVERIFY(page > 0);
        fill(path, bytes.replace(page, 100, QByteArray(100, 'x')));
        const auto file = LabFile::open(path, {});
        QVERIFY(file);
        const auto rows = (*file)->read(10);
        QVERIFY(rows);
        QCOMPARE(rows->jobs, (QList<JobRow>{{1, "p"}}));
        QVERIFY(rows->outbox.isEmpty());
        QCOMPARE(rows->damage, (Damage{false, false, true}));
    }

    void resetEmptiesTheOutbox()
    {
        const QString path = at("x.sqlite");
        QVERIFY(LabFile::create(path));
        const auto file = LabFile::open(path, {});
        for (bool recordKey : {true, false}) {
            execute(path, QStringLiteral("INSERT INTO outbox VALUES(4, 's', 'p', 60)"));
            QCOMPARE((*file)->read(10)->outbox, (QList<OutboxRow>{{4, "s", "p", 60}}));
            QVERIFY((*file)->reset(recordKey));
            QCOMPARE(*(*file)->read(10), Tables());
        }
    }

    void filesOnDiskAreSeenWithoutOpening()
    {
        const QString path = at("x.sqlite");
        QCOMPARE(DiskFiles::of(path), DiskFiles());
        QVERIFY(LabFile::create(path));
        const auto file = LabFile::open(path, {Journal::Wal});
        QVERIFY((*file)->reset(true));
        const DiskFiles files = DiskFiles::of(path);
        QVERIFY(files.bytes[0] > 0);
        QCOMPARE(files.journal(), -1);
        QCOMPARE(files.wal(), QFileInfo(path + QStringLiteral("-wal")).size());
        QVERIFY(files.wal() > 0);
    }
};

RETRYLAB_TEST(TestLabFile)
#include "tst_labfile.moc"
