#include "export/runfile/runfile.h"
#include "model/history/safety.h"
#include "support/terminal.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/durability/layersview.h"

#include <QAccessible>
#include <QActionGroup>
#include <QPushButton>
#include <QScrollBar>

using namespace retrylab;

/// The settings, faults and pairs of runs with several clients. The consistency suite checks their pictures against an oracle.
class TestSeveralClients : public QObject, WindowTest
{
    Q_OBJECT

    const Experiment &settings() const { return m_window->view().experiment(); }
    void edit(const std::function<void(Experiment &)> &change) const { m_window->view().settings().edit(change); }
    TimelineView &timeline() const { return *m_window->view().findChild<TimelineView *>(); }
    TraceReader trace() const { return TraceReader(&timeline()); }
    QString sceneText() const { return timeline().overview().scene().texts().join(u' '); }
    /// The worker that the code follows.
    WorkerStatus followedWorker() const
    {
        const PlaybackModel &playback = m_window->view().playback();
        const Moment moment = playback.moment();
        return moment.workers().value(playback.activeWorker(moment));
    }
    bool isPair() const { return bool(m_window->view().playback().baseline()); }
    QString otherFaults() const { return find<QLabel>("otherFaults")->isVisible() ? label("otherFaults") : QString(); }

    void runBy(const std::function<void()> &start)
    {
        const quint64 before = now().fold();
        start();
        QTRY_VERIFY(now().fold() != before);
        settle();
    }
    void run()
    {
        runBy([this] { press("run"); });
    }
    void setUpTraffic(QStringView design, int requests = 12)
    {
        chooseDesign(design);
        chooseClients(u"continuous");
        edit([requests](Experiment &experiment) {
            experiment.trafficRequests = requests;
            experiment.fault.place = FaultPlace::anywhere();
        });
    }
    void pauseAfterJobs(int jobs)
    {
        const quint64 before = now().fold();
        press("step");
        QTRY_VERIFY(now().fold() != before && m_window->session().state() == LabSession::State::Paused);
        m_window->session().playUntil(Run::Unlimited, [jobs](const Timeline &run) { return run.latest().counts().jobs >= jobs; });
        QTRY_VERIFY(now().counts().jobs >= jobs && m_window->session().state() == LabSession::State::Paused);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openWindow({1280, 720});
        fullSpeed();
    }
    void cleanup() { tidyUp(); }

    void aPowerCutHitsTheLastRequest()
    {
        chooseDesign(u"refuse-old");
        chooseFailure(Fault::Kind::PowerCut);
        chooseClients(u"3");
        QCOMPARE(settings().target(), FaultTarget::onlyRequest(3));
        chooseClients(u"10");
        edit([](Experiment &experiment) { experiment.file = {Journal::Wal, Synchronous::Off}; });
        run();
        QCOMPARE(now().assessment().count(Verdict::Lost), 9);
        QTRY_COMPARE(nextStep(), "Fix: synchronous = FULL");

        edit([](Experiment &experiment) { experiment.fault.target = {}; });
        chooseClients(u"5");
        QCOMPARE(settings().target(), FaultTarget()); // The user's choice stays.
        run();
        QVERIFY2(headlineDetail().startsWith("Nothing had been committed yet"), qPrintable(headlineDetail()));
    }

    void aLostReplyObeysTheTargetAndHasAFix()
    {
        chooseDesign(u"effect-only");
        const FaultPlace killPoint = settings().fault.place;
        chooseLostReply();
        chooseClients(u"3");
        QCOMPARE(settings().fault, Fault::lostReply());
        QCOMPARE(killPoints().itemCount(), settings().design.steps.size());
        QVERIFY(find<QAbstractButton>("killTarget")->isVisible());
        edit([](Experiment &experiment) { experiment.fault.target = FaultTarget::onlyRequest(2); });
        run();
        QCOMPARE(now().totals().kills, 0);
        QCOMPARE(now().assessment().count(Verdict::Duplicate), 1);
        QCOMPARE(now().assessment().at(1).verdict(), Verdict::Duplicate);

        QTRY_VERIFY(!nextStep().isEmpty());
        runBy([this] { click<QAbstractButton>("nextStep"); });
        QCOMPARE(now().totals().lostReplies, 1);
        QCOMPARE(now().verdict(), Verdict::Once);

        chooseDesign(u"effect-only");
        chooseFailure(Fault::Kind::Kill);
        QVERIFY(!settings().fault.losesReply && settings().fault.place == killPoint);
    }

