#include "pages/course/lessonpage.h"
#include "pages/lab/labview.h"
#include "ui/window/pagestest.h"
#include "ui/window/showntrace.h"
#include "window/help/helpwindow.h"

#include <QAbstractButton>
#include <QPushButton>
#include <QScreen>
#include <QSet>
#include <QTabBar>
#include <QTextBlock>
#include <QTextBrowser>

using namespace retrylab;

/// A kill inside a step, and moving between the pages of the real window.
class TestPages : public QObject, private PagesTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    /// Chosen under More settings, and the worker dies in the middle of its COMMIT.
    void killInsideCommit()
    {
        open();
        openPanel("showGuarantees");
        fullSpeed();
        clickGap(5); // So that the first run reaches its COMMIT.
        press("run");
        settle();
        const int commit = 4;
        const auto ops = now().stepOps().value(commit);
        QVERIFY(ops.size() > 5);
        const int last = int(ops.size()) - 1; // The journal's deletion is the commit.
        QCOMPARE(ops[last].kind, FileOpKind::Delete);
        const QStringList outcomes = killPointOutcomes();
        QVERIFY(outcomes.contains("once"));
        QTest::keyClick(find<QComboBox>("killInside"), Qt::Key_End);
        QCOMPARE(m_window->view().experiment().fault.place.step(), commit);
        QCOMPARE(m_window->view().experiment().fault.place.fileOp(), last);
        press("run");
        settle();
        const auto &kill = now().kill();
        QVERIFY(kill);
        QCOMPARE(kill->op, last);
        QVERIFY(!processExists(kill->pid));
        QVERIFY(lastEventOfKind(m_window->session().timeline(), EventKind::FilesSeen).files->journal() > 0);
        QVERIFY(!lastEventOfKind(m_window->session().timeline(), EventKind::FileRead).ops.isEmpty());
        QCOMPARE(kill->counts, Counts());
        QCOMPARE(now().verdict(), Verdict::Once);
        QCOMPARE(countsByShell(file()), "1,1");
        const QString row = showntrace::rows(m_window->view()).filter("killed").join(u'\n');
        QVERIFY2(row.contains("inside COMMIT") && row.contains("the journal restores") && row.endsWith("rolled back"), qPrintable(row));
        QCOMPARE(killPointOutcomes(), outcomes); // They belong to the places between the steps.
    }

    /// On request, a step goes from one file operation to the next.
    void stepsFromOperationToOperation()
    {
        open();
        stepByStep();
        chooseNoFailure();
        trigger("stepIntoFileOperations");
        QSet<int> seen;
        for (int i = 0; i < 60 && seen.size() < 4; ++i) {
            const auto before = m_window->session().timeline().events().size();
            press("step");
            QTRY_VERIFY(m_window->session().timeline().events().size() > before);
            const auto &workers = now().workers();
            if (!workers.isEmpty() && workers.constFirst().op >= 0) {
                seen << workers.constFirst().op;
                QVERIFY(workers.constFirst().nextOp);
            }
        }
        QCOMPARE(seen.size(), 4);
        press("kill");
        QTRY_VERIFY(now().kill() && now().kill()->counts);
        QVERIFY(now().kill()->op >= 0);
    }

    /// With large text nothing makes the window outgrow a small screen, and the trace keeps some rows in view.
    SLOW void largeTextStaysOnTheScreen()
    {
        for (const char *language : {"en", "ko"}) {
            Language::use(language);
            open();
            fullSpeed();
            press("run");
            settle();
            m_window->activateWindow();
            QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
            for (int i = 0; i < 5; ++i)
                QTest::keyClick(m_window.get(), Qt::Key_Plus, Qt::ControlModifier);
            for (const auto page : {MainWindow::Page::Durability, MainWindow::Page::Lab}) {
                turnTo(page);
                QCoreApplication::processEvents(); // The layout's own requests are posted events.
                QCOMPARE(m_window->size(), QSize(1366, 768));
                if (page != MainWindow::Page::Durability)
                    continue;
                click<QAbstractButton>("otherModes");
                QCoreApplication::processEvents();
                QCOMPARE(m_window->size(), QSize(1366, 768));
            }
            const TraceView &trace = showntrace::view(m_window->view());
            const auto isInSight = [&] { // Its room grows once the page has become longer than the screen.
                const auto [first, end] = trace.visibleRows();
                return end - first >= 3 && trace.traceLayout().font().size() >= m_window->fontInfo().pixelSize() &&
                       QRectF(trace.viewport()->rect()).contains(trace.rowRect(end - 1));
            };
            QTRY_VERIFY(isInSight());
            for (int i = 0; i < 5; ++i)
                QTest::keyClick(m_window.get(), Qt::Key_Minus, Qt::ControlModifier);
        }
    }

    /// The window comes up within its screen, whatever that is.
    void opensWithinTheScreen()
    {
        m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
        const QSize room = m_window->screen()->availableSize();
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
        QVERIFY(m_window->width() <= room.width() && m_window->height() <= room.height());
    }

    void pagesByMouseAndKeys()
    {
        open();
        QVERIFY(!powerCut()); // Made when first turned to.
        turnTo(MainWindow::Page::Durability);
        QVERIFY(powerCut()->isVisible() && !m_window->view().isVisible());
        turnTo(MainWindow::Page::Retention);
        QVERIFY(!powerCut()->isVisible());
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        for (int page = int(MainWindow::Page::Retention); page >= 0; --page) {
            QTest::keyClick(m_window.get(), Qt::Key(Qt::Key_1 + page), Qt::ControlModifier);
            QCOMPARE(tabs()->currentIndex(), page);
        }
        turnTo(MainWindow::Page::Retention);
        tabs()->setFocus();
        QTest::keyClick(tabs(), Qt::Key_Left);
        QVERIFY(powerCut()->isVisible());
        // The lab's buttons are the lab's.
        for (const auto page : {MainWindow::Page::Durability, MainWindow::Page::Lab}) {
            turnTo(page);
            for (const char *action : {"reset", "step"})
                QCOMPARE(find<QAction>(action)->isEnabled(), page == MainWindow::Page::Lab);
        }
    }

    /// A message is about what was done last.
    void nextButtonTakesTheMessageAway()
    {
        open();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        fullSpeed();
        QTest::keyClick(m_window.get(), Qt::Key_L, Qt::ControlModifier); // There is no run yet that could be added.
        const auto *bar = m_window->findChild<QWidget *>("messageBar");
        QVERIFY(bar->isVisible());
        press("run");
        QVERIFY(!bar->isVisible());
        settle();
        turnTo(MainWindow::Page::Retention);
        QTest::keyClick(m_window.get(), Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(bar->isVisible());
        Language::use("ko"); // What it said would stay in English.
        QTRY_VERIFY(!bar->isVisible());
    }

    /// The page takes over what the lab is set to.
    void powerCutBeginsWithTheLabsLevels()
    {
        open();
        QTest::keyClick(find<QComboBox>("journal"), Qt::Key_End);
        chooseIn("synchronous", "OFF");
        const FileSettings wanted = m_window->view().experiment().file;
        QVERIFY(wanted.journal == Journal::Wal && wanted.synchronous == Synchronous::Off);
        turnTo(MainWindow::Page::Durability);
        waitForCut();
        QCOMPARE(powerCut()->shown().analysis->settings, wanted);
    }

    void aResultLinksToItsLesson()
    {
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8()); // Lesson progress is saved there.
        openWindow({1366, 768});
        fullSpeed();
        // The first link builds the lessons page, and the second finds it with another lesson.
        for (const auto &[design, point, lesson] : {std::tuple(u"effect-first", "before-insert-record", "80-where-did-it-crash"),
                                                    std::tuple(u"record-first", "before-insert-job", "08-record-first")}) {
            turnTo(MainWindow::Page::Lab);
            m_window->view().setExperiment(LabTest::experiment(design, point));
            const quint64 before = now().fold();
            press("run");
            QTRY_VERIFY(now().fold() != before);
            settle();
            QTest::mouseClick(m_window->view().findChild<QAbstractButton *>("lessonLink"), Qt::LeftButton);
            QCOMPARE(tabs()->currentIndex(), int(MainWindow::Page::Lessons));
            QTRY_VERIFY(find<LessonPage>()->lesson());
            QTRY_COMPARE(find<LessonPage>()->lesson()->id, lesson);
        }

        turnTo(MainWindow::Page::Lab);
        const auto *link = m_window->view().findChild<QAbstractButton *>("lessonLink");
        m_window->setPresenting(true);
        openPanel("showExplanation");
        const bool isExplained = m_window->view().findChild<QTextEdit *>("why")->isVisible(), isLinked = link->isVisible();
        m_window->setPresenting(false);
        QVERIFY(isExplained && !isLinked);
    }

    SLOW void helpIsReached()
    {
        open();
        turnTo(MainWindow::Page::Durability);
        click<QToolButton>("model");
        auto *help = find<HelpWindow>();
        QVERIFY(help && help->isVisible());
        QCOMPARE(help->page(), "failure-model.md");
        QCOMPARE(help->findChild<QTextBrowser *>()->textCursor().block().text(), "Power cuts");
        const QString english = help->findChild<QTextBrowser *>()->toPlainText();
        QVERIFY(english.size() > 1000);
        Language::use("ko");
        QTRY_VERIFY(help->findChild<QTextBrowser *>()->toPlainText() != english);
        QTest::keyClick(help, Qt::Key_Escape);
        QVERIFY(!help->isVisible());
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTest::keyClick(m_window.get(), Qt::Key_F1);
        QVERIFY(help->isVisible());
        QCOMPARE(help->page(), "glossary.md");
    }
};

RETRYLAB_TEST(TestPages)
#include "tst_pages.moc"
