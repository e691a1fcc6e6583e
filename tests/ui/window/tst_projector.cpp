#include "export/lecture/scenario.h"
#include "export/lecture/slide.h"
#include "model/experiment/clientmode.h"
#include "narration/powercuttext.h"
#include "pages/lecture/presenting/presentation.h"
#include "support/i18n/contexts.h"
#include "support/samplelecture.h"
#include "ui/window/legibility.h"
#include "ui/window/revealcheck.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "views/steps/stepcolumns.h"
#include "views/steps/stepdiagram.h"
#include "window/appearance.h"
#include "views/durability/pagetilesview.h"

#include <QCheckBox>
#include <QSignalSpy>
#include <QSplitter>

using namespace retrylab;

/// The supplied lecture as a class sees it.
class TestProjector : public QObject, private WindowTest
{
    Q_OBJECT

    static constexpr qreal kSmallDiagramText = 0.9; ///< Of a box's title, as a share of the diagram's font.
    QStringList m_problems;

    void key(Qt::Key which) { QTest::keyClick(m_window.get(), which); }
    bool isAsking() const { return find<HeadlineBar>()->isAsking(); }
    bool isResting() const { return m_window->session().state() != LabSession::State::Running; }
    bool isShown(const char *name) const
    {
        return std::ranges::any_of(m_window->findChildren<QWidget *>(name), &QWidget::isVisible);
    }

    void present(const QString &language, QSize size)
    {
        Language::use(language);
        QSettings().setValue("asksAtDeath", true);
        QSettings().setValue("presentationTextSize", size.height() == 1080 ? 210 : 150); // The default for such a screen.
        openWindow(size);
        m_window->appearance().setAnimated(false);
        openPanel("showExplanation"); // It must not stay open for the class.
        find<QAction>("presentChapter")->trigger();
        QTRY_VERIFY(m_window->isFullScreen() && isShown("textSlideTitle"));
        m_window->showNormal(); // The offscreen screen is smaller than any projector.
        m_window->resize(size);
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }

    bool waitForStart(const Scenario &scenario)
    {
        return QTest::qWaitFor(
            [&] {
                return m_window->session().pendingStarts() == 0 && scenario.isSetUpIn(now().experiment()) &&
                       now().eventCount() == 1 && isResting();
            },
            waitLimitMs());
    }

    void startStep(const QString &id)
    {
        const QList<Scenario> steps = chapterScenarios();
        m_window->presentation().jumpTo(int(std::ranges::find(steps, id, &Scenario::id) - steps.begin()));
        QVERIFY(waitForStart(*findScenario(id)));
    }

    bool goToNextStop()
    {
        const int events = now().eventCount();
        key(Qt::Key_PageDown);
        return QTest::qWaitFor([&] { return now().eventCount() > events && isResting(); }, waitLimitMs());
    }

    void finishRun()
    {
        while (!now().hasEnded())
            QVERIFY(goToNextStop());
    }

    QStringList layoutProblems() const
    {
        QStringList problems;
        const auto *picture = m_window->view().findChild<QSplitter *>();
        // The run controls of a what-if take their room from the picture.
        const int below = m_window->height() - picture->mapTo(m_window.get(), QPoint()).y();
        const int room = isShown("designs") ? below : std::min(below, picture->height());
        const bool onlyAsks = isAsking() && !isShown("designs") &&
                              (m_window->view().isServerCovered() || m_window->view().findChild<StepDiagram *>()->isVisible());
        if (picture->isVisible() && room * 100 < m_window->height() * (onlyAsks ? 55 : 70))
            problems << QStringLiteral("the picture has only %1% of the height").arg(room * 100 / m_window->height());
        for (const StepDiagram *steps : picture->findChildren<StepDiagram *>()) {
            const QSizeF size = StepColumns(steps->list(), steps->font(), steps->height()).size();
            if (steps->isVisible() && (size.width() > steps->width() || size.height() > steps->height() + 1))
                problems << "the steps do not fit in the presentation's font";
        }
        return problems;
    }

