#include "export/lecture/scenario.h"
#include "model/experiment/clientmode.h"
#include "support/trafficcount.h"
#include "ui/views/timeline/diagramreader.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/tables/rowsmodel.h"
#include "widgets/choicebutton.h"
#include "widgets/elidedlabel.h"
#include "narration/headline.h"

#include <QComboBox>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTableView>

using namespace retrylab;

class TestLiveTraffic : public QObject, WindowTest
{
    Q_OBJECT

    TimelineView &timeline() const { return *m_window->view().findChild<TimelineView *>(); }
    TraceReader trace() const { return TraceReader(&timeline()); }
    DiagramReader diagram() const { return DiagramReader(&timeline()); }
    const Scene &scene() const { return timeline().overview().scene(); }
    QString sceneText() const { return scene().texts().join(u'\n'); }
    TrafficScore score() const { return scoreOf(now()); }
    Recording liveRun() const
    {
        return {now().experiment(), m_window->session().copy().isEmpty() ? file() : m_window->session().copy(),
                m_window->session().timeline().events()};
    }

    void chooseScenario(const QString &id) const
    {
        QMenu *menu = find<QToolButton>("scenarios")->menu();
        Q_EMIT menu->aboutToShow();
        menu->findChildren<QAction *>("scenario-" + id).constLast()->trigger();
    }

    /// The counts of each row, as its tooltip has them.
    QStringList scoreboard() const
    {
        QStringList rows;
        for (const SceneShape &shape : scene().shapes) {
            if (shape.toolTip.contains("\nrequests: "))
                rows << shape.toolTip.section(u'\n', -1);
        }
        return rows;
    }

    template<typename Predicate>
    std::optional<SceneShape> shapeWhere(Predicate matches) const
    {
        const QList<SceneShape> shapes = scene().shapes;
        const auto found = std::ranges::find_if(shapes, matches);
        return found == shapes.end() ? std::nullopt : std::optional(*found);
    }

    void clickShape(const std::optional<SceneShape> &shape) const
    {
        QVERIFY(shape);
        trace().clickShape(*shape);
    }

    void playUntil(const std::function<bool(const Moment &)> &isThere)
    {
        press("step");
        QTRY_VERIFY(now().experiment().isTraffic() && m_window->session().state() == LabSession::State::Paused);
        m_window->session().playUntil(Run::Unlimited, [isThere](const Timeline &run) { return isThere(run.latest()); });
        QTRY_VERIFY(m_window->session().state() == LabSession::State::Paused && isThere(now()));
    }

    void finishScenario(const QString &id)
    {
        fullSpeed();
        chooseScenario(id);
        QTRY_VERIFY(findScenario(id)->isSetUpIn(now().experiment()));
        settle();
    }

    void killAnywhere() const
    {
        QMenu *targets = find<QToolButton>("killTarget")->menu();
        Q_EMIT targets->aboutToShow();
        targets->findChild<QAction *>("target-anywhere")->trigger();
    }

    void startTraffic()
    {
        chooseClients(u"continuous");
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(now().experiment().isTraffic() && score().requests > 0);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openWindow({1366, 768});
    }
    void cleanup() { tidyUp(); }

    SLOW void aResumedRunIsNotCalledPausedUntilItHasCaughtUp()
    {
        Experiment experiment = ExperimentModel::defaults();
        setClientsWithDefaults(experiment, 5, ClientMode::Continuous);
        m_window->view().setExperiment(experiment);
        playUntil([](const Moment &moment) { return scoreOf(moment).requests >= 30; });
        const Recording earlier = liveRun();
        LabSession &session = m_window->session();
        QStringList meanwhile;
        const QObject context;
        connect(&session, &LabSession::timelineGrew, &context, [&] {
            if (session.timeline().events().size() < earlier.events.size())
                meanwhile << (session.isCatchingUp() ? headlineDetail() + feedback() : "Paused");
        });
        const QSignalSpy reset(&session, &LabSession::timelineReset);
        session.resume(earlier, earlier.events.size());
        QTRY_VERIFY(!reset.isEmpty() && session.timeline().events().size() >= earlier.events.size());
        QVERIFY(!meanwhile.isEmpty() && meanwhile.mid(1).filter("Paused").isEmpty());
        QTRY_COMPARE(feedback(), "Paused."); // The sentence has the cause.
    }

