#include "export/lecture/scenario.h"
#include "export/lecture/slide.h"
#include "narration/keymoments.h"
#include "pages/lab/presentation/captionbar.h"
#include "pages/lab/presentation/sidebyside.h"
#include "pages/lab/tablecolumn.h"
#include "pages/lecture/presenting/presentation.h"
#include "ui/window/presentingtest.h"
#include "views/durability/layersview.h"
#include "views/durability/levelgridview.h"
#include "views/explanation/headlinebar.h"
#include "views/timeline/overviewview.h"
#include "views/timeline/timelineview.h"
#include "views/trace/traceview.h"
#include "widgets/elidedlabel.h"
#include "window/appearance.h"
#include "window/files/lectureexporter.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTabBar>
#include <QTableView>

using namespace retrylab;

/// Scenarios, the supplied lecture, and a lecture built from runs.
class TestPresenting : public QObject, private PresentingTest
{
    Q_OBJECT

    static constexpr const char *kOutdated = "The settings have changed. Run again.";

    void typeIntoNextDialog(const QString &path)
    {
        QTimer::singleShot(0, this, [path] {
            auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
            QVERIFY(dialog);
            QTRY_VERIFY(dialog->findChild<QLineEdit *>()->hasFocus());
            dialog->findChild<QLineEdit *>()->setText(path);
            QTest::keyClick(dialog->findChild<QLineEdit *>(), Qt::Key_Return);
        });
    }
private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup()
    {
        if (m_window)
            m_window->appearance().setPresenting(false); // Its large font belongs to the application.
        tidyUp();
    }

    void aScenarioAsksRunsAndConcludes()
    {
        openForClass();
        const Scenario &scenario = *findScenario(u"effect-only");
        pickScenario("scenario-effect-only");
        QTRY_VERIFY(isAsking());
        QCOMPARE(caption(), scenario.caption());
        QCOMPARE(countsByShell(file()), "0,0");
        QCOMPARE(find<QPushButton>("predict0")->text(), "(0, 0)");
        click<QPushButton>("predict0");
        settle();
        QCOMPARE(countsByShell(file()), "2,1");
        QCOMPARE(headlineDetail(), scenario.conclusion());
        QVERIFY(caption().isEmpty());
        QVERIFY2(feedback().startsWith("You predicted (0, 0); the result is (1, 0)."), qPrintable(feedback()));
        clickGap(0);
        QVERIFY(headlineDetail() != scenario.conclusion());
    }

    void aScenarioLeavesNothingBehind()
    {
        openForClass();
        const Experiment own = m_window->view().experiment();
        for (const char *id : {"race", "power-cut", "expired-record", "exercise-1", "retry"}) {
            runScenario(id);
            QVERIFY(m_window->view().experiment() == findScenario(QString(id))->experiment());
            QCOMPARE(headlineDetail(), findScenario(QString(id))->conclusion());
            QTRY_VERIFY2(find<TraceColumn>()->headline().isWhole(), id);
        }
        pickDesign("effect-only");
        QVERIFY(caption().isEmpty());
        click<QToolButton>("ownSettings");
        QVERIFY(m_window->view().experiment() == own);
        runScenario("race");
        QVERIFY(m_window->close());
        openWindow({1366, 768});
        QVERIFY(m_window->view().experiment() == own);
    }

    void aChangeBeforeThePredictionRestartsTheRun()
    {
        openForClass();
        pickScenario("scenario-lost-reply");
        QTRY_VERIFY(isAsking());
        pickDesign("effect-only");
        QTRY_VERIFY(now().experiment().design.id == "effect-only" && isAsking());
        click<QPushButton>("predict2");
        settle();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QVERIFY(caption().isEmpty());
    }

