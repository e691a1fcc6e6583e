#include "course/lessons/lessonreader.h"
#include "course/lessons/repairrules.h"
#include "course/lessons/tasks.h"
#include "pages/course/lessonpage.h"
#include "pages/course/lessonstage.h"
#include "pages/course/lessonsview.h"
#include "pages/puzzles/puzzleboard.h"
#include "pages/puzzles/puzzlecolumn.h"
#include "pages/puzzles/puzzlestage.h"
#include "pages/puzzles/puzzleview.h"
#include "support/files/atomicwrite.h"
#include "support/platform/datafolder.h"
#include "ui/views/timeline/diagramreader.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "views/questions/answerfield.h"
#include "views/questions/questionbox.h"
#include "views/steps/stepeditor.h"
#include "views/run/runtables.h"
#include "views/steps/steplistview.h"
#include "widgets/style.h"
#include "widgets/theme.h"

#include <QAccessible>
#include <QCheckBox>
#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabBar>
#include <QTextEdit>
#include <QTreeWidget>

#include <algorithm>

using namespace retrylab;

/// A learner follows the course, breaks servers and repairs them, all on the lessons page.
class TestPuzzleView : public QObject, WindowTest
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
                return (*it)->text(1).endsWith(" min") || (*it)->text(1).endsWith("분")
                           ? QString()
                           : (*it)->text(1); // An estimate is no score.
        }
        return {};
    }
    PuzzleView &puzzle() { return *find<PuzzleView>(); }
    const Headline &puzzleHeadline() { return puzzle().findChild<HeadlineBar *>()->headline(); }
    /// The visible workers, clients and messages with their states, one in each line.
    QString actors()
    {
        QStringList lines;
        for (const QLabel *actor : puzzle().findChildren<QLabel *>("puzzleActor")) {
            if (actor->isVisible())
                lines << actor->accessibleName();
        }
        return lines.join(u'\n');
    }
    void chooseTab(int tab)
    {
        auto *tabs = find<QTabBar>("puzzleTabs");
        QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tab).center());
    }
    static bool isWhollyVisible(const QWidget *widget)
    {
        return widget->isVisible() && widget->visibleRegion().boundingRect().size() == widget->size();
    }
    void openPuzzle(const QString &id)
    {
        openLesson(id);
        QTRY_VERIFY(!puzzle().state().isOver());
    }
    void awaitState(const std::function<void()> &action)
    {
        QSignalSpy shown(&puzzle(), &PuzzleView::stateShown);
        action();
        QVERIFY(shown.wait(waitLimitMs()));
    }
    void clickAndWait(const char *name)
    {
        awaitState([&] { click<QPushButton>(name); });
    }
    MoveButton *buttonFor(const PuzzleMove &move)
    {
        for (MoveButton *button : puzzle().findChildren<MoveButton *>()) {
            if (button->puzzleMove() == move && button->isVisible() && button->isEnabled())
                return button;
        }
        return nullptr;
    }
    /// One click for each move.
    void play(const QString &moves)
    {
        const auto parsed = puzzleMovesFromText(moves);
        for (const PuzzleMove &move : *parsed) {
            QVERIFY2(buttonFor(move), qPrintable(puzzleMovesText(puzzle().state().moves + QList{move})));
            QTRY_VERIFY(buttonFor(move)->height() >= buttonFor(move)->sizeHint().height()); // A new row is laid out later.
            awaitState([&] { QTest::mouseClick(buttonFor(move), Qt::LeftButton); });
        }
    }
    static TaskActivity activityOf(const QString &id, const char *question)
    {
        return Progress::load(QDir(dataFolder()).filePath("progress.json"))->activity.value(id).value(question);
    }
    /// For a look at the layout, set RETRYLAB_PICTURES to a folder.
    void savePicture(const QString &name)
    {
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty()) {
            finishLayout();
            m_window->grab().save(QDir(folder).filePath(name + ".png"));
        }
    }
    void attack()
    {
        trigger("runLesson");
        QTRY_VERIFY(find<QLabel>("result")->isVisible());
    }
    /// Plays the opening, and then presses "Continue" for as long as it can.
    void playOut(const QString &opening)
    {
        play(opening);
        while (!QTest::currentTestFailed() && puzzle().continueButton()->isEnabled())
            clickAndWait("puzzleContinue");
    }
    static QString solutionOf(const Lesson &lesson)
    {
        return repairAnswer(lesson.runs[0].experiment.design, lesson.task()->task.solution.experiment.design);
    }
    /// What a screen reader says at each Tab stop inside `area`.
    QString tabStopsIn(QWidget &area)
    {
        m_window->activateWindow();
        find<QTreeWidget>("lessons")->setFocus();
        QStringList names;
        for (int stop = 0; stop < 60 && QTest::qWaitForWindowActive(m_window.get()); ++stop) {
            QTest::keyClick(m_window.get(), Qt::Key_Tab);
            if (QWidget *focused = QApplication::focusWidget(); area.isAncestorOf(focused))
                names << QAccessible::queryAccessibleInterface(focused)->text(QAccessible::Name);
        }
        return names.join(u'\n');
    }
    /// Edits a repair as a user would: deletes steps, adds new ones from the menu, and moves each to its place.
    void rebuild(QList<Step> steps, const QString &answer)
    {
        const QList<Step> wanted = stepsFromText(answer);
        auto *editor = find<LessonPage>()->findChild<StepEditor *>();
        const auto select = [editor](qsizetype step) {
            QTest::mouseClick(editor, Qt::LeftButton, {}, editor->itemRect(int(step)).topLeft() + QPoint(9, 9));
        };
        for (qsizetype i = steps.size() - 1; i >= 0; --i) {
            if (steps.count(steps[i]) > wanted.count(steps[i])) {
                select(i);
                QTest::keyClick(editor, Qt::Key_Delete);
                steps.removeAt(i);
            }
        }
        for (const Step step : stepsToBuildFrom()) {
            auto *add = find<LessonPage>()->findChild<QAction *>("add-" + stepId(step));
            if (add && steps.count(step) < wanted.count(step)) {
                add->trigger();
                steps.insert(editor->currentItem(), step);
            }
        }
        for (qsizetype place = 0; place < wanted.size(); ++place) {
            const qsizetype from = steps.indexOf(wanted[place], place);
            QVERIFY2(from >= 0, qPrintable(stepId(wanted[place])));
            select(from);
            for (qsizetype i = from; i > place; --i)
                QTest::keyClick(editor, Qt::Key_Up, Qt::ControlModifier);
            steps.move(from, place);
        }
        if (answer.endsWith(",lease"))
            QTest::keyClick(find<QCheckBox>("repairLease"), Qt::Key_Space);
        QCOMPARE(find<LessonPage>()->boxes()[0]->answer(), answer);
    }
    /// The stage must show the repaired design surviving the crash or the race that the text names.
    void verifyRepairedRunIsShown()
    {
        QTRY_COMPARE(find<QComboBox>("lessonRuns")->currentText(), "your version of the server");
        const Timeline &shown = find<LessonStage>()->timeline();
        const Design &design = shown.experiment().design;
        QCOMPARE(repairAnswer(find<LessonPage>()->lesson()->runs[0].experiment.design, design),
                 find<LessonPage>()->boxes()[0]->answer());
        QCOMPARE(shown.latest().verdict(), Verdict::Once);
        const QString cause = label("originalFailure");
        QVERIFY2(cause.startsWith("The original server failed"), qPrintable(cause));
        const bool isRace = !cause.contains("(killed");
        QCOMPARE(countOf(shown, EventKind::Killed), isRace ? 0 : 1);
        const bool needsNoRetry = !isRace && shown.latest().kill()->replied;
        QCOMPARE(shown.latest().workers().size(), (needsNoRetry ? 1 : 2) + int(design.hasOutbox()));
        QVERIFY(!isRace || countOf(shown, EventKind::StepBlocked) > 0); // "The second worker waits."
        QVERIFY(label("result").contains(QStringLiteral("✓")));
        QCOMPARE(find<QPushButton>("lessonPrimary")->text(), "Next");
    }
    /// Calls `solve` with a wrong idea and a correct but longer solution for each built-in task of this kind.
    void forEachTask(Question::Kind kind, const std::function<void(const QString &, const QString &, const QString &)> &solve)
    {
        QFile file(RETRYLAB_SOURCE_DIR "/tests/data/puzzle-attempts.json");
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QJsonDocument attempts = QJsonDocument::fromJson(file.readAll());
        openWindow({1024, 768});
        Sample sample = Sample::everyNth(11);
        for (const Lesson &lesson : readLessons(builtInLessons()).lessons) {
            if (!lesson.task() || lesson.task()->kind != kind || !sample.selects())
                continue;
            solve(lesson.id, attempts[lesson.id][u"wrong"].toString(), attempts[lesson.id][u"longer"].toString());
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(lesson.id));
        }
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8()); // Where the progress is kept.
    }
    void cleanup() { tidyUp(); }

    void theDiagramOffersExactlyTheAllowedMoves()
    {
        openPuzzle("46-no-kill-needed");
        const DiagramReader diagram(puzzle().findChild<TimelineView *>());
        for (int moves = 0; moves < 3; ++moves) {
            QList<Choice> allowed;
            for (const PuzzleOffer &offer : puzzle().state().offers)
                allowed << QList<Choice>(offer.move.kind == PuzzleMove::Kind::Transition ? 1 : 0, offer.move.choice);
            const QList<DiagramAction> offered = diagram.actions(DiagramReader::ofKind(DiagramAction::Kind::Choose));
            QCOMPARE(offered.size(), allowed.size());
            for (const DiagramAction &action : offered)
                QVERIFY(allowed.contains(action.choice));
            awaitState([&] { QVERIFY(diagram.choose(DiagramReader::on(Choice::Kind::Step, 0))); });
            QCOMPARE(puzzleMovesText(puzzle().state().moves.last(1)), "1");
        }
        TraceReader(puzzle().findChild<TimelineView *>()).clickRow(0);
        QVERIFY(!diagram.offers(DiagramReader::ofKind(DiagramAction::Kind::Choose)));
    }

    void aSolvedPuzzleShowsItsWholeRun()
    {
        open();
        m_window->resize(1024, 768);
        Language::use("ko");
        for (const auto &[id, moves] :
             {std::pair("42-a-record-of-nothing", "1 1 k1 c1 2 2"), {"49-charged-twice", "1 2 2 2 2 2 2 2 1 1 1"}}) {
            openPuzzle(id);
            play(moves);
            QVERIFY(puzzle().state().isWon);
            const auto *history = find<TimelineView>("puzzleHistory");
            QTRY_VERIFY(history->isVisible() && history->visibleRegion().boundingRect().size() == history->size());
            savePicture(QString(id) + "-whole");
            QTRY_COMPARE(history->traceView().hiddenRowsText(), "");
        }
        const TraceReader trace(find<TimelineView>("puzzleHistory"));
        QCOMPARE(trace.texts().filter(QRegularExpression("→ (결제 [12]|[12] charge)")).size(), 2);
    }

    void runTakesTheRoomOfTheList()
    {
        openWindow({1024, 768});
        openLesson(QStringLiteral("01-first-request"));
        const auto *list = find<QTreeWidget>("lessons");
        const auto widths = [this] { return std::pair(find<LessonPage>()->width(), find<LessonStage>()->width()); };
        QCoreApplication::processEvents();
        const auto before = widths();
        click<QToolButton>("widerRun");
        QVERIFY(!list->isVisible());
        QTRY_VERIFY(widths().second >= before.second + list->width());
        QCOMPARE(widths().first, before.first);
        click<QToolButton>("widerRun");
        QVERIFY(list->isVisible());
        QTRY_COMPARE(widths(), before);
    }

    void wrongIdeaThenLongerThenBestSolution()
    {
        const QString id = QStringLiteral("41-one-kill-two-jobs");
        openPuzzle(id);
        play("1 1");
        QVERIFY2(puzzleHeadline().text.startsWith("The run ended without"), qPrintable(puzzleHeadline().text));
        QCOMPARE(scoreOf(id), "");
        clickAndWait("puzzleRestart");
        click<QToolButton>("puzzleHint");
        QVERIFY(label("puzzleHints").contains("no reply"));
        play("k1");
        QVERIFY(puzzleHeadline().detail.endsWith("That counted as a decision."));
        QVERIFY2(label("puzzleProgress").endsWith("Decisions: 1 (★ for at most 1)"), qPrintable(label("puzzleProgress")));
        play("c1");
        QVERIFY(!puzzleHeadline().detail.contains("decision"));
        play("2 k2 c1 3");
        QCOMPARE(puzzleHeadline().text, QStringLiteral("Solved!"));
        QVERIFY2(puzzleHeadline().detail.endsWith("fewer decisions: 1 instead of 2."), qPrintable(puzzleHeadline().detail));
        QVERIFY(label("puzzleConcept").contains("at-least-once"));
        QCOMPARE(scoreOf(id), QStringLiteral("✓"));
        QTRY_COMPARE(activityOf(id, "break"), (TaskActivity{2, 1, false}));

        for (const Qt::Key key : {Qt::Key_R, Qt::Key_Space, Qt::Key_1, Qt::Key_Backspace, Qt::Key_K, Qt::Key_Space, Qt::Key_2})
            awaitState([&] { QTest::keyClick(&puzzle(), key); });
        QCOMPARE(scoreOf(id), QStringLiteral("✓★"));
        QTest::keyClick(&puzzle(), Qt::Key_Return);
        QCOMPARE(find<LessonPage>()->lesson()->id, "44-two-memories");
    }

    SLOW void messagesAndTheClockHaveKeys()
    {
        const auto press = [this](const QByteArray &keys) {
            for (const char key : keys)
                awaitState([&] { QTest::keyClick(QApplication::focusWidget(), key); });
        };
        const auto enterFromTheList = [this] {
            m_window->activateWindow();
            find<QTreeWidget>("lessons")->setFocus();
            QTRY_COMPARE(QApplication::focusWidget(), find<QTreeWidget>("lessons"));
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        };
        openPuzzle(QStringLiteral("43-the-slow-letter"));
        enterFromTheList();
        QVERIFY2(label("puzzleKeys").contains("D drops") && !label("puzzleKeys").contains("K kills"),
                 qPrintable(label("puzzleKeys")));
        press(" 11d  1");
        QCOMPARE(puzzleHeadline().text, QStringLiteral("★ Solved with the fewest decisions!"));
        press("rl");
        QCOMPARE(puzzleMovesText(puzzle().state().moves), "c1");
        press("ra");
        QCOMPARE(puzzleMovesText(puzzle().state().moves), "a1");
        QVERIFY(!label("puzzleKeys").contains("U duplicates"));

        openPuzzle(QStringLiteral("53-a-lock-and-a-cache"));
        enterFromTheList();
        press("u");
        QVERIFY(puzzle().state().moves.constFirst().is(Choice::Kind::Copy));

        openPuzzle(QStringLiteral("47-too-late-to-ask"));
        enterFromTheList();
        press("11111kc 22222");
        QCOMPARE(puzzleHeadline().text, QStringLiteral("★ Solved with the fewest decisions!"));

        openPuzzle(QStringLiteral("56-three-jobs-one-kill"));
        enterFromTheList();
        press("11kt22tt33");
        QCOMPARE(puzzleHeadline().text, QStringLiteral("★ Solved with the fewest decisions!"));
    }

    void theLastHintDoesNotPassTheFocusToTheSolution()
    {
        openLesson(QStringLiteral("62-looked-too-soon"));
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        auto *hint = find<LessonPage>()->findChild<QPushButton *>("hint");
        QVERIFY(hint->isVisible());
        hint->setFocus();
        for (int presses = 0; presses < 6; ++presses)
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Space);
        QVERIFY(hint->isHidden());
        QVERIFY(find<LessonPage>()->findChild<QPushButton *>("showSolution")->isVisible());
    }

    void tabReachesTheStepsOfARepair()
    {
        openLesson(QStringLiteral("62-looked-too-soon"));
        const QWidget *widget = find<LessonPage>()->findChild<StepEditor *>();
        do
            widget = widget->nextInFocusChain();
        while (!(widget->focusPolicy() & Qt::TabFocus) || !widget->isVisible());
        QCOMPARE(widget->objectName(), "addStep");
    }

    void everyPuzzleIsWonByClicks_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("en") << "en";
        QTest::newRow("ko") << "ko";
    }
    SAMPLED void everyPuzzleIsWonByClicks()
    {
        QFETCH(QString, language);
        openWindow({1024, 768});
        Language::use(language);
        Sample sample = Sample::everyNth(7, 1);
        for (const Lesson &lesson : readLessons(builtInLessons()).lessons) {
            const QList<PuzzleMove> moves = lesson.task() ? lesson.task()->task.play : QList<PuzzleMove>();
            if (moves.isEmpty() || (language == u"ko" && lesson.task()->task.limits.isEmpty())) // Those have the longest texts.
                continue;
            if (!sample.selects())
                continue;
            openPuzzle(lesson.id);
            play(puzzleMovesText(moves.first(moves.size() / 2)));
            savePicture(lesson.id + "-playing-" + language);
            play(puzzleMovesText(moves.sliced(moves.size() / 2)));
            savePicture(lesson.id + "-won-" + language);
            QVERIFY2(scoreOf(lesson.id) == QStringLiteral("✓★"), qPrintable(lesson.id));
            for (const QScrollArea *area : puzzle().findChildren<QScrollArea *>())
                QTRY_VERIFY2(!area->isVisible() || area->widget()->width() <= area->viewport()->width(), qPrintable(lesson.id));
            QTRY_VERIFY2(isWhollyVisible(find<QLabel>("puzzleConcept")) && isWhollyVisible(find<QLabel>("puzzleGoal")),
                         qPrintable(lesson.id));
            QCOMPARE(m_window->size(), QSize(1024, 768));
        }
    }

    SLOW EXHAUSTIVE void wrongAndLongerPlays()
    {
        forEachTask(Question::Kind::Break, [this](const QString &id, const QString &wrong, const QString &longer) {
            openPuzzle(id);
            playOut(wrong);
            QVERIFY(!puzzle().state().decisions.isEmpty());
            QVERIFY2(puzzleHeadline().text.startsWith("The run ended without"),
                     qPrintable(puzzleMovesText(puzzle().state().moves)));
            QCOMPARE(scoreOf(id), "");
            savePicture(id + "-wrong");
            clickAndWait("puzzleRestart");
            playOut(longer);
            QVERIFY2(puzzleHeadline().text == QStringLiteral("Solved!"), qPrintable(puzzleMovesText(puzzle().state().moves)));
            QCOMPARE(scoreOf(id), QStringLiteral("✓"));
        });
    }

    SLOW EXHAUSTIVE void wrongAndLongerRepairs()
    {
        forEachTask(Question::Kind::Mend, [this](const QString &id, const QString &wrong, const QString &longer) {
            openLesson(id);
            QTRY_VERIFY(find<QLabel>("originalFailure")->isVisible());
            savePicture(id + "-original");
            const QList<Step> given = find<LessonPage>()->lesson()->runs[0].experiment.design.steps;
            rebuild(given, wrong);
            attack();
            QVERIFY2(label("result").contains(QStringLiteral("✗")), qPrintable(label("result")));
            QCOMPARE(scoreOf(id), "");
            click<QPushButton>("asItWas");
            rebuild(given, longer);
            attack();
            savePicture(id + "-repaired");
            verifyRepairedRunIsShown();
            QCOMPARE(scoreOf(id), QStringLiteral("✓"));
            const auto *area = find<LessonPage>()->findChild<QScrollArea *>();
            QTRY_VERIFY(area->widget()->width() <= area->viewport()->width() + 2 * area->frameWidth()); // Covers only the margin.
            for (const QTableView *table : find<LessonStage>()->findChildren<QTableView *>())
                QTRY_VERIFY(!table->horizontalScrollBar()->isVisible());
            QCOMPARE(m_window->size(), QSize(1024, 768));
            openLesson(QStringLiteral("recap-1"));
            openLesson(id);
            verifyRepairedRunIsShown();
        });
    }

    SAMPLED void solvedRepairsLookSolvedAfterARestart()
    {
        QList<Lesson> repairs = readLessons(builtInLessons()).lessons;
        repairs.removeIf([](const Lesson &lesson) { return !lesson.task() || lesson.task()->kind != Question::Kind::Mend; });
        Progress progress;
        for (const Lesson &lesson : std::as_const(repairs)) {
            const QString steps = solutionOf(lesson);
            progress.improve(lesson.id, lesson.task()->id, {steps, "holds", true, 0, QDateTime::currentDateTimeUtc()});
        }
        QVERIFY(QDir().mkpath(dataFolder()) && progress.save(QDir(dataFolder()).filePath("progress.json")));
        for (const Lesson &lesson : Sample::everyNth(7, 2).filter(repairs)) {
            openLesson(lesson.id);
            verifyRepairedRunIsShown();
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(lesson.id));
            savePicture(lesson.id + "-restarted");
        }
    }

    SLOW void repairInKorean()
    {
        const QString id = QStringLiteral("62-looked-too-soon");
        openWindow({1024, 768});
        Language::use("ko");
        openLesson(id);
        const auto isKorean = [this](const char *name) {
            return find<QLabel>(name)->isVisible() &&
                   std::ranges::any_of(label(name), [](QChar c) { return c.script() == QChar::Script_Hangul; });
        };
        QTRY_VERIFY(isKorean("originalFailure"));
        const Lesson &lesson = *find<LessonPage>()->lesson();
        rebuild(lesson.runs[0].experiment.design.steps, solutionOf(lesson));
        QVERIFY(isKorean("repairKeys")); // Also after an edit.
        attack();
        savePicture(id + "-repaired-ko");
        QCOMPARE(scoreOf(id), QStringLiteral("✓★"));
        QVERIFY(isKorean("result") && isKorean("originalFailure"));
        for (const QTableView *table : find<LessonStage>()->findChildren<QTableView *>())
            QTRY_VERIFY(!table->horizontalScrollBar()->isVisible());
        QCOMPARE(m_window->size(), QSize(1024, 768));
    }

    void focusIsMarked()
    {
        const auto isMarked = [](QWidget *widget) {
            return widget->grab().toImage().pixelColor(0, 6) == widget->palette().color(QPalette::Highlight);
        };
        for (const char *id : {"41-one-kill-two-jobs", "01-first-request"}) {
            openLesson(id);
            m_window->activateWindow();
            auto *list = find<QTreeWidget>("lessons");
            list->setFocus();
            QTRY_COMPARE(QApplication::focusWidget(), list);
            QTest::keyClick(list, Qt::Key_Return);
            QWidget *entered = QApplication::focusWidget();
            QVERIFY2(entered != list && isMarked(entered), id);
            savePicture(QStringLiteral("focus-") + id);
            list->setFocus();
            QVERIFY2(!isMarked(entered), id);
        }
    }

    void missingPrimaryKeyIsShown()
    {
        openPuzzle(QStringLiteral("46-no-kill-needed"));
        QVERIFY(puzzle().accessibleDescription().contains("has no primary key"));
        chooseTab(1);
        const auto *guide = puzzle().findChild<QTextEdit *>("stepGuide");
        QVERIFY(guide->isVisible() && guide->toPlainText().contains("result INTEGER);"));
        savePicture("puzzle-sql");
        openLesson(QStringLiteral("73-a-queue-consumer"));
        QTRY_VERIFY(find<QLabel>("missingKey")->isVisible());
        openLesson(QStringLiteral("61-the-early-commit"));
        QVERIFY(find<QLabel>("missingKey")->isHidden());
    }

    void boardExplainsItsState()
    {
        openPuzzle(QStringLiteral("50-told-to-go-away"));
        QVERIFY(puzzleHeadline().detail.contains("counts as a decision"));
        play("1 2 w2");
        QVERIFY2(label("puzzleProgress").contains("1 (goal: 1)"), qPrintable(label("puzzleProgress")));
        QVERIFY2(puzzleHeadline().detail.contains("Now play the run to its end"), qPrintable(puzzleHeadline().detail));

        openPuzzle(QStringLiteral("53-a-lock-and-a-cache"));
        for (const char key : QByteArray("u    1l"))
            awaitState([&] { QTest::keyClick(&puzzle(), key); });
        const QString stops = tabStopsIn(puzzle());
        QVERIFY2(stops.contains("attempt 1 of 2 · timed out, outcome unknown"), qPrintable(stops));
    }

    void relaysAreNumberedAsInTheTrace()
    {
        openWindow({1920, 1080});
        openPuzzle(QStringLiteral("54-two-relays"));
        play("1 1 1 1 3"); // The second relay acts first.
        QVERIFY2(puzzleHeadline().detail.startsWith("Last move: relay 2:"), qPrintable(puzzleHeadline().detail));
        const QString stops = tabStopsIn(puzzle());
        QVERIFY2(stops.contains("Relay 2, next: send") && stops.contains("Relay 1,"), qPrintable(stops));
        const QStringList lanes = TraceReader(find<TimelineView>("puzzleHistory")).laneTitles();
        QVERIFY2(!lanes.filter("relay 2").isEmpty() && lanes.filter("relay 1").isEmpty(), qPrintable(lanes.join(u'|')));
    }

    void smallWindowKeepsControlsAndTraceInReach()
    {
        openWindow({960, 540});
        for (const auto &[id, moves] : {std::pair("51-not-dead-only-slow", "1 1"), {"53-a-lock-and-a-cache", "d1 c1 c1"}}) {
            openPuzzle(QString::fromLatin1(id));
            QTRY_VERIFY(isWhollyVisible(find<QLabel>("puzzleLimits")) && isWhollyVisible(find<PuzzleBoard>()));
            play(QString::fromLatin1(moves));
            click<QToolButton>("puzzleHint");
            click<QToolButton>("puzzleHint");
            const auto *trace = find<TimelineView>("puzzleHistory");
            QTRY_VERIFY(isWhollyVisible(trace) && trace->position() > 0 && trace->height() > 8 * trace->fontMetrics().height());
            QVERIFY(isWhollyVisible(puzzle().continueButton()));
            QCOMPARE(m_window->size(), QSize(960, 540));
            chooseTab(2);
            QTRY_VERIFY(puzzle().findChild<RunTables *>()->isVisible());
        }
        m_window->resize(1366, 768);
        const QWidget *trace = find<TimelineView>("puzzleHistory"), *tables = puzzle().findChild<RunTables *>();
        QTRY_VERIFY(trace->isVisible() && tables->isVisible());
        QTRY_VERIFY(tables->mapTo(&puzzle(), QPoint()).x() >= trace->mapTo(&puzzle(), QPoint(trace->width(), 0)).x());
    }

    void smallWindowShowsTheStepsAndLimits_data() { everyPuzzleIsWonByClicks_data(); }
    SLOW void smallWindowShowsTheStepsAndLimits()
    {
        QFETCH(QString, language);
        openWindow({960, 540});
        Language::use(language);
        for (const char *id : {"46-no-kill-needed", "51-not-dead-only-slow", "55-one-takeover-after-another"}) {
            openPuzzle(QString::fromLatin1(id));
            const auto *steps = find<PuzzleColumn>()->findChild<StepListView *>();
            QTRY_VERIFY2(isWhollyVisible(find<QLabel>("puzzleGoal")) && isWhollyVisible(find<QLabel>("puzzleLimits")), id);
            for (const MoveButton *button : puzzle().findChildren<MoveButton *>())
                QTRY_VERIFY2(!button->isVisible() || isWhollyVisible(button), id);
            const auto showsStep = [steps](int step) {
                const QRect shown = steps->visibleRegion().boundingRect();
                return shown.contains(1, steps->height() * (2 * step + 1) / (2 * steps->itemCount()));
            };
            for (int step = 1; step < steps->itemCount(); ++step) {
                awaitState([this] { QTest::keyClick(&puzzle(), Qt::Key_1); });
                const WorkerStatus worker = puzzle().state().moment.workers().value(0);
                savePicture(QString("small-%1-%2-%3").arg(id, language).arg(step));
                QTRY_VERIFY2(worker.isWorking() && showsStep(worker.step), qPrintable(QString("%1, step %2").arg(id).arg(step)));
            }
        }
        QCOMPARE(m_window->size(), QSize(960, 540));
    }

    SLOW void aRepairExplainsItsFailureWithoutTheFix()
    {
        const auto shownWhy = [this] { return find<LessonStage>()->findChild<QTextEdit *>("why")->toPlainText(); };
        openWindow({1366, 768});
        openLesson(QStringLiteral("61-the-early-commit"));
        QTRY_VERIFY(find<QLabel>("originalFailure")->isVisible());
        QVERIFY2(shownWhy().contains("The worker crashed after committing the job") && !shownWhy().contains("one transaction"),
                 qPrintable(shownWhy()));
        rebuild(find<LessonPage>()->lesson()->runs[0].experiment.design.steps,
                "begin-immediate,look-up,insert-record,commit,insert-job,reply");
        attack();
        for (const LessonRun &run : find<LessonPage>()->runs()) {
            find<LessonStage>()->show(run.id, {});
            QCOMPARE(shownWhy(), headlineOf(find<LessonStage>()->timeline().latest()).detail);
        }
    }

    void limitsAreShownBeforeTheFirstMove_data()
    {
        QTest::addColumn<QStringList>("limits");
        QTest::newRow("56-three-jobs-one-kill")
            << QStringList{"At most 2 workers", "up to 3 attempts", "kill a process (1 left)", "A killed process is replaced"};
        QTest::newRow("49-charged-twice") << QStringList{"2 clients send the same request", "You may: switch between processes."};
        QTest::newRow("47b-a-fast-commit") << QStringList{"cut the power once", "WAL", "NORMAL"};
        QTest::newRow("54-two-relays") << QStringList{"One worker", "At most 2 relays"};
        QTest::newRow("58-two-time-limits") << QStringList{"Records expire after 1", "too old after 3"};
    }
    void limitsAreShownBeforeTheFirstMove()
    {
        QFETCH(QStringList, limits);
        openWindow({1366, 768});
        openPuzzle(QString::fromLatin1(QTest::currentDataTag()));
        QTRY_VERIFY(isWhollyVisible(find<QLabel>("puzzleLimits")));
        for (const QString &limit : std::as_const(limits))
            QVERIFY2(label("puzzleLimits").contains(limit), qPrintable(label("puzzleLimits")));
    }

    void aRequestThatWaitsSaysWhatFor_data()
    {
        QTest::addColumn<QString>("id");
        QTest::addColumn<QString>("moves");
        QTest::addColumn<QString>("wait");
        const char *const busy = "Attempt 3, waits for a free worker (2 of 2 busy)";
        QTest::newRow("worker") << "56-three-jobs-one-kill"
                                << "1 1 c1 c1 2 2 c1 c1" << busy;
        QTest::newRow("worker, with a network") << "43-the-slow-letter"
                                                << "c1 c1 c1 c1 a1 a1 a1" << busy;
        QTest::newRow("lock") << "50-told-to-go-away"
                              << "1 2"
                              << "waits for the write lock, which worker 1 holds";
        QTest::newRow("step") << "41-one-kill-two-jobs"
                              << "1"
                              << "attempt 1 of 3 · waits for worker 1";
        QTest::newRow("reply") << "43-the-slow-letter"
                               << "a1 1 1"
                               << "waits; the reply is in the network";
        QTest::newRow("backoff") << "46-no-kill-needed"
                                 << "k1"
                                 << "timed out, outcome unknown; waits to retry";
    }
    void aRequestThatWaitsSaysWhatFor()
    {
        QFETCH(QString, id);
        QFETCH(QString, moves);
        QFETCH(QString, wait);
        openPuzzle(id);
        play(moves);
        QVERIFY2(actors().contains(wait), qPrintable(actors()));
    }

    void aQueuedRequestIsMarkedAtOnceAndUntilItHasAWorker()
    {
        openPuzzle(QStringLiteral("56-three-jobs-one-kill"));
        play("1 1 c1 c1 2 2 c1 c1");
        QVERIFY2(puzzleHeadline().detail.contains("waits for a worker"), qPrintable(puzzleHeadline().detail));
        const QString lastRow = TraceReader(find<TimelineView>("puzzleHistory")).texts().constLast();
        QVERIFY2(lastRow.contains("waits for a worker"), qPrintable(lastRow));
        QCOMPARE(puzzle().findChild<StepListView *>()->itemText(2), QStringLiteral("INSERT requests: ◀ 1, 2"));
        play("k1");
        QVERIFY2(!actors().contains("free worker") && actors().contains("waits for worker 3"), qPrintable(actors()));
    }

    void aFailedPlaySaysWhy()
    {
        openPuzzle(QStringLiteral("49-charged-twice"));
        playOut({});
        const Moment &end = puzzle().state().moment;
        QCOMPARE(puzzleHeadline().detail, headlineOf(end).whole());

        openPuzzle(QStringLiteral("44-two-memories")); // It allows no kill, and has no kill points.
        playOut({});
        QCOMPARE(puzzleHeadline().detail, headlineOf(puzzle().state().moment).whole());
        QVERIFY(!puzzleHeadline().detail.contains("kill"));
    }

    void screenReaderReachesStepsGoalAndKeys()
    {
        openPuzzle(QStringLiteral("46-no-kill-needed"));
        play("1");
        QString stops = tabStopsIn(puzzle());
        for (const char *text : {"Goal: Make it", "jobs: 0 (goal: 2)", "At most 2 workers",
                                 "Worker 1, client 1, attempt 1 · next: BEGIN IMMEDIATE", "Steps"})
            QVERIFY2(stops.contains(text), qPrintable(stops));
        openLesson(QStringLiteral("62-looked-too-soon"));
        QTRY_VERIFY(find<QLabel>("originalFailure")->isVisible());
        stops = tabStopsIn(*find<LessonPage>());
        QVERIFY2(stops.contains("no primary key, and you cannot add one. Drag a step, or use the keys"), qPrintable(stops));
        openLesson(QStringLiteral("01-first-request"));
        find<QToolButton>("lessonSql")->setChecked(true);
        QVERIFY(tabStopsIn(*find<LessonStage>()).contains("Schema and SQL"));
    }

    void leaseIsOneMoveAndIsSaved()
    {
        const QString id = QStringLiteral("70-reserved-by-the-dead");
        openWindow({1024, 768});
        openLesson(id);
        QTRY_VERIFY(find<QLabel>("originalFailure")->isVisible());
        QTest::keyClick(find<QCheckBox>("repairLease"), Qt::Key_Space);
        QCOMPARE(label("moves"), "Moves: 1 (★ for at most 1)");
        QVERIFY(find<QAction>("runLesson")->isEnabled());
        savePicture("lease");
        openLesson(QStringLiteral("71-finished-too-late"));
        QVERIFY(find<QCheckBox>("repairLease")->isHidden());
        openLesson(id);
        QVERIFY(find<QCheckBox>("repairLease")->isChecked());
    }

    SLOW void chargeUnderTheLockEarnsNoStar()
    {
        const QString id = QStringLiteral("67-paid-and-rolled-back");
        openLesson(id);
        rebuild(find<LessonPage>()->lesson()->runs[0].experiment.design.steps,
                "begin-immediate,look-up,insert-job,insert-record,charge-with-key,commit,reply");
        attack();
        savePicture("no-star");
        QCOMPARE(scoreOf(id), QStringLiteral("✓"));
        const QString spoken = QAccessible::queryAccessibleInterface(find<QLabel>("result"))->text(QAccessible::Name);
        QVERIFY2(spoken.startsWith("Repair this server.") && spoken.contains("To earn the star"), qPrintable(spoken));
    }

    void largeWindowIsUsed()
    {
        openPuzzle(QStringLiteral("46-no-kill-needed"));
        play("1 2");
        const auto *history = find<TimelineView>("puzzleHistory");
        QTRY_VERIFY(history->isVisible() && history->position() > 0);
        const int line = puzzle().fontMetrics().height();
        m_window->resize(1920, 1080);
        QTRY_VERIFY(puzzle().fontMetrics().height() > line);
        QCoreApplication::processEvents();
        m_window->resize(1024, 768);
        QTRY_COMPARE(puzzle().fontMetrics().height(), m_window->fontMetrics().height());
        QCOMPARE(m_window->size(), QSize(1024, 768));
    }

    void listShowsTheDifficulty_data() { everyPuzzleIsWonByClicks_data(); }
    SLOW void listShowsTheDifficulty()
    {
        QFETCH(QString, language);
        openWindow({1024, 768});
        Language::use(language);
        const QStringList ids{"61-the-early-commit", "65-no-transaction", "56-three-jobs-one-kill"};
        const QStringList labels = language == u"en" ? QStringList{"(easy)", "(medium)", "(hard)"}
                                                     : QStringList{"(쉬움)", "(보통)", "(어려움)"};
        for (qsizetype i = 0; i < ids.size(); ++i) {
            openLesson(ids[i]);
            QTRY_VERIFY(find<QTreeWidget>("lessons")->currentItem()->text(0).contains(labels[i]));
        }
        openLesson(QStringLiteral("74-an-unfinished-migration"));
        QTRY_VERIFY(find<QLabel>("originalFailure")->isVisible());
        savePicture("difficulty-" + language);
    }

    void boardShowsTheLease()
    {
        openPuzzle(QStringLiteral("51-not-dead-only-slow"));
        const auto shows = [this](const char *text) { return actors().contains(text); };
        QVERIFY(label("puzzleLimits").contains("A lease lasts 15"));
        play("1 1 2 2");
        QVERIFY(shows("the lease expires at 15"));
        play("c2");
        QVERIFY(shows("the lease expired at 15"));
        play("2 2");
        QVERIFY(shows("the lease expires at 30"));
    }

    void viewedSolutionIsRecordedAndEarnsNothing()
    {
        const QString id = QStringLiteral("42-a-record-of-nothing");
        openPuzzle(id);
        awaitState([this] { click<QToolButton>("puzzleSolution"); });
        while (puzzle().continueButton()->isEnabled())
            clickAndWait("puzzleContinue");
        QCOMPARE(puzzle().state().moment.verdict(), Verdict::Lost);
        QVERIFY2(puzzleHeadline().text.startsWith("That was one solution."), qPrintable(puzzleHeadline().text));
        QCOMPARE(scoreOf(id), "");
        QTRY_COMPARE(activityOf(id, "break"), (TaskActivity{0, 0, true}));
    }

    void otherActionsAreNotOffered()
    {
        openPuzzle(QStringLiteral("43-the-slow-letter"));
        play("a1 1");
        QVERIFY(!buttonFor(puzzleMovesFromText("k1")->constFirst()));
        awaitState([&] { QTest::keyClick(&puzzle(), Qt::Key_K); });
        QCOMPARE(puzzleMovesText(puzzle().state().moves), "a1 1");
    }

    void playIsResumed()
    {
        openPuzzle(QStringLiteral("41-one-kill-two-jobs"));
        play("1 k1");
        m_window.reset();
        openWindow({1024, 768});
        m_window->showLastPage();
        QTRY_VERIFY(find<PuzzleView>() && puzzleMovesText(puzzle().state().moves) == u"1 k1");
        QCOMPARE(m_window->focusWidget(), &puzzle());
    }

    /// A teacher's lesson of format 3 with a prediction and a task.
    void taskAmongQuestions()
    {
        const QDir folder(m_folder->filePath("mine/1"));
        QVERIFY(folder.mkpath("."));
        QVERIFY(writeWhole(folder.filePath("lesson.json"),
                           R"({"format": 3, "runs": [{"id": "main", "design": "effect-only"}], "questions": [
            {"id": "a", "break": "main", "wanted": "end.jobs = 2", "use": ["clients"], "acts": 1, "solution": {"clients": 2}},
            {"id": "b", "predict": "main.end.jobs"}]})"));
        QVERIFY(writeWhole(folder.filePath("en.md"), "# T\n## question a\nDo it.\n## question b\nHow many?\n"));
        openLesson(QStringLiteral("01-first-request"));
        m_window->useLessons(m_folder->filePath("mine"));
        QTRY_COMPARE(find<LessonPage>()->lesson()->id, "mine/1");
        QTRY_VERIFY(find<QPushButton>("breakIt")->isVisible());
        click<QPushButton>("breakIt");
        QTRY_VERIFY(!puzzle().state().isOver());
        play("client 1 1 2");
        click<QPushButton>("puzzleNext");
        QVERIFY(find<LessonPage>()->isVisible());
        QCOMPARE(scoreOf("mine/1"), QStringLiteral("✓"));
    }

    void aPuzzleOfFormat3IsSolvedAndShowsItsSolution()
    {
        const QDir folder(m_folder->filePath("mine/1"));
        QVERIFY(folder.mkpath("."));
        QVERIFY(writeWhole(folder.filePath("lesson.json"),
                           R"({"format": 3, "runs": [{"id": "main", "design": "effect-only"}], "questions": [
            {"id": "a", "break": "main", "wanted": "end.jobs = 2", "use": ["kill"], "acts": 1, "solution": {"kill": "before-reply"}}]})"));
        QVERIFY(writeWhole(folder.filePath("en.md"), "# T\n## question a\nDo it.\n"));
        openLesson(QStringLiteral("01-first-request"));
        m_window->useLessons(m_folder->filePath("mine"));
        QTRY_COMPARE(find<LessonPage>()->lesson()->id, "mine/1");
        QTRY_VERIFY(find<PuzzleView>() && !puzzle().state().isOver());
        play("1 k1 c1 2");
        QCOMPARE(scoreOf("mine/1"), QStringLiteral("✓"));
        const QSignalSpy replayed(&puzzle(), &PuzzleView::replayRequested);
        click<QToolButton>("puzzleSolution");
        QCOMPARE(replayed.size(), 1);
        const auto solution = replayed[0][0].value<Experiment>();
        QCOMPARE(solution.design.id, "effect-only");
        QCOMPARE(solution.fault.place.step().value_or(-1), 1);
    }

    void questionsAppearOneAtATime()
    {
        openWindow({1024, 768});
        openLesson(QStringLiteral("25-look-up-too-early"));
        const QList<QuestionBox *> boxes = find<LessonPage>()->boxes();
        for (int i = 0; i < 2; ++i) {
            QVERIFY(boxes[i]->isVisible() && !boxes[i + 1]->isVisible());
            QTest::keyClick(boxes[i]->findChild<QComboBox *>(), Qt::Key_Down);
        }
        QVERIFY(!boxes[2]->isVisible()); // It would give the answers away.
        savePicture("questions");
        trigger("nextQuestion");
        QVERIFY(boxes[2]->isVisible() && !boxes[0]->field().isEnabled() && !boxes[1]->field().isEnabled());
    }

    /// By keys alone; a wrong repair shows what broke it.
    void mended()
    {
        const QString id = QStringLiteral("61-the-early-commit");
        openWindow({1024, 768});
        openLesson(id);
        auto *editor = find<LessonPage>()->findChild<StepEditor *>();
        QVERIFY(editor);
        QTRY_VERIFY(editor->isVisible());
        QTRY_VERIFY(find<QLabel>("originalFailure")->isVisible()); // Before anything is changed.
        QCOMPARE(find<QComboBox>("lessonRuns")->currentText(), "how the original server fails");
        savePicture("repair");
        editor->setFocus();
        QTest::keyClick(editor, Qt::Key_Home);
        QTest::keyClick(editor, Qt::Key_Delete); // Without BEGIN, COMMIT cannot run.
        QVERIFY2(label("moves").startsWith("Moves: 1 (★ for at most 1) · "), qPrintable(label("moves")));
        click<QPushButton>("asItWas");
        QTest::keyClick(editor, Qt::Key_Home);
        QTest::keyClick(editor, Qt::Key_Down);
        QTest::keyClick(editor, Qt::Key_Delete); // Without a look at the records, a retry does it again.
        QCOMPARE(label("moves"), "Moves: 1 (★ for at most 1)");
        attack();
        QCOMPARE(find<QComboBox>("lessonRuns")->currentText(), "your version of the server"); // And not the one before it.
        QVERIFY2(find<QLabel>("result")->text().contains(QStringLiteral("✗")), qPrintable(label("result")));
        QCOMPARE(scoreOf(id), "");
        QVERIFY(find<QPushButton>("hint")->isVisible());
        click<QPushButton>("asItWas");
        QVERIFY(label("moves").startsWith("Moves: 0 "));
        QVERIFY(!find<QLabel>("result")->isVisible()); // It told of the other repair.
        QVERIFY(!find<QAction>("runLesson")->isEnabled());

        QTest::keyClick(editor, Qt::Key_Home);
        for (int i = 0; i < 3; ++i)
            QTest::keyClick(editor, Qt::Key_Down);
        QTest::keyClick(editor, Qt::Key_Down, Qt::ControlModifier); // COMMIT behind the record.
        attack();
        QTRY_VERIFY2(find<QLabel>("result")->text().contains(QStringLiteral("✓")), qPrintable(label("result")));
        QCOMPARE(scoreOf(id), QStringLiteral("✓★"));
        QTRY_COMPARE(activityOf(id, "mend"), (TaskActivity{2, 0, false}));
    }

    SLOW void longerRepairPasses()
    {
        const QString id = QStringLiteral("64-one-transaction-too-many");
        openLesson(id);
        click<QPushButton>("showSolution");
        auto *editor = find<LessonPage>()->findChild<StepEditor *>();
        for (const Qt::Key key : {Qt::Key_Home, Qt::Key_Down, Qt::Key_Down, Qt::Key_Down, Qt::Key_Delete, Qt::Key_Delete})
            QTest::keyClick(editor, key);
        attack();
        QCOMPARE(scoreOf(id), QStringLiteral("✓"));
        QTRY_COMPARE(activityOf(id, "mend"), (TaskActivity{1, 0, true}));
    }

    /// A click opens and closes a unit; the arrow keys and "Next" go into it.
    void unitsOpen()
    {
        openLesson(QStringLiteral("01-first-request"));
        auto *list = find<QTreeWidget>("lessons");
        QTreeWidgetItem *second = list->topLevelItem(2), *third = list->topLevelItem(3); // Below the sitting's heading.
        list->scrollToItem(third);
        for (bool open : {true, false, true}) {
            QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(third).center());
            QCOMPARE(third->isExpanded(), open);
        }
        QVERIFY(!second->isExpanded());
        QVERIFY(third->child(0)->text(0).startsWith("Exercise: "));
        QTest::keyClick(list, Qt::Key_Down);
        QCOMPARE(find<LessonPage>()->lesson()->id, "25-look-up-too-early");

        openLesson(QStringLiteral("recap-1"));
        savePicture("recap");
        QTreeWidgetItem *nextUnit = list->currentItem()->parent()->parent()->child(2); // The code reviews come first.
        trigger("nextLesson");
        QVERIFY(nextUnit->isExpanded());
        QCOMPARE(list->currentItem()->parent(), nextUnit);
    }

    void bannersFollowTheTheme()
    {
        openPuzzle(QStringLiteral("41-one-kill-two-jobs"));
        find<QWidget>("messageBar")->show();
        QTRY_VERIFY(find<QWidget>("messageBar")->parentWidget()->height() > 20);
        QCoreApplication::processEvents();
        for (const Scheme scheme : {Scheme::Dark, Scheme::Light}) {
            applyScheme(scheme);
            for (QWidget *part :
                 std::initializer_list<QWidget *>{find<PuzzleColumn>(), find<PuzzleStage>(), find<QWidget>("messageBar")})
                QTRY_COMPARE(part->grab().toImage().pixelColor(4, 10).lightness() < 128, scheme == Scheme::Dark);
        }
    }
};

RETRYLAB_TEST(TestPuzzleView)
#include "tst_puzzleview.moc"