    SLOW void actionsWaitUntilAResumedRunHasCaughtUp()
    {
        Experiment experiment = ExperimentModel::defaults();
        setClientsWithDefaults(experiment, 5, ClientMode::Continuous);
        m_window->view().setExperiment(experiment);
        playUntil([](const Moment &moment) { return scoreOf(moment).requests >= 30; });
        const Recording earlier = liveRun();
        LabSession &session = m_window->session();
        const QSignalSpy reset(&session, &LabSession::timelineReset), failed(&session, &LabSession::failed);
        QList<bool> wasRunEnabled;
        const QObject context;
        connect(&session, &LabSession::timelineGrew, &context, [&] {
            if (session.isCatchingUp())
                wasRunEnabled << find<QAction>("run")->isEnabled();
        });
        session.resume(earlier, earlier.events.size());
        session.onRun([](Run &run) { run.stopTraffic(); });
        QTRY_VERIFY(!failed.isEmpty() || (!reset.isEmpty() && now().trafficStop() == Moment::TrafficStop::ByUser));
        QCOMPARE(failed.size(), 0);
        QCOMPARE(session.timeline().events().value(earlier.events.size()).kind, EventKind::TrafficStopped);
        QVERIFY(!wasRunEnabled.isEmpty() && !wasRunEnabled.contains(true) && find<QAction>("run")->isEnabled());
        QVERIFY2(headlineDetail().contains("Stopping: no new requests"), qPrintable(headlineDetail()));
        press("stopTraffic");
        settle();
        QVERIFY(now().hasEnded() && !headlineDetail().contains("Stopping"));
    }

    void theDesignTitleIsWholeAtEveryWidth()
    {
        m_window->resize(1920, 1080);
        const auto *button = dynamic_cast<ChoiceButton *>(find<QToolButton>("designs"));
        for (const Design &design : builtInDesigns()) {
            chooseDesign(design.id);
            QTRY_COMPARE(button->shownText(), design.title());
        }
        chooseDesign(u"one-commit");
        for (int width = 1024; width <= 1400; width += 16) {
            m_window->resize(width, 768);
            finishLayout();
            QVERIFY2(button->shownText() == button->text(), qPrintable(QString::number(width)));
        }
    }

    void theControlSaysWhatClientsSend()
    {
        const auto choice = [this] {
            const auto *mode = find<SegmentedControl>("clientMode");
            return find<QSpinBox>("clients")->text() + u' ' + mode->segment(mode->current())->text();
        };
        QCOMPARE(choice(), "1 One each");
        chooseClients(u"different");
        QCOMPARE(choice(), "3 One each");
        chooseClients(u"continuous");
        QCOMPARE(choice(), "3 Traffic");
        chooseClients(u"same");
        QCOMPARE(choice(), "3 Race");
        fullSpeed();
        press("run");
        QTRY_COMPARE(now().experiment().clients, 3);
        settle();
        QTRY_VERIFY(trace().view().isVisible());
        for (const char *lane : {"worker 1", "worker 2", "worker 3"})
            QVERIFY2(trace().text().contains(lane), lane);
    }

    void oneClickKillsAWorker()
    {
        chooseDesign(u"one-commit");
        chooseClients(u"continuous");
        chooseNoFailure();
        startTraffic();
        const DiagramReader::Filter killFirst = DiagramReader::on(Choice::Kind::Kill, 0);
        QTRY_VERIFY(diagram().offers(killFirst));
        const qint64 pid = now().workers()[0].pid;
        QVERIFY(processExists(pid));
        QVERIFY(diagram().spoken().contains(QString("PID %1").arg(pid)));
        QVERIFY(diagram().choose(killFirst));
        QTRY_COMPARE(score().kills, 1);
        QVERIFY(!processExists(pid));
        QTRY_VERIFY(now().workers().size() > 3); // A replacement has started.
        press("stopTraffic");
        settle();
        QCOMPARE(countTraffic(liveRun(), file()), QString("%1,%1,0,0,0").arg(score().requests));
        for (const WorkerStatus &worker : now().workers())
            QTRY_VERIFY(!processExists(worker.pid));
    }