    void aRemoteBlanksLeavesAndResumes()
    {
        openForClass();
        presentChapter();
        jumpTo("after-commit");
        key(Qt::Key_PageDown);
        QTRY_VERIFY(now().eventCount() > 1 && isResting());
        const int events = now().eventCount();
        for (const Qt::Key blank : {Qt::Key_Period, Qt::Key_B}) {
            key(blank);
            const QPointer<QWidget> screen = find<QWidget>("blankScreen");
            QVERIFY(screen && screen->isVisible() && screen->size() == m_window->size());
            QTest::keyClick(screen, Qt::Key_PageDown);
            QTRY_VERIFY(!screen);
        }
        for (const Qt::KeyboardModifier modifier : {Qt::NoModifier, Qt::ShiftModifier}) {
            key(Qt::Key_Escape);
            QTRY_VERIFY(!m_window->isFullScreen());
            key(Qt::Key_F5, modifier);
            QTRY_VERIFY(m_window->isFullScreen());
        }
        QCOMPARE(place(), placeOf("after-commit"));
        QVERIFY(now().eventCount() == events && isResting());
    }

    SLOW void aRemoteKeepsItsPlaceAroundAWhatIf()
    {
        openForClass();
        find<QAction>("editChapter")->trigger();
        QTRY_VERIFY(lecture().isOpen());
        key(Qt::Key_F5);
        QTRY_VERIFY(m_window->isFullScreen());
        jumpTo("after-commit");
        key(Qt::Key_F5);
        QVERIFY(isAsking() && now().eventCount() == 1);

        key(Qt::Key_W);
        chooseIn("synchronous", "OFF");
        QAbstractButton *level = find<SegmentedControl>("synchronous")->segment(0);
        level->setFocus();
        QTest::keyClick(level, Qt::Key_Period);
        const QPointer<QWidget> screen = find<QWidget>("blankScreen");
        QVERIFY(screen);
        QTest::keyClick(screen, Qt::Key_Period);
        QTRY_VERIFY(!screen);
        level->setFocus();
        key(Qt::Key_PageDown);
        QTRY_COMPARE(now().experiment().file.synchronous, Synchronous::Off);
        QVERIFY(!level->hasFocus());
        key(Qt::Key_Escape);
        QTRY_VERIFY(!m_window->isFullScreen());
        key(Qt::Key_F5);
        QTRY_VERIFY(m_window->isFullScreen());
        QCOMPARE(label("slideTitle"), "What if?");
        openPanel("showStorage");

        key(Qt::Key_Escape);
        QTRY_VERIFY(!m_window->isFullScreen());
        click<QToolButton>("presentButton");
        QTRY_COMPARE(place(), placeOf("after-commit"));
        QVERIFY(!find<QAction>("showStorage")->isChecked());

        QTRY_VERIFY(isAsking());
        key(Qt::Key_W);
        chooseIn("synchronous", "OFF");
        QTRY_COMPARE(label("slideTitle"), "What if?");
        QTRY_VERIFY(isAsking());
        key(Qt::Key_PageUp);
        QTRY_COMPARE(place(), placeOf("after-commit"));
    }

    /// No events are processed between the actions, as if the disk were slow.
    void actionsWhileAStepIsStarting()
    {
        openForClass();
        presentChapter();
        const auto hasStarted = [this] { return m_window->session().pendingStarts() == 0 && isAsking(); };
        for (const QString id : {"after-commit", "before-commit", "after-commit"})
            m_window->presentation().jumpTo(rowOf(id));
        QTRY_VERIFY(hasStarted());
        QCOMPARE(place(), placeOf("after-commit"));

        for (const bool finishesEarlierRun : {false, true}) {
            if (finishesEarlierRun)
                QVERIFY(pressThroughRun({}) > 0);
            const QSignalSpy starts(&m_window->session(), &LabSession::timelineReset);
            m_window->presentation().jumpTo(rowOf("after-commit"));
            m_window->view().settings().edit([](Experiment &e) { e.file.synchronous = Synchronous::Off; });
            m_window->view().turnPage(1);
            QTRY_VERIFY(hasStarted());
            QCOMPARE(starts.size(), 2);
            QCOMPARE(now().experiment().file.synchronous, Synchronous::Off);
            QCOMPARE(label("slideTitle"), "What if?");
        }

        for (const bool isStepReady : {false, true}) {
            m_window->presentation().jumpTo(rowOf("after-commit"));
            if (isStepReady)
                QTRY_VERIFY(hasStarted());
            const Synchronous planned = m_window->view().experiment().file.synchronous;
            m_window->view().settings().edit([](Experiment &e) { e.file.synchronous = Synchronous::Off; });
            m_window->view().turnPage(-1);
            QCOMPARE(place(), placeOf("after-commit"));
            QTRY_VERIFY(hasStarted());
            QCOMPARE(place(), placeOf("after-commit"));
            QCOMPARE(now().experiment().file.synchronous, planned);
        }
    }

