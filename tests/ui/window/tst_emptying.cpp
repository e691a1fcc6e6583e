#include "model/experiment/clientmode.h"
#include "support/terminal.h"
#include "support/tools.h"
#include "ui/window/windowtest.h"
#include "window/messagebar.h"

#include <QListWidget>
#include <QLockFile>
#include <QProcess>
#include <QToolButton>

#include <cstdio>
#include <functional>

using namespace retrylab;

using Change = std::function<void(const QString &file)>;

namespace {

void execute(const QString &file, const QString &sql)
{
    const Ended shell = sqliteShell(file, sql);
    QVERIFY2(shell.code == 0, qPrintable(shell.err));
}

constexpr auto kTheirs = "INSERT INTO jobs VALUES(77, 'from another machine')";

} // namespace

/// A run that begins with empty tables deletes what runs here have left, and nothing else unasked.
class TestEmptying : public QObject, private WindowTest
{
    Q_OBJECT

    void runAnew()
    {
        const quint64 before = now().fold();
        press("run");
        QTRY_VERIFY(now().fold() != before);
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
    }
    QString theirs() const { return sqliteShell(file(), "SELECT payload FROM jobs WHERE id=77").out.trimmed(); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void cancellingAnotherOutcomeKeepsTheSavedRun()
    {
        Experiment traffic = LabTest::experiment();
        setClientsWithDefaults(traffic, 2, ClientMode::Continuous);
        traffic.fault.place = {};
        traffic.cutAfterRequests = 2;
        traffic.file = {Journal::Wal, Synchronous::Normal};
        const Timeline run = LabTest().run(traffic);
        open();
        fullSpeed();
        execute(file(), kTheirs);
        m_window->view().showSavedRun({{traffic, {}, run.events()}});
        const Headline saved = m_window->view().report().headline;
        auto *outcomes = m_window->view().findChild<QListWidget *>("cutOutcomes");
        QVERIFY(outcomes->count() > 1);
        Q_EMIT outcomes->itemActivated(outcomes->item(1));
        answer(QMessageBox::tr("Cancel"));
        QVERIFY(!m_window->view().playback().isLive() && m_window->view().report().headline == saved);
        QTRY_VERIFY(outcomes->item(0)->text().startsWith("●"));
        Q_EMIT outcomes->itemActivated(outcomes->item(1));
        answer("Empty tables");
        QTRY_VERIFY(m_window->view().playback().isLive() && now().experiment().cutOutcome == 1);
    }

    void othersRowsAreAskedFor_data()
    {
        QTest::addColumn<Change>("change");
        Sample sample = Sample::everyNth(4);
        sample.newRow("a row was added") << Change([](const QString &file) { execute(file, kTheirs); });
        sample.newRow("another version was copied over it") << Change([](const QString &file) {
            const QString other = file + ".other";
            QVERIFY(LabFile::create(other));
            execute(other, kTheirs);
            QFile from(other), to(file);
            QVERIFY(from.open(QIODevice::ReadOnly) && to.open(QIODevice::ReadWrite));
            QVERIFY(to.write(from.readAll()) == from.size() && to.resize(from.size()));
            QVERIFY(from.remove());
        });
        // SQLite tells from a number in bytes 24 to 27 that a file has changed.
        sample.newRow("another version with the same number was copied over it") << Change([](const QString &file) {
            QFile to(file);
            QVERIFY(to.open(QIODevice::ReadWrite));
            const QByteArray before = to.readAll();
            execute(file, QString("DELETE FROM jobs; ") + kTheirs);
            QVERIFY(to.seek(24) && to.write(before.mid(24, 4)) == 4);
        });
        sample.newRow("another version was put in its place") << Change([](const QString &file) {
            const QString other = file + ".other";
            QVERIFY(QFile::copy(file, other));
            execute(other, QString("DELETE FROM jobs; DELETE FROM requests; ") + kTheirs);
            QCOMPARE(std::rename(QFile::encodeName(other).constData(), QFile::encodeName(file).constData()), 0);
        });
    }
    SAMPLED void othersRowsAreAskedFor()
    {
        QFETCH(Change, change);
        for (const bool isNextDay : {false, true}) {
            open();
            fullSpeed();
            runAnew();
            if (isNextDay)
                tidyUp();
            change(file());
            if (isNextDay)
                open();
            fullSpeed();
            for (const char *action : {"run", "reset"}) {
                press(action);
                answer(QMessageBox::tr("Cancel"));
                QCOMPARE(theirs(), "from another machine");
            }
            press("run");
            answer("Empty tables");
            QTRY_COMPARE(theirs(), "");
            settle();
            QCOMPARE(now().verdict(), Verdict::Once);
            tidyUp();
        }
    }

    /// The same rows in a file that somebody has kept are not the lab's to delete.
    void copyIsAskedFor()
    {
        open();
        fullSpeed();
        runAnew();
        const QString copy = m_folder->filePath("kept.sqlite");
        QVERIFY(QFile::copy(file(), copy));
        m_window->openFile(copy);
        QTRY_COMPARE(m_window->session().file(), copy);
        settle();
        press("run");
        answer(QMessageBox::tr("Cancel"));
        QCOMPARE(countsByShell(copy), "1,1");
    }

    void ownRowsGoUnasked()
    {
        open();
        fullSpeed();
        runAnew();
        runAnew();
        press("retry");
        settle();
        runAnew();
        trigger("deleteRecords");
        QTRY_COMPARE(now().counts().records, 0);
        runAnew();
        tidyUp();
        open(); // The next day.
        fullSpeed();
        runAnew();
        const quint64 before = now().fold();
        press("reset");
        QTRY_VERIFY(now().fold() != before && now().hasEnded()); // A new timeline is empty before the file is.
        QCOMPARE(now().counts(), Counts());
        QCOMPARE(countsByShell(file()), "0,0");
    }

    /// While a run is on its way its workers may hold any lock.
    void resetInTheMiddleAsksNobody()
    {
        open();
        stepByStep();
        for (int steps = 1; steps < 8; ++steps) {
            for (int i = 0; i < steps; ++i) {
                const auto events = m_window->session().timeline().events().size();
                press("step");
                QTRY_VERIFY(m_window->session().timeline().events().size() != events);
            }
            const quint64 before = now().fold();
            QObject watcher;
            connect(&m_window->session(), &LabSession::timelineReset, &watcher,
                    [this] { QCOMPARE(m_window->session().state(), LabSession::State::Idle); });
            press("reset");
            QTRY_VERIFY(now().fold() != before && now().hasEnded());
            QCOMPARE(now().counts(), Counts());
        }
    }

    void removesOnlyTheLocksOfKilledWindows()
    {
        const auto variables = withVariables({{"TMPDIR", m_folder->path()},
                                              {"XDG_CONFIG_HOME", m_folder->filePath("other")},
                                              {"XDG_DATA_HOME", m_folder->filePath("other")}});
        const auto locks = [this] { return QDir(m_folder->path()).entryInfoList({"retrylab-open-*"}); };
        QProcess killed;
        killed.start(QCoreApplication::applicationDirPath() + "/retrylab-window", {});
        QTRY_VERIFY(!locks().isEmpty() && locks().constFirst().size() > 0);
        const QString stale = locks().constFirst().filePath();
        killed.kill();
        QVERIFY(killed.waitForFinished(waitLimitMs()));
        QLockFile held(m_folder->filePath("retrylab-open-" + QString(64, u'0')));
        QVERIFY(held.lock());
        open();
        QTRY_VERIFY(!QFile::exists(stale));
        tidyUp();
        QCOMPARE(locks(), QFileInfoList{QFileInfo(held.fileName())});
    }

    void aWindowStartsOnAFileThatItCanWrite_data()
    {
        QTest::addColumn<bool>("isOpenElsewhere");
        QTest::newRow("open in another window") << true;
        QTest::newRow("cannot be created") << false;
    }
    void aWindowStartsOnAFileThatItCanWrite()
    {
        QFETCH(bool, isOpenElsewhere);
        open();
        fullSpeed();
        runAnew();
        QString temporary;
        {
            MainWindow second(WorkerPool::defaultProgram());
            second.show();
            second.openLastFile(isOpenElsewhere ? file() : file() + "/below/a/file.sqlite");
            QTRY_VERIFY(second.session().timeline().latest().hasEnded());
            temporary = second.session().file();
            QVERIFY(temporary.endsWith("/temporary.sqlite") && second.findChild<QAction *>("run")->isEnabled());
            const QString notice = second.findChild<MessageBar *>()->findChild<QLabel *>()->text();
            QVERIFY2(notice.contains("temporary lab file") && notice.contains("another Retry Lab window") == isOpenElsewhere,
                     qPrintable(notice));
            second.close();
        }
        QVERIFY(!QFile::exists(temporary) && !QSettings().value("file").toString().contains("temporary"));
        QVERIFY(!QSettings().value("recentFiles").toStringList().contains(temporary));
        QCOMPARE(now().counts().jobs, 1);
    }

    void secondWindowOfAFileSaysSo()
    {
        open();
        const auto *message = find<MessageBar>();
        QVERIFY(!message->isVisible());
        {
            MainWindow second(WorkerPool::defaultProgram());
            second.show();
            second.openFile(file());
            const auto *said = second.findChild<MessageBar *>();
            QTRY_VERIFY(said->isVisible());
            QVERIFY(said->findChild<QLabel *>()->text().startsWith("This lab file is also open in another Retry Lab window"));
        }
        tidyUp();
        open();
        QVERIFY(!find<MessageBar>()->isVisible());
    }
};

RETRYLAB_TEST(TestEmptying)
#include "tst_emptying.moc"
