#include "course/lessons/course.h"
#include "course/lessons/reviews.h"
#include "pages/course/courselist.h"
#include "pages/course/lessonsview.h"
#include "pages/reviews/faultanswer.h"
#include "pages/reviews/reviewcode.h"
#include "pages/reviews/reviewpage.h"
#include "support/platform/datafolder.h"
#include "ui/window/windowtest.h"
#include "widgets/segmentedcontrol.h"

#include <QPushButton>
#include <QTextBlock>
#include <QTextBrowser>

using namespace retrylab;

/// A student reviews handlers, and tries again what they missed.
class TestReviewPage : public QObject, WindowTest
{
    Q_OBJECT

    CourseList &list() { return *static_cast<CourseList *>(find<QTreeWidget>("lessons")); }
    QString current() { return CourseList::idOf(list().currentItem()); }
    const Progress &progress() { return find<LessonsView>()->store().progress(); }
    QString textOf(const char *name) { return find<QLabel>(name)->text(); }
    ReviewCode &code() { return *find<ReviewCode>(); }
    void openItem(const QString &id, QSize size = {960, 540})
    {
        if (!m_window)
            openWindow(size);
        m_window->showPage(MainWindow::Page::Lessons);
        QTRY_VERIFY(list().topLevelItemCount() > 0);
        list().open(id);
        QCOMPARE(current(), id);
    }
    /// One letter for each fault: s for survives, f for fails.
    void choose(const QString &answers)
    {
        const auto choices = find<ReviewPage>()->findChildren<SegmentedControl *>();
        for (qsizetype i = 0; i < answers.size(); ++i)
            QTest::mouseClick(choices[i]->segment(answers[i] == 's' ? 0 : 1), Qt::LeftButton);
    }
    void clickLine(const QString &text)
    {
        finishLayout();
        const QTextCursor line = code().document()->find(text);
        QVERIFY2(!line.isNull(), qPrintable(text));
        code().setTextCursor(QTextCursor(line.block()));
        code().ensureCursorVisible();
        QTest::mouseClick(code().viewport(), Qt::LeftButton, {}, code().cursorRect().center());
    }
    void check()
    {
        click<QPushButton>("reviewPrimary");
        QTRY_VERIFY(textOf("reviewStatus").contains("of 5 correct"));
    }
    QString marks()
    {
        QString signs;
        for (const QLabel *mark : find<ReviewPage>()->findChildren<QLabel *>("reviewMark"))
            signs += mark->isVisible() ? mark->text().first(1) : "-";
        return signs;
    }
    QList<QToolButton *> missed()
    {
        QList<QToolButton *> links = m_window->findChildren<QToolButton *>("retryMissed");
        links.removeIf([](const QToolButton *link) { return !link->isVisible(); });
        return links;
    }
    void picture(const QString &name)
    {
        finishLayout();
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
            m_window->grab().save(folder + "/review-" + name + ".png");
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
    }
    void cleanup() { tidyUp(); }

    /// The handler commits the job before it stores the record.
    void aMissedFailurePlaysBesideTheCode()
    {
        openItem("review-1");
        picture("open");
        choose("fss");
        click<QPushButton>("reviewPrimary");
        QVERIFY(textOf("reviewStatus").startsWith("Where does a kill do harm?"));
        clickLine("INSERT INTO jobs");
        QCOMPARE(textOf("reviewStatus"), "Your answer: fails if killed before INSERT jobs");
        click<QPushButton>("reviewPrimary");
        QVERIFY(progress().lessons.value("review-1").isEmpty()); // Two faults have no answer.
        choose("fssff");
        picture("answered");
        check();
        QCOMPARE(marks(), "✗✗✓✓✓");
        QCOMPARE(textOf("reviewCaption"), "Kill: fails if killed before INSERT requests.");
        const TimelineView &run = *find<ReviewPage>()->findChild<TimelineView *>();
        QVERIFY(run.isVisible() && code().isVisible() && !list().isVisible());
        QCOMPARE(run.timeline()->latest().verdict(), Verdict::Duplicate);
        const qsizetype start = run.position();
        QTRY_VERIFY(run.position() > start || start == run.eventCount());
        find<QSlider>("reviewRewind")->setValue(int(run.eventCount()));
        QVERIFY(code().extraSelections().constFirst().cursor.selectedText().contains("INSERT INTO requests"));
        picture("played");
        const auto *explanation = run.findChild<QTextBrowser *>("why");
        QVERIFY(explanation && explanation->document()->size().height() <= explanation->height());
        QCOMPARE(m_window->size(), QSize(960, 540));

        clickLine("INSERT INTO jobs");
        QCOMPARE(run.timeline()->latest().verdict(), Verdict::Once);
        QCOMPARE(textOf("reviewCaption"), "Killed before INSERT jobs");
        QTest::mouseClick(find<FaultAnswer>("race")->findChild<QToolButton *>(), Qt::LeftButton);
        QVERIFY(textOf("reviewCaption").startsWith("Race: fails (duplicate)."));
        QCOMPARE(run.timeline()->experiment().workers, 2);
        int markedInserts = 0;
        for (int position = 1; position <= run.eventCount(); ++position) {
            const Moment moment = run.timeline()->at(position);
            const WorkerStatus worker = moment.workers().value(run.timeline()->events()[position - 1].worker);
            if (!worker.isWorking() || worker.steps(moment.experiment()).value(worker.step) != Step::InsertJob)
                continue;
            find<QSlider>("reviewRewind")->setValue(position);
            QVERIFY(code().extraSelections().constFirst().cursor.selectedText().contains("INSERT INTO jobs"));
            ++markedInserts;
        }
        QVERIFY(markedInserts >= 2); // One for each worker.
        click<QPushButton>("reviewPrimary");
        QCOMPARE(current(), "review-2");
        QVERIFY(list().isVisible() && !run.isVisible());
        QCOMPARE(marks(), "-----");
    }