    void savePicture(const QString &stop) const
    {
        finishLayout();
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
            m_window->grab().save(
                QStringLiteral("%1/%2-%3-%4.png").arg(folder, Language::current()).arg(m_window->width()).arg(stop));
    }

    void inspect(const QString &stop)
    {
        savePicture(stop);
        for (const QString &problem : layoutProblems() + LegibilityCheck::problemsIn(*m_window, now().experiment().isTraffic()))
            m_problems << stop + ": " + problem;
    }

    const TimelineView &diagram() const { return *m_window->view().findChild<TimelineView *>(); }

    /// At its end, the whole run is in view, in text that the back row can read.
    QStringList sizeProblems() const
    {
        QStringList problems;
        const auto require = [&](qreal pixels, int least) {
            if (m_window->width() == 1280 && pixels < least - 0.01)
                problems << QStringLiteral("labels of %1 pixels").arg(pixels);
        };
        if (const auto *layers = find<LayersView>(); layers->isVisible())
            require(layers->fontInfo().pixelSize(), 20);
        const TraceView &trace = diagram().traceView();
        if (const DiagramView &system = diagram().diagramView(); !trace.isVisible() && !diagram().overview().isVisible())
            require(system.scene().scene.scale * kSmallDiagramText * system.fontInfo().pixelSize(), 20);
        else if (!trace.isVisible())
            require(diagram().overview().scene().scale * diagram().fontInfo().pixelSize(), diagram().isVisible() ? 20 : 0);
        else if (now().hasEnded())
            require(trace.traceLayout().font().size(), trace.itemCount() > 18 ? 16 : 20);
        if (trace.isVisible() && diagram().diagramView().isFolded() && !trace.hiddenRowsText().isEmpty())
            problems << trace.hiddenRowsText();
        return problems;
    }

    /// The back row can read the conditions, the question and the options.
    QStringList questionProblems() const
    {
        const int least = std::min(m_window->width() * 24 / 1280, m_window->height() * 24 / 720);
        const QRegularExpression names("^(caption|headlineText|headlineDetail|predict.)$");
        QStringList problems;
        for (const QWidget *part : m_window->view().findChildren<QWidget *>(names)) {
            if (part->isVisible() && part->fontInfo().pixelSize() < least)
                problems << QStringLiteral("%1 has %2 pixels").arg(part->objectName()).arg(part->fontInfo().pixelSize());
        }
        const auto *steps = m_window->view().findChild<StepDiagram *>();
        QFont font = steps->font();
        font.setPixelSize(least);
        const QSizeF size = StepColumns(steps->list(), font, steps->height()).size();
        if (size.width() > steps->width() || size.height() > steps->height() + 1)
            problems << "the steps are smaller than the conditions";
        return problems;
    }

    void inspectRun(const QString &stop, RevealCheck &reveal)
    {
        inspect(stop);
        if (now().eventCount() <= 1) // It shows the steps of the design.
            return;
        for (const QString &problem : reveal.problemsAtNextStop(m_window->view(), m_window->session().timeline()).mid(0, 3))
            m_problems << stop + ": " + problem;
        for (const QString &problem : sizeProblems())
            m_problems << stop + ": " + problem;
    }

