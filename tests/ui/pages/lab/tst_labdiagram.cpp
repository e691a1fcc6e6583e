#include "model/experiment/clientmode.h"
#include "pages/lab/setupcolumn.h"
#include "ui/views/timeline/diagramreader.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/guarantees/guaranteerow.h"
#include "widgets/style.h"

#include <QLabel>
#include <QPushButton>
#include <QTableView>

using namespace retrylab;

/// The diagram in the Lab, with real clicks and keys.
class TestLabDiagram : public QObject, WindowTest
{
    Q_OBJECT

    TimelineView &timeline() const { return *m_window->view().findChild<TimelineView *>(); }
    PlaybackModel &playback() const { return *m_window->view().findChild<PlaybackModel *>(); }
    DiagramReader diagram() const { return DiagramReader(&timeline()); }
    QStringList texts() const { return timeline().overview().scene().texts(); }

    void runClients(Experiment experiment, int clients, ClientMode mode = ClientMode::DifferentRequests)
    {
        setClients(experiment, clients, mode);
        openWindow({1366, 768});
        runInLab(experiment);
    }

    void stepUntil(const std::function<bool()> &isThere)
    {
        while (!isThere() && !QTest::currentTestFailed()) {
            const int events = now().experiment().clients > 0 ? now().eventCount() : 0;
            press("step");
            QTRY_VERIFY(now().experiment().clients > 0 && now().eventCount() > events &&
                        !m_window->session().choices().isEmpty());
        }
    }
    void finish()
    {
        fullSpeed();
        press("run");
        settle();
    }
    /// The whole page as a class would read it.
    QString visibleText() const
    {
        QStringList all = diagram().texts();
        for (const QLabel *label : m_window->findChildren<QLabel *>())
            all << (label->isVisible() ? label->text() : QString());
        return all.join(u'\n');
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void aClickKillsAWorkerInsideItsTransaction()
    {
        openWindow({1366, 768});
        m_window->view().setExperiment(LabTest::experiment());
        stepUntil([this] { return !now().workers().value(0).ghostJobs.isEmpty(); });
        QVERIFY(diagram().texts().contains("job") && diagram().texts().contains("0 jobs"));
        const qint64 pid = now().workers()[0].pid;
        const QList<DiagramTarget> targets = diagram().view().scene().targets;
        diagram().click(*std::ranges::find(targets, QString("worker 1"), &DiagramTarget::name));
        QTRY_COMPARE(diagram().diagram().workers[0].rolledBack, QList{DiagramRow::Job});
        QVERIFY(!processExists(pid) && now().kill()->byHand);
        finish();
        QCOMPARE(countsByShell(file()), "1,1");
        QCOMPARE(now().clients()[0].tryNo, 2);
    }

    void aKillByHandBeforeTheKillPointIsExplained()
    {
        openWindow({1366, 768});
        m_window->view().setExperiment(LabTest::experiment(u"one-commit", "before-commit"));
        stepUntil([this] { return now().workers().value(0).inTransaction; });
        QVERIFY(diagram().choose(DiagramReader::on(Choice::Kind::Kill, 0)));
        QTRY_COMPARE(now().totals().kills, 1);
        finish();
        QCOMPARE(label("headlineText"), "The kill point was not tested.");
        QCOMPARE(headlineDetail(), "Your kill came first; to test it alone, choose None as the fault.");
    }

    void theCoverHidesTheOutcomesAtTheKillPoints()
    {
        openWindow({1366, 768});
        m_window->view().panelAction(PanelToggles::Guarantees)->setChecked(true);
        finish();
        QTRY_VERIFY(m_window->view().outcomes().shown().isWhole());
        QVERIFY(diagram().choose(DiagramReader::ofKind(DiagramAction::Kind::Cover)));
        QVERIFY(m_window->view().outcomes().shown().outcomes.isEmpty());
        QVERIFY(!m_window->view().findChild<GuaranteeRow *>()->isVisible());
    }

    void aKillInARewoundRunReplaysItAndSparesTheOthers()
    {
        runClients(LabTest::experiment(), 3);
        const QList<Event> events = playback().timeline().events();
        const auto insertion = std::ranges::find_if(events, [](const Event &event) { return event.facts && event.facts->job; });
        playback().seek(insertion - events.begin() + 1);
        diagram().unfold();
        QVERIFY(diagram().choose(DiagramReader::on(Choice::Kind::Kill, insertion->worker)));
        QTRY_COMPARE(now().totals().kills, 1);
        QVERIFY(now().kill()->inTransaction && now().kill()->worker == insertion->worker);
        finish();
        QCOMPARE(now().totals().kills, 1);
        QCOMPARE(countsByShell(file()), "3,3");
    }

    void itChangesItsSizeOnlyAtTheVerdictAndOnAClick()
    {
        openWindow({1366, 768});
        Experiment experiment = LabTest::experiment(u"one-commit", "before-commit");
        setClients(experiment, 5, ClientMode::DifferentRequests);
        m_window->view().setExperiment(experiment);
        QSet<int> heights;
        const QObject context;
        connect(&playback(), &PlaybackModel::momentChanged, &context, [&] {
            if (playback().hasRun() && !now().hasEnded())
                heights << diagram().view().sizeHint().height();
        });
        almostFullSpeed();
        press("run");
        settle();
        QCOMPARE(heights.size(), 1);
        const int large = *heights.begin(), folded = diagram().view().height();
        QVERIFY2(large >= 250 && large <= 300 && folded < 45, qPrintable(QString("%1, %2").arg(large).arg(folded)));
        playback().seek(10);
        QCOMPARE(diagram().view().height(), folded);
        diagram().unfold();
        QVERIFY(diagram().view().height() >= 230);
        QCOMPARE(diagram().diagram().position, 10);
    }

    void theDefaultRunAndItsFixShowTheirWholeTraces()
    {
        openWindow({1366, 768});
        finish();
        for (const char *design : {"effect-first", "one-commit"}) {
            QTRY_COMPARE(now().experiment().design.id, design);
            settle();
            const TraceReader trace(&timeline());
            QVERIFY(diagram().view().isFolded() && trace.isInView(0) && trace.isInView(trace.view().itemCount() - 1));
            if (now().verdict() == Verdict::Duplicate) {
                QTRY_VERIFY(!nextStep().isEmpty());
                click<QPushButton>("nextStep");
            }
        }
    }

    void aClickOnAClientShowsItsTrace()
    {
        runClients(LabTest::experiment(), 7);
        diagram().unfold();
        const auto select = [this](int client) {
            return diagram().choose([client](const DiagramAction &action) {
                return action.kind == DiagramAction::Kind::Select && action.choice.index == client;
            });
        };
        for (const int client : {2, 5, 6}) { // The last two through "2 more".
            QVERIFY(select(client));
            QCOMPARE(timeline().tracedRequest(), client);
        }
        QCOMPARE(diagram().diagram().clients.constLast().number, 6);

        Experiment race = LabTest::experiment();
        setClients(race, 5, ClientMode::SameRequest);
        runInLab(race);
        diagram().unfold();
        QVERIFY(select(3));
        QVERIFY(std::ranges::count(TraceReader(&timeline()).rows(), 3, &TraceRow::client) > 2);
    }

    void theCoverHidesWhatTheClientCannotKnow()
    {
        QSettings().setValue("asksAtDeath", true);
        openWindow({1366, 768});
        QVERIFY(diagram().choose(DiagramReader::ofKind(DiagramAction::Kind::Cover)));
        QString seen;
        const QObject context;
        connect(
            &playback(), &PlaybackModel::momentChanged, &context, [&] { seen += visibleText(); }, Qt::QueuedConnection);
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(m_window->session().state() == LabSession::State::Paused && diagram().texts().contains("no reply"));
        QVERIFY(!m_window->view().predictions().isAsking());
        for (const bool isPresenting : {true, false}) {
            m_window->setPresenting(isPresenting);
            QVERIFY(diagram().diagram().isCovered);
        }
        press("run");
        settle();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QVERIFY(seen.contains("NEW: job 2"));
        QVERIFY2(!seen.contains(QRegularExpression("killed|crashed|twice|2 jobs|busy|worker 1")), qPrintable(seen));
        QVERIFY(!timeline().traceView().isVisible() && !m_window->view().findChild<QTableView *>("jobs")->isVisible());

        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTest::keyClick(m_window.get(), Qt::Key_H, Qt::ControlModifier);
        QVERIFY(timeline().traceView().isVisible() && visibleText().contains("done twice"));
    }

    void everyFaultLooksTheSameUnderTheCover()
    {
        openWindow({1366, 768});
        QVERIFY(diagram().choose(DiagramReader::ofKind(DiagramAction::Kind::Cover)));
        QList<QImage> columns;
        const Fault kill = m_window->view().experiment().fault;
        for (const Fault &fault : {kill, Fault::lostReply(), Fault{Fault::Kind::PowerCut, kill.place}}) {
            Experiment experiment = m_window->view().experiment();
            experiment.fault = fault;
            m_window->view().setExperiment(experiment);
            finishLayout();
            columns << find<SetupColumn>()->grab().toImage();
        }
        QCOMPARE(columns.count(columns.constFirst()), 3);
        QVERIFY(diagram().choose(DiagramReader::ofKind(DiagramAction::Kind::Cover)));
        QVERIFY(killPoints().isVisible());
    }

    void anOpenQuestionOffersNoFault()
    {
        QSettings().setValue("asksAtDeath", true);
        openWindow({1366, 768});
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(m_window->view().predictions().isAsking());
        QVERIFY(!diagram().offers([](const DiagramAction &action) { return action.kind <= DiagramAction::Kind::Delay; }));
    }

    void aPresenterActsByKeyboard()
    {
        openWindow({1280, 720});
        m_window->view().setExperiment(LabTest::experiment(u"effect-only"));
        stepUntil([this] { return now().counts().jobs == 1; });
        m_window->setPresenting(true);
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTest::keyClick(m_window.get(), Qt::Key_F7);
        QVERIFY(diagram().chooseInMenu("worker 1: Kill"));
        QTRY_COMPARE(now().totals().kills, 1);
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTest::keyClick(m_window.get(), Qt::Key_H);
        QVERIFY(diagram().diagram().isCovered);
        m_window->setPresenting(false);
    }

    void itMovesOnlyBetweenWatchedMoments()
    {
        openWindow({1366, 768});
        m_window->view().setExperiment(LabTest::experiment());
        for (const bool isAnimated : {false, true}) {
            for (const bool isAtFullSpeed : {false, true}) {
                m_window->view().setAnimated(isAnimated);
                bool hasMoved = false;
                const QObject context;
                connect(&playback(), &PlaybackModel::momentChanged, &context, [&] { hasMoved |= diagram().view().isMoving(); });
                isAtFullSpeed ? fullSpeed() : almostFullSpeed();
                press("run");
                settle();
                QCOMPARE(hasMoved, isAnimated && !isAtFullSpeed);
                QTRY_VERIFY(!diagram().view().isMoving());
            }
        }
    }

    void aKilledRequestsWholeTraceFits()
    {
        runClients(LabTest::experiment(u"one-commit", "before-commit"), 5);
        const TraceReader trace(&timeline());
        QVERIFY(trace.captions().contains("killed"));
        QVERIFY(trace.isInView(0) && trace.isInView(trace.view().itemCount() - 1));
    }

    void aQuestionIsAboutTheTracedRequestAndHasNoOutcomeUnderIt()
    {
        Experiment experiment = LabTest::experiment(u"effect-first", "before-insert-record");
        setClients(experiment, 3, ClientMode::DifferentRequests);
        QSettings().setValue("asksAtDeath", true);
        openWindow({1366, 768});
        m_window->view().setExperiment(experiment);
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(m_window->view().predictions().isAsking());
        QCOMPARE(label("headlineText"), "Client 1: After the retry, how many jobs for this request?");
        QVERIFY2(texts().contains("order-1 from client 1") && texts().filter("risk").isEmpty() && !texts().contains("!"),
                 qPrintable(texts().join(u'|')));
        QVERIFY(!find<QPushButton>("runButton")->property(kPrimaryProperty).toBool());
        click<QPushButton>("predict2");
        fullSpeed();
        settle();
        QVERIFY(find<QPushButton>("runButton")->property(kPrimaryProperty).toBool());
        QCOMPARE(timeline().tracedRequest(), 0);
        QVERIFY(!find<QToolButton>("histogram")->isVisible());
    }

    void aRejectedPayloadIsNotCountedAsARequestThatWasNotDone()
    {
        Experiment experiment = LabTest::experiment(u"one-commit");
        experiment.requestsEach = 2;
        experiment.script.followUps = {FollowUp::RetryWithOtherPayload};
        runClients(experiment, 3, ClientMode::SameRequest);
        QCOMPARE(m_window->view().report().headline.reason.kind, RunReason::Kind::PayloadConflict);
        QVERIFY2(texts().contains("2 requests + 1 rejected") && texts().contains("request-7 “different”: rejected"),
                 qPrintable(texts().join(u'|')));
    }

    void aRaceStartsWithoutAKillAndHasTwoColumns()
    {
        openWindow({1366, 768});
        chooseClients(u"same");
        QVERIFY(!m_window->view().experiment().fault.place);
        fullSpeed();
        for (const QStringView clients : {u"5", u"6"}) {
            chooseClients(clients);
            press("run");
            settle();
            const TraceReader trace(&timeline());
            const TraceLayout &layout = trace.view().traceLayout();
            QCOMPARE(layout.columnCount(), 2);
            QCOMPARE(trace.rows().constLast().count, clients.toInt() - 2);
        }
    }
};

RETRYLAB_TEST(TestLabDiagram)
#include "tst_labdiagram.moc"