    void aTeachersLectureDoesWhatTheChapterDoes()
    {
        openForClass({1024, 768});
        m_window->view().setAsks(false);
        press("run");
        QTRY_VERIFY(now().hasEnded());
        settle();
        m_window->view().setAsks(true);
        click<QToolButton>("addRun");
        showLecturePage();
        QTest::keyClicks(find<QPlainTextEdit>("slideName"), "Two commits");
        auto *conclusion = find<QPlainTextEdit>("conclusion");
        QTest::keyClicks(conclusion, "Two");
        QTest::keyClick(conclusion, Qt::Key_Return);
        QTest::keyClicks(conclusion, "jobs");
        QVERIFY(!find<QLabel>("textTooLong")->isVisible());
        find<QPlainTextEdit>("slideCaption")->insertPlainText(QString(1001, 'x'));
        QVERIFY(find<QLabel>("textTooLong")->isVisible());
        find<QPlainTextEdit>("slideCaption")->clear();

        QTest::keyClicks(find<QPlainTextEdit>("slideWording"), "How many reports?");
        chooseIn("slideAskedAt", "Just before the crash");
        chooseIn("slidePicture", "Trace and storage layers");
        find<QCheckBox>("slideLive")->click();
        find<QAction>("addTitleSlide")->trigger();
        QTest::keyClicks(find<QPlainTextEdit>("slideName"), "Week 7");
        savePicture("own-editor");

        click<QToolButton>("presentButton");
        QTRY_COMPARE(textSlide(), "Week 7");
        key(Qt::Key_PageDown);
        QTRY_VERIFY(m_window->session().state() == LabSession::State::Paused && now().eventCount() == 1);
        QCOMPARE(label("slideTitle"), "Two commits");
        QVERIFY(!isAsking());
        key(Qt::Key_PageDown);
        QTRY_VERIFY(isAsking());
        QCOMPARE(headline(), "How many reports?");
        QVERIFY(!now().kill() && find<LayersView>()->isVisible());
        QVERIFY(std::ranges::none_of(find<TableColumn>()->findChildren<QTableView *>(), &QWidget::isVisible));
        savePicture("own-question");
        QVERIFY(pressThroughRun("Two jobs") > 0);
        QCOMPARE(caption(), "Two jobs");
        QCOMPARE(countsByShell(file()), "2,1");
    }

    void theConclusionWaitsForARetryAndStaysHiddenInABreak()
    {
        openForClass();
        m_window->view().setAsks(false);
        for (const char *action : {"run", "retry"}) {
            const int before = now().eventCount();
            press(action);
            QTRY_VERIFY(now().eventCount() > before && now().hasEnded());
            settle();
        }
        const int events = now().eventCount();
        click<QToolButton>("addRun");
        showLecturePage();
        auto *conclusion = find<QPlainTextEdit>("conclusion");
        QTest::keyClicks(conclusion, "Replayed");
        click<QToolButton>("presentButton");
        QTRY_VERIFY(m_window->isFullScreen() && find<TimelineView>()->position() == 1);

        key(Qt::Key_Escape);
        QTRY_VERIFY(find<QToolButton>("showConclusion")->isVisible());
        QVERIFY(!conclusion->isVisible());
        click<QToolButton>("showConclusion");
        QVERIFY(conclusion->isVisible());
        key(Qt::Key_F5);
        QTRY_VERIFY(m_window->isFullScreen());

        for (int presses = 0; presses < 30 && caption() != "Replayed"; ++presses)
            key(Qt::Key_PageDown);
        QCOMPARE(caption(), "Replayed");
        QCOMPARE(find<TimelineView>()->position(), events);
    }