    void visitRun(const Scenario &scenario, const QString &step)
    {
        QVERIFY2(waitForStart(scenario), qPrintable(scenario.id()));
        QTRY_VERIFY2(isAsking() && !now().kill(), qPrintable(scenario.id()));
        QCOMPARE(label("slideTitle"), scenario.title());
        savePicture(step + "-question");
        for (const QString &problem : questionProblems())
            m_problems << step + ": " + problem;
        const QRect titlePlace = find<QWidget>("slideTitle")->geometry();
        RevealCheck reveal;
        int presses = 0;
        for (; !now().hasEnded(); ++presses) {
            key(Qt::Key_Y);
            const bool showsSteps = now().eventCount() <= 1;
            QVERIFY(!isShown("why") && !isShown("designs") && !isShown("exitLecture"));
            QCOMPARE(label("caption"), scenario.caption());
            for (const char *name : {"slideSettings", "countHands", "goOnUnasked", "reconcile"})
                QVERIFY2(!isShown(name), name);
            QVERIFY(!diagram().diagramView().scene().scene.texts().contains(TimelineText::tr("Kill")));
            QCOMPARE(isShown("headline"), isAsking());
            QCOMPARE(isShown("caption"), showsSteps || !isAsking());
            inspectRun(step + '-' + QString::number(presses), reveal);
            QVERIFY(goToNextStop());
        }
        QVERIFY2(presses >= 2 && presses < 8, qPrintable(scenario.id() + ": " + QString::number(presses)));
        QVERIFY(QTest::qWaitFor([this] { return !m_window->view().awaitsResults(); },
                                waitLimitMs())); // The headline may get a button.
        inspectRun(step + "-end", reveal);
        QCOMPARE(find<QWidget>("slideTitle")->geometry(), titlePlace);
        QCOMPARE(label("caption"), QString(cutConditionsSentence(now()) + u' ' + scenario.conclusion()).trimmed());
        QVERIFY(isShown("caption") && !isShown("headline") && !isShown("slideSettings") && !isShown("reconcile"));
        QCOMPARE(label("slideTitle"), scenario.answerTitle());
        QCOMPARE(isShown("layers"), scenario.options().showsStorage);
        if (scenario.experiment().design.hasOutbox() && !isShown("outbox"))
            m_problems << step + ": no outbox table";
        if (const auto &kill = now().kill())
            QVERIFY(!processExists(kill->pid));
    }

    void visitCoveredRun(const Scenario &scenario, const QString &step)
    {
        QTRY_VERIFY2(scenario.isSetUpIn(now().experiment()) && isAsking() && isResting(), qPrintable(scenario.id()));
        inspect(step + "-question");
        key(Qt::Key_1);
        QVERIFY(!m_window->view().isServerCovered());
        RevealCheck reveal;
        inspectRun(step + "-uncovered", reveal);
        QVERIFY(goToNextStop() && now().hasEnded());
        inspectRun(step + "-end", reveal);
        QCOMPARE(label("slideTitle"), scenario.answerTitle());
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup()
    {
        m_window->appearance().setPresenting(false); // Its large font belongs to the application.
        tidyUp();
        for (const QString &problem : std::as_const(m_problems))
            qInfo().noquote() << problem;
        QCOMPARE(std::exchange(m_problems, {}).size(), 0);
    }

    void everyStopIsLegible_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        Sample sample = Sample::of({"ko-1280"});
        for (const char *language : {"en", "ko"}) {
            for (const QSize size : {QSize(1024, 768), QSize(1280, 720), QSize(1920, 1080)})
                sample.newRow(QString::asprintf("%s-%d", language, size.width())) << language << size;
        }
    }
    SLOW EXHAUSTIVE void everyStopIsLegible()
    {
        QFETCH(const QString, language);
        QFETCH(const QSize, size);
        present(language, size);
        const QList<Scenario> steps = chapterScenarios();
        int number = 0;
        for (const Scenario &scenario : steps) {
            if (QTest::currentTestFailed())
                return;
            QVERIFY(find<QToolButton>("lecturePlace")->text().startsWith(QString::number(++number)));
            const QString step = QString::asprintf("%02d", number);
            if (scenario.isText()) {
                QCOMPARE(label("textSlideTitle"), scenario.title());
                inspect(step);
                for (int frame = 1; scenario.commitCut() && m_window->presentation().isBeforeAnswer(); ++frame) {
                    QTRY_VERIFY(m_window->view().findChild<PageTilesView *>()->shown().analysis);
                    key(Qt::Key_Right);
                    inspect(step + '-' + QString::number(frame));
                }
            } else if (scenario.options().isCovered()) {
                visitCoveredRun(scenario, step);
            } else {
                visitRun(scenario, step);
            }
            key(Qt::Key_Right);
        }
        QVERIFY(isShown("textSlideTitle") && isResting()); // The last slide stays.
        QCOMPARE(label("textSlideTitle"), steps.constLast().title());
        QCOMPARE(m_window->size(), size);
    }

