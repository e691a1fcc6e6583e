#include "handlers/files/requestfile.h"
#include "handlers/tracing/folderstate.h"
#include "simulation/lab/lab.h"
#include "storage/labfile/diskstate.h"
#include "storage/services/outsidefile.h"
#include "support/foldercontents.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QSignalSpy>

#include <sqlite3.h>

using namespace retrylab;

/// A new database must not adopt the WAL or the hot journal of a deleted one.
class TestSideFiles : public QObject
{
    Q_OBJECT

    /// Leaves what a killed process leaves, in which SQLite finds a table `old`.
    static void leaveCrashedDatabase(const QString &path, bool usesWal)
    {
        const QTemporaryDir other;
        const QString source = other.filePath("old.sqlite");
        sqlite3 *db = nullptr;
        sqlite3_open(source.toUtf8().constData(), &db);
        const char *sql = usesWal ? "PRAGMA journal_mode=WAL; CREATE TABLE old(x); INSERT INTO old VALUES(1)"
                                  : "CREATE TABLE old(x); BEGIN; DROP TABLE old; CREATE TABLE other(x)";
        const bool isReady = sqlite3_exec(db, sql, nullptr, nullptr, nullptr) == SQLITE_OK &&
                             sqlite3_db_cacheflush(db) == SQLITE_OK;
        for (int i = 0; i < DiskFiles::count; ++i)
            QFile::copy(source + DiskFiles::suffix(i), path + DiskFiles::suffix(i));
        sqlite3_close(db);
        QVERIFY(isReady);
        QVERIFY(usesWal ? DiskFiles::of(path).wal() > 0 : DiskFiles::of(path).journal() > 0);
    }
    static void leaveSideFiles(const QString &path, bool usesWal)
    {
        leaveCrashedDatabase(path, usesWal);
        QVERIFY(QFile::remove(path));
    }
    static QString tablesOf(const QString &path)
    {
        const Ended ended = sqliteShell(path, "SELECT name FROM sqlite_master WHERE type='table'; PRAGMA integrity_check");
        return (ended.out + ended.err).simplified();
    }

private Q_SLOTS:
    void aNewDatabaseIgnoresThem_data()
    {
        using Create = std::function<bool(const QString &path)>;
        QTest::addColumn<Create>("create");
        QTest::addColumn<QString>("tables");
        QTest::addColumn<bool>("usesWal");
        const auto add = [](const char *name, const char *tables, const Create &create) {
            QTest::addRow("%s, WAL", name) << create << tables << true;
            QTest::addRow("%s, journal", name) << create << tables << false;
        };
        const char *lab = "jobs requests outbox ok", *services = "mails charges numbers ok";
        add("lab file", lab, [](const QString &path) { return bool(LabFile::create(path)); });
        add("scratch file", lab, [](const QString &path) { // The second is copied from memory.
            return LabFile::create(path + "2", {}, FileCare::Scratch) && LabFile::create(path, {}, FileCare::Scratch);
        });
        add("services", services, [](const QString &path) { return bool(OutsideFile::open(path, false)); });
        add("copy of the services", services, [](const QString &path) {
            const auto file = OutsideFile::open(path + "2", true);
            return file && (*file)->copyTo(path);
        });
        add("state after a power cut", lab, [](const QString &path) {
            return LabFile::create(path + "2") && writeState(*readState(path + "2"), QFileInfo(path).path());
        });
        add("a student's database", "jobs ok",
            [](const QString &path) { return bool(requestfile::create(path, Journal::Delete, "CREATE TABLE jobs(x);")); });
        add("a student's workspace", lab, [](const QString &path) {
            const QTemporaryDir other;
            return LabFile::create(other.filePath("lab.sqlite")) && FolderState::read(other.path()).write(QFileInfo(path).path());
        });
    }
    void aNewDatabaseIgnoresThem()
    {
        QFETCH(std::function<bool(const QString &path)>, create);
        QFETCH(QString, tables);
        QFETCH(bool, usesWal);
        const QTemporaryDir folder;
        const QString path = folder.filePath("lab.sqlite");
        leaveSideFiles(path, usesWal);
        QVERIFY(create(path));
        QCOMPARE(tablesOf(path), tables);
    }

    void thoseOfAnExistingDatabaseStay()
    {
        for (const bool usesWal : {true, false}) {
            const QTemporaryDir folder;
            const QString path = folder.filePath("lab.sqlite");
            leaveCrashedDatabase(path, usesWal);
            leaveCrashedDatabase(outsidePathOf(path), usesWal);
            const FolderContents before = contentsOf(folder.path());
            QVERIFY(removeOrphanedSideFiles(path));
            QCOMPARE(createLabFiles(path).error().code, ErrorCode::FileExists);
            QVERIFY(!OutsideFile::open(outsidePathOf(path), false));
            QCOMPARE(contentsOf(folder.path()), before);
            QCOMPARE(tablesOf(path), "old ok");
        }
    }

    void keptFilesOfAnInterruptedRunChangeNothing()
    {
        const QTemporaryDir folder;
        const QStringList command = words(
                                        "run traffic outbox --requests 2 --journal WAL --power-cut-after 2 --synchronous NORMAL "
                                        "--format csv --keep-files")
                                    << folder.path();
        const Ended clean = retrylabRun(command);
        QVERIFY2(clean.code == 0, qPrintable(clean.err));
        for (const QString &name : QDir(folder.path()).entryList({"traffic*"}))
            QVERIFY(name.contains("-outside") || QFile::remove(folder.filePath(name)));
        QVERIFY(sqliteShell(folder.filePath("traffic.sqlite-outside"), "SELECT COUNT(*) FROM mails").out.toInt() > 0);
        leaveSideFiles(folder.filePath("traffic.sqlite"), true);
        leaveCrashedDatabase(folder.filePath("run-1.sqlite"), true); // One outcome of the power cut.
        const Ended again = retrylabRun(command);
        QCOMPARE(again.err, "");
        QCOMPARE(again.out, clean.out);
    }

    void aNewLabFileStartsWithoutOldEmails()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath("lab.sqlite");
        QVERIFY((*OutsideFile::open(outsidePathOf(path), false))->send({0, {}, "reader", "old"}));
        leaveSideFiles(path, true);
        Lab lab(WorkerPool::defaultProgram());
        QSignalSpy opened(&lab, &Lab::opened);
        lab.open(path, true);
        QCOMPARE(opened.size(), 1);
        QCOMPARE(tablesOf(path), "jobs requests outbox ok");
        QCOMPARE(sqliteShell(outsidePathOf(path), "SELECT COUNT(*) FROM mails").out, "0\n");
    }

    /// A workspace whose folder could not be created once had an empty path, which Qt takes for the current directory.
    void aWorkspaceWithoutAFolderDeletesNothing()
    {
        const QTemporaryDir folder;
        QVERIFY(LabFile::create(folder.filePath("mine")));
        const auto restore = qScopeGuard([before = QDir::currentPath()] { QDir::setCurrent(before); });
        QVERIFY(QDir::setCurrent(folder.path()));
        QVERIFY(!FolderState().write({}));
        QVERIFY(QFile::exists(folder.filePath("mine")));
    }
};

RETRYLAB_TEST(TestSideFiles)
#include "tst_sidefiles.moc"