    void theFixAppearsBesideTheFault()
    {
        chooseDesign(u"effect-first");
        startTraffic();
        QTRY_VERIFY(score().duplicate > 0);
        chooseDesign(u"one-commit");
        QTRY_VERIFY(now().experiment().design.id == "one-commit" && score().retries > 0);
        press("stopTraffic");
        settle();
        QTRY_COMPARE(scoreboard().size(), 2);
        QVERIFY2(!scoreboard()[0].contains("duplicated: 0"), qPrintable(scoreboard()[0]));
        QTRY_VERIFY(scoreboard()[1].contains(QString("once: %1, duplicated: 0, lost: 0").arg(score().once)));
        QVERIFY(sceneText().contains("Before · effect first") && sceneText().contains("After · effect and record"));
        QVERIFY(!find<QToolButton>("comparePrevious")->isVisible() && !sceneText().contains("first attempts"));
        QVERIFY(m_window->view().figureContent().run->baseline);

        const QStringList pair = scoreboard();
        const SavedRun step = *m_window->view().asSlide();
        press("reset");
        QTRY_VERIFY(scoreboard().isEmpty());
        m_window->view().showSavedRun(readRuns(writeRuns({step}), "pair")->constFirst());
        QTRY_COMPARE(scoreboard(), pair);
        find<QToolButton>("histogram")->click();
        QCOMPARE(sceneText().count("first attempts"), 2);
    }

    void selectingADuplicateOpensItsTraceAndCause()
    {
        fullSpeed();
        chooseScenario("traffic-duplicates");
        QTRY_VERIFY(now().experiment().isTraffic());
        settle();
        const auto isDuplicate = [](const SceneShape &shape) { return shape.tone == Tone::Bad && shape.source.row >= 0; };
        QTRY_VERIFY(shapeWhere(isDuplicate));
        clickShape(shapeWhere(isDuplicate));
        QTRY_VERIFY(trace().view().isVisible() && trace().captions().contains("killed"));
        QCOMPARE(m_window->view().report().headline.reason.causes.value(0).kind, CauseKind::CrashBeforeRecord);
        const QString order = now().assessment().at(m_window->view().playback().selectedRequest()).request.rid;
        showLabTab(TraceColumn::Trace);
        QVERIFY2(trace().text().contains(order + ", attempt 2"), qPrintable(trace().text()));
        clickShape(shapeWhere([](const SceneShape &shape) { return shape.kind == SceneShape::Kind::Link; }));
        QTRY_COMPARE(scoreboard().size(), 1);
    }

    void thePowerCanBeCutAtAnyTime()
    {
        chooseDesign(u"one-commit");
        chooseClients(u"continuous");
        chooseNoFailure();
        click<QToolButton>("moreSettings");
        chooseIn("journal", "WAL");
        click<QToolButton>("moreSettings");
        chooseIn("synchronous", "NORMAL");
        startTraffic();
        QTRY_VERIFY(score().once >= 5);
        press("cutTraffic");
        settle();
        QVERIFY(score().lost >= 5);
        QCOMPARE(countTraffic(liveRun(), file()),
                 QString("%1,%2,0,%3,0").arg(score().requests).arg(score().once).arg(score().lost));
        QTRY_VERIFY(sceneText().contains("fsyncs"));
        QTRY_VERIFY(sceneText().contains("simulated power cut"));
        QTest::keyClick(m_window.get(), Qt::Key_F5); // It was meant as Pause.
        QCOMPARE(m_window->session().state(), LabSession::State::Idle);

        fullSpeed();
        QTRY_VERIFY(nextStep().contains("FULL"));
        QTest::mouseClick(m_window->view().findChild<QAbstractButton *>("nextStep"), Qt::LeftButton);
        QTRY_COMPARE(now().experiment().file.synchronous, Synchronous::Full);
        QCOMPARE(m_window->view().settings().origin(), "Fix: synchronous = FULL");
        settle();
        QVERIFY(score().hasLostPower && score().lost == 0 && score().fsyncs >= 5);
        QTRY_VERIFY(sceneText().contains("Before · synchronous: NORMAL") && sceneText().contains("After · synchronous: FULL"));
        QTRY_COMPARE(scoreboard().size(), 2);
    }

    void trafficKeepsTheKillPointUntilAllAreChosen()
    {
        const Experiment single = m_window->view().experiment(), &settings = m_window->view().experiment();
        chooseClients(u"continuous");
        QCOMPARE(settings.fault.place, single.fault.place);
        killAnywhere();
        chooseDesign(u"one-commit");
        QVERIFY(settings.fault.place.isAnywhere());
        clickGap(1);
        QCOMPARE(settings.fault.place, FaultPlace::beforeStep(1));
        killAnywhere();
        QVERIFY(settings.fault.place.isAnywhere());
        chooseDesign(u"effect-first");
        chooseClients(u"single");
        QCOMPARE(settings, single);
    }