    void goingBackToTheStartShowsTheQuestionOfTheStep()
    {
        openForClass();
        presentChapter();
        jumpTo("retry");
        const QString question = headline();
        QVERIFY(pressThroughRun({}) > 0);
        for (const bool returnsFromNextStep : {false, true}) {
            if (returnsFromNextStep) {
                jumpTo("payload-conflict");
                key(Qt::Key_PageUp);
            }
            for (int presses = 0;
                 presses < 20 && m_window->view().playback().position() > 1 && m_window->session().pendingStarts() == 0;
                 ++presses)
                key(Qt::Key_PageUp);
            QCOMPARE(place(), placeOf("retry"));
            QTRY_VERIFY(isAsking() && find<QPushButton>("predict0")->isVisible());
            QCOMPARE(headline(), question);
        }
    }

    void anOpenedLectureDoesNotShowItsFirstAnswer()
    {
        openForClass();
        const Experiment experiment = LabTest::experiment(u"effect-first", "before-insert-record");
        const SavedRun step{{experiment, {}, LabTest().run(experiment).events()}, "How many?", "Two jobs"};
        const QString path = m_folder->filePath("lecture.retrylab");
        QVERIFY(saveRuns({step}, path));
        m_window->openGiven(path);
        QTRY_VERIFY(lecture().isOpen());
        QCOMPARE(find<SegmentedControl>("slideSide")->current(), 0);
        QVERIFY(!find<QPlainTextEdit>("conclusion")->isVisible());
        savePicture("opened-lecture");
        clickSegment("slideSide", 1);
        QVERIFY(find<QPlainTextEdit>("conclusion")->isVisible());
    }

    void theStorageLayersDoNotReturnToTheCut()
    {
        openForClass();
        m_window->view().setAsks(false);
        Experiment cut = LabTest::experiment(u"one-commit", "before-commit");
        cut.fault.kind = Fault::Kind::PowerCut;
        const QString path = m_folder->filePath("lecture.retrylab");
        QVERIFY(saveRuns({{.recording = {cut, {}, LabTest().run(cut).events()}, .options = SlideOptions{.showsStorage = true}}},
                         path));
        m_window->openGiven(path);
        QTRY_VERIFY(lecture().isOpen());
        click<QToolButton>("presentButton");
        const PlaybackModel &playback = m_window->view().playback();
        QTRY_VERIFY(m_window->isFullScreen() && playback.hasUnrevealed());
        const auto isWiped = [this] { return find<LayersView>()->layers().layers[StorageLayers::Memory].isWiped; };
        bool hasShownCut = false;
        while (playback.hasUnrevealed()) {
            key(Qt::Key_PageDown);
            hasShownCut = hasShownCut || isWiped();
        }
        QVERIFY(hasShownCut && !isWiped());
        QCOMPARE(find<LayersView>()->layers().layers[StorageLayers::Disk].items.value(0).text, "job 1");
    }

    void theArrowKeysAdvanceAfterAClickOnTheSlide()
    {
        openForClass();
        Experiment several = LabTest::experiment(u"effect-first", "before-insert-record");
        several.clients = 3;
        presentSlides({{.recording = {several, {}, LabTest().run(several).events()}, .words = "a"}});
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTRY_VERIFY(isAsking());
        finishLayout();
        auto *choice = m_window->view().findChild<QPushButton *>("predict1");
        choice->setFocus(Qt::MouseFocusReason);
        QTest::mouseClick(choice, Qt::LeftButton);
        QTRY_VERIFY(!isAsking());
        QCOMPARE(QApplication::focusWidget(), m_window.get());

        const PlaybackModel &playback = m_window->view().playback();
        TimelineView *diagram = m_window->view().findChild<TimelineView *>();
        for (QWidget *clicked : std::initializer_list<QWidget *>{&diagram->overview(), &diagram->traceView()}) {
            const qsizetype before = playback.position();
            clicked->setFocus();
            QTest::keyClick(m_window->windowHandle(), Qt::Key_Right);
            QVERIFY(playback.position() > before);
        }
    }

