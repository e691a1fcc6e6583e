#include "course/lessons/jsonfields.h"
#include "course/progress/score.h"
#include "pages/course/lessonpage.h"
#include "pages/course/lessonsview.h"
#include "support/files/atomicwrite.h"
#include "support/platform/datafolder.h"
#include "ui/window/windowtest.h"
#include "views/questions/answerfield.h"
#include "views/steps/stepeditor.h"

#include <QDir>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTreeWidget>

using namespace retrylab;

/// Nothing that a learner enters in the window is lost.
class TestSavedAnswers : public QObject, WindowTest
{
    Q_OBJECT
    const QString m_counts = "05-killed-before-commit", m_essay = "29-changed-mind", m_repair = "61-the-early-commit";

    static Progress onDisk() { return *Progress::load(QDir(dataFolder()).filePath("progress.json")); }
    LessonPage &page() { return *find<LessonPage>(); }
    QPlainTextEdit *essay() { return page().findChild<QPlainTextEdit *>(); }
    void choose(const QString &id)
    {
        if (!m_window)
            openWindow({1366, 768});
        m_window->showPage(MainWindow::Page::Lessons);
        QTRY_VERIFY(page().lesson());
        auto *list = find<QTreeWidget>("lessons");
        for (QTreeWidgetItemIterator it(list); *it; ++it) {
            if ((*it)->data(0, Qt::UserRole).toString() == id)
                list->setCurrentItem(*it);
        }
        QCOMPARE(page().lesson()->id, id);
    }
    void restart()
    {
        m_window.reset();
        openWindow({1366, 768});
        m_window->showLastPage();
    }
    void runAnyway()
    {
        trigger("runLesson");
        click<QPushButton>("runAnyway");
        QTRY_VERIFY(find<QLabel>("lessonAfter")->isVisible());
    }
    QString handIn(const QString &name = QStringLiteral("report.html"))
    {
        QSignalSpy saved(&find<LessonsView>()->handIn(), &HandInWriter::saved);
        find<LessonsView>()->handIn().write(m_folder->filePath(name));
        return saved.wait(waitLimitMs()) ? saved[0][0].toString() : QString();
    }
    Progress handedIn() { return readHandIn(*readWhole(handIn(), 1'000'000), {})->progress; }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
    }
    void cleanup() { tidyUp(); }

    void draftsSurviveAndTheLessonIsResumed()
    {
        choose(m_counts);
        QTest::keyClick(page().findChildren<QSpinBox *>()[1], Qt::Key_Up); // Only the second of two numbers.
        click<QPushButton>("hint");
        choose(m_repair);
        QTest::keyClick(page().findChild<StepEditor *>(), Qt::Key_Home);
        QTest::keyClick(page().findChild<StepEditor *>(), Qt::Key_Delete); // Invalid without BEGIN.
        choose(m_essay);
        QTest::keyClicks(essay(), "so far");
        QTRY_COMPARE(onDisk().lastText(m_essay, "why"), "so far"); // What a kill would leave.
        find<QAction>("switchLanguage")->trigger();
        QTest::keyClicks(find<QLineEdit>("learner"), "Ada");
        QTest::keyClicks(essay(), " and more");

        restart();
        QTRY_VERIFY(find<LessonPage>() && page().isVisible() && page().lesson());
        QCOMPARE(page().lesson()->id, m_essay);
        QTRY_COMPARE(essay()->toPlainText(), "so far and more");
        QCOMPARE(find<QLineEdit>("learner")->text(), "Ada");
        choose(m_repair);
        QCOMPARE(find<AnswerField>()->draft(), "look-up,insert-job,commit,insert-record,reply");
        choose(m_counts);
        QCOMPARE(find<AnswerField>("answer-killed")->draft(), ",0");
        QCOMPARE(onDisk().drafts[m_counts]["killed"].hints, 1);
        const QSignalSpy saved(&find<LessonsView>()->handIn(), &HandInWriter::saved);
        QCOMPARE(handedIn().lessons.keys(), QStringList{m_essay});
        QCOMPARE(saved[0][1].toStringList().size(), 2); // The learner is warned about both drafts.
    }

    void resumesWithCustomLessonsOpen()
    {
        for (const char *name : {"mine/1", "mine/2"})
            QVERIFY(makeLesson(m_folder->filePath(name)));
        QSettings().setValue("lessons", m_folder->filePath("mine"));
        openWindow({1366, 768});
        m_window->showPage(MainWindow::Page::Lessons);
        QTRY_VERIFY(page().lesson() && page().lesson()->id == u"mine/1");
        const int groups = find<QTreeWidget>("lessons")->topLevelItemCount();
        for (const QString &id : {QStringLiteral("mine/2"), m_essay}) {
            choose(id);
            restart();
            QTRY_COMPARE(find<QTreeWidget>("lessons")->topLevelItemCount(), groups);
            QCOMPARE(page().lesson()->id, id);
        }
    }

    void theListMayBeRefilledRightAfterAGroupIsExpanded()
    {
        choose(m_counts);
        auto *list = find<QTreeWidget>("lessons");
        list->topLevelItem(list->topLevelItemCount() - 1)->setExpanded(true);
        find<LessonsView>()->setOwnLessons({});
        QCoreApplication::processEvents();
        QCOMPARE(page().lesson()->id, m_counts);
    }

    void predictionsStayLockedWithoutAWrittenAnswer()
    {
        const QString lesson = "21-commit-then-cleared";
        choose(lesson);
        for (QSpinBox *number : find<AnswerField>()->findChildren<QSpinBox *>())
            QTest::keyClick(number, Qt::Key_Up);
        while (!essay()->isVisible() && !QTest::currentTestFailed())
            trigger("nextQuestion");
        QTRY_VERIFY(onDisk().written.contains(lesson));
        restart();
        choose(lesson);
        QTRY_VERIFY(essay()->isVisible());
        QVERIFY(!page().findChild<QSpinBox *>()->isEnabled());
        QVERIFY(handedIn().lessons.isEmpty());
    }

    void handInNamesAnEmptyWrittenAnswer()
    {
        choose(m_essay);
        runAnyway();
        const QSignalSpy saved(&find<LessonsView>()->handIn(), &HandInWriter::saved);
        handIn();
        QVERIFY(saved[0][2].toString().contains(page().lesson()->proseIn("en").title));
        QTest::keyClicks(essay(), "because");
        handIn();
        QCOMPARE(saved[1][2].toString(), QString());
    }

    void handInHasFirstAndLastText()
    {
        choose(m_essay);
        QTest::keyClicks(essay(), "first");
        QCOMPARE(handedIn().lessons[m_essay]["why"].answer, "first");
        runAnyway();
        QTest::keyClicks(essay(), ", revised");
        trigger("startOver");
        QCOMPARE(essay()->toPlainText(), "first, revised");
        const Progress progress = handedIn();
        QCOMPARE(progress.lessons[m_essay]["why"].answer, "first");
        QCOMPARE(progress.lastText(m_essay, "why"), "first, revised");
        HandIn submitted;
        submitted.progress = progress;
        QCOMPARE(label("score"), "Coding stages passed: 0 of 9\n" + coreScore({}, submitted).text());

        QVERIFY(!find<QLabel>("tooLong")->isVisible());
        essay()->insertPlainText(QString(kMaxAnswerLength, u'x'));
        QVERIFY(find<QLabel>("tooLong")->isVisible());
    }

    void asksBeforeRecordingBlankAnswers()
    {
        choose(m_counts);
        const QString idle = page().startAction()->text();
        trigger("run");
        QVERIFY(find<QMessageBox>());
        QTest::keyClick(find<QMessageBox>(), Qt::Key_Escape);
        QTRY_VERIFY(!find<QMessageBox>());
        QCOMPARE(page().startAction()->text(), idle);
        QVERIFY(handedIn().lessons.isEmpty());
        runAnyway();
        QTRY_VERIFY(!find<QMessageBox>());
        trigger("run"); // The score can no longer change.
        QVERIFY(!find<QMessageBox>());
    }

    void verdictIsNotShownForAnotherRepair()
    {
        choose(m_repair);
        for (const Qt::Key key : {Qt::Key_Home, Qt::Key_Down, Qt::Key_Delete})
            QTest::keyClick(page().findChild<StepEditor *>(), key);
        trigger("runLesson");
        QTRY_VERIFY(find<QLabel>("result")->isVisible());
        for (const bool isSameRepair : {true, false}) {
            if (!isSameRepair)
                click<QPushButton>("asItWas");
            choose(m_essay);
            choose(m_repair);
            QCOMPARE(find<QLabel>("result")->isVisible(), isSameRepair);
        }
    }

    void twoWindowsMerge()
    {
        choose(m_counts);
        auto other = std::exchange(m_window, nullptr);
        choose(m_essay);
        QTest::keyClicks(essay(), "text");
        QTRY_COMPARE(onDisk().lastText(m_essay, "why"), "text");
        m_window.swap(other);
        runAnyway();
        QCOMPARE(handedIn().lessons.keys(), QStringList({m_counts, m_essay}));
        find<LessonsView>()->forgetProgress();
        QTRY_COMPARE(onDisk(), Progress());
        m_window.swap(other);
        QVERIFY(handedIn().lessons.isEmpty());
        QCOMPARE(essay()->toPlainText(), "");
    }

    void anotherWindowNeverInterruptsTyping()
    {
        choose(m_essay);
        m_window->activateWindow();
        essay()->setFocus();
        QTRY_VERIFY(essay()->hasFocus());
        QTest::keyClicks(essay(), "so far");
        QTest::keyClick(essay(), Qt::Key_Home);
        QTRY_COMPARE(onDisk().lastText(m_essay, "why"), "so far");

        const QSignalSpy changed(&find<LessonsView>()->store(), &ProgressStore::changedOnDisk);
        const auto write = [this](Progress &saved) { saved.written[m_essay]["why"].text = "elsewhere"; };
        QVERIFY(!ProgressFile(QDir(dataFolder()).filePath("progress.json")).sync({{write, {}, false}}).error);
        find<LessonsView>()->store().refresh();
        QTRY_VERIFY(!changed.isEmpty());
        QCOMPARE(essay()->toPlainText(), "so far");
        QVERIFY(essay()->hasFocus());
        QTest::keyClicks(essay(), "good ");
        QTRY_COMPARE(onDisk().lastText(m_essay, "why"), "good so far");
    }

    void addedExtensionReplacesNoFile()
    {
        choose(m_essay);
        QCOMPARE(handIn("week 1.2"), m_folder->filePath("week 1.2.pdf"));
        QCOMPARE(handIn("week 1.2"), m_folder->filePath("week 1.2 (2).pdf"));
        QCOMPARE(handIn("week.HTM"), m_folder->filePath("week.HTM"));
    }
};

RETRYLAB_TEST(TestSavedAnswers)
#include "tst_savedanswers.moc"
