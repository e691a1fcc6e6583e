#include "pages/designs/breakview.h"
#include "pages/designs/designshelf.h"
#include "pages/designs/storypanel.h"
#include "pages/lab/racebar.h"
#include "ui/pages/designs/breakpagetest.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QDir>
#include <QGuiApplication>
#include <QLineEdit>
#include <QSpinBox>

using namespace retrylab;

/// The orders of workers under "Search deeper", in the real window: real searches, and their results replayed in the lab.
class TestSchedulesPage : public QObject, private BreakPageTest
{
    Q_OBJECT
    void turnToPage()
    {
        turnToSearch();
        QVERIFY(find<BreakView>()->isVisible());
        chooseWay(Way::Orders);
    }
    void searchOf(QStringView design)
    {
        start(design);
        press("run");
        QTRY_VERIFY(endings()->count() > 0);
    }
    /// The workers' own rows.
    static QStringList stepsIn(const StoryPanel &panel)
    {
        return TraceReader(panel.findChild<TimelineView *>()).texts().filter(QRegularExpression("^worker"));
    }
    static Schedule scheduleOf(const SearchOutcome &ending) { return ending.story.recording.experiment.schedule; }
    /// The workers of this program, which each was started with its number.
    static QSet<qint64> workers()
    {
        const QByteArray mine = "--parent" + QByteArray(1, 0) + QByteArray::number(QCoreApplication::applicationPid()) + QByteArray(1, 0);
        QSet<qint64> pids;
        for (const QString &pid : QDir(QStringLiteral("/proc")).entryList(QDir::Dirs)) {
            QFile commandLine(QStringLiteral("/proc/%1/cmdline").arg(pid));
            if (pid.toLongLong() > 0 && commandLine.open(QIODevice::ReadOnly) && commandLine.readAll().contains(mine))
                pids << pid.toLongLong();
        }
        return pids;
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    /// What the page found comes out in the lab again, on the user's file, by single steps and at full speed.
    void findsTheBreakingScheduleAndReplaysIt_data()
    {
        QTest::addColumn<bool>("steps");
        QTest::newRow("step by step") << true;
        QTest::newRow("at full speed") << false;
    }
    void findsTheBreakingScheduleAndReplaysIt()
    {
        QFETCH(bool, steps);
        open();
        turnToPage();
        QAbstractItemModelTester tester(endings()->model());
        searchOf(u"lookup-outside-no-key");
        QVERIFY(tried().startsWith("All "));
        const SearchOutcome worst = endings()->endings().constFirst();
        QCOMPARE(worst.verdict, Verdict::Duplicate);
        QCOMPARE(endings()->currentRow(), 0);
        QCOMPARE(stepsIn(*find<StoryPanel>()).size(), scheduleOf(worst).size());
        click<QPushButton>("copySchedule");
        QCOMPARE(QGuiApplication::clipboard()->text(), scheduleText(scheduleOf(worst)));

        replayPaused();
        QCOMPARE(find<QTabBar>("pages")->currentIndex(), int(MainWindow::Page::Lab));
        QCOMPARE(m_window->session().state(), LabSession::State::Paused);
        const Experiment shown = m_window->view().experiment();
        QVERIFY(shown.sharedRequest && !shown.schedule.isEmpty());
        QCOMPARE(shown.schedule, scheduleOf(worst));
        QCOMPARE(find<QSpinBox>("clients")->value(), 2);
        QVERIFY(find<QLabel>("followedSchedule")->isVisible());
        if (steps) {
            stepUntilSettled();
        } else {
            fullSpeed();
            press("run");
        }
        settle();
        QVERIFY(!now().error());
        QCOMPARE(now().verdict(), worst.verdict);
        QCOMPARE(countsByShell(file()), "2,2");
        // Once more from the lab's own button: it still follows the schedule.
        fullSpeed();
        press("run");
        settle();
        QVERIFY(!now().error());
        QCOMPARE(now().verdict(), worst.verdict);
    }

    /// A change that the schedule does not fit any more ends it, and so does its own button.
    void scheduleIsDropped()
    {
        open();
        turnToPage();
        searchOf(u"lookup-outside-no-key");
        const auto has = [this] { return !m_window->view().experiment().schedule.isEmpty(); };
        for (const char *what : {"clients", "gap", "button", "payload", "design"}) {
            turnToPage();
            replayPaused();
            QVERIFY(has());
            if (qstrcmp(what, "clients") == 0)
                QTest::keyClick(find<QSpinBox>("clients"), Qt::Key_Up);
            else if (qstrcmp(what, "design") == 0)
                pickDesign("one-commit");
            else if (qstrcmp(what, "gap") == 0)
                clickGap(2);
            else if (qstrcmp(what, "button") == 0)
                click<QAbstractButton>("dropSchedule");
            else
                QTest::keyClicks(find<QLineEdit>("payload"), "x");
            QCOMPARE(has(), qstrcmp(what, "payload") == 0);
            QCOMPARE(m_window->view().experiment().askAgain, !has());
            QCOMPARE(find<QLabel>("followedSchedule")->isVisible(), has());
        }
    }

    /// Who goes another way by hand is not held to the schedule any more, and is told no error.
    void handGoesAnotherWay()
    {
        open();
        turnToPage();
        searchOf(u"lookup-outside-no-key");
        replayPaused();
        for (int worker : {0, 1}) {
            press("step");
            QTRY_COMPARE(now().workers().value(worker).phase, WorkerStatus::Phase::AtStep);
        }
        const int other = m_window->view().experiment().schedule.constFirst().index == 0 ? 2 : 1;
        const QByteArray button = "stepWorker" + QByteArray::number(other);
        QTRY_VERIFY(find<QPushButton>(button.constData())->isVisible() && find<QPushButton>(button.constData())->isEnabled());
        for (int i = 0; i < 10 && now().workers()[other - 1].phase != WorkerStatus::Phase::Idle; ++i) {
            const int step = now().workers()[other - 1].step;
            QTest::mouseClick(find<QPushButton>(button.constData()), Qt::LeftButton);
            QTRY_VERIFY(now().workers()[other - 1].step != step);
        }
        fullSpeed();
        press("run");
        settle();
        QVERIFY(!now().error());
        QCOMPARE(now().verdict(), Verdict::Once); // One after the other.
    }

    /// A lock that is asked for too late: some client is told BUSY, and the list and the drawing say so.
    void toldBusy()
    {
        Experiment race;
        race.design = {QStringLiteral("late-lock"),
                       {Step::BeginDeferred, Step::LookUp, Step::InsertJob, Step::InsertRecord, Step::Commit, Step::Reply}, true};
        SearchSession session(WorkerPool::defaultProgram());
        session.start({Way::Orders, raceOf(race, 2)});
        QTRY_VERIFY(!session.isRunning());
        const auto &report = std::get<ScheduleReport>(*session.report());
        QVERIFY(report.complete && !report.error);
        QCOMPARE(session.endings().size(), report.classes.size());
        SearchOutcomeList list;
        list.setSearchOutcomes(session.endings());
        StoryPanel panel;
        int busy = 0;
        for (qsizetype i = 0; i < report.classes.size(); ++i) {
            panel.show(&session.endings()[i].story);
            const QList<Event> &events = session.endings()[i].story.recording.events;
            QCOMPARE(stepsIn(panel).filter("SELECT").size(), std::ranges::count(events, EventKind::RequestReceived, &Event::kind));
            busy += report.classes[i].busy;
            QCOMPARE(!stepsIn(panel).filter("BUSY").isEmpty(), report.classes[i].busy);
            QCOMPARE(list.item(int(i))->data(Qt::AccessibleTextRole).toString().contains("a client received BUSY"),
                     report.classes[i].busy);
        }
        QVERIFY(busy > 0);
    }

    /// What one worker does while the other waits for its lock.
    void theTraceShowsWhoWaits()
    {
        LabTest lab;
        Experiment race = raceOf(LabTest::experiment(), 2);
        race.schedule = *scheduleFromText(u"1 2 1 1 k1 2 2 2 2");
        Run run(race, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        QVERIFY(!run.timeline().latest().error());
        const Enactment story{run.recording(), {}};
        StoryPanel panel;
        panel.show(&story);
        const QStringList steps = stepsIn(panel);
        QCOMPARE(steps.value(0), "worker 1: BEGIN IMMEDIATE");
        QVERIFY2(steps.value(1).startsWith("worker 2: BEGIN IMMEDIATE, waits for the lock"), qPrintable(steps.value(1)));
        QCOMPARE(steps.value(4), "worker 1: killed, before INSERT requests, so its job is undone → rolled back");
        QCOMPARE(steps.value(5), "worker 2: BEGIN IMMEDIATE");
        QCOMPARE(steps.value(7), "worker 2: INSERT jobs, job 1");
        Language::use(QStringLiteral("ko"));
        QTRY_VERIFY(TraceReader(panel.findChild<TimelineView *>()).text().contains(QStringLiteral("잠금")));
    }

    void rightDesignDoesNotBreak()
    {
        open();
        turnToPage();
        searchOf(u"one-commit");
        for (const SearchOutcome &one : endings()->endings())
            QVERIFY(!isBad(one.verdict));
        QVERIFY(storyRows().contains("worker 1: BEGIN IMMEDIATE"));
        tick("withKills");
        QCOMPARE(endings()->count(), 0); // That was another question.
        QVERIFY(tried().startsWith("Not tested"));
    }

    SLOW void cancelEndsTheWorkers()
    {
        openWindow({1366, 768}); // More settings would start workers to list the file operations.
        const auto labs = workers(); // The lab's own, if it has started some ahead.
        turnToPage();
        start(u"lookup-outside");
        QTest::keyClick(find<QSpinBox>("raceWorkers"), Qt::Key_Up);
        QCOMPARE(find<QSpinBox>("raceWorkers")->value(), 3);
        tick("byItself");
        press("run");
        QVERIFY(!canRunPage());
        QTRY_VERIFY(tried().startsWith("Runs so far") && !tried().contains("far: 0."));
        QVERIFY(workers().size() > labs.size());
        press("run");
        QTRY_VERIFY(canRunPage());
        QVERIFY(tried().startsWith("Incomplete."));
        QTRY_COMPARE(workers(), labs);
        // And when the window goes in the middle of it.
        press("run");
        QTRY_VERIFY(tried().startsWith("Runs so far") && !tried().contains("far: 0."));
        m_window.reset();
        QCOMPARE(workers(), QSet<qint64>());
    }

    SLOW void bothLanguages()
    {
        open();
        turnToPage();
        searchOf(u"lookup-outside");
        const QString english = endings()->item(0)->data(Qt::AccessibleTextRole).toString();
        const int chosen = endings()->count() - 1;
        endings()->setFocus();
        QTest::keyClick(endings(), Qt::Key_End);
        QCOMPARE(endings()->currentRow(), chosen);
        Language::use(QStringLiteral("ko"));
        QTRY_VERIFY(endings()->item(0)->data(Qt::AccessibleTextRole).toString() != english);
        QCOMPARE(endings()->currentRow(), chosen); // Another language is no reason to lose it.
        QVERIFY(storyRows().size() > 0);
        QVERIFY(tried().contains(QStringLiteral("실행 순서")));
        replayPaused();
        QVERIFY(label("followedSchedule").contains(QStringLiteral("기록된 순서")));
        fullSpeed();
        press("run");
        settle();
        QCOMPARE(now().verdict(), endings()->endings()[chosen].verdict);
    }

    /// Without a worker program nothing can be tried: that is said.
    void withoutWorkers()
    {
        DesignShelf shelf;
        BreakView view(shelf, m_folder->filePath("no-such-worker"));
        int errors = 0;
        connect(&view, &BreakView::failed, this, [&] { ++errors; });
        view.show();
        view.showExample();
        QTRY_COMPARE(errors, 1); // Of the first look at the kill points.
        for (const Way way : {Way::Attack, Way::Orders, Way::Chance}) {
            view.findChild<QComboBox *>("searchMode")->setCurrentIndex(int(way));
            view.start();
            QTRY_VERIFY(errors > 1);
            QVERIFY(view.startAction() == PageView::StartAction::Run);
            errors = 1;
        }
    }
};

RETRYLAB_TEST(TestSchedulesPage)
#include "tst_schedulespage.moc"