    SLOW void everyProcessCanBeKilled()
    {
        Experiment experiment;
        experiment.design = *findDesign(u"outbox");
        setClients(experiment, 32, ClientMode::Continuous);
        experiment.workers = 32;
        experiment.relays = 4;
        m_window->view().setExperiment(experiment);
        playUntil([](const Moment &moment) {
            return moment.workers().size() == 36 && !moment.workers().constFirst().ghostJobs.isEmpty();
        });
        for (int worker = 0; worker < 36; ++worker)
            QVERIFY(diagram().offers(DiagramReader::on(Choice::Kind::Kill, worker)));
        QVERIFY(diagram().diagram().workers[0].holdsLock && diagram().spoken().contains("email service: "));
        const int hidden = diagram().diagram().otherWorkers.constLast().worker;
        QVERIFY(diagram().choose(DiagramReader::on(Choice::Kind::Kill, hidden)));
        QTRY_COMPARE(now().workers()[hidden].phase, WorkerStatus::Phase::Dead);
    }

    void aQueueDesignHasOneQueue()
    {
        chooseDesign(u"queue-done-last");
        chooseClients(u"continuous");
        playUntil([](const Moment &moment) { return moment.assessment().requestCount() == 6; });
        const QString text = diagram().spoken();
        QVERIFY2(text.contains("queue: waiting") && !text.contains(QRegularExpression("[Qq]ueue [0-9]")), qPrintable(text));
        QVERIFY2(text.contains("order-6"), qPrintable(text));
    }

    void aJobWithoutItsRecordIsMarkedAtOnce()
    {
        chooseClients(u"continuous");
        clickGap(2);
        playUntil([](const Moment &moment) { return moment.totals().kills == 1; });
        const QAbstractItemModel *jobs = find<QTableView>("jobs")->model();
        QCOMPARE(jobs->match(jobs->index(0, 0), Qt::DisplayRole, "no record", -1).size(), 1);
        QTRY_COMPARE(label("headlineText"), "No duplicate or loss yet, but 1 request is at risk.");
        QCOMPARE(find<QToolButton>("speedButton")->text(), "12 steps/s");

        playUntil([](const Moment &moment) { return moment.counts().records > 2; });
        press("deleteRecords");
        QTRY_COMPARE(now().counts().records, 0);
        QVERIFY(sceneText().contains("records deleted"));
    }

    SLOW void updatedTablesEqualNewOnes()
    {
        chooseClients(u"continuous");
        m_window->view().settings().edit([](Experiment &experiment) { experiment.trafficRequests = 40; });
        killAnywhere();
        fullSpeed();
        for (const QStringView design : {u"effect-first", u"record-first", u"in-progress-lease"}) {
            chooseDesign(design);
            press("run");
            QTRY_COMPARE(now().experiment().design.id, design);
            settle();
            for (const auto table : {RowsModel::Table::Jobs, RowsModel::Table::Requests}) {
                RowsModel updated(table);
                Moment moment(now().experiment());
                for (const Event &event : m_window->session().timeline().events()) {
                    moment.apply(event);
                    RowsModel fresh(table);
                    fresh.show(moment);
                    updated.show(moment);
                    QCOMPARE(updated.rowCount(), fresh.rowCount());
                    for (int row = 0; row < fresh.rowCount(); ++row)
                        QVERIFY(updated.rowAt(row) == fresh.rowAt(row));
                }
            }
        }
    }

    void theJournalModeStaysVisibleWhileItIsWal()
    {
        const auto *status = dynamic_cast<ElidedLabel *>(find<QLabel>("labStatus"));
        QVERIFY(!status->text().contains("journal"));
        m_window->view().settings().edit([](Experiment &experiment) { experiment.file.journal = Journal::Wal; });
        QVERIFY2(status->isVisible() && status->text().contains("WAL"), qPrintable(status->text()));
        QCOMPARE(find<QToolButton>("moreSettings")->text(), "More settings (1 changed)");
    }