    void recordedTrafficPlaysToItsNextKeyMoment()
    {
        openForClass();
        m_window->view().setAsks(false);
        m_window->appearance().setAnimated(true);
        Experiment traffic = findScenario(u"traffic-duplicates")->experiment();
        traffic.trafficRequests = 10;
        const Recording run{traffic, {}, LabTest().run(traffic).events()};
        const QList<qsizetype> moments = keyMomentsOf(traffic, run.events);
        const QString path = m_folder->filePath("lecture.retrylab");
        QCOMPARE(moments.size(), 2);
        QVERIFY(saveRuns({{.recording = run}}, path));
        m_window->openGiven(path);
        QTRY_VERIFY(find<SavedRunBar>());
        click<QToolButton>("editAsLecture");
        click<QToolButton>("presentButton");
        const PlaybackModel &playback = m_window->view().playback();
        QTRY_VERIFY(m_window->isFullScreen() && playback.hasUnrevealed());
        QSet<qsizetype> shown;
        const QObject context;
        connect(&playback, &PlaybackModel::momentChanged, &context, [&] { shown << playback.position(); });
        key(Qt::Key_PageDown);
        QTRY_COMPARE(playback.position(), moments[0]);
        QVERIFY(shown.size() > 3 && std::ranges::max(shown) == moments[0]);
        key(Qt::Key_PageDown);
        QVERIFY(playback.position() > moments[0] && playback.hasUnrevealed());
        key(Qt::Key_PageDown); // It skips the rest.
        QCOMPARE(playback.position(), moments[1]);
    }

    void aHintOverAPresentationDisappears()
    {
        openForClass();
        presentChapter();
        const auto *bar = find<QWidget>("messageBar");
        m_window->presentation().jumpTo(int(chapterScenarios().size()) - 1);
        key(Qt::Key_PageDown);
        QVERIFY(bar->isVisible());
        auto *timer = bar->findChild<QTimer *>(QString(), Qt::FindDirectChildrenOnly);
        QVERIFY(timer->isActive());
        timer->start(0);
        QTRY_VERIFY(!bar->isVisible());
    }

    void jumpTryAWhatIfAndReturn()
    {
        openForClass();
        presentChapter();
        const Scenario &cut = *findScenario(u"power-cut");
        jumpTo(cut.id());
        QCOMPARE(place(), placeOf("power-cut"));
        QVERIFY(pressThroughRun(cut.conclusion()) > 0);
        key(Qt::Key_PageUp);
        QCOMPARE(caption(), cut.caption());
        key(Qt::Key_PageDown);
        QCOMPARE(conclusion(), cut.conclusion());

        m_window->view().setAsks(false);
        key(Qt::Key_W);
        chooseIn("synchronous", "EXTRA");
        fullSpeed();
        press("run");
        QTRY_COMPARE(now().experiment().file.synchronous, Synchronous::Extra);
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
        QCOMPARE(caption(), "synchronous: NORMAL → EXTRA · Page Down returns to the lecture.");
        key(Qt::Key_PageDown);
        QCOMPARE(place(), placeOf("power-cut"));
        QCOMPARE(conclusion(), cut.conclusion()); // The moment at which the lecture was left.
        key(Qt::Key_PageDown);
        QCOMPARE(place(), placeOf("power-cut-full"));
    }

    SLOW void levelsCanBeComparedDuringALecture()
    {
        openForClass();
        presentChapter();
        const Scenario &cut = *findScenario(u"power-cut");
        jumpTo(cut.id());
        QVERIFY(pressThroughRun(cut.conclusion()) > 0);
        savePicture("lecture-before-levels");
        const auto *grid = find<LevelGridView>();
        moveMouse();
        click<QToolButton>("compareLevelsInLecture");
        QVERIFY(grid->isVisible());
        QTRY_VERIFY(grid->itemCount() > 0);
        savePicture("lecture-levels");
        click<QToolButton>("compareLevelsInLecture");
        QVERIFY(!grid->isVisible() && find<TableColumn>()->isVisible());
        QCOMPARE(place(), placeOf("power-cut"));
    }

