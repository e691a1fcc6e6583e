#include "narration/storagelayers.h"
#include "pages/course/courselist.h"
#include "pages/course/lessonpage.h"
#include "pages/course/lessonstage.h"
#include "pages/course/lessonsview.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/durability/commitpicture.h"
#include "views/questions/answerfield.h"
#include "views/questions/killpointpicker.h"
#include "views/questions/questionbox.h"
#include "views/steps/stepdiagram.h"
#include "widgets/plaincombo.h"
#include "widgets/style.h"
#include "widgets/theme.h"
#include "window/lessonsmenu.h"
#include "window/messagebar.h"

#include <QAccessible>
#include <QDir>
#include <QFileDialog>
#include <QInputDialog>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>
#include <QTableWidget>
#include <QTextEdit>
#include <QTextLayout>
#include <QTimer>
#include <QTreeWidget>

using namespace retrylab;

/// A learner reads, predicts, runs and compares, in the real window.
class TestLessonsView : public QObject, WindowTest
{
    Q_OBJECT
    LessonsView &view() { return *find<LessonsView>(); }
    LessonPage &page() { return *find<LessonPage>(); }
    QTreeWidget &list() { return *find<QTreeWidget>("lessons"); }

    void openLessons()
    {
        open();
        m_window->showPage(MainWindow::Page::Lessons);
        QTRY_VERIFY(page().lesson());
    }
    void choose(const QString &id)
    {
        for (QTreeWidgetItemIterator it(&list()); *it; ++it) {
            if ((*it)->data(0, Qt::UserRole).toString() == id) {
                (*it)->parent()->setExpanded(true);
                QCoreApplication::processEvents(); // Only then the list knows how far it can scroll.
                list().scrollToItem(*it);
                QTest::mouseClick(list().viewport(), Qt::LeftButton, {}, list().visualItemRect(*it).center());
            }
        }
        QCOMPARE(page().lesson()->id, id);
    }
    AnswerField &field(const char *question) { return *find<AnswerField>(QByteArray("answer-").append(question)); }
    QLabel &result(const char *question)
    {
        return *find<QuestionBox>(QByteArray("question-").append(question))->findChild<QLabel *>("result");
    }
    void enterCounts(const char *question, int jobs, int records)
    {
        const auto numbers = field(question).findChildren<QSpinBox *>();
        QCOMPARE(numbers.size(), 2);
        for (int i = 0; i < 2; ++i) {
            if (numbers[i]->value() < 0) // Nothing stands there yet, and a click is enough.
                QTest::mouseClick(numbers[i]->findChild<QLineEdit *>(), Qt::LeftButton);
            else
                numbers[i]->selectAll();
            QTest::keyClicks(numbers[i], QString::number(i == 0 ? jobs : records));
        }
    }
    void runLesson()
    {
        trigger("runLesson");
        if (find<QPushButton>("runAnyway"))
            click<QPushButton>("runAnyway");
        QTRY_VERIFY(find<QLabel>("lessonAfter")->isVisible());
    }
    void savePicture(const QString &name)
    {
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty()) {
            finishLayout();
            m_window->grab().save(QDir(folder).filePath(name + ".png"));
        }
    }
    QString textOfStage()
    {
        QString text;
        for (const auto *part : find<LessonStage>()->findChildren<QLabel *>())
            text += part->text();
        for (const auto *part : find<LessonStage>()->findChildren<QTextEdit *>())
            text += part->toPlainText();
        return text;
    }
    QString scoreOf(const QString &id)
    {
        for (QTreeWidgetItemIterator it(&list()); *it; ++it) {
            if ((*it)->data(0, Qt::UserRole).toString() == id)
                return (*it)->text(1);
        }
        return {};
    }
    QByteArray contentOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8()); // Where the progress is kept.
    }
    void cleanup() { tidyUp(); }

    void lessonActionsWaitForTheCourse()
    {
        open();
        m_window->showPage(MainWindow::Page::Lessons);
        QVERIFY(!page().lesson());
        QVERIFY(!find<QAction>("nextLesson")->isEnabled());
        QVERIFY(!find<QAction>("startOver")->isEnabled());
        Q_EMIT page().nextRequested(); // The coding page can ask for this too.
        QTRY_VERIFY(page().lesson());
        QVERIFY(find<QAction>("nextLesson")->isEnabled());
        QVERIFY(find<QAction>("startOver")->isEnabled());
    }

    void predictRunCompare()
    {
        openLessons();
        choose("05-killed-before-commit");
        QVERIFY(!find<QLabel>("lessonAfter")->isVisible());
        QVERIFY(!result("killed").isVisible());
        enterCounts("killed", 1, 1);
        enterCounts("end", 1, 1);
        QTest::mouseClick(find<QuestionBox>("question-killed")->findChild<QPushButton *>("hint"), Qt::LeftButton);
        runLesson();
        QVERIFY2(result("killed").text().contains("(0, 0)") && result("killed").text().contains("✗"),
                 qPrintable(result("killed").text()));
        QVERIFY2(result("end").text().contains("✓"), qPrintable(result("end").text()));
        QVERIFY(label("lessonAfter").contains("<b>(0, 0)</b>"));
        QCOMPARE(scoreOf("05-killed-before-commit"), "1/2");
        // What was run stands beside it, moment by moment.
        auto *timeline = find<LessonStage>()->findChild<TimelineView *>();
        QTest::mouseClick(find<QuestionBox>("question-end")->findChild<QPushButton *>("show"), Qt::LeftButton);
        const qsizetype end = timeline->position();
        QTest::mouseClick(find<QuestionBox>("question-killed")->findChild<QPushButton *>("show"), Qt::LeftButton);
        QVERIFY(timeline->position() > 0 && timeline->position() < end);

        // To answer again once it is known changes nothing.
        enterCounts("killed", 0, 0);
        trigger("runLesson");
        QTRY_VERIFY(result("killed").text().contains("✓"));
        QCOMPARE(scoreOf("05-killed-before-commit"), "1/2");

        // The other language keeps what was entered and found.
        m_window->findChild<QAction *>("switchLanguage")->trigger();
        QCOMPARE(field("killed").answer(), "0,0");
        QVERIFY(label("lessonAfter").contains("<b>(0, 0)</b>"));
        QTRY_VERIFY(label("lessonTitle").contains(QStringLiteral("COMMIT 전의 강제 종료")));

        // Kept for the next time; and it can be forgotten.
        m_window.reset();
        Language::use("en");
        openLessons();
        QTRY_COMPARE(scoreOf("05-killed-before-commit"), "1/2");
        choose("05-killed-before-commit");
        QCOMPARE(field("killed").answer(), "1,1");
        QTRY_VERIFY(result("killed").isVisible()); // The feedback is back without a click.
        QVERIFY(result("killed").text().contains("✗") && find<QLabel>("lessonAfter")->isVisible());
        const QString spoken = QAccessible::queryAccessibleInterface(&result("end"))->text(QAccessible::Name);
        QVERIFY2(spoken.startsWith("What is in the database after the retry? ✓"), qPrintable(spoken));
        trigger("startOver");
        QCOMPARE(scoreOf("05-killed-before-commit"), "1/2"); // The first answers still count.
        QCOMPARE(field("killed").answer(), "");
    }

    /// A mistake that the lesson knows gets its own answer, the moment that contradicts it, and a small question more.
    void mistakeIsAnswered()
    {
        openLessons();
        choose("06-killed-after-commit");
        enterCounts("killed", 0, 0); // It is the first, and known.
        enterCounts("end", 7, 7);    // Nobody knows why.
        runLesson();
        auto *killed = find<QuestionBox>("question-killed"), *end = find<QuestionBox>("question-end");
        const auto *timeline = find<LessonStage>()->findChild<TimelineView *>();
        const qsizetype contradicts = timeline->position();
        QVERIFY(killed->findChild<QLabel *>("more")->text().contains("Which reply does the retry get?"));
        QVERIFY(!killed->findChild<QLabel *>("more")->text().contains("REPLAY"));
        QTest::mouseClick(killed->findChild<QPushButton *>("reveal"), Qt::LeftButton);
        QVERIFY(killed->findChild<QLabel *>("more")->text().contains("REPLAY"));
        QVERIFY(!killed->findChild<QPushButton *>("reveal")->isVisible());
        QTest::mouseClick(killed->findChild<QPushButton *>("show"), Qt::LeftButton);
        QCOMPARE(timeline->position(), contradicts);                    // It was shown already.
        QVERIFY(!end->findChild<QPushButton *>("reveal")->isVisible()); // It has the story of the run.
    }

    void schemaAndSqlComeBeforeThePrediction()
    {
        openLessons();
        choose("25-look-up-too-early");
        const auto *guide = find<QTextEdit>("stepGuide");
        QVERIFY(guide->isVisible());
        QVERIFY(guide->toPlainText().startsWith("Schema\nThe requests table has no primary key."));
        savePicture("schema");
        find<LessonStage>()->show("key", {});
        QVERIFY(guide->toPlainText().contains("PRIMARY KEY(scope, rid)") && !guide->toPlainText().contains("no primary key"));

        choose("32-commit-too-early");
        QCOMPARE(find<QComboBox>("lessonRuns")->currentText(), "this server");
        QVERIFY(guide->toPlainText().indexOf("COMMIT;") < guide->toPlainText().indexOf("INSERT INTO requests("));

        choose("01-first-request");
        runLesson();
        QVERIFY(!guide->isVisible());
        click<QToolButton>("lessonSql");
        QVERIFY(guide->isVisible() && !find<LessonStage>()->findChild<TimelineView *>()->isVisible());
    }

    SLOW void thePictureShowsWhatTheLessonAsksAbout()
    {
        openLessons();
        choose("14-outbox");
        QVERIFY(find<StepDiagram>()->isVisible());
        QCOMPARE(find<StepDiagram>()->list().sections.constLast().title, "Relay");
        choose("10-power-cut");
        auto *stage = find<LessonStage>();
        auto *picture = stage->findChild<CommitPicture *>();
        const CommitViewer &viewer = picture->viewer();
        QTRY_VERIFY(viewer.shown().analysis);
        QVERIFY(picture->isVisible() && !find<StepDiagram>()->isVisible());
        QVERIFY(viewer.outcomes()->itemCount() == 0 &&
                viewer.steps()->noteText(viewer.steps()->currentItem()).isEmpty()); // They are asked for.
        runLesson();
        for (const auto &[run, verdict] :
             {std::pair("normal", Verdict::Corrupt), {"full", Verdict::Lost}, {"extra", Verdict::Once}}) {
            stage->show(run, {});
            QTRY_VERIFY(viewer.shown().analysis);
            QVERIFY(picture->isVisible());
            QCOMPARE(viewer.shown().analysis->cuts[viewer.shown().cut].worst(), verdict);
        }
    }

    void stepsAreThoseOfTheServerInTheQuestion()
    {
        openLessons();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        const auto shownDesign = [this] { return find<LessonStage>()->timeline().experiment().design.id; };
        choose("26-where-to-send-the-mail");
        QCOMPARE(shownDesign(), "mail-before-commit");
        trigger("nextQuestion");
        QCOMPARE(shownDesign(), "mail-after-commit");
        const auto *branch = find<QLabel>("lessonBranches");
        QVERIFY(branch->isVisible());
        QCOMPARE(branch->text(), "If a record is found, skip: INSERT jobs, INSERT requests, send email.");
        click<QToolButton>("lessonSql");
        field("twice").takeFocus();
        QCOMPARE(shownDesign(), "mail-before-commit");
        const auto *guide = find<QTextEdit>("stepGuide");
        QVERIFY(guide->isVisible() && guide->toPlainText().contains(branch->text()));

        choose("13-mail-and-payment");
        field("before").takeFocus();
        QTest::keyClicks(m_window->focusWidget(), "2");
        QCOMPARE(shownDesign(), "mail-after-commit");
        choose("01-first-request");
        choose("13-mail-and-payment");
        QCOMPARE(shownDesign(), "mail-after-commit");
        trigger("nextQuestion");
        QCOMPARE(shownDesign(), "payment-no-key");
    }

    void oneButtonAnswersRunsAndContinues()
    {
        openLessons();
        choose("05-killed-before-commit");
        for (const char *hidden : {"stepGuide", "score", "learner"})
            QVERIFY2(!find<QWidget>(hidden)->isVisible(), hidden);
        QVERIFY(!find<RunBar>()->buttonFor(find<QAction>("run"))->isVisible());
        const auto *primary = find<QPushButton>("lessonPrimary");
        for (const char *question : {"killed", "end"}) {
            QVERIFY(primary->text().startsWith("Answer question"));
            click<QPushButton>("lessonPrimary");
            QVERIFY(field(question).isAncestorOf(m_window->focusWidget()));
            enterCounts(question, 1, 1);
        }
        QStringList offered;
        while (page().lesson()->id == u"05-killed-before-commit" && offered.size() < 6) {
            offered << primary->text();
            click<QPushButton>("lessonPrimary");
            QTRY_VERIFY(primary->text() != u"Stop");
            finishLayout();
        }
        QVERIFY2(offered.count("Run and compare") == 1 && offered.constLast() == u"Next", qPrintable(offered.join(u'|')));
        QCOMPARE(scoreOf("05-killed-before-commit"), "1/2");

        find<CourseList>()->open("summary");
        for (const char *shown : {"score", "learner", "summaryHandIn"})
            QVERIFY2(find<QWidget>(shown)->isVisible(), shown);
    }

    void handingInAsksForTheNameOnAnyPage()
    {
        openLessons();
        m_window->showPage(MainWindow::Page::Designs);
        view().handIn().start();
        QInputDialog *question = find<QInputDialog>();
        QVERIFY(question && question->isVisible());
        QTest::keyClicks(question->findChild<QLineEdit *>(), "Ada");
        QString offered;
        QTimer closer;
        connect(&closer, &QTimer::timeout, this, [&] {
            if (auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget())) {
                offered = dialog->selectedFiles().value(0);
                dialog->reject();
            }
        });
        closer.start();
        QTest::keyClick(question, Qt::Key_Return);
        QTRY_VERIFY(offered.endsWith("retry-lab Ada.pdf"));
        QCOMPARE(find<QLineEdit>("learner")->text(), "Ada");
    }

    void theJitterLessonShowsWhenClientsRetry()
    {
        openLessons();
        choose("20b-backoff-and-jitter");
        runLesson();
        find<LessonStage>()->show("jitter", {});
        savePicture("jitter");
        const Scene &scene = find<LessonStage>()->findChild<TimelineView *>()->overview().scene();
        const auto isRetryBar = [](const SceneShape &shape) {
            return shape.kind == SceneShape::Kind::Bar && shape.tone == Tone::Warn;
        };
        QVERIFY(scene.texts().contains("retries: 4"));
        QCOMPARE(std::ranges::count_if(scene.shapes, isRetryBar), 1 + 4); // The legend, and one for each client.
    }

    SLOW void theStormIsShownBesideTheRunWithBackoff()
    {
        openLessons();
        m_window->resize(960, 540);
        choose("81-retry-storm");
        runLesson();
        savePicture("storm");
        finishLayout();
        const Scene &scene = find<LessonStage>()->findChild<TimelineView *>()->overview().scene();
        for (const SceneShape &shape : scene.shapes)
            QVERIFY2(shape.rect.right() <= scene.size.width(), qPrintable(shape.text));
        const QStringList texts = scene.texts();
        for (const QString retries : {"237", "38"}) { // As `retrylab run traffic` counts them.
            QVERIFY2(texts.contains("retries: " + retries), qPrintable(texts.join(u'|')));
            QVERIFY(label("lessonAfter").contains("<b>" + retries + "</b> retries"));
        }
    }

    SLOW void aPowerCutSummaryIsBesideTheCommit()
    {
        openLessons();
        m_window->resize(1280, 720);
        const auto *picture = find<LessonStage>()->findChild<CommitPicture *>();
        choose("11-wal");
        enterCounts("process", 1, 1);
        runLesson();
        QVERIFY(picture->isVisible());

        choose("10-power-cut");
        enterCounts("process", 0, 0);
        runLesson();
        QVERIFY(!picture->isVisible()); // The trace of the kill contradicts the answer.
        finishLayout();
        click<QPushButton>("lessonPrimary");
        QVERIFY(picture->isVisible());
        QScrollBar *bar = page().findChild<QScrollArea *>()->verticalScrollBar();
        QTest::keyClick(bar, Qt::Key_Home);
        QTest::mouseClick(page().boxes()[0]->findChild<QPushButton *>("show"), Qt::LeftButton);
        QVERIFY(!picture->isVisible());
        QTest::keyClick(bar, Qt::Key_End);
        QVERIFY(picture->isVisible());
    }

    void onlyTheFirstLessonIntroducesTheSystem()
    {
        openLessons();
        const auto *system = find<LessonStage>()->findChild<TimelineView *>();
        choose("01-first-request");
        QTRY_VERIFY(system->isVisible());
        choose("02-other-payload");
        QVERIFY(!system->isVisible() && find<StepDiagram>()->isVisible());
    }

    void noRunGivesAKillPointAway()
    {
        openLessons();
        choose("80-where-did-it-crash");
        const auto *runs = find<QComboBox>("lessonRuns");
        QCOMPARE(runs->findText("killed before reply", Qt::MatchContains), -1);
        runLesson();
        QVERIFY(runs->findText("killed before reply", Qt::MatchContains) >= 0);
    }

    void theOutboxLessonShowsItsRows()
    {
        openLessons();
        choose("14-outbox");
        runLesson();
        for (const char *name : {"jobs", "requests", "outbox", "mails"}) {
            const auto *table = find<LessonStage>()->findChild<QTableView *>(name);
            QVERIFY2(table && table->isVisible() && table->model()->rowCount() > 0, name);
        }
    }

    void summaryComesBeforeNext()
    {
        openLessons();
        choose("05-killed-before-commit");
        enterCounts("killed", 1, 1);
        enterCounts("end", 2, 2);
        runLesson();
        finishLayout();
        const auto *summary = find<QLabel>("lessonAfter");
        const auto isPrimary = [this](const char *name) {
            return find<QPushButton>("lessonPrimary")->text() == find<QAction>(name)->text();
        };
        QVERIFY(summary->visibleRegion().boundingRect().height() < summary->height());
        QVERIFY(isPrimary("toSummary") && !isPrimary("nextLesson"));
        savePicture("summary");
        click<QPushButton>("lessonPrimary");
        QTRY_VERIFY(isPrimary("nextLesson"));
        QCOMPARE(summary->visibleRegion().boundingRect().height(), summary->height());
    }

    SLOW void fsyncCountsAgree()
    {
        openLessons();
        choose("31-cheapest-safe-level");
        runLesson();
        savePicture("fsyncs");
        const Timeline &run = find<LessonStage>()->timeline();
        const qsizetype all = run.events().size();
        QVERIFY(storageLayersAt(run, all, run.at(all)).syncText.contains("× 4"));
        QVERIFY2(textOfStage().contains("per COMMIT: 4 (3 on files, 1 on the directory)"), qPrintable(textOfStage()));
    }

    void wholeRunFitsASmallWindow()
    {
        openLessons();
        m_window->resize(1024, 768);
        choose("01-first-request");
        runLesson();
        const auto *timeline = find<LessonStage>()->findChild<TimelineView *>();
        const TraceReader trace(timeline);
        QTRY_VERIFY(trace.captions().contains("request-7"));
        finishLayout(); // The step guide gives up its room only in the next pass.
        QTRY_COMPARE(trace.view().hiddenRowsText(), "");
        QVERIFY(trace.isInView(0) && trace.isInView(trace.view().itemCount() - 1));
        auto *rewind = find<QSlider>("lessonRewind");
        QCOMPARE(rewind->value(), timeline->position());
        QTest::keyClick(rewind, Qt::Key_Home);
        QCOMPARE(timeline->position(), 0);
    }

    void killPointsAreMarked()
    {
        openLessons();
        choose("26-where-to-send-the-mail");
        finishLayout();
        auto *picker = page().findChild<KillPointPicker *>();
        const Design design = page().lesson()->run(page().boxes()[0]->question().wanted.fact.run)->experiment.design;
        QCOMPARE(picker->itemCount(), design.killPointCount());
        QTest::mouseClick(picker, Qt::LeftButton, {}, picker->pointCentre(1));
        runLesson();
        const QString feedback = page().boxes()[0]->resultText();
        QVERIFY2(feedback.contains(QRegularExpression("The result of a kill there: emails.* = 1")), qPrintable(feedback));
        // Two emails need a kill after sending and before the commit.
        const QString correct = killPointLabel(design, int(design.steps.indexOf(Step::Commit)));
        QVERIFY2(feedback.startsWith("Correct kill point: " + correct), qPrintable(feedback));
        QVERIFY(!page().boxes()[1]->resultText().contains("Correct")); // It can still be answered.
        choose("01-first-request");
        choose("26-where-to-send-the-mail");
        QVERIFY(find<LessonStage>()->timeline().latest().kill());
        QVERIFY(!find<QPushButton>("lessonPrimary")->visibleRegion().isEmpty());
    }

    void aWrongKillPointIsInViewBesideTheCorrectOne()
    {
        openLessons();
        m_window->resize(1366, 768);
        choose("80-where-did-it-crash");
        const QuestionBox *last = nullptr;
        for (QuestionBox *box : page().boxes()) {
            auto *picker = box->findChild<KillPointPicker *>();
            if (!picker)
                continue;
            QTest::keyClick(picker, Qt::Key_End);
            if (box != page().boxes().constLast())
                QTest::keyClick(picker, Qt::Key_Up); // Before the reply.
            last = box;
        }
        runLesson();
        for (const QuestionBox *box : page().boxes()) { // Answers all but the last correctly.
            auto *picker = box->findChild<KillPointPicker *>();
            int correct = 0;
            while (picker && correct < picker->itemCount() && picker->noteText(correct) != "✓ correct")
                ++correct;
            if (picker && box != last)
                QTest::mouseClick(picker, Qt::LeftButton, {}, picker->pointCentre(correct));
        }
        runLesson();
        finishLayout();
        const auto *picker = last->findChild<KillPointPicker *>();
        QCOMPARE(picker->noteText(picker->itemCount() - 1), "✗ wrong");
        QStringList marked;
        for (int point = 0; point < picker->itemCount(); ++point) {
            if (picker->noteText(point) == "✓ correct")
                marked << picker->itemText(point).remove("Kill ").remove(" ✓ correct");
        }
        QVERIFY2(!marked.isEmpty() && last->resultText().startsWith("Correct kill point: " + marked.join("; ")),
                 qPrintable(last->resultText()));
        for (const QWidget *part : QList<const QWidget *>{picker, last->findChild<QWidget *>("result")})
            QCOMPARE(part->visibleRegion().boundingRect(), part->rect());

        const auto *runs = find<QComboBox>("lessonRuns");
        QVERIFY2(runs->currentText().startsWith("Your answer: "), qPrintable(runs->currentText()));
        QTest::mouseClick(last->findChild<QPushButton *>("show"), Qt::LeftButton);
        QVERIFY2(runs->currentText().startsWith("Correct answer: "), qPrintable(runs->currentText()));
        QCOMPARE(find<LessonStage>()->timeline().latest().verdict(), Verdict::Duplicate);
    }

    /// Each run of each lesson, in both languages. For a look at the layout, set RETRYLAB_PICTURES to a folder.
    SLOW EXHAUSTIVE void noLessonScrollsSideways()
    {
        openWindow({1024, 768});
        m_window->showPage(MainWindow::Page::Lessons);
        QTRY_VERIFY(page().lesson());
        const auto scrolling = [this] {
            finishLayout();
            QStringList names;
            for (const auto *area : view().findChildren<QAbstractScrollArea *>()) {
                const auto *column = qobject_cast<const QScrollArea *>(area); // It covers its margin with the frame.
                if (area->isVisible() && !area->inherits("QHeaderView") &&
                    area->horizontalScrollBar()->maximum() > (column ? 2 * column->frameWidth() : 0))
                    names << area->metaObject()->className() + area->objectName();
            }
            return names.join(u' ');
        };
        const QString pictures = qEnvironmentVariable("RETRYLAB_PICTURES");
        Sample sample = Sample::everyNth(11, 3);
        for (const Lesson &lesson : readLessons(builtInLessons()).lessons) {
            if (lesson.task() || !sample.selects())
                continue;
            choose(lesson.id);
            QTRY_VERIFY2(scrolling().isEmpty(), qPrintable(lesson.id + u' ' + scrolling()));
            runLesson();
            for (const char *language : {"ko", "en"}) {
                Language::use(language);
                finishLayout();
                if (!pictures.isEmpty())
                    m_window->grab().save(QDir(pictures).filePath(lesson.id + u'-' + language + ".png"));
                for (const LessonRun &run : lesson.runs) {
                    find<LessonStage>()->show(run.id, {});
                    QTRY_VERIFY2(scrolling().isEmpty(),
                                 qPrintable(lesson.id + u' ' + run.id + u' ' + language + u' ' + scrolling()));
                }
                QCOMPARE(m_window->size(), QSize(1024, 768));
            }
        }
    }

    void tabContinuesFromAClickedQuestion()
    {
        openLessons();
        choose(QStringLiteral("01-first-request"));
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QuestionBox *box = page().boxes().constFirst();
        QLabel *text = box->findChildren<QLabel *>(Qt::FindDirectChildrenOnly).constFirst();
        text->setFocus(Qt::MouseFocusReason);
        QTest::keyClick(text, Qt::Key_Tab);
        QVERIFY(box->field().isAncestorOf(QApplication::focusWidget()));
    }

    /// Of the replies there are, the first lesson has explained two. Answers from before that are still shown.
    void onlyWhatWasToldIsOffered()
    {
        const auto offered = [this](const char *question) {
            QStringList texts;
            const auto *choice = field(question).findChild<QComboBox *>();
            for (int i = 1; i < choice->count(); ++i)
                texts << choice->itemText(i);
            return texts;
        };
        openLessons();
        choose("01-first-request");
        QCOMPARE(offered("reply"), QStringList({"NEW", "REPLAY"}));
        field("reply").setAnswer("BUSY");
        QCOMPARE(field("reply").answer(), "BUSY");
        field("reply").setAnswer("<b>");
        QCOMPARE(field("reply").answer(), "");

        // Where a teacher's lesson says nothing of it, all are, as ever.
        const QString folder = m_folder->filePath("old");
        QVERIFY(QDir().mkpath(folder));
        const std::pair<const char *, const char *> files[] = {
            {"lesson.json",
             R"({"format": 1, "runs": [{"id": "main"}], "questions": [{"id": "told", "predict": "main.end.reply"}]})"},
            {"en.md", "# Old\n## question told\nWhat?\n"}};
        for (const auto &[name, text] : files) {
            QFile file(folder + '/' + name);
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(text);
        }
        m_window->useLessons(folder);
        QTRY_VERIFY(page().lesson()->id.endsWith("/old"));
        QCOMPARE(offered("told").size(), 9);
    }

    /// Relays and services are in what happened, too.
    void beyondTheLabFile()
    {
        openLessons();
        choose("14-outbox");
        runLesson();
        QVERIFY(result("relay").text().contains("2"));
        auto *runs = find<QComboBox>("lessonRuns");
        runs->setFocus();
        for (int i = 1; i < runs->count(); ++i)
            QTest::keyClick(runs, Qt::Key_Down);
        QCOMPARE(runs->currentIndex(), runs->count() - 1);
        QVERIFY(find<LessonStage>()->findChild<TimelineView *>()->position() > 0);
    }

    void hiddenUntilPredicted()
    {
        openLessons();
        choose("05-killed-before-commit");
        QVERIFY(find<QAction>("runLesson")->isEnabled());
        find<QAction>("hideOutcomes")->trigger();
        QVERIFY(!find<QAction>("runLesson")->isEnabled());
        enterCounts("killed", 0, 0);
        QVERIFY(!find<QAction>("runLesson")->isEnabled());
        enterCounts("end", 0, 0);
        QVERIFY(find<QAction>("runLesson")->isEnabled());

        // The Lab too: a kill point shows its outcome once that was predicted.
        m_window->showPage(MainWindow::Page::Lab);
        openPanel("showGuarantees");
        settle();
        QCOMPARE(killPointOutcomes().at(4), "predict…");
        QTest::mouseClick(&killPoints(), Qt::LeftButton, {}, killPoints().noteRect(4).center());
        auto *menu = find<QMenu>("predict");
        QVERIFY(menu && menu->isVisible());
        QTest::keyClick(menu, Qt::Key_Down);
        QTest::keyClick(menu, Qt::Key_Down);
        QTest::keyClick(menu, Qt::Key_Return);
        QTRY_COMPARE(killPointOutcomes().at(4), "once");
        QCOMPARE(label("outcomeCaption"), "you were right at 1 of 1");
        QCOMPARE(killPointOutcomes().at(3), "predict…");
        find<QAction>("hideOutcomes")->trigger();
        QTRY_COMPARE(killPointOutcomes().at(3), "once");
    }

    void teachersOwnLessons()
    {
        openLessons();
        const QString folder = m_folder->filePath("mine");
        const auto write = [&](const QString &name, const QByteArray &text) {
            QDir().mkpath(QFileInfo(folder + '/' + name).path());
            QFile file(folder + '/' + name);
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(text);
        };
        write("1/lesson.json", R"({"format": 1, "runs": [{"id": "main", "design": "effect-first"}],
            "questions": [{"id": "where", "killPointOf": "main", "wanted": "end.verdict = duplicate"},
                          {"id": "why", "explain": true}]})");
        write("1/en.md", "# Mine <b>\n## question where\nWhere?\n## question why\nWhy?\n### answer\nTherefore.\n");
        write("2/lesson.json", "{\n!");
        m_window->useLessons(folder);
        QTRY_COMPARE(page().lesson()->id, "mine/1");
        QCOMPARE(label("lessonTitle"), "Mine <b>");
        const auto *bar = find<MessageBar>();
        QTRY_VERIFY(bar->isVisible());
        QVERIFY(bar->findChild<QLabel *>()->text().contains("2/lesson.json, line 2"));

        auto *picker = field("where").findChild<KillPointPicker *>();
        QTest::mouseClick(picker, Qt::LeftButton, {}, picker->pointCentre(2)); // Between the two commits.
        runLesson();
        QVERIFY2(result("where").text().contains("✓"), qPrintable(result("where").text()));
        QCOMPARE(scoreOf("mine/1"), "1/1");
        QVERIFY(result("why").isVisible());
    }

    void handIn()
    {
        openLessons();
        choose("02-other-payload");
        find<QLineEdit>("learner")->setText("Ada");
        enterCounts("counts", 1, 1);
        runLesson();
        const QString html = m_folder->filePath("report.html"), pdf = m_folder->filePath("report.pdf");
        view().handIn().write(html);
        view().handIn().write(pdf);
        QTRY_VERIFY(contentOf(pdf).startsWith("%PDF-"));
        QTRY_VERIFY(find<QWidget>("messageBar")->findChild<QLabel *>()->text().endsWith(pdf));
        const QString plain = m_folder->filePath("Ada, 2nd year"); // The dialog adds no ending.
        view().handIn().write(plain);
        QTRY_VERIFY(contentOf(plain + ".pdf").startsWith("%PDF-"));
        view().handIn().write(plain, ReportFormat::Html);
        QTRY_VERIFY(contentOf(plain + ".html").startsWith("<"));
        const QString markdown = m_folder->filePath("report.md");
        view().handIn().write(markdown);
        QTRY_VERIFY(contentOf(markdown).contains("| (1, 1) | ✓ |"));
        for (const QString &path : {html, pdf, QString(plain + ".html"), markdown}) {
            const auto read = readHandIn(contentOf(path), path);
            QVERIFY2(read, qPrintable(read ? QString() : read.error().text()));
            QCOMPARE(read->name, "Ada");
            QCOMPARE(read->sums.value("02-other-payload"), page().lesson()->sum);
            QCOMPARE(read->progress.lessons["02-other-payload"]["counts"].answer, "1,1");
            QCOMPARE(read->progress.lessons["02-other-payload"]["reply"].found, "PAYLOAD_CONFLICT");
        }
        const QByteArray text = contentOf(html);
        for (const char *part : {"Ada", "PAYLOAD_CONFLICT", "no prediction", "1 of 3", "SQLite"})
            QVERIFY2(text.contains(part), part);
    }

    /// A file that cannot be read is told of and left alone, until the user says otherwise.
    void progressOfANewerVersion()
    {
        const QString path = m_folder->filePath("retrylab-test/retrylab-test/progress.json");
        QDir().mkpath(QFileInfo(path).path());
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("{\"format\": 99}");
        file.close();
        openLessons();
        QTRY_VERIFY(find<MessageBar>()->isVisible());
        choose("02-other-payload");
        runLesson();
        m_window.reset();
        QCOMPARE(contentOf(path), "{\"format\": 99}");
    }

    /// Of no use to anybody as it is: it is put aside, which is said at once, and new answers are kept.
    void damagedProgress()
    {
        const QDir folder(m_folder->filePath("retrylab-test/retrylab-test"));
        QDir().mkpath(folder.path());
        for (int times = 1; times <= 2; ++times) {
            const QString path = folder.filePath("progress.json");
            QFile file(path);
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write("{\"format\": 1, \"lessons\": [{\"les");
            file.close();
            openLessons();
            const auto *bar = find<MessageBar>();
            QTRY_VERIFY(bar->isVisible());
            const QString aside = folder.filePath(QString("progress-damaged-%1.json").arg(times));
            QVERIFY2(bar->findChild<QLabel *>()->text().contains(aside), qPrintable(bar->findChild<QLabel *>()->text()));
            QVERIFY(contentOf(aside).endsWith("{\"les"));
            choose("02-other-payload");
            runLesson();
            m_window.reset();
            QVERIFY(contentOf(path).contains("02-other-payload"));
        }
    }

    /// A remote control sends Space. Nobody has predicted anything yet: that comes first.
    void presenterIsAskedFirst()
    {
        openLessons();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTest::keyClick(m_window.get(), Qt::Key_F11);
        QVERIFY(m_window->isFullScreen());
        choose("05-killed-before-commit");
        m_window->setFocus();
        QTest::keyClick(m_window.get(), Qt::Key_Space);
        const auto *run = find<QAction>("runLesson");
        const QString asks = run->text();
        QVERIFY(field("killed").isAncestorOf(m_window->focusWidget()));
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Space);
        QCOMPARE(run->text(), asks); // Not under way.

        enterCounts("killed", 0, 0);
        m_window->setFocus();
        QTest::keyClick(m_window.get(), Qt::Key_Space);
        click<QPushButton>("runAnyway"); // The second question is still blank.
        QVERIFY(run->text() != asks);
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTRY_VERIFY(find<QLabel>("lessonAfter")->isVisible());
        const QString again = run->text();
        m_window->setFocus();
        QTest::keyClick(m_window.get(), Qt::Key_Space); // Once it is known, there is nothing to predict.
        QVERIFY(run->text() != again);
        QTRY_COMPARE(run->text(), again);
        QTest::keyClick(m_window.get(), Qt::Key_F11); // The size of the letters is the application's.
    }

    void readWholeByAnAudience_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        for (const char *language : {"en", "ko"}) {
            for (const QSize size : {QSize(1024, 768), QSize(1920, 1080)})
                QTest::addRow("%s, %d", language, size.width()) << QString(language) << size;
        }
    }
    /// The titles in the list, that of what is run, and a row of each table.
    SLOW void readWholeByAnAudience()
    {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        openWindow(size);
        Language::use(language);
        QTest::keyClick(m_window.get(), Qt::Key_F11);
        m_window->showNormal(); // The test's screen has another size.
        m_window->resize(size);
        m_window->showPage(MainWindow::Page::Lessons);
        QTRY_VERIFY(page().lesson());
        choose("01-first-request");
        runLesson();
        list().expandAll();
        const auto indentOf = [this](const QTreeWidgetItem *item) {
            return list().visualRect(list().indexFromItem(item)).left();
        };
        const int margins = 2 * (list().style()->pixelMetric(QStyle::PM_FocusFrameHMargin) + 1);
        const auto wraps = [&](const QTreeWidgetItem *item) {
            QTextLayout layout(item->text(0), list().font());
            layout.setTextOption([] {
                QTextOption option;
                option.setWrapMode(QTextOption::WordWrap);
                return option;
            }());
            QSizeF all;
            layout.beginLayout();
            for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
                line.setLineWidth(list().columnWidth(0) - indentOf(item) - margins);
                all = {std::max(all.width(), line.naturalTextWidth()), all.height() + line.height()};
            }
            layout.endLayout();
            return all;
        };
        for (QTreeWidgetItemIterator it(&list()); *it; ++it) {
            if ((*it)->data(0, Qt::UserRole).isNull())
                continue;
            // The columns are resized in later events, so measure again each time.
            QTRY_VERIFY2(wraps(*it).height() <= list().visualItemRect(*it).height() &&
                             wraps(*it).width() <= list().columnWidth(0) - indentOf(*it) - margins,
                         qPrintable((*it)->text(0)));
        }
        const auto *runs = static_cast<PlainCombo *>(find<QComboBox>("lessonRuns"));
        QCOMPARE(runs->shownChoice(), runs->currentText());
        for (const QTableView *table : find<LessonStage>()->findChildren<QTableView *>())
            QVERIFY2(table->viewport()->height() >= table->rowHeight(0), qPrintable(table->objectName()));
        QTest::keyClick(m_window.get(), Qt::Key_F11);
    }

    void roomForLargeText()
    {
        openLessons();
        const QFont before = QApplication::font();
        QFont large = before;
        large.setPointSizeF(before.pointSizeF() * 1.5);
        QApplication::setFont(large);
        choose("10-power-cut");
        QTRY_COMPARE(m_window->size(), QSize(1366, 768));
        const auto *run = find<QPushButton>("lessonPrimary");
        QTRY_VERIFY2(run->width() >= run->sizeHint().width(),
                     qPrintable(QString::number(run->width()) + u' ' + QString::number(run->sizeHint().width())));
        QApplication::setFont(before);
    }
};

RETRYLAB_TEST(TestLessonsView)
#include "tst_lessonsview.moc"
