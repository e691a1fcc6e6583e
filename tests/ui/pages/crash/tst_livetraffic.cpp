#include "narration/subject.h"
#include "support/trafficcount.h"
#include "ui/window/windowtest.h"
#include "views/timeline/timelineview.h"

#include <QSignalSpy>

using namespace retrylab;

class TestLiveTraffic : public QObject, WindowTest
{
    Q_OBJECT

    TimelineView &timeline() const { return *m_window->view().findChild<TimelineView *>(); }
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
        for (const SceneShape &shape : timeline().scene().shapes) {
            if (shape.toolTip.contains("\nrequests: "))
                rows << shape.toolTip.section(u'\n', 1);
        }
        return rows;
    }

    template<typename Predicate>
    std::optional<SceneShape> shapeWhere(Predicate matches) const
    {
        const QList<SceneShape> shapes = timeline().scene().shapes;
        const auto found = std::ranges::find_if(shapes, matches);
        return found == shapes.end() ? std::nullopt : std::optional(*found);
    }

    void clickShape(const std::optional<SceneShape> &shape) const
    {
        QVERIFY(shape);
        QTest::mouseClick(&timeline(), Qt::LeftButton, {}, timeline().mapFromScene(shape->bounds().center()).toPoint());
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

    void theControlSaysWhatClientsSend()
    {
        const auto *button = find<QToolButton>("clientMode");
        QCOMPARE(button->accessibleName(), "Clients: 1, one request");
        chooseClients(u"different");
        QCOMPARE(button->accessibleName(), "Clients: 3, different requests");
        chooseClients(u"continuous");
        QCOMPARE(button->accessibleName(), "Clients: 3, continuously");
        chooseClients(u"same");
        QCOMPARE(button->accessibleName(), "Clients: 3, same request");
        fullSpeed();
        press("run");
        QTRY_COMPARE(now().experiment().clients, 3);
        settle();
        QTRY_VERIFY(!timeline().scene().anchors.isEmpty()); // A sequence diagram.
        for (const char *lane : {"worker 1", "worker 2", "worker 3"})
            QVERIFY2(timeline().scene().texts().join(u'\n').contains(lane), lane);
    }

    void oneClickKillsAWorker()
    {
        chooseDesign(u"one-commit");
        QTest::keyClick(m_window->view().findChild<RailView *>(), Qt::Key_Delete);
        startTraffic();
        const auto isKillButton = [](const SceneShape &shape) { return shape.source.worker >= 0; };
        QTRY_VERIFY(shapeWhere(isKillButton));
        const auto button = shapeWhere(isKillButton);
        QVERIFY(button);
        const qint64 pid = now().workers()[button->source.worker].pid;
        QVERIFY(processExists(pid));
        QVERIFY(timeline().scene().texts().join(u'\n').contains(QString("PID %1").arg(pid)));
        clickShape(button);
        QTRY_COMPARE(score().kills, 1);
        QVERIFY(!processExists(pid));
        QTRY_VERIFY(now().workers().size() > 3); // A replacement has started.
        press("stopTraffic");
        settle();
        QCOMPARE(countTraffic(liveRun(), file()), QString("%1,%1,0,0,0").arg(score().requests));
        for (const WorkerStatus &worker : now().workers())
            QTRY_VERIFY(!processExists(worker.pid));
    }

    void theFixStartsANewRowWithoutDuplicates()
    {
        chooseDesign(u"effect-first");
        clickGap(2);
        startTraffic();
        QTRY_VERIFY_WITH_TIMEOUT(score().duplicate > 0, 120'000);
        chooseDesign(u"one-commit");
        QTRY_VERIFY_WITH_TIMEOUT(now().experiment().design.id == "one-commit" && score().retries > 0, 120'000);
        press("stopTraffic");
        settle();
        QTRY_COMPARE(scoreboard().size(), 2);
        QVERIFY2(!scoreboard()[0].contains("duplicated: 0"), qPrintable(scoreboard()[0]));
        QTRY_VERIFY(scoreboard()[1].contains(QString("once: %1, duplicated: 0, lost: 0").arg(score().once)));
    }

    void selectingADuplicateOpensItsTimelineAndCause()
    {
        fullSpeed();
        chooseScenario("traffic-duplicates");
        QTRY_VERIFY(now().experiment().isTraffic());
        settle();
        const auto isDuplicate = [](const SceneShape &shape) { return shape.tone == Tone::Bad && shape.source.row >= 0; };
        QTRY_VERIFY(shapeWhere(isDuplicate));
        clickShape(shapeWhere(isDuplicate));
        QTRY_VERIFY(timeline().scene().texts().join(u'\n').contains("killed"));
        QTRY_VERIFY2(label("why").contains("a crash between an effect and its record"), qPrintable(label("why")));
        clickShape(shapeWhere([](const SceneShape &shape) { return shape.kind == SceneShape::Kind::Link; }));
        QTRY_COMPARE(scoreboard().size(), 1);
    }

    void thePowerCanBeCutAtAnyTime()
    {
        chooseDesign(u"one-commit");
        QTest::keyClick(m_window->view().findChild<RailView *>(), Qt::Key_Delete);
        chooseIn("journal", "WAL");
        chooseIn("synchronous", "NORMAL");
        startTraffic();
        QTRY_VERIFY_WITH_TIMEOUT(score().once >= 5, 120'000);
        press("cutTraffic");
        settle();
        QVERIFY(score().lost >= 5);
        QCOMPARE(countTraffic(liveRun(), file()),
                 QString("%1,%2,0,%3,0").arg(score().requests).arg(score().once).arg(score().lost));
        QTRY_VERIFY(timeline().scene().texts().contains("fsyncs"));
        QTRY_VERIFY(timeline().scene().texts().join(u'\n').contains("NORMAL, power cut"));

        fullSpeed();
        QTRY_VERIFY(nextStep().contains("FULL"));
        QTest::mouseClick(m_window->view().findChild<QAbstractButton *>("nextStep"), Qt::LeftButton);
        QTRY_COMPARE(now().experiment().file.synchronous, Synchronous::Full);
        settle();
        QVERIFY(score().hasLostPower && score().lost == 0 && score().fsyncs >= 5);
        QTRY_COMPARE(scoreboard().size(), 2);
    }

    void workersBeyondTheDiagramAreCounted()
    {
        stepByStep();
        chooseScenario("traffic-no-jitter");
        QTRY_VERIFY(timeline().scene().texts().join(u'\n').contains("and 5 more, "));
    }

    void theQueueDoesNotShowTheNextMessageAsAcknowledged()
    {
        chooseDesign(u"queue-done-last");
        startTraffic();
        const Timeline &run = m_window->session().timeline();
        const auto isNextOrder = [](const Event &event) {
            return event.kind == EventKind::RequestSent && event.request->rid == "order-6";
        };
        QTRY_VERIFY(std::ranges::any_of(run.events(), isNextOrder));
        const qsizetype sent = std::ranges::find_if(run.events(), isNextOrder) - run.events().begin() + 1;
        const QStringList lines = subjectAt(run, sent, run.at(sent)).lines.filter("order-6");
        QCOMPARE(lines.join(u' ').section(": ", 1), "delivered, no ack yet");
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