    void aLostReplyStopsTheRunForAPrediction()
    {
        chooseDesign(u"effect-only");
        chooseLostReply();
        m_window->view().setAsks(true);
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(m_window->view().predictions().visibleQuestion());
        QCOMPARE(now().clients()[0].state, Moment::Client::State::BackingOff);
        QCOMPARE(now().totals().retries, 0);
        click<QPushButton>("predict2");
        settle();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QVERIFY2(feedback().contains("Correct"), qPrintable(feedback()));
    }

    void aPowerCutThatNeverCameIsSaidSo()
    {
        chooseDesign(u"one-commit");
        chooseFailure(Fault::Kind::PowerCut);
        chooseClients(u"2");
        edit([](Experiment &experiment) {
            experiment.fault.place = FaultPlace::beforeStep(4);
            experiment.file.lockWaitMs = 0;
            experiment.policy.tries = 1;
        });
        speed().setSpeed(SpeedMenu::unlimited - 1); // The workers take turns, so the second finds the file locked.
        run();
        QCOMPARE(label("headlineText"), "1 of 2 requests: not done.");
        QVERIFY(!now().hasLostPower() && otherFaults().contains("no waiting for locks"));
        QCOMPARE(headlineDetail(), "Nothing crashed at the kill point.");
    }

    void aReplyThatCameTooLateLeavesItsRequestUnanswered()
    {
        chooseDesign(u"one-commit");
        chooseClients(u"2");
        edit([](Experiment &experiment) {
            experiment.fault.place = {};
            experiment.firstTryDelayMs = 1000;
            experiment.policy.tries = 1;
        });
        run();
        QCOMPARE(requestCells(now()), QList<RequestCell>(2, {RequestState::Unanswered}));
        QVERIFY2(trace().text().contains("too late, ignored"), qPrintable(trace().text()));
    }

    void theTraceAndTheCodeRewindTogether_data()
    {
        QTest::addColumn<QString>("mode");
        QTest::newRow("different requests") << "different";
        QTest::newRow("the same request") << "same";
    }

    void theTraceAndTheCodeRewindTogether()
    {
        QFETCH(QString, mode);
        chooseClients(u"2");
        chooseClients(mode);
        almostFullSpeed(); // The workers take turns.
        run();
        QSet<int> followed;
        for (int cell = 0; cell < std::max<qsizetype>(1, trace().cells().size()); ++cell) {
            if (mode == "different")
                trace().clickShape(trace().cells().value(cell));
            const QList<TraceRow> rows = trace().rows();
            for (int row = 0; row < rows.size(); ++row) {
                if (rows[row].kind != TraceRow::Kind::Step)
                    continue;
                trace().clickRow(row);
                followed << rows[row].client;
                QCOMPARE(followedWorker().client, rows[row].client);
                QCOMPARE(followedWorker().tryNo, rows[row].attempt);
            }
        }
        QCOMPARE(followed.size(), 2);
    }

    void theLevelOfferedForTrafficSurvivesTheCut()
    {
        setUpTraffic(u"one-commit");
        edit([](Experiment &experiment) {
            experiment.fault.place = {};
            experiment.cutAfterRequests = 8;
            experiment.file = {Journal::Delete, Synchronous::Off};
        });
        run();
        QTRY_COMPARE(nextStep(), "Fix: synchronous = EXTRA");
        runBy([this] { click<QPushButton>("nextStep"); });
        QVERIFY(now().hasLostPower() && now().verdict() == Verdict::Once);
    }