    void manyClientsLeaveRoomForTheTables()
    {
        openForClass();
        m_window->view().setAsks(false);
        key(Qt::Key_F11);
        key(Qt::Key_W);
        chooseClients(u"10");
        key(Qt::Key_W);
        QVERIFY(!killPoints().isVisible());
        fullSpeed();
        press("run");
        QTRY_COMPARE(now().clients().size(), 10);
        settle();
        finishLayout();
        savePicture("ten-clients");
        const QTableView *jobs = m_window->view().findChild<TableColumn *>()->findChild<QTableView *>();
        QVERIFY2(jobs->viewport()->height() >= 5 * jobs->rowHeight(0), qPrintable(QString::number(jobs->viewport()->height())));
        key(Qt::Key_Escape);
        QTRY_VERIFY(killPoints().isVisible());
    }

    SLOW void anyChangeOutdatesAnEarlierTopic()
    {
        openForClass();
        presentChapter();
        jumpTo("power-cut-full");
        key(Qt::Key_PageUp);
        QCOMPARE(place(), placeOf("power-cut"));
        const QString result = headline();
        QVERIFY(result != kOutdated);
        QCOMPARE(find<QAction>("run")->iconText(), "Run");

        const Experiment shown = m_window->view().experiment();
        const QList<std::function<void(Experiment &)>> changes{
            [](Experiment &e) { e.file.journal = Journal::Delete; }, [](Experiment &e) { e.clients = 2; },
            [](Experiment &e) { e.policy.tries = 1; }, [](Experiment &e) { e.keepSeconds = 60; },
            [](Experiment &e) { e.request.payload = "other"; }};
        for (const auto &change : changes) {
            m_window->view().settings().edit(change);
            QCOMPARE(headline(), kOutdated);
            m_window->view().settings().edit([&shown](Experiment &e) { e = shown; });
            QCOMPARE(headline(), result);
        }
        key(Qt::Key_W);
        chooseIn("synchronous", "EXTRA");
        QCOMPARE(headline(), kOutdated);
        QCOMPARE(find<QAction>("run")->iconText(), "Run");
        savePicture("outdated");
        fullSpeed();
        press("run");
        QTRY_COMPARE(now().experiment().file.synchronous, Synchronous::Extra);
        settle();
        QCOMPARE(headline(), "1 request, 1 job: done once.");
    }

    void nextRunsAWhatIf_data()
    {
        QTest::addColumn<QString>("from");
        for (const char *from : {"middle", "result", "earlier topic"})
            QTest::newRow(from) << from;
    }
    SLOW void nextRunsAWhatIf()
    {
        QFETCH(const QString, from);
        openForClass();
        presentChapter();
        const Scenario &first = *findScenario(u"retry");
        jumpTo(first.id());
        if (from == "middle") {
            key(Qt::Key_PageDown);
            QTRY_VERIFY(now().eventCount() > 1 && isResting());
        } else {
            QVERIFY(pressThroughRun(first.conclusion()) > 0);
        }
        if (from == "earlier topic") {
            key(Qt::Key_PageDown);
            QTRY_VERIFY(!first.isSetUpIn(now().experiment()) && isAsking());
            key(Qt::Key_PageUp);
        }
        const QString leftAt = headline();
        pickDesign("effect-only");
        key(Qt::Key_PageDown);
        QTRY_VERIFY(now().experiment().design.id == "effect-only" && isAsking());
        QVERIFY(pressThroughRun(first.conclusion()) > 0);
        QCOMPARE(headline(), "1 request, 2 jobs: done twice.");
        key(Qt::Key_PageDown);
        QCOMPARE(headline(), leftAt);
        QCOMPARE(place(), placeOf(first.id()));
    }