    SLOW void picturesOnTextSlidesAreLarge()
    {
        present("en", {1280, 720});
        const QList<Scenario> steps = chapterScenarios();
        for (const auto &[id, name] :
             {std::pair("journal", "pageTiles"), {"wal", "pageTiles"}, {"guarantees", "guaranteeTable"}}) {
            m_window->presentation().jumpTo(int(std::ranges::find(steps, QString(id), &Scenario::id) - steps.begin()));
            const QWidget *picture = m_window->view().findChild<QWidget *>(name);
            if (const auto *tiles = qobject_cast<const PageTilesView *>(picture))
                QTRY_VERIFY(tiles->shown().analysis);
            QVERIFY(picture->isVisible() && label("slideTitle") == findScenario(QString(id))->title());
            QTRY_VERIFY2(picture->fontInfo().pixelSize() >= 20, id);
        }
    }

    /// Each step has a conclusion but no caption.
    void aTeachersOwnStepsStayStill()
    {
        const Experiment safe = LabTest::experiment(u"one-commit");
        Experiment cut = killedWhere(safe, int(safe.design.steps.indexOf(Step::Commit)), 10, false);
        cut.fault.kind = Fault::Kind::PowerCut;
        Experiment crowd = LabTest::experiment(u"effect-first", "before-insert-record");
        Experiment traffic = findScenario(u"traffic-duplicates")->experiment();
        setClientsWithDefaults(crowd, 3, ClientMode::DifferentRequests);
        QList<SavedRun> steps{recordedStep(cut, "Cut"), recordedStep(crowd, "Crowd"), recordedStep(traffic, "Traffic"),
                              longRaceStep()};
        steps[2].recording.experiment.trafficRequests = 10'000; // As if the teacher had stopped it.
        for (SavedRun &step : steps)
            step.conclusion = "A conclusion.";
        present("en", {1280, 720});
        m_window->presentation().start(steps, 0);
        const PlaybackModel &playback = m_window->view().playback();
        for (int row = 0; row < steps.size(); ++row) {
            m_window->presentation().jumpTo(row);
            RevealCheck reveal;
            for (int stop = 0; playback.hasUnrevealed(); ++stop) {
                key(Qt::Key_PageDown);
                const QString name = QString("own-%1-%2").arg(row).arg(stop);
                savePicture(name);
                for (const QString &problem : reveal.problemsAtNextStop(m_window->view(), playback.timeline()).mid(0, 3))
                    m_problems << name + ": " + problem;
            }
            if (row == steps.size() - 1) {
                key(Qt::Key_PageDown);
                QVERIFY(isShown("messageBar"));
                savePicture("own-end");
                m_problems += reveal.problemsAtNextStop(m_window->view(), playback.timeline());
            }
            QVERIFY(diagram().overview().scene().texts().filter("worst of").isEmpty());
            QVERIFY(diagram().diagramView().isHidden() || diagram().diagramView().isFolded());
        }
    }

    void leavingTrafficEarlyDoesNotAskAboutItsRows()
    {
        present("en", {1280, 720});
        startStep("traffic-duplicates");
        QVERIFY(goToNextStop() && now().counts().jobs > 0 && !now().hasEnded());
        startStep("power-cut");
        const QSignalSpy questions(&m_window->session(), &LabSession::othersRows);
        QTimer dismissal;
        dismissal.callOnTimeout([] {
            if (QWidget *question = QApplication::activeModalWidget())
                question->close();
        });
        dismissal.start(0);
        m_window->presentation().jumpTo(5);
        QTRY_VERIFY(!questions.isEmpty() || (!now().experiment().fault.cutsPower() && now().eventCount() == 1));
        QCOMPARE(questions.size(), 0);
    }