    void theDefaultTargetFollowsTheFailure()
    {
        chooseClients(u"2");
        chooseFailure(Fault::Kind::PowerCut);
        QCOMPARE(settings().target(), FaultTarget::onlyRequest(2));
        chooseClients(u"same");
        QCOMPARE(settings().target(), FaultTarget());
        chooseFailure(Fault::Kind::PowerCut); // A race starts without a crash.
        chooseClients(u"continuous");
        QCOMPARE(settings().target(), FaultTarget::onlyRequest(20));
        chooseFailure(Fault::Kind::Kill);
        QCOMPARE(settings().target(), FaultTarget::share(300'000));
        chooseClients(u"different");
        QCOMPARE(settings().target(), FaultTarget());
    }

    void everyArmedFaultIsNamed()
    {
        const auto *more = find<QToolButton>("moreSettings");
        chooseDesign(u"mail-before-commit");
        chooseClients(u"continuous");
        const Experiment usual = settings();
        QVERIFY(otherFaults().isEmpty() && more->text() == "More settings" &&
                !find<QToolButton>("resetMoreSettings")->isVisible());
        edit([](Experiment &experiment) {
            experiment.cutAfterRequests = 13;
            experiment.service = ServiceFate::Down;
            experiment.policy.timeoutMs = 50;
            experiment.relays = 2; // It has no effect on this design.
        });
        QCOMPARE(otherFaults(), "Also set: power cut after reply 13 · service: down");
        QCOMPARE(more->text(), "More settings (3 changed)");
        click<QToolButton>("resetMoreSettings");
        QCOMPARE(settings(), usual);
        QVERIFY(otherFaults().isEmpty() && more->text() == "More settings");
    }

    void theResultOfAPowerCutFitsASmallScreen()
    {
        m_window->resize(1280, 700); // Without the title bar.
        setUpTraffic(u"one-commit", 40);
        edit([](Experiment &experiment) {
            experiment.cutAfterRequests = 8;
            experiment.file = {Journal::Wal, Synchronous::Off};
        });
        run();
        QTRY_COMPARE(nextStep(), "Fix: synchronous = FULL");
        const QWidget *outcomes = find<QAbstractScrollArea>("cutOutcomes")->viewport();
        QTRY_COMPARE(outcomes->visibleRegion().boundingRect(), outcomes->rect());
        runBy([this] { click<QPushButton>("nextStep"); });
        showLabTab(TraceColumn::Storage);
        const auto isWhollyVisible = [](const QWidget *widget) {
            return widget->isVisible() && widget->visibleRegion().boundingRect() == widget->rect();
        };
        QTRY_VERIFY(isPair() && isWhollyVisible(find<QToolButton>("addRun")));
        QTRY_VERIFY(isWhollyVisible(m_window->view().findChild<LayersView *>()));
        click<QToolButton>("addRun");
    }

    void aPowerCutDoesNotExcuseUntestedKillPoints()
    {
        setUpTraffic(u"one-commit");
        edit([](Experiment &experiment) {
            experiment.cutAfterRequests = 8;
            experiment.file.synchronous = Synchronous::Extra;
        });
        run();
        QVERIFY(now().hasLostPower() && now().totals().kills > 0 && now().totals().killPointsHit.size() < 7);
        QCOMPARE(judgementOf(now()).qualifier, Qualifier::PartlyTested);
    }

    void aLaterDifferenceEndsThePair_data()
    {
        QTest::addColumn<QString>("action");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::newRow("power cut") << "cutTraffic"
                                   << "no power cut"
                                   << "simulated power cut (worst outcome)";
        QTest::newRow("deletion") << "deleteRecords"
                                  << "no records deleted"
                                  << "records deleted: 12";
    }
    SLOW void aLaterDifferenceEndsThePair()
    {
        QFETCH(QString, action);
        QFETCH(QString, before);
        QFETCH(QString, after);
        setUpTraffic(u"effect-first");
        run();
        chooseDesign(u"one-commit");
        run();
        QVERIFY(isPair());
        press(qPrintable(action));
        QTRY_VERIFY(now().hasLostPower() || now().deletedRecords() > 0);
        settle();
        QVERIFY(!isPair() && !sceneText().contains("Before"));

        QMenu *earlier = find<QToolButton>("earlierRuns")->menu();
        Q_EMIT earlier->aboutToShow();
        earlier->actions().constFirst()->trigger();
        QVERIFY2(sceneText().contains("Before · effect first, record later · " + before), qPrintable(sceneText()));
        QVERIFY2(sceneText().contains("After · effect and record in one COMMIT · " + after), qPrintable(sceneText()));
    }

    SLOW void aHigherLevelAloneIsNotOfferedForTheFaultsOfADesign()
    {
        setUpTraffic(u"effect-first", 60);
        pauseAfterJobs(40); // The last commit is a job without a reply, which the cut may undo without harm.
        press("cutTraffic");
        QTRY_VERIFY(now().hasLostPower());
        m_window->session().setPace(Run::Unlimited);
        settle();
        QVERIFY(losesRows(now().cut()->effect()));
        QVERIFY(now().assessment().count(Verdict::Duplicate) > 0 && now().assessment().count(Verdict::Lost) == 0);
        QTRY_VERIFY(nextStep().startsWith("Fix: effect and record in one COMMIT"));
    }

    void aCutByHandIsRepeatedInsteadOfTheArmedOne()
    {
        setUpTraffic(u"one-commit", 40);
        chooseFailure(Fault::Kind::PowerCut);
        edit([](Experiment &experiment) { experiment.file = {Journal::Wal, Synchronous::Normal}; });
        pauseAfterJobs(5);
        press("cutTraffic");
        QTRY_VERIFY(now().hasLostPower());
        m_window->session().setPace(Run::Unlimited);
        settle();
        QVERIFY2(!sceneText().contains("request 20"), qPrintable(sceneText()));
        QTRY_COMPARE(nextStep(), "Fix: synchronous = FULL");
        runBy([this] { click<QPushButton>("nextStep"); });
        QVERIFY(now().hasLostPower() && now().assessment().requestCount() < 20 && isPair());
    }

    void twoChangedSettingsAreNoPair()
    {
        setUpTraffic(u"effect-first", 4);
        run();
        chooseDesign(u"one-commit");
        chooseIn("synchronous", "OFF");
        run();
        QVERIFY(!isPair());
        chooseIn("synchronous", "NORMAL");
        run();
        QVERIFY(isPair());
    }

    void aRetryContinuesTheAttemptsOfItsRequest()
    {
        chooseClients(u"3");
        edit([](Experiment &experiment) {
            experiment.requestsEach = 2;
            experiment.fault.target = FaultTarget::onlyRequest(1);
        });
        run();
        press("retry");
        QTRY_COMPARE(now().totals().retries, 4);
        settle();
        QCOMPARE(trace().cells().size(), 6);
        QMap<QString, int> sent;
        for (const Event &event : m_window->session().timeline().events()) {
            if (event.kind == EventKind::RequestSent)
                QCOMPARE(event.tryNo, ++sent[event.request->rid]);
        }
        QCOMPARE(sent.values(), (QList{3, 2, 2, 1, 1, 1}));
    }

    void clickingAStepKeepsItsRequestOpen()
    {
        chooseClients(u"3");
        run();
        const int shown = timeline().tracedRequest();
        const QStringList captions = trace().captions();
        trace().clickRow(2);
        QVERIFY(!m_window->view().playback().isAtEnd());
        QCOMPARE(timeline().tracedRequest(), shown);
        QCOMPARE(trace().captions(), captions);
        QCOMPARE(followedWorker().client, shown);
    }

    void presentingKeepsThePaceAndTheNewestRows()
    {
        setUpTraffic(u"one-commit", 100);
        speed().setSpeed(SpeedMenu::usual);
        pauseAfterJobs(30);
        m_window->setPresenting(true);
        QCoreApplication::processEvents();
        QCOMPARE(speed().speed(), SpeedMenu::usual);
        m_window->session().playUntil(Run::Unlimited, [](const Timeline &run) { return run.latest().counts().jobs >= 40; });
        QTRY_VERIFY(now().counts().jobs >= 40);
        for (const char *table : {"jobs", "requests"}) {
            const QScrollBar *bar = find<QTableView>(table)->verticalScrollBar();
            QTRY_VERIFY(bar->maximum() > 0 && bar->value() == bar->maximum());
        }
    }

    void rowsDeletedByAnotherProgramAreNamed()
    {
        setUpTraffic(u"one-commit");
        run();
        QCOMPARE(sqliteShell(file(), "DELETE FROM requests WHERE result <= 5; DELETE FROM jobs WHERE id <= 5").code, 0);
        QTRY_VERIFY2(sceneText().contains("5 deleted by another program"), qPrintable(sceneText()));
        QTRY_COMPARE(label("headlineText"), "5 of 12 requests: deleted by another program.");

        Recording pair = m_window->view().runs().constFirst();
        pair.baseline = asBaseline(pair);
        const QByteArray stored = writeRuns({{pair}});
        QCOMPARE(readRuns(stored, "pair")->constFirst().recording.baseline->cells, pair.baseline->cells);
    }

    void exclusiveChoicesAreRadioButtons()
    {
        chooseClients(u"3");
        QMenu *menu = find<QToolButton>("killTarget")->menu();
        Q_EMIT menu->aboutToShow();
        for (const QAction *action : menu->actions())
            QVERIFY(action->isSeparator() || (action->actionGroup() && action->actionGroup()->isExclusive()));
        for (QAbstractButton *segment : find<SegmentedControl>("clientMode")->findChildren<QAbstractButton *>())
            QCOMPARE(QAccessible::queryAccessibleInterface(segment)->role(), QAccessible::RadioButton);
    }
};

RETRYLAB_TEST(TestSeveralClients)
#include "tst_severalclients.moc"
