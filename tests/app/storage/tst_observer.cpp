#include "storage/labfile/observer.h"
#include "storage/labfile/sqlitefile.h"
#include "support/labtest.h"

#include <QSqlQuery>

#include <sqlite3.h>

using namespace retrylab;

/// The rows that an observer has reported stay within its limit, whenever another program commits.
class TestObserver : public QObject
{
    Q_OBJECT

    static constexpr int limit = Observer::rowLimit;

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<LabFile> m_writer;
    std::unique_ptr<Observer> m_observer;
    QSet<qint64> m_shownJobs;
    int m_rowsBeforeNextRead = 0;

    void execute(const QString &sql) { QVERIFY2(QSqlQuery(m_writer->database()).exec(sql), qPrintable(sql)); }

    void insertJobs(int count)
    {
        execute(QStringLiteral("WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < %1) "
                               "INSERT INTO jobs(payload) SELECT 'p' FROM n")
                    .arg(count));
    }

    /// Commits after the observer has read the data version, and before it reads the rows.
    void insertJobsDuringNextLook(int count)
    {
        m_rowsBeforeNextRead = count;
        const auto onStatement = [](unsigned, void *context, void *, void *sql) {
            auto *test = static_cast<TestObserver *>(context);
            if (test->m_rowsBeforeNextRead > 0 && qstrcmp(static_cast<const char *>(sql), "BEGIN") == 0)
                test->insertJobs(std::exchange(test->m_rowsBeforeNextRead, 0));
            return 0;
        };
        sqlite3_trace_v2(handleOf(m_observer->file().database()), SQLITE_TRACE_STMT, onStatement, this);
    }

    /// Like the window, this ignores an empty result.
    void look(Observer::Carry carry = Observer::Carry::Last)
    {
        const auto changes = m_observer->look(carry);
        QVERIFY(changes);
        if (changes->isEmpty())
            return;
        for (const qint64 id : changes->jobsRemoved + changes->jobsDropped)
            m_shownJobs.remove(id);
        for (const JobRow &job : changes->jobsAdded)
            m_shownJobs.insert(job.id);
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        const QString path = m_folder->filePath(QStringLiteral("lab.sqlite"));
        QVERIFY(LabFile::create(path));
        m_writer = std::move(*LabFile::open(path, {}));
        m_observer = std::make_unique<Observer>(std::move(*LabFile::open(path, {})));
        m_shownJobs.clear();
        insertJobs(limit);
        look();
    }

    void cleanup()
    {
        m_observer.reset();
        m_writer.reset();
    }

    void commitDuringALook_data()
    {
        QTest::addColumn<int>("looksBefore");
        QTest::newRow("while new rows are read") << 0;
        QTest::newRow("while all rows are read again") << 1;
    }

    void commitDuringALook()
    {
        QFETCH(int, looksBefore);
        insertJobs(10);
        for (int i = 0; i < looksBefore; ++i)
            look();
        insertJobsDuringNextLook(100);
        look();
        QCOMPARE(m_rowsBeforeNextRead, 0);
        QCOMPARE(m_shownJobs.size(), limit);
        QVERIFY(m_shownJobs.contains(limit + 110));
    }

    void changesInPlaceAreSeenWithoutReadingEveryRow()
    {
        execute("INSERT INTO requests SELECT 's', id, 'p', IIF(id IN (1, 700, 900), NULL, id), 0 FROM jobs");
        look();
        execute("UPDATE requests SET result = 7 WHERE rowid = 1");
        execute("UPDATE requests SET stored_at = 5 WHERE rowid = 900");
        execute("INSERT INTO requests VALUES('s', 'new', 'p', NULL, 0)");
        int rowsRead = 0;
        const auto countRow = [](unsigned, void *count, void *, void *) { return ++*static_cast<int *>(count) * 0; };
        sqlite3_trace_v2(handleOf(m_observer->file().database()), SQLITE_TRACE_ROW, countRow, &rowsRead);
        const auto changes = m_observer->look();
        sqlite3_trace_v2(handleOf(m_observer->file().database()), 0, nullptr, nullptr);
        QCOMPARE(changes->recordsRemoved, QList<qint64>({1, 900}));
        QCOMPARE(
            changes->recordsAdded,
            QList<RecordRow>({{1, "s", "1", "p", 7, 0}, {900, "s", "900", "p", {}, 5}, {limit + 1, "s", "new", "p", {}, 0}}));
        QVERIFY2(rowsRead < 20, qPrintable(QString::number(rowsRead)));

        execute("DELETE FROM requests WHERE rowid = 700");
        execute("INSERT INTO requests(rowid, scope, rid, payload, stored_at) VALUES(-1, 's', 'early', 'p', 0)");
        QVERIFY(m_observer->look()->recordsRemoved.contains(700)); // Although the count is the same.
    }

    void aValueThatIsSetInPlaceIsSeenAmongManyRecords()
    {
        execute("INSERT INTO requests SELECT 's', id, 'p', 1, 0 FROM jobs");
        execute("DELETE FROM jobs WHERE id > 200");
        look();
        execute("REPLACE INTO jobs VALUES(1, 'newer')");
        QCOMPARE(m_observer->look()->jobsAdded.value(0).payload, "newer");
    }

    void commitThatChangesNoRow_data()
    {
        QTest::addColumn<bool>("readsAllRows");
        QTest::newRow("new rows are read") << false;
        QTest::newRow("all rows are read") << true;
    }

    void commitThatChangesNoRow()
    {
        QFETCH(bool, readsAllRows);
        if (readsAllRows)
            execute(QStringLiteral("INSERT INTO requests(rowid, scope, rid, payload, stored_at) VALUES(-1, 's', 'r', 'p', 0)"));
        insertJobs(10);
        look(Observer::Carry::All);
        QCOMPARE(m_shownJobs.size(), limit + 10);
        execute(QStringLiteral("CREATE TABLE notes(text)"));
        look();
        insertJobs(1);
        look();
        QCOMPARE(m_shownJobs.size(), limit);
    }
};

RETRYLAB_TEST(TestObserver)
#include "tst_observer.moc"
