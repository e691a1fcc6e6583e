#include "simulation/search/raceendings.h"
#include "ui/views/timeline/diagramreader.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/run/runviewer.h"

#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>

using namespace retrylab;

/// An interleaving that a search has found, in the Lab and in the trace.
class TestRaceReplay : public QObject, private WindowTest
{
    Q_OBJECT

    /// With the speed at single steps, the Lab waits at the start of the counterexample.
    void replayPaused()
    {
        stepByStep();
        showDesigns();
        selectDesignRow(*findDesign(u"lookup-outside-no-key"));
        playDesignFailure(FaultClass::Race);
    }
    void finishRun()
    {
        fullSpeed();
        press("run");
        settle();
        QVERIFY(!now().error());
    }
    static QStringList workerRowsOf(const Recording &run)
    {
        QWidget owner;
        RunViewer viewer;
        viewer.timelineView()->setParent(&owner);
        viewer.tables()->setParent(&owner);
        viewer.showRecording(run);
        return TraceReader(viewer.timelineView()).texts().filter(QRegularExpression("^worker"));
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void theLabFollowsItOnTheUsersFile_data()
    {
        QTest::addColumn<bool>("bySteps");
        QTest::newRow("step by step") << true;
        QTest::newRow("at full speed") << false;
    }
    void theLabFollowsItOnTheUsersFile()
    {
        QFETCH(bool, bySteps);
        open();
        replayPaused();
        QVERIFY(m_window->view().isVisible());
        QCOMPARE(m_window->session().state(), LabSession::State::Paused);
        const Experiment shown = m_window->view().experiment();
        QVERIFY(shown.sharedRequest && !shown.schedule.isEmpty());
        QCOMPARE(find<QSpinBox>("clients")->value(), 2);
        QVERIFY(find<QAbstractButton>("dropSchedule")->isVisible());
        if (bySteps) {
            stepUntilSettled();
            settle();
        } else {
            finishRun();
        }
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QCOMPARE(countsByShell(file()), "2,2");
        finishRun(); // The Lab's own button still follows the schedule.
        QCOMPARE(now().verdict(), Verdict::Duplicate);
    }

    void aSettingThatItDoesNotFitDropsIt()
    {
        open();
        const auto hasSchedule = [this] { return !m_window->view().experiment().schedule.isEmpty(); };
        for (const QString what : {"clients", "kill point", "button", "payload", "design"}) {
            replayPaused();
            QVERIFY(hasSchedule());
            if (what == "clients")
                QTest::keyClick(find<QSpinBox>("clients"), Qt::Key_Up);
            else if (what == "design")
                pickDesign("one-commit");
            else if (what == "kill point")
                clickGap(2);
            else if (what == "button")
                click<QAbstractButton>("dropSchedule");
            else
                QTest::keyClicks(find<QLineEdit>("payload"), "x");
            QCOMPARE(hasSchedule(), what == "payload");
            QCOMPARE(find<QAbstractButton>("dropSchedule")->isVisible(), hasSchedule());
        }
    }

    void theUserCanLeaveItByHand()
    {
        open();
        replayPaused();
        for (int worker : {0, 1}) {
            press("step");
            QTRY_COMPARE(now().workers().value(worker).phase, WorkerStatus::Phase::AtStep);
        }
        const int other = m_window->view().experiment().schedule.constFirst().index == 0 ? 2 : 1;
        const DiagramReader diagram(m_window->view().findChild<TimelineView *>());
        const DiagramReader::Filter stepOther = DiagramReader::on(Choice::Kind::Step, other - 1);
        for (int i = 0; i < 10 && now().workers()[other - 1].phase != WorkerStatus::Phase::Idle; ++i) {
            const int step = now().workers()[other - 1].step;
            QVERIFY(diagram.choose(stepOther));
            QTRY_VERIFY(now().workers()[other - 1].step != step);
        }
        finishRun();
        QCOMPARE(now().verdict(), Verdict::Once); // One after the other.
    }

    void theTraceShowsABusyReply()
    {
        const auto report = findRaceEndings(LabTest::experiment(u"deferred-begin"));
        QVERIFY(report && report->complete);
        QVERIFY(std::ranges::any_of(report->classes, &ScheduleClass::busy));
        for (const ScheduleClass &ending : report->classes) {
            const Recording &run = ending.story.recording;
            const QStringList rows = workerRowsOf(run);
            QCOMPARE(rows.filter("SELECT").size(), std::ranges::count(run.events, EventKind::RequestReceived, &Event::kind));
            QCOMPARE(!rows.filter("BUSY").isEmpty(), ending.busy);
        }
    }

    void theTraceShowsWhoWaits()
    {
        LabTest lab;
        Experiment race = raceOf(LabTest::experiment(), 2);
        race.schedule = *scheduleFromText(u"1 2 1 1 k1 2 2 2 2");
        Run run(race, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        QVERIFY(!run.timeline().latest().error());
        const QStringList steps = workerRowsOf(run.recording());
        QCOMPARE(steps.value(0), "worker 1: BEGIN IMMEDIATE");
        QVERIFY2(steps.value(1).startsWith("worker 2: BEGIN IMMEDIATE, waits for the lock"), qPrintable(steps.value(1)));
        QCOMPARE(steps.value(4), "worker 1: killed, before INSERT requests, so its job is undone → rolled back");
        QCOMPARE(steps.value(5), "worker 2: BEGIN IMMEDIATE");
        QCOMPARE(steps.value(7), "worker 2: INSERT jobs, job 1");
    }
};

RETRYLAB_TEST(TestRaceReplay)
#include "tst_racereplay.moc"
