#include "durability/workload.h"
#include "killpage/labview.h"
#include "narration/eventtext.h"
#include "timeline/timelinelayout.h"
#include "ui/window/pagestest.h"
#include "window/messagebar.h"

#include <QCheckBox>
#include <QFileInfo>
#include <QLineEdit>
#include <QMenu>
#include <QSet>

using namespace retrylab;

/// The lab goes on from what a power cut has left, in the real window.
class TestGoOn : public QObject, private PagesTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    /// An acknowledged commit is lost to the power cut: the retry of it finds nothing, and does it for the first time.
    void goOnFromALostCommit()
    {
        open();
        fullSpeed();
        turnTo(MainWindow::Page::PowerCut);
        choose("journal", "WAL");
        choose("synchronous", "NORMAL (1)");
        cutAnywhere();
        auto *list = find<OutcomeList>();
        int lost = -1;
        for (int row = 0; row < list->count() && lost < 0; ++row) {
            if (list->item(row)->data(Qt::AccessibleTextRole).toString().contains("an acknowledged request is lost"))
                lost = row;
        }
        QVERIFY(lost >= 0);
        list->setFocus();
        QTest::keyClick(list, Qt::Key_Home);
        for (int row = 0; row < lost; ++row)
            QTest::keyClick(list, Qt::Key_Down);
        goOn();
        QCOMPARE(now().clients().constFirst().request, workloadRequest(1));
        QCOMPARE(now().clients().constFirst().reply->kind, ReplyKind::New);
        QCOMPARE(now().verdict(), Verdict::Once);
        QVERIFY2(label("headlineDetail").contains("got a reply before the power cut"), qPrintable(label("headlineDetail"))); // It would not have asked.
        // The user's own file is as it was, and Reset goes back to it.
        QVERIFY(m_window->session().file() != file());
        QCOMPARE(countsByShell(m_window->session().file()), "1,1");
        const QString afterCut = m_window->session().file();
        press("reset");
        QTRY_COMPARE(m_window->session().file(), file());
        QVERIFY(QFileInfo::exists(afterCut));
    }

    /// What the user's own experiment was compared with has no part in another page's.
    void comparisonGoes()
    {
        open();
        chooseDesign(u"effect-first");
        fullSpeed();
        const auto compare = [this] {
            const auto designs = find<QToolButton>("compare")->menu()->actions();
            const auto one = std::find_if(designs.begin(), designs.end(), [](const QAction *design) { return design->data().toString() == u"one-commit"; });
            QVERIFY(one != designs.end());
            (*one)->trigger(); // The menu is another one then.
            QVERIFY(find<RailView>("otherRail")->isVisible());
        };
        compare();
        turnTo(MainWindow::Page::PowerCut);
        cutAnywhere();
        goOn();
        QVERIFY(!find<RailView>("otherRail")->isVisible());
        press("reset");
        QTRY_COMPARE(m_window->session().file(), file());

        compare();
        turnTo(MainWindow::Page::Break);
        click<QPushButton>("replay");
        QCOMPARE(tabs()->currentIndex(), int(MainWindow::Page::Lab));
        QVERIFY(!find<RailView>("otherRail")->isVisible());
    }

    /// What the page said of a state is what the lab then finds, for each outcome.
    void goOnFromEveryOutcome()
    {
        const QString mine = m_folder->filePath("lab-power-cut.sqlite"); // Somebody's, by chance.
        QVERIFY(QFile(mine).open(QIODevice::WriteOnly));
        open();
        fullSpeed();
        turnTo(MainWindow::Page::PowerCut);
        choose("synchronous", "OFF (0)");
        cutAnywhere();
        auto *list = find<OutcomeList>();
        const int rows = list->count();
        QVERIFY(rows >= 4);
        QSet<QString> files;
        int corrupt = 0, half = 0;
        for (int row = 0; row < rows; ++row) {
            turnTo(MainWindow::Page::PowerCut);
            list->setFocus();
            QTest::keyClick(list, Qt::Key_Home);
            for (int i = 0; i < row; ++i)
                QTest::keyClick(list, Qt::Key_Down);
            const QString words = list->item(row)->data(Qt::AccessibleTextRole).toString();
            goOn();
            files << m_window->session().file();
            if (words.startsWith("corrupt")) {
                ++corrupt;
                QVERIFY2(now().error() || now().verdict() == Verdict::Corrupt, qPrintable(words));
                continue;
            }
            QVERIFY2(!now().error(), qPrintable(words));
            const QRegularExpression numbers("jobs (\\d+), records (\\d+)");
            const auto match = numbers.match(words);
            const Counts said{match.captured(1).toLongLong(), match.captured(2).toLongLong()};
            const Reply reply = *now().clients().constFirst().reply;
            const Counts added = reply.kind == ReplyKind::New ? Counts{said.jobs + 1, said.records + 1} : said;
            QCOMPARE(now().counts(), added);
            if (words.startsWith("half")) {
                ++half;
                // A job without its record is done twice; a record without its job is answered with what is not there.
                QCOMPARE(now().verdict(), said.jobs > said.records ? Verdict::Duplicate : Verdict::Lost);
            }
        }
        QVERIFY(corrupt > 0 && half > 0);
        QCOMPARE(files.size(), 1); // One file, made anew each time,
        QCOMPARE(QFileInfo(mine).size(), 0); // and never one that was there.
        press("reset");
        QTRY_COMPARE(m_window->session().file(), file());
        settle();
        QVERIFY(!now().error());
        QCOMPARE(countsByShell(file()), "0,0");
    }

    /// The story goes on: the timeline begins with the power cut, the explanation builds on it, in each language, and
    /// Reset brings back all that the user had chosen.
    void goOnTellsOfThePowerCut()
    {
        open();
        fullSpeed();
        for (const auto &[name, text] : {std::pair{"scope", "me"}, {"rid", "mine"}, {"payload", "my report"}}) {
            auto *line = find<QLineEdit>(name);
            line->selectAll();
            QTest::keyClicks(line, text);
        }
        chooseDesign(u"record-first");
        clickGap(1);
        QTest::keyClick(find<QCheckBox>("emptyFirst"), Qt::Key_Space);
        const Experiment mine = m_window->view().experiment();
        QVERIFY(!mine.emptyFirst);
        QCOMPARE(mine.request, (Request{"me", "mine", "my report"}));
        turnTo(MainWindow::Page::PowerCut);
        cutAnywhere();
        for (const QString word : {"rolled back", "kept"}) {
            turnTo(MainWindow::Page::PowerCut);
            pickOutcome(word);
            goOn();
            const Event started = m_window->session().timeline().events().constFirst();
            const QString told = describe(started, now().experiment());
            QVERIFY2(told.contains("power cut") && told.contains(word), qPrintable(told));
            QVERIFY2(told.contains(QStringLiteral("jobs %1, records %2")
                                       .arg(started.changes->rows.counts.jobs).arg(started.changes->rows.counts.records)), qPrintable(told));
            // What the opening did is what SQLite did: a journal deleted, or no file changed.
            QCOMPARE(told.contains("It did not need to modify any file"), started.ops.isEmpty());
            QVERIFY(label("why").startsWith(told));
            Language::use("ko");
            const QString korean = describe(started, now().experiment());
            QVERIFY(korean != told);
            QTRY_VERIFY(label("why").startsWith(korean));
            Language::use("en");
            QTRY_VERIFY(label("why").startsWith(told));
            QVERIFY(m_window->view().experiment() != mine);
        }
        press("reset");
        QCOMPARE(m_window->view().experiment(), mine);
        QTRY_COMPARE(m_window->session().file(), file());
        // To open a file is to leave the story too.
        turnTo(MainWindow::Page::PowerCut);
        goOn();
        m_window->openFile(file());
        QCOMPARE(m_window->view().experiment(), mine);
    }

    /// The retry of a request whose commit the power cut took is told as a retry.
    void theRetryAfterThePowerCutIsOne()
    {
        open();
        fullSpeed();
        turnTo(MainWindow::Page::PowerCut);
        cutAnywhere();
        pickOutcome("rolled back");
        goOn();
        QVERIFY2(label("why").contains("Attempt 1 found no record of the request"), qPrintable(label("why")));
    }

    /// Every panel says that a file is corrupt, not only the one that met it.
    void corruptStateIsSeenEverywhere()
    {
        open();
        fullSpeed();
        turnTo(MainWindow::Page::PowerCut);
        choose("synchronous", "OFF (0)");
        cutAnywhere();
        auto *list = find<OutcomeList>();
        int unreadable = 0, failed = 0;
        for (int row = 0; row < list->count(); ++row) {
            if (!list->item(row)->data(Qt::AccessibleTextRole).toString().startsWith("corrupt"))
                continue;
            turnTo(MainWindow::Page::PowerCut);
            list->setCurrentRow(row);
            click<QPushButton>("goOn");
            QTRY_VERIFY(m_window->session().state() == LabSession::State::Idle && (now().hasEnded() || now().error()));
            for (const auto &[table, damaged] : {std::pair{"jobs", now().damage().jobs}, {"requests", now().damage().records}}) {
                const auto labels = find<QTableView>(table)->parentWidget()->findChildren<QLabel *>();
                const bool says = std::any_of(labels.begin(), labels.end(), [](const QLabel *one) { return one->text() == "corrupt"; });
                QCOMPARE(says, damaged);
                unreadable += damaged;
                if (damaged)
                    QCOMPARE(find<QTableView>(table)->model()->rowCount(), 0);
            }
            QCOMPARE(find<QLabel>("verdict")->text(), verdictSign(Verdict::Corrupt) + " " + verdictWord(Verdict::Corrupt));
            for (const Event &event : m_window->session().timeline().events()) {
                if (event.kind != EventKind::StepDone || event.facts->error.isEmpty())
                    continue;
                QCOMPARE(find<RailView>()->stateOf(event.step), RailView::State::Failed);
                ++failed;
            }
            TimelineLayout layout;
            layout.setTimeline(&m_window->session().timeline());
            bool marked = false;
            for (int i = 0; i < layout.itemCount(); ++i)
                marked = marked || layout.isDamaged(layout.item(i));
            QVERIFY(marked);
        }
        QVERIFY(unreadable > 0 || failed > 0);
    }

    /// Opened by the user, the file of a state is as much theirs as any other.
    void goOnFromAnOpenedState()
    {
        open();
        fullSpeed();
        turnTo(MainWindow::Page::PowerCut);
        cutAnywhere();
        pickOutcome("kept");
        goOn();
        const QString afterCut = m_window->session().file();
        m_window->openFile(afterCut);
        settle();
        const QString had = countsByShell(afterCut);
        turnTo(MainWindow::Page::PowerCut);
        pickOutcome("rolled back");
        goOn();
        QVERIFY(m_window->session().file() != afterCut);
        QCOMPARE(countsByShell(afterCut), had);
        press("reset");
        answer("Cancel"); // The rows that the power cut has left are no run's.
        QTRY_COMPARE(m_window->session().file(), afterCut);
    }

    void goOnWithoutALabFile()
    {
        m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
        m_window->openFile(m_folder->path()); // Refused: a folder.
        auto *bar = find<MessageBar>();
        QTRY_VERIFY(bar->isVisible());
        turnTo(MainWindow::Page::PowerCut);
        cutAnywhere();
        click<QPushButton>("goOn");
        QTRY_VERIFY(bar->isVisible());
        const Error expected{ErrorCode::NoLabFile, {}, {}};
        QCOMPARE(bar->findChild<QLabel *>()->text(), "⚠  " + expected.text());
        QTRY_COMPARE(m_window->session().state(), LabSession::State::Idle);
    }

    /// No place for the state: that is said, and the lab goes on with its own file.
    void goOnWithoutAPlace()
    {
        open();
        fullSpeed();
        press("run");
        settle();
        turnTo(MainWindow::Page::PowerCut);
        cutAnywhere();
        pickOutcome("kept");
        goOn();
        const QString afterCut = m_window->session().file();
        QVERIFY(afterCut != file());
        // A folder, and not empty: it cannot be removed.
        const QString inTheWay = afterCut + QStringLiteral("-journal");
        QVERIFY(QDir().mkpath(inTheWay + QStringLiteral("/folder")));
        turnTo(MainWindow::Page::PowerCut);
        click<QPushButton>("goOn");
        QTRY_COMPARE(m_window->session().file(), file());
        settle();
        auto *bar = find<MessageBar>();
        QVERIFY(bar->isVisible());
        QVERIFY(bar->findChild<QLabel *>()->text().contains(QFileInfo(inTheWay).fileName()));
        QCOMPARE(m_window->view().experiment().request, Experiment().request); // The user's own again.
        QCOMPARE(countsByShell(file()), "1,1");
        press("run");
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
    }
};

RETRYLAB_TEST(TestGoOn)
#include "tst_goon.moc"
