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
            execute(QStringLiteral("INSERT INTO requests VALUES('s', 'in progress', 'p', NULL, 0)"));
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