    SLOW void panelsOpenOnRequest()
    {
        present("en", {1024, 768});
        startStep("exercise-3-outbox");
        QTRY_VERIFY(isAsking());
        QVERIFY(!isShown("designs") && !isShown("tools") && !isShown("code"));
        QVERIFY(!find<QToolButton>("showExplanationButton")->isEnabled());
        QVERIFY(label("caption").contains("The email service deduplicates by message ID.") && !isShown("emailService"));
        QVERIFY(!isShown("showCodeButton"));
        QTest::mouseMove(m_window->windowHandle(), {300, 300});
        click<QToolButton>("showCodeButton");
        QVERIFY(isShown("code") && isAsking());
        savePicture("code");
        key(Qt::Key_C);
        QVERIFY(!isShown("code"));
        finishRun();
        QCOMPARE(column("mails", 1).size(), 1);
        key(Qt::Key_Y);
        QVERIFY(isShown("why"));
        QTRY_VERIFY(!label("why").isEmpty());
        savePicture("why");

        click<QToolButton>("whatIfButton");
        QVERIFY(isShown("designs") && isShown("tools"));
        savePicture("controls");
        click<QToolButton>("moreSettings");
        savePicture("more-settings");
        auto *deduplicates = find<QCheckBox>("recognises");
        QVERIFY(deduplicates->isVisible());
        QTest::mouseClick(deduplicates, Qt::LeftButton, {}, {8, deduplicates->height() / 2}); // It is wider than its text.
        click<QToolButton>("moreSettings");
        key(Qt::Key_PageDown);
        QTRY_VERIFY(!now().experiment().receiverRecognises && isAsking());
        QVERIFY(!isShown("why"));
        QVERIFY(isShown("emailService"));
        QCOMPARE(label("emailService"), "The email service does not deduplicate.");
        inspect("what-if-question");
        QTRY_VERIFY(!m_window->view().awaitsResults());
        for (RevealCheck reveal; !now().hasEnded();) { // The lecture has no recording of this run.
            QVERIFY(goToNextStop());
            savePicture("what-if-stop");
            m_problems += reveal.problemsAtNextStop(m_window->view(), m_window->session().timeline());
        }
        QCOMPARE(column("mails", 1).size(), 2);
        savePicture("what-if-result");
        key(Qt::Key_PageDown);
        QVERIFY(m_window->presentation().plannedRun() && !isShown("designs"));

        startStep("power-cut");
        finishRun();
        key(Qt::Key_W);
        QVERIFY(isShown("synchronous"));
        inspect("what-if-storage");
        click<QToolButton>("moreSettings");
        auto *journal = m_window->view().findChild<QComboBox *>("journal");
        QVERIFY(journal->isVisible());
        journal->showPopup();
        QTest::keyClick(journal->view(), Qt::Key_Escape);
        QTRY_VERIFY(!journal->view()->isVisible());
        QVERIFY(isShown("exitLecture"));
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        key(Qt::Key_W);
        for (const Qt::Key panel : {Qt::Key_C, Qt::Key_Y}) {
            key(panel);
            savePicture(QKeySequence(panel).toString());
            QVERIFY(m_window->view().width() <= m_window->width());
            QVERIFY(isShown(panel == Qt::Key_C ? "code" : "why") && isShown("layers"));
            QCOMPARE(diagram().isVisible(), panel == Qt::Key_Y); // The explanation stands under the trace.
        }
        key(Qt::Key_Y);
        m_window->showPage(MainWindow::Page::Lessons);
        QVERIFY(isShown("tools"));
        m_window->showPage(MainWindow::Page::Lab);
        click<QToolButton>("exitLecture");
        QVERIFY(isShown("tools") && isShown("resumeSuppliedLecture"));
        m_window->showPage(MainWindow::Page::Lab);
        QVERIFY(isShown("designs") && !isShown("why"));
        key(Qt::Key_C);
        QVERIFY(!isShown("code"));
    }
};

RETRYLAB_TEST(TestProjector)
#include "tst_projector.moc"