    SLOW void presentingKeepsTheSelectedDesign()
    {
        openForClass();
        showDesigns();
        selectDesignRow(*findDesign(u"mail-after-commit"));
        const auto isKept = [&] {
            showDesigns();
            const bool isSame = designTable().currentIndex().data() == findDesign(u"mail-after-commit")->title();
            m_window->showPage(MainWindow::Page::Lab);
            return isSame;
        };
        m_window->showPage(MainWindow::Page::Lab);
        presentChapter();
        QVERIFY(isKept());
        key(Qt::Key_Escape);
        QVERIFY(isKept());
        pickDesign("record-first"); // The user's own choice is still followed.
        QVERIFY(!isKept());
    }

    void openingTheChapterAsksAboutUnsavedRuns()
    {
        openForClass();
        runScenario("retry");
        click<QToolButton>("addRun");
        find<QAction>("editChapter")->trigger();
        answer("Cancel");
        QCOMPARE(lecture().count(), 1);
        QVERIFY(!m_window->isFullScreen());
    }

    void theListShowsWholeTextsAndPresentsFromItsSelection_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        Sample sample = Sample::of({"Korean"});
        sample.newRow("English") << "en" << QSize(1366, 768);
        sample.newRow("Korean") << "ko" << QSize(1024, 768);
    }
    SAMPLED void theListShowsWholeTextsAndPresentsFromItsSelection()
    {
        QFETCH(const QString, language);
        QFETCH(const QSize, size);
        Language::use(language);
        openForClass(size);
        find<QAction>("editChapter")->trigger();
        QTRY_VERIFY(lecture().isOpen());
        auto *list = find<QListWidget>("slides");
        for (int row = list->count() - 1; row >= 0; --row) {
            list->setCurrentRow(row);
            finishLayout();
            for (const char *name : {"slideCaption", "conclusion"}) {
                const auto *field = find<QPlainTextEdit>(name);
                QTRY_VERIFY2(field->verticalScrollBar()->maximum() == 0 || lecture().current()->isText(),
                             qPrintable(field->toPlainText()));
            }
        }
        QVERIFY(!lecture().isChanged());
        list->setCurrentRow(rowOf("payload-conflict"));
        savePicture("list-" + language);
        click<QToolButton>("presentButton");
        QTRY_VERIFY(findScenario(u"payload-conflict")->isSetUpIn(now().experiment()) && isAsking());
        QCOMPARE(place(), CaptionBar::tr("%1 of %2").arg(list->currentRow() + 1).arg(lecture().count()));
    }

    void aLongPathDoesNotShortenTheStatus()
    {
        openForClass({1024, 768});
        const QString path = m_folder->filePath(QString(150, u'x') + ".sqlite");
        m_window->openFile(path);
        const QLabel *file = find<QLabel>("fileStatus");
        QTRY_COMPARE(file->accessibleName(), QDir::toNativeSeparators(path));
        const auto *status = static_cast<ElidedLabel *>(find<QLabel>("labStatus"));
        QVERIFY(status->width() >= status->fontMetrics().horizontalAdvance(status->text()));
        QVERIFY(file->text().endsWith(".sqlite") && !file->geometry().intersects(status->geometry()));
        QCOMPARE(m_window->width(), 1024);
    }

    void buildSaveExportAndReopen()
    {
        openForClass();
        runScenario("retry");
        QVERIFY(!find<QToolButton>("comparePrevious")->isVisible());
        click<QToolButton>("addRun");
        QCOMPARE(lecture().count(), 1);
        runScenario("effect-only");
        click<QToolButton>("comparePrevious");
        QVERIFY(find<SideBySide>()->isVisible());
        click<QPushButton>("endSideBySide");
        click<QToolButton>("addRun");
        pickScenario("leaveScenario");
        m_window->view().setAsks(false);
        press("run");
        QTRY_COMPARE(now().experiment().design.id, "effect-first");
        settle();
        click<QToolButton>("addRun");
        QVERIFY(!m_window->view().settings().isBorrowed());
        showLecturePage();
        QTest::keyClicks(find<QPlainTextEdit>("conclusion"), "<b>Mine</b>");

        const QString slides = m_folder->filePath("slides.pdf"), path = m_folder->filePath("mine.retrylab");
        typeIntoNextDialog(slides);
        find<QAction>("exportSlides")->trigger();
        QTRY_VERIFY(!m_window->findChild<LectureExporter *>()); // The window does not close before that.
        QFile pdf(slides);
        QVERIFY(pdf.open(QIODevice::ReadOnly));
        QCOMPARE(pdf.readAll().count("/Type /Page\n"), 6);

        QTimer::singleShot(0, this, [this] { answer("Cancel"); });
        QVERIFY(!m_window->close());
        typeIntoNextDialog(path);
        click<QToolButton>("saveLecture");
        QTRY_VERIFY(!lecture().isChanged());
        QVERIFY(m_window->close());

        openWindow({1366, 768});
        QList<QAction *> recent = find<QMenu>("recentFiles")->actions();
        recent.removeIf([](const QAction *entry) { return !entry->text().endsWith(".retrylab"); });
        QCOMPARE(recent.size(), 1);
        recent.constFirst()->trigger();
        QTRY_VERIFY(lecture().isOpen());
        const QList<SavedRun> runs = lecture().slides();
        QCOMPARE(runs.size(), 3);
        QCOMPARE(runs[1].scenario, "effect-only");
        QCOMPARE(runs[2].conclusion, "<b>Mine</b>");
    }

    SLOW void theChapterCanBeEditedAndAsksBeforeItIsReplaced()
    {
        openForClass();
        find<QAction>("editChapter")->trigger();
        QTRY_VERIFY(lecture().isOpen());
        QVERIFY(!lecture().isChanged() && !m_window->isFullScreen());
        m_window->activateWindow();
        QTRY_VERIFY(find<QListWidget>("slides")->hasFocus());
        key(Qt::Key_Delete);
        QCOMPARE(lecture().count(), chapterScenarios().size() - 1);
        find<QAction>("editChapter")->trigger();
        answer("Discard");
        QTRY_COMPARE(lecture().count(), chapterScenarios().size());
    }

    void aPredictionIsJudgedAfterTheManualActions_data()
    {
        QTest::addColumn<bool>("retries");
        QTest::newRow("ends with a deletion") << false;
        QTest::newRow("ends with a retry") << true;
    }
    void aPredictionIsJudgedAfterTheManualActions()
    {
        QFETCH(const bool, retries);
        openWindow({1280, 720});
        fullSpeed();
        m_window->view().setAsks(false);
        m_window->view().setExperiment(LabTest::experiment(u"one-commit", "after-reply"));
        press("run");
        settle();
        trigger("deleteRecords");
        QTRY_COMPARE(now().counts().records, 0);
        if (retries) {
            press("retry");
            QTRY_VERIFY(now().counts().jobs == 2 && now().hasEnded());
        }
        trigger("addToLecture");
        m_window->view().setAsks(true);
        showLecturePage();
        m_window->setPresenting(true);
        QTRY_VERIFY(isAsking());
        click<QPushButton>("predict2");
        bool hasShownInterim = false;
        for (int presses = 0; presses < 30 && m_window->view().playback().hasUnrevealed(); ++presses) {
            QVERIFY2(!find<HeadlineBar>()->isVisible(), qPrintable(headline()));
            QVERIFY(find<QLabel>("slideSettings")->isVisible()); // The slide has no caption.
            if (m_window->view().playback().timeline().latest().hasEnded() && !std::exchange(hasShownInterim, true))
                savePicture("interim");
            key(Qt::Key_PageDown);
        }
        QVERIFY(hasShownInterim);
        QVERIFY2(feedback().contains(retries ? "Correct!" : "the result is 1"), qPrintable(feedback()));
        savePicture("judged");
    }
};

RETRYLAB_TEST(TestPresenting)
#include "tst_presenting.moc"
