// A seeded random walk through the real window, with the shipped defaults. It fails on a crash, a warning, a failed assertion,
// a hang or a process that is left behind. It finds pages and controls in the widget tree, so new ones need no change here.
//
//   RETRYLAB_SEEDS="2 3 4"  more seeds for the two slow tests
//
// Each step is printed before it is taken. The seed fixes the order of the controls, but not when background work finishes.
#include "course/lessons/course.h"
#include "model/experiment/clientmode.h"
#include "pages/course/courselist.h"
#include "ui/window/walker.h"

namespace retrylab::walk {

/// A state from which the walk starts. Reaching it must not depend on timing.
struct Start
{
    QString name;
    std::function<void(App &)> reach;
    bool awaitsResults = false;
};

/// The table fills itself, at once if this process has searched its designs before.
void showGuaranteeTable(App &app)
{
    app.showPage(int(MainWindow::Page::Designs));
}

QList<Start> pageStarts(const QTabBar &tabs)
{
    QList<Start> starts{{"table of guarantees", showGuaranteeTable, true}};
    for (int page = 0; page < tabs.count(); ++page) {
        if (page == int(MainWindow::Page::Designs))
            continue;
        if (page == int(MainWindow::Page::Durability)) { // It fills itself too, and Run only moves its cut.
            const auto opened = [page](App &app) { app.showPage(page); };
            const auto playing = [opened](App &app) {
                opened(app);
                app.finish();
                app.run();
            };
            starts << Start{"Durability, opened", opened, true} << Start{"Durability, playing", playing};
            continue;
        }
        const auto empty = [page](App &app) {
            app.showPage(page);
            QVERIFY(!app.hasResult());
        };
        if (page == int(MainWindow::Page::Lecture)) { // It runs nothing.
            starts << Start{"Lecture, empty", empty, true};
            continue;
        }
        const auto running = [empty](App &app) {
            empty(app);
            app.run();
            QVERIFY(!app.isFinished());
        };
        const auto finished = [running](App &app) {
            running(app);
            app.finish();
        };
        const QString name = tabs.tabText(page);
        starts << Start{name + ", empty", empty, true} << Start{name + ", running", running, true}
               << Start{name + ", finished", finished};
    }
    return starts;
}

void pauseForPrediction(App &app)
{
    app.run();
    app.waitForRun();
    QVERIFY(app.isPaused());
}

void pauseInsideRequest(App &app)
{
    app.trigger("step");
    waitUntil("a worker can be killed", [&] { return app.window().findChild<QAction *>("kill")->isEnabled(); });
}

void startTraffic(App &app)
{
    Experiment experiment = app.window().view().experiment();
    setClientsWithDefaults(experiment, 2, ClientMode::Continuous);
    app.window().view().setExperiment(experiment);
    app.run();
    waitUntil("the power can be cut", [&] { return app.window().findChild<QAction *>("cutTraffic")->isEnabled(); });
}

void makeShortLecture(App &app)
{
    app.run();
    app.finish();
    app.trigger("addToLecture");
}

void editShortLecture(App &app)
{
    makeShortLecture(app);
    app.showPage(int(MainWindow::Page::Lecture));
}

void openCodingStage(App &app)
{
    app.window().showPage(MainWindow::Page::Lessons);
    auto *course = app.window().findChild<CourseList *>();
    waitUntil("the course is loaded", [&] { return course->currentItem() != nullptr; });
    course->open(builtInCourse().stages.constFirst().id);
    app.run(); // Opens the editor.
    QVERIFY(!course->isVisible());
}

void testCodingStage(App &app)
{
    openCodingStage(app);
    app.run();
    waitUntil("the test ends", [&] { return !app.canStop(); });
    App::draw();
}

/// These are used only on a short lecture. On the whole chapter, each takes half a minute.
bool exportsLecture(const Control &control)
{
    return control.name.startsWith("export") || control.name == "savePage";
}

QStringList sortedNames(const QSet<QString> &names)
{
    QStringList list = names.values();
    list.sort();
    return list;
}

} // namespace retrylab::walk

using namespace retrylab;

class RandomWalkTest : public QObject
{
    Q_OBJECT

    std::optional<walk::Sandbox> m_sandbox;

    static QStringList seeds() { return qEnvironmentVariable("RETRYLAB_SEEDS", "1").split(u' ', Qt::SkipEmptyParts); }

public Q_SLOTS:
    void ignoreUrl(const QUrl &url) { walk::logStep("      ignore " + url.toString()); }

private Q_SLOTS:
    void initTestCase() { m_sandbox.emplace(*this); }