    void theFixForAStuckKeyIsALease()
    {
        chooseDesign(u"in-progress-key");
        chooseClients(u"continuous");
        killAnywhere();
        playUntil([](const Moment &moment) { return scoreOf(moment).lost > 0; });
        QTRY_COMPARE(nextStep(), "Fix: lease on an in-progress key");
        click<QPushButton>("nextStep");
        QTRY_COMPARE(now().experiment().design.id, "in-progress-lease");
    }

    void jitterIsComparedOnTheSameAxes()
    {
        finishScenario("traffic-power-cut");
        finishScenario("traffic-no-jitter");
        QTRY_VERIFY(sceneText().contains("2 gave up"));
        QCOMPARE(scoreboard().size(), 1); // The two have too little in common.
        finishScenario("traffic-jitter");
        QTRY_VERIFY(sceneText().contains("Before · Jitter: 0%") && sceneText().contains("2 gave up"));
        const QStringList ends = scene().texts().filter(QRegularExpression("^[0-9].* m?s$"));
        QCOMPARE(ends, QStringList(2, ends.value(0)));
    }

    void aRetryStormIsComparedWithBackoff()
    {
        finishScenario("retry-storm");
        QTRY_COMPARE(nextStep(), "Fix: exponential backoff");
        QVERIFY(headlineDetail().contains("caused 160 retries"));
        Recording running = m_window->view().playback().recording({});
        running.events.removeLast();
        QCOMPARE(headlineOf(endOf(running)).text, "160 retries so far, and nothing duplicated or lost.");
        click<QPushButton>("nextStep");
        QTRY_VERIFY(now().experiment().policy.backoffMs == 100 && now().hasEnded());
        QTRY_VERIFY(label("headlineDetail").endsWith("retries were sent: 3."));
        QTRY_VERIFY2(sceneText().contains("retries: 160") && sceneText().contains(QRegularExpression("retries: 3\\b")),
                     qPrintable(sceneText()));
    }

    void aRaceInARetryStormGetsTheFixBeforeBackoff()
    {
        Experiment storm = ExperimentModel::defaults();
        setClientsWithDefaults(storm, 1, ClientMode::Continuous);
        storm.fault.place = {};
        storm.trafficRequests = 3;
        storm.policy.timeoutMs = 10;
        storm.policy.backoffMs = 0;
        m_window->view().setExperiment(storm);
        fullSpeed();
        press("run");
        QTRY_VERIFY(now().experiment().isTraffic() && now().hasEnded());
        QVERIFY(score().kills == 0 && score().duplicate > 0);
        QTRY_COMPARE(nextStep(), "Fix: effect and record in one COMMIT");
        click<QPushButton>("nextStep");
        QTRY_VERIFY(now().experiment().design.id == u"one-commit" && now().hasEnded());
        QCOMPARE(score().duplicate, 0);
        QTRY_COMPARE(nextStep(), "Fix: exponential backoff");
    }

    void aRehearsalStaysOutOfThePresentation()
    {
        finishScenario("traffic-duplicates");
        const SavedRun step = *m_window->view().asSlide();
        finishScenario("traffic-fixed");
        QTRY_COMPARE(scoreboard().size(), 2);
        presentSlides({step});
        QTRY_COMPARE(now().experiment().design.id, "effect-first");
        QTRY_COMPARE(scoreboard().size(), 1);
        m_window->setPresenting(false);
    }

    void rowsOfInterruptedTrafficAreRecognisedAfterARestart()
    {
        chooseClients(u"continuous");
        press("step");
        QTRY_VERIFY(now().experiment().isTraffic() && m_window->session().state() == LabSession::State::Paused);
        m_window->session().playUntil(Run::Unlimited, [](const Timeline &run) { return run.latest().counts().jobs > 2; });
        QTRY_VERIFY(now().counts().jobs > 2 && m_window->session().state() == LabSession::State::Paused);
        m_window->close();
        m_window.reset();
        openWindow({1366, 768});
        QVERIFY(now().counts().jobs > 0);
        const QSignalSpy questions(&m_window->session(), &LabSession::othersRows);
        startTraffic();
        QCOMPARE(questions.size(), 0);
    }

    void quittingLeavesNoWorker()
    {
        startTraffic();
        QVERIFY(!childProcesses().isEmpty());
        m_window->close();
        m_window.reset();
        QCOMPARE(childProcesses(), QList<qint64>());
    }
};

RETRYLAB_TEST(TestLiveTraffic)
#include "tst_livetraffic.moc"