    void aKillOfTheRelayCountsAndAnotherReviewFollows()
    {
        openItem("review-3", {1280, 720});
        choose("fssff");
        code().setTextCursor(code().document()->find("send_email(message"));
        QTest::keyClick(&code(), Qt::Key_Return);
        m_window.reset();
        openItem("review-3", {1280, 720}); // The choices were saved.
        QTRY_VERIFY(textOf("reviewStatus").startsWith("Your answer"));
        check();
        QCOMPARE(marks(), "✓✓✓✓✓");
        QCOMPARE(list().currentItem()->text(1), "5/5");
        QTest::mouseClick(find<FaultAnswer>("power_cut")->findChild<QToolButton *>(), Qt::LeftButton);
        find<QSlider>("reviewRewind")->setValue(1000);
        picture("power");
        click<QPushButton>("anotherReview");
        QCOMPARE(textOf("reviewTitle"), "Code review 4");
    }

    void anotherOneNeverRunsOut()
    {
        openItem("review-3");
        Progress all;
        for (const Lesson &review : reviewLessons()) {
            for (const Question &question : review.questions)
                all.note(review.id, question.id, {"survives", "survives", true, 0, QDateTime::currentDateTimeUtc()});
        }
        find<LessonsView>()->restoreAnswers(all);
        openItem(reviewLessons().constLast().id);
        QCOMPARE(find<QPushButton>("reviewPrimary")->text(), "Another one");
        click<QPushButton>("reviewPrimary");
        QCOMPARE(current(), "review-4");
        QCOMPARE(marks(), "-----");
        QCOMPARE(progress().firstAnswers("review-4").size(), 5);
    }

    void theSummaryOffersWhatWasMissed()
    {
        openItem("review-2");
        Progress earlier;
        earlier.note("10-power-cut", "process", {"0,0", "1,1", false, 0, QDateTime::currentDateTimeUtc()});
        find<LessonsView>()->restoreAnswers(earlier);
        choose("sssss");
        check();
        QCOMPARE(marks(), "✓✓✗✓✓");
        click<QToolButton>("closeReviewRun");
        openItem("summary");
        picture("summary");
        QCOMPARE(missed().size(), 2);
        QCOMPARE(missed()[1]->text(), "Code review 2 (1 of 5 wrong)");
        const QString score = textOf("score");

        QTest::mouseClick(missed()[1], Qt::LeftButton);
        QCOMPARE(marks(), "-----");
        QCOMPARE(list().currentItem()->text(1), "4/5");
        choose("ssfss");
        check();
        click<QPushButton>("reviewPrimary");
        QCOMPARE(current(), "summary");
        QCOMPARE(textOf("score"), score);
        QVERIFY(!progress().firstAnswers("review-2")["reused_id"].right);
        QCOMPARE(missed().size(), 1);
        QTest::mouseClick(missed()[0], Qt::LeftButton);
        QCOMPARE(current(), "10-power-cut");
        QVERIFY(progress().lessons["10-power-cut"].isEmpty() && progress().firstAnswers("10-power-cut").contains("process"));
    }
};

RETRYLAB_TEST(TestReviewPage)
#include "tst_reviewpage.moc"
