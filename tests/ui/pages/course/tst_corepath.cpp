#include "course/lessons/course.h"
#include "course/lessons/jsonfields.h"
#include "pages/coding/codingpage.h"
#include "pages/coding/trypane.h"
#include "pages/course/courselist.h"
#include "pages/course/lessonsview.h"
#include "pages/puzzles/puzzleview.h"
#include "support/platform/datafolder.h"
#include "ui/window/windowtest.h"
#include "widgets/style.h"
#include "window/help/helpwindow.h"

#include <QDir>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>

using namespace retrylab;

/// A student follows the core path through the coding stages to the summary.
class TestCorePath : public QObject, WindowTest
{
    Q_OBJECT

    static QString progressPath() { return QDir(dataFolder()).filePath("progress.json"); }
    CourseList &list() { return *static_cast<CourseList *>(find<QTreeWidget>("lessons")); }
    QString current() { return CourseList::idOf(list().currentItem()); }
    QString textOf(const char *name) { return find<QLabel>(name)->text(); }
    bool showsEditor() { return find<CodingPage>() && find<CodingPage>()->isVisible(); }
    void openItem(const QString &id)
    {
        if (!m_window)
            openWindow({1024, 768});
        m_window->showPage(MainWindow::Page::Lessons);
        QTRY_VERIFY(list().topLevelItemCount() > 0);
        list().open(id);
        QCOMPARE(current(), id);
    }
    void picture(const QString &name)
    {
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty()) {
            finishLayout();
            m_window->grab().save(folder + "/core-" + name + ".png");
        }
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
    }
    void cleanup() { tidyUp(); }

    void nextFollowsThePathAndAStageCanBeSkipped()
    {
        openItem("01-first-request");
        QCOMPARE(textOf("corePath"), "Core path: 0 of 26 done\nAbout 180 min left");
        QCOMPARE(list().currentItem()->text(1), "4 min");
        QVERIFY(!find<CodingPage>());
        picture("start");
        for (const CourseItem &item : builtInCourse().coreItems()) {
            if (item.id == u"10-power-cut") {
                QCOMPARE(textOf("milestoneTitle"), "End of the first sitting");
                QVERIFY(textOf("milestoneText").contains("Stage 4: Race") && !textOf("milestoneText").contains("Stage 5"));
                QVERIFY(!find<QPushButton>("summaryHandIn")->isVisible());
                click<QPushButton>("leaveStage");
            }
            QCOMPARE(current(), item.id);
            if (builtInCourse().stage(item.id)) {
                QVERIFY(showsEditor());
                click<QPushButton>("backToCourse");
                QVERIFY(list().isVisible() && find<QPushButton>("leaveStage")->isVisible());
                QCOMPARE(find<QPushButton>("leaveStage")->text(), "Skip this stage");
                QCOMPARE(list().currentItem()->text(0), textOf("milestoneTitle"));
                QVERIFY(!textOf("milestoneText").contains("Still to do"));
                picture(item.id);
                click<QPushButton>("leaveStage");
            } else if (item.id.startsWith("review-")) {
                click<QPushButton>("skipReview");
            } else if (find<QPushButton>("lessonPrimary")->isVisible()) {
                trigger("nextLesson");
            } else { // A puzzle offers Next only once it is solved.
                Q_EMIT find<PuzzleView>()->nextRequested();
            }
        }
        QCOMPARE(current(), "summary");
        QVERIFY(!showsEditor());
        QVERIFY(textOf("milestoneText").contains("Stage 4: Race") && !textOf("milestoneText").contains("What you have covered"));
        picture("nothing-done");
        click<QPushButton>("startPractice");
        QCOMPARE(current(), "03-records-deleted");
        openItem(builtInCourse().units.constLast().recap.id);
        trigger("nextLesson");
        click<QPushButton>("continueCore");
        QCOMPARE(current(), "01-first-request");
    }

    void optionalPracticeIsFoldedUnderOneHeading()
    {
        openItem("summary");
        QTreeWidgetItem *heading = list().itemBelow(list().currentItem());
        QCOMPARE(heading->text(0), "Optional practice");
        QVERIFY(!list().itemBelow(heading));
        click<QPushButton>("startPractice");
        QCOMPARE(list().currentItem()->parent()->parent(), heading);
        QCOMPARE(list().currentItem()->parent()->text(1), "0/1");
        QVERIFY(list().visualItemRect(list().currentItem()).isValid());
        picture("practice");
    }

    void theListFollowsTheTheme()
    {
        openItem("01-first-request");
        for (const Scheme scheme : {Scheme::Dark, Scheme::Light}) {
            applyScheme(scheme);
            QTRY_COMPARE(list().currentItem()->parent()->foreground(1).color(), colorsOf(schemePalette(scheme)).dim);
        }
    }

    void aTeacherRacesAFileByKeyboardAndPresentsIt()
    {
        openItem("02-other-payload");
        m_window->resize(1024, 768);
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        const auto press = [this](Qt::Key key) {
            QTest::keyClick(m_window->focusWidget(), key);
            QTRY_VERIFY(!find<TryPane>()->isBusy());
        };
        const auto tabTo = [&](const char *name) {
            for (int i = 0; i < 60 && m_window->focusWidget()->objectName() != name; ++i)
                press(Qt::Key_Tab);
            return m_window->focusWidget()->objectName() == name;
        };
        const QString path = m_folder->filePath("racy.py");
        QVERIFY(QFile::copy(":/program-template/racy.py", path));
        find<LessonsView>()->showOwnProgram();
        QTest::keyClicks(m_window->focusWidget(), "python3 " + path);
        press(Qt::Key_Tab);
        QTRY_VERIFY(find<QPushButton>("showTry")->isVisible());
        for (const char *name : {"showTry", "trySendAndStep", "trySendAndStep"}) {
            QVERIFY2(tabTo(name), name);
            press(Qt::Key_Space);
        }
        QVERIFY(tabTo("codeEditor"));
        press(Qt::Key_F10);
        QCOMPARE(textOf("codingTitle"), "Process 2 is paused before line 6.");
        press(Qt::Key_F11);
        m_window->resize(1024, 768);
        press(Qt::Key_PageDown);
        QCOMPARE(textOf("codingTitle"), "Process 2 is paused before line 7.");
        const auto *jobs = find<TryPane>()->findChild<QTableView *>("jobs");
        QTRY_COMPARE(jobs->visibleRegion().boundingRect().height(), jobs->height());
        QVERIFY(tabTo("codeEditor"));
        press(Qt::Key_Escape);
        QVERIFY(m_window->isFullScreen());
        press(Qt::Key_Escape);
        QVERIFY(!m_window->isFullScreen());
    }

    void stageOpensTheEditorDirectly()
    {
        const auto returnsToTheList = [this] {
            if (!showsEditor() || !find<CodingPage>()->isAncestorOf(m_window->focusWidget()))
                return false;
            click<QPushButton>("backToCourse");
            QCoreApplication::processEvents();
            return !showsEditor() && m_window->focusWidget() == &list() && current() == u"conflict";
        };
        openItem("02-other-payload");
        QTest::keyClick(&list(), Qt::Key_Down); // The arrow keys only select.
        QVERIFY(current() == u"conflict" && !showsEditor());
        QTest::keyClick(&list(), Qt::Key_Return);
        QVERIFY(returnsToTheList());
        QTest::mouseClick(list().viewport(), Qt::LeftButton, {}, list().visualItemRect(list().currentItem()).center());
        QVERIFY(returnsToTheList());

        m_window.reset();
        openWindow({1024, 768});
        m_window->showLastPage();
        QTRY_VERIFY(showsEditor());
        QVERIFY(returnsToTheList());
    }

    void passedStagesAreSavedAndHandedIn()
    {
        openItem("conflict");
        trigger("run");
        auto *page = find<CodingPage>();
        QVERIFY(page && page->isVisible() && !list().isVisible());
        QCOMPARE(find<QAction>("run")->text(), "Test");
        picture("editor");
        Q_EMIT page->tested("# good\n", {ProgramStage::Conflict, ProgramStage::Replay}, "handler", {});
        Q_EMIT page->tested("# relay\n", {ProgramStage::Outbox}, "outbox", {});
        Q_EMIT page->tested("# broken\n", {}, "handler", {});
        Q_EMIT page->stageRequested(ProgramStage::Replay);
        Q_EMIT page->courseRequested();
        QVERIFY(!page->isVisible() && list().isVisible());
        QCOMPARE(find<QAction>("run")->text(), "Run");
        QCOMPARE(current(), "replay");
        QCOMPARE(list().currentItem()->text(1), "✓");
        QTest::keyClick(find<QPushButton>("openEditor"), Qt::Key_Return);
        QVERIFY(page->isVisible());
        Q_EMIT page->nextRequested(ProgramStage::Conflict);
        QCOMPARE(current(), "80-where-did-it-crash");
        QVERIFY(list().isVisible());
        QCOMPARE(m_window->size(), QSize(1024, 768));

        m_window.reset();
        openItem("summary");
        QTRY_COMPARE(textOf("milestoneTitle"), "Core path: 3 of 26 done");
        QSignalSpy saved(&find<LessonsView>()->handIn(), &HandInWriter::saved);
        const QString path = m_folder->filePath("mine.pdf");
        find<LessonsView>()->handIn().write(path);
        QVERIFY(saved.wait(waitLimitMs()));
        const SavedHandlers handlers = readHandIn(*readWhole(path, 1'000'000), {})->progress.handlers;
        QCOMPARE(handlers["handler"].code, "# good\n");
        QCOMPARE(handlers["handler"].stages, (QStringList{"replay", "conflict"}));
        QCOMPARE(handlers["outbox"].code, "# relay\n");
    }

    void finishedPathEndsWithTheHandIn()
    {
        const QDateTime at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
        Progress progress;
        progress.handlers["handler"] = SavedHandler{"pass", {"replay", "conflict", "crash", "race", "power_cut"}, at};
        for (const char *id : {"repair", "client", "outbox", "payment"})
            progress.handlers[id] = SavedHandler{"pass", {id}, at};
        const QList<CourseItem> core = builtInCourse().coreItems();
        for (const Lesson &lesson : courseLessons()) {
            if (std::ranges::count(core, lesson.id, &CourseItem::id) > 0) {
                for (const Question &question : lesson.questions)
                    progress.note(lesson.id, question.id, {"kill", "1", true, 0, at});
            }
        }
        QVERIFY(progress.save(progressPath()));
        openItem("summary");
        QTRY_COMPARE(textOf("milestoneTitle"), "You have finished the core path");
        QVERIFY(textOf("milestoneText").contains("What you have covered") && !textOf("milestoneText").contains("Still to do"));
        QVERIFY(textOf("milestoneText").contains("Idempotency-Key") && textOf("milestoneText").contains("READ COMMITTED"));
        QVERIFY(find<QPushButton>("summaryHandIn")->property(kPrimaryProperty).toBool());
        QVERIFY2(textOf("score").startsWith("Coding stages passed: 9 of 9"), qPrintable(textOf("score")));
        QVERIFY(!find<QPushButton>("continueCore")->isVisible() && !find<QPushButton>("lessonPrimary")->isVisible());
        picture("finished");
        Language::use("ko");
        QTRY_VERIFY(textOf("milestoneTitle").contains("핵심 과정"));
        picture("finished-ko");
        find<LessonsView>()->forgetProgress();
        QVERIFY(find<QPushButton>("continueCore")->isVisible());
    }

    void aPassWithWarningsIsMarkedAfterARestart()
    {
        Progress progress;
        const QDateTime at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
        progress.handlers["payment"] = SavedHandler{"pass\n", {"payment"}, at, {{"payment", {ProgramWarning::ShortKey}}}};
        QVERIFY(progress.save(progressPath()));
        const QString warning = warningText(ProgramWarning::ShortKey);
        openItem("summary");
        QTRY_VERIFY(textOf("milestoneText").contains(warning));
        QVERIFY(textOf("milestoneText").contains("Other programs that have passed"));
        openItem("payment");
        QCOMPARE(list().currentItem()->text(1), "△");
        QCOMPARE(list().currentItem()->toolTip(1), "passed, with 1 warning");
        QVERIFY(textOf("milestoneText").contains(warning));
        click<QPushButton>("openEditor");
        QTRY_COMPARE(textOf("codingTitle"), "This version has already passed the stage.");
        QCOMPARE(textOf("codingDetail"), "Assignment: Payment. Press F5 to see its warnings.");
    }

    void aPathFinishedInVersion11LacksOnlyTheLessonOnWalAndTheReviews()
    {
        QVERIFY(QDir().mkpath(dataFolder()));
        QVERIFY(QFile::copy(RETRYLAB_SOURCE_DIR "/tests/data/core-path-1.1/progress.json", progressPath()));
        openItem("80-where-did-it-crash");
        QTRY_COMPARE(textOf("corePath"), "Core path: 22 of 26 done\nAbout 17 min left");
        QCOMPARE(list().currentItem()->text(1), "✓");
        QCOMPARE(list().currentItem()->parent()->text(1), "4/4");
        openItem("06-killed-after-commit");
        QCOMPARE(list().currentItem()->text(1), "2/3");
    }

    SLOW void theSummaryShowsTheStudentsOutboxAndOpensTheGuide()
    {
        openItem("summary");
        const QAbstractItemModel &table = *find<LessonsView>()->findChild<QTableView *>("guaranteeTable")->model();
        const auto row = [&table] {
            const QModelIndex first = table.match(table.index(0, 0), Qt::DisplayRole, "outbox and relay", 2).value(1);
            QStringList cells;
            for (int column = 0; column < table.columnCount(); ++column)
                cells << first.siblingAtColumn(column).data().toString();
            return cells.join(u'|');
        };
        QTRY_COMPARE(row(), "outbox and relay\n(receiver deduplicates by key)|✓ holds|✓ holds|✓ holds|✓ holds|×2 duplicate");
        click<QPushButton>("openHttpGuide");
        QCOMPARE(find<HelpWindow>()->page(), "http-and-postgresql.md");
    }

    void ownProgramOpensFromTheMenu()
    {
        openWindow({1366, 768});
        trigger("testOwnProgram");
        QTRY_VERIFY(list().topLevelItemCount() > 0); // Loading the course must not replace the page.
        QVERIFY(find<CodingPage>()->isVisible() && !list().isVisible());
        Q_EMIT find<CodingPage>()->courseRequested();
        QVERIFY(list().isVisible());
        m_window->showPage(MainWindow::Page::Lab);
        trigger("testOwnProgram");
        QVERIFY(find<CodingPage>()->isVisible());
    }
};

RETRYLAB_TEST(TestCorePath)
#include "tst_corepath.moc"
