#include "lessonspage/lessonpage.h"
#include "lessonspage/lessonstage.h"
#include "lessonspage/questionbox.h"
#include "lessonspage/skillmap.h"
#include "lessonspage/taskbar.h"
#include "rail/raileditor.h"
#include "ui/window/windowtest.h"

#include <QPushButton>
#include <QTreeWidget>

using namespace retrylab;

/// A learner breaks a server in the lab, and mends another on the lesson's page.
class TestTasksInLab : public QObject, WindowTest
{
    Q_OBJECT
    void openLesson(const QString &id)
    {
        if (!m_window)
            open();
        m_window->showPage(MainWindow::Page::Lessons);
        auto *list = find<QTreeWidget>("lessons");
        QTRY_VERIFY(list->topLevelItemCount() > 0);
        for (QTreeWidgetItemIterator it(list); *it; ++it) {
            if ((*it)->data(0, Qt::UserRole).toString() == id) {
                (*it)->parent()->setExpanded(true);
                QCoreApplication::processEvents(); // Only then the list knows how far it can scroll.
                list->scrollToItem(*it);
                QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(*it).center());
            }
        }
        QCOMPARE(find<LessonPage>()->lesson()->id, id);
    }
    QString scoreOf(const QString &id)
    {
        for (QTreeWidgetItemIterator it(find<QTreeWidget>("lessons")); *it; ++it) {
            if ((*it)->data(0, Qt::UserRole).toString() == id)
                return (*it)->text(1);
        }
        return {};
    }
    void searchFaults()
    {
        QTRY_VERIFY(find<QPushButton>("breakIt")->isVisible());
        click<QPushButton>("breakIt");
        QTRY_VERIFY(find<TaskBar>()->isVisible());
        fullSpeed();
    }
    void attack()
    {
        click<QPushButton>("runLesson");
        QTRY_VERIFY_WITH_TIMEOUT(find<QLabel>("result")->isVisible(), 120'000);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8()); // Where the progress is kept.
    }
    void cleanup() { tidyUp(); }

    void runTakesTheRoomOfTheList()
    {
        openWindow({1024, 768});
        openLesson(QStringLiteral("41-one-kill-two-jobs"));
        const auto *list = find<QTreeWidget>("lessons");
        const auto widths = [this] { return std::pair(find<LessonPage>()->width(), find<LessonStage>()->width()); };
        QCoreApplication::processEvents();
        const auto before = widths();
        click<QPushButton>("widerRun");
        QVERIFY(!list->isVisible());
        QTRY_VERIFY(widths().second >= before.second + list->width());
        QCOMPARE(widths().first, before.first);
        click<QPushButton>("widerRun");
        QVERIFY(list->isVisible());
        QTRY_COMPARE(widths(), before);
    }

    void brokenByOneKill()
    {
        const QString id = QStringLiteral("41-one-kill-two-jobs");
        open();
        fullSpeed();
        press("run"); // Of another server: its steps must not be in the way.
        settle();
        openLesson(id);
        QCOMPARE(scoreOf(id), "");
        searchFaults();
        QTRY_VERIFY(now().clients().isEmpty() && column("jobs", 1).isEmpty()); // Nor its result.
        const int last = m_window->view().experiment().design.killPointCount() - 1;
        clickGap(last);
        clickGap(0);
        press("run");
        settle();
        QTRY_VERIFY2(label("taskState").startsWith("Not broken yet ("), qPrintable(label("taskState")));
        QCOMPARE(scoreOf(id), "");
        clickGap(last);
        press("run");
        settle();
        QTRY_COMPARE(label("taskState"), QStringLiteral("✓ You broke it! Moves: 1 (best known: 1)"));
        click<QPushButton>("taskBack");
        QVERIFY(!find<TaskBar>()->isVisible());
        QVERIFY(find<LessonPage>()->isVisible());
        QCOMPARE(scoreOf(id), QStringLiteral("✓ 1"));
        QVERIFY(find<QLabel>("result")->text().contains(QStringLiteral("✓")));
    }

    /// The known way is shown, and is no feat of the learner's.
    void shownWayDoesNotCount()
    {
        const QString id = QStringLiteral("42-a-record-of-nothing");
        openLesson(id);
        searchFaults();
        click<QPushButton>("taskWay");
        press("run");
        settle();
        QCOMPARE(now().verdict(), Verdict::Lost);
        QVERIFY2(label("taskState").startsWith("This is one solution."), qPrintable(label("taskState")));
        click<QPushButton>("taskAgain");
        QVERIFY(!m_window->view().experiment().killGap);
        click<QPushButton>("taskBack");
        QCOMPARE(scoreOf(id), "");
    }

    void otherMeansDoNotCount()
    {
        openLesson(QStringLiteral("43-the-slow-letter"));
        searchFaults();
        clickGap(m_window->view().experiment().design.killPointCount() - 1);
        press("run");
        settle();
        QTRY_VERIFY2(label("taskState").startsWith("Not allowed here: kill a process."), qPrintable(label("taskState")));
    }

    /// By keys alone; a wrong repair shows what broke it.
    void mended()
    {
        const QString id = QStringLiteral("61-the-early-commit");
        openLesson(id);
        auto *rail = find<LessonPage>()->findChild<RailEditor *>();
        QVERIFY(rail);
        QTRY_VERIFY(rail->isVisible());
        rail->setFocus();
        QTest::keyClick(rail, Qt::Key_Home);
        QTest::keyClick(rail, Qt::Key_Delete); // Without BEGIN, COMMIT cannot run.
        QVERIFY2(label("moves").startsWith("Moves: 1 of 1 · "), qPrintable(label("moves")));
        click<QPushButton>("asItWas");
        QTest::keyClick(rail, Qt::Key_Home);
        QTest::keyClick(rail, Qt::Key_Right);
        QTest::keyClick(rail, Qt::Key_Delete); // Without a look at the records, a retry does it again.
        QCOMPARE(label("moves"), "Moves: 1 of 1");
        attack();
        QCOMPARE(find<QComboBox>("lessonRuns")->currentText(), "your repaired server"); // And not the one before it.
        QVERIFY2(find<QLabel>("result")->text().contains(QStringLiteral("✗")), qPrintable(label("result")));
        QCOMPARE(scoreOf(id), "");
        QVERIFY(find<QPushButton>("hint")->isVisible());
        click<QPushButton>("asItWas");
        QVERIFY(label("moves").startsWith("Moves: 0 of 1"));
        QVERIFY(!find<QLabel>("result")->isVisible()); // It told of the other repair.
        QVERIFY(!find<QPushButton>("runLesson")->isEnabled());

        QTest::keyClick(rail, Qt::Key_Home);
        for (int i = 0; i < 3; ++i)
            QTest::keyClick(rail, Qt::Key_Right);
        QTest::keyClick(rail, Qt::Key_Right, Qt::ControlModifier); // COMMIT behind the record.
        attack();
        QTRY_VERIFY2(find<QLabel>("result")->text().contains(QStringLiteral("✓")), qPrintable(label("result")));
        QCOMPARE(scoreOf(id), QStringLiteral("✓ 1"));
    }

    /// All groups are in sight; a click opens and closes one, the arrow keys and "Next" go into it.
    void groupsOpen()
    {
        openLesson(QStringLiteral("15-reconciliation"));
        auto *list = find<QTreeWidget>("lessons");
        QCOMPARE(list->topLevelItemCount(), 4);
        QTreeWidgetItem *exercises = list->topLevelItem(1), *tasks = list->topLevelItem(2);
        list->scrollToItem(tasks);
        for (bool open : {true, false, true}) {
            QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(tasks).center());
            QCOMPARE(tasks->isExpanded(), open);
        }
        QVERIFY(!exercises->isExpanded());
        QTest::keyClick(list, Qt::Key_Down);
        QCOMPARE(find<LessonPage>()->lesson()->id, "41-one-kill-two-jobs");

        openLesson(QStringLiteral("15-reconciliation"));
        list = find<QTreeWidget>("lessons");
        click<QPushButton>("nextLesson");
        QVERIFY(list->topLevelItem(1)->isExpanded());
        QCOMPARE(list->currentItem()->parent(), list->topLevelItem(1));
    }

    void bannersFollowTheTheme()
    {
        openLesson(QStringLiteral("41-one-kill-two-jobs"));
        searchFaults();
        for (const Scheme scheme : {Scheme::Dark, Scheme::Light}) {
            applyScheme(scheme);
            for (const char *name : {"taskBar", "tour", "messageBar"})
                QTRY_COMPARE(find<QWidget>(name)->grab().toImage().pixelColor(4, 10).lightness() < 128, scheme == Scheme::Dark);
        }
    }

    /// Each skill leads to the next that is open, and says how much is done.
    void skillsLeadOn()
    {
        openLesson(QStringLiteral("41-one-kill-two-jobs"));
        auto *power = find<SkillTile>("skill5");
        QVERIFY(power->isVisible());
        QVERIFY2(power->accessibleName().contains(" 0 of "), qPrintable(power->accessibleName()));
        QTest::mouseClick(power, Qt::LeftButton);
        const Lesson &lesson = *find<LessonPage>()->lesson();
        QCOMPARE(lesson.skill, Skill::Power);
        QVERIFY(power->accessibleDescription().contains(lesson.proseIn("en").title));
    }
};

RETRYLAB_TEST(TestTasksInLab)
#include "tst_tasksinlab.moc"