    void everyPageCopiesInEveryState()
    {
        walk::Walker walker(*m_sandbox, 1);
        walker.restart();
        walk::App &app = walker.app();
        QVERIFY(app.window().findChild<QAction *>("asks")->isChecked());
        QVERIFY(app.window().findChild<QAction *>("showGuarantees")->isChecked());
        QVERIFY(app.pageTabs().count() > 1);
        for (int page = 0; page < app.pageTabs().count(); ++page) {
            if (page == int(MainWindow::Page::Designs)) // It has no run, and is copied below.
                continue;
            app.showPage(page);
            QVERIFY(!app.hasResult());
            walker.copy();
            if (page == int(MainWindow::Page::Lecture)) // It runs nothing. tst_copy copies a slide.
                continue;
            app.run();
            QVERIFY(!app.isFinished());
            walker.copy();
            app.finish();
            QVERIFY(app.isFinished());
            QVERIFY(walker.copy());
        }
        walker.restart();
        walk::showGuaranteeTable(walker.app());
        QVERIFY(walker.copy());
    }

    void everyControlBeforeResultsArrive_data()
    {
        QTest::addColumn<quint32>("seed");
        for (const QString &seed : seeds())
            QTest::newRow(qPrintable(seed)) << seed.toUInt();
    }
    SLOW void everyControlBeforeResultsArrive()
    {
        QFETCH(quint32, seed);
        walk::Walker walker(*m_sandbox, seed);
        walker.restart();
        for (const walk::Start &start : walk::pageStarts(walker.app().pageTabs())) {
            if (!start.awaitsResults)
                continue;
            walk::logStep("== " + start.name);
            walker.restart();
            start.reach(walker.app());
            if (QTest::currentTestFailed())
                return;
            QVERIFY(walker.useWithoutEvents() > 0);
        }
        qInfo("%d steps", walker.steps());
    }

    /// CI restarts the app more often, because a window with every page open is slow to draw. It also samples the long menus,
    /// whose entries the test above has all used.
    void everyControl_data()
    {
        QTest::addColumn<quint32>("seed");
        QTest::addColumn<quint32>("listStride");
        QTest::addColumn<int>("stepsPerLaunch");
        Sample sample = Sample::everyNth(2);
        for (const QString &seed : seeds()) {
            sample.newRow(seed) << seed.toUInt() << 6U << 70;
            sample.newRow(seed + ", long") << seed.toUInt() << 1U << 1000;
        }
    }
    SLOW EXHAUSTIVE void everyControl()
    {
        QFETCH(quint32, seed);
        QFETCH(quint32, listStride);
        QFETCH(int, stepsPerLaunch);
        walk::Walker walker(*m_sandbox, seed);
        walker.restart();
        walk::makeShortLecture(walker.app());
        QVERIFY(walker.explore([&](const walk::Control &control) {
            return walk::exportsLecture(control) && !walker.used().contains(control.name);
        }));
        QVERIFY(!walker.savedFiles().isEmpty());

        QList<walk::Start> starts = walk::pageStarts(walker.app().pageTabs());
        starts << walk::Start{"paused for a prediction", walk::pauseForPrediction}
               << walk::Start{"paused inside a request", walk::pauseInsideRequest} << walk::Start{"traffic", walk::startTraffic}
               << walk::Start{"lecture", walk::editShortLecture} << walk::Start{"coding stage", walk::openCodingStage}
               << walk::Start{"coding stage, tested", walk::testCodingStage};
        for (qsizetype left = starts.size(); left > 1; --left) // std::shuffle() differs between libraries.
            starts.swapItemsAt(left - 1, walker.random().bounded(int(left)));

        const auto isAllowed = [&](const walk::Control &control) {
            return !walk::exportsLecture(control) &&
                   (control.kind != walk::Control::Kind::ListEntry || walker.samples(control, listStride));
        };
        for (const walk::Start &start : std::as_const(starts)) {
            // A step can hide other controls, so return to the start until it offers no unused one.
            for (bool isFirst = true, hasUsedAny = true; hasUsedAny; isFirst = false) {
                walk::logStep("== " + start.name);
                walker.restart();
                start.reach(walker.app());
                if (QTest::currentTestFailed())
                    return;
                if (isFirst) {
                    walker.copy();
                    walker.copyEachPart();
                    walker.exportPage();
                }
                hasUsedAny = walker.explore(isAllowed, stepsPerLaunch);
            }
        }

        // Controls that come and go with a run cannot be required, because whether the walk sees them depends on timing.
        walk::logStep("Seen, but not used:\n  " + walk::sortedNames(walker.seen() - walker.used()).join("\n  "));
        qInfo("%d starting states, %d steps, %d of %d controls used, %d in the menu bar, %d files saved", int(starts.size()),
              walker.steps(), int(walker.used().size()), int(walker.seen().size()), int(walker.seenInMenuBar().size()),
              int(walker.savedFiles().size()));
        const QStringList missed = walk::sortedNames(walker.seenInMenuBar() - walker.used());
        QVERIFY2(missed.isEmpty(), qPrintable("add a Start that enables " + missed.join(", ")));
    }
};

RETRYLAB_TEST(RandomWalkTest)
#include "tst_randomwalk.moc"
