#include "storage/labfile/observer.h"
#include "ui/window/windowtest.h"

#include <QScrollBar>
#include <QSqlQuery>
#include <QTest>
#include <QToolButton>

#include <atomic>

using namespace retrylab;

/// A lab file that another program goes on filling, in the real window: what is read stays, and nothing grows for ever.
class TestLargeFile : public QObject, private WindowTest
{
    Q_OBJECT

    std::unique_ptr<LabFile> m_other;

    /// Another program's commit.
    void insert(int rows)
    {
        QSqlQuery query(m_other->database());
        QVERIFY(query.exec(QStringLiteral("BEGIN IMMEDIATE")));
        QVERIFY(query.exec(QStringLiteral("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %1) "
                                          "INSERT INTO jobs(payload) SELECT 'theirs' FROM n").arg(rows)));
        QVERIFY(query.exec(QStringLiteral("INSERT INTO requests SELECT 'them', id, payload, id, 0 FROM jobs "
                                          "WHERE id > (SELECT IFNULL(MAX(result), 0) FROM requests)")));
        QVERIFY(query.exec(QStringLiteral("COMMIT")));
    }
    /// The same; returns when the window shows it.
    void add(int rows)
    {
        // The run's thread must first receive the rows that the user is viewing.
        const auto hasCaughtUp = std::make_shared<std::atomic_bool>(false);
        m_window->session().onRun([hasCaughtUp](Run &) { *hasCaughtUp = true; });
        QTRY_VERIFY(*hasCaughtUp);
        const qint64 before = now().counts().jobs;
        insert(rows);
        QTRY_COMPARE(now().counts().jobs, before + rows);
    }
    QString countSaid(const char *table) const
    {
        for (const QLabel *label : find<QTableView>(table)->parentWidget()->findChildren<QLabel *>()) {
            if (label->text().contains(QStringLiteral("rows")))
                return label->text() + u'\n' + label->toolTip();
        }
        return {};
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        QVERIFY(LabFile::create(file()));
        m_other = std::move(*LabFile::open(file(), {Journal::Delete, Synchronous::Off, 10'000}));
        insert(Observer::rowLimit);
    }
    void cleanup()
    {
        tidyUp();
        m_other.reset();
    }

    void lastRowsAreShownAndAllCounted()
    {
        open();
        const auto *model = find<QTableView>("jobs")->model();
        QCOMPARE(model->rowCount(), Observer::rowLimit);
        add(300);
        QCOMPARE(model->rowCount(), Observer::rowLimit);
        QCOMPARE(model->index(model->rowCount() - 1, 1).data().toString(), QString::number(Observer::rowLimit + 300));
        for (const char *table : {"jobs", "requests"}) {
            const QString said = countSaid(table);
            QVERIFY2(said.startsWith(QStringLiteral("last 2,000 of 2,300 rows")), qPrintable(said));
            QVERIFY2(said.contains(QStringLiteral("the last 2,000 rows")), qPrintable(said));
        }
    }

    void whatIsReadStays()
    {
        open();
        auto *jobs = find<QTableView>("jobs");
        jobs->verticalScrollBar()->setValue(3);
        QCOMPARE(jobs->indexAt({0, 0}).siblingAtColumn(1).data().toString(), "4");
        QTest::mouseClick(jobs->viewport(), Qt::LeftButton, {}, jobs->visualRect(jobs->model()->index(5, 1)).center());
        for (int i = 0; i < 4; ++i) {
            add(Observer::rowLimit / 2);
            QCOMPARE(jobs->indexAt({0, 0}).siblingAtColumn(1).data().toString(), "4");
            QCOMPARE(jobs->selectionModel()->selectedRows(1).value(0).data().toString(), "6");
            QVERIFY(jobs->model()->rowCount() < Observer::rowLimit + 100);
        }
        // Deleted in the file, it goes here too, however far the others have gone on.
        QVERIFY(QSqlQuery(m_other->database()).exec(QStringLiteral("DELETE FROM jobs WHERE id=6")));
        QTRY_VERIFY(jobs->selectionModel()->selectedRows().isEmpty());
        QCOMPARE(jobs->indexAt({0, 0}).siblingAtColumn(1).data().toString(), "4");
    }

    void aSelectedRowStaysWhileTheNewestAreFollowed()
    {
        open();
        auto *requests = find<QTableView>("requests");
        requests->selectRow(20);
        requests->scrollToBottom();
        for (int i = 0; i < 4; ++i) {
            add(Observer::rowLimit / 2);
            QCOMPARE(requests->selectionModel()->selectedRows(2).value(0).data().toString(), "21");
            QCOMPARE(requests->verticalScrollBar()->value(), requests->verticalScrollBar()->maximum());
        }
    }

    void purgeOfHalf()
    {
        open();
        add(Observer::rowLimit);
        auto *requests = find<QTableView>("requests");
        requests->verticalScrollBar()->setValue(500);
        const QString top = requests->indexAt({0, 0}).siblingAtColumn(2).data().toString();
        QVERIFY(QSqlQuery(m_other->database()).exec(QStringLiteral("DELETE FROM requests WHERE rowid <= %1").arg(Observer::rowLimit)));
        QTRY_COMPARE(now().counts().records, Observer::rowLimit);
        QCOMPARE(requests->indexAt({0, 0}).siblingAtColumn(2).data().toString(), top);
        QVERIFY(countSaid("requests").startsWith(QStringLiteral("rows: 2,000")));
        trigger("deleteRecords");
        QTRY_COMPARE(requests->model()->rowCount(), 0);
        QVERIFY(countSaid("requests").startsWith(QStringLiteral("rows: 0")));
    }

    /// A run's own rows give way to another program's, and what came of its requests stays true.
    void runIsNotForgotten()
    {
        open();
        fullSpeed();
        // Rows that were found in the file are not deleted unasked.
        const Counts found = now().counts();
        for (const char *action : {"run", "reset"}) {
            press(action);
            answer(QMessageBox::tr("Cancel"));
            QCOMPARE(now().experiment().clients, 0);
            QVERIFY(now().counts() == found && found.jobs > 0);
        }
        press("run");
        answer(QStringLiteral("Empty tables"));
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
        const auto events = m_window->session().timeline().events().size();
        add(Observer::rowLimit + 10);
        QCOMPARE(now().jobs().size(), Observer::rowLimit);
        QCOMPARE(now().verdict(), Verdict::Once);
        // Before it, the run is there as it was.
        find<QSlider>("rewind")->setValue(int(events));
        QCOMPARE(find<QTableView>("jobs")->model()->rowCount(), 1);
        trigger("deleteRecords");
        QTRY_COMPARE(now().counts().records, 0);
        QCOMPARE(now().assessment().of(now().experiment().request).evidence.records, 0);
    }
};

RETRYLAB_TEST(TestLargeFile)
#include "tst_largefile.moc"
