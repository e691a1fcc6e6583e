#include "model/experiment/clientmode.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "widgets/style.h"

#include <QPushButton>

using namespace retrylab;

/// With several clients, whoever changes a table can be seen doing it.
class TestWorkerStrip : public QObject, WindowTest
{
    Q_OBJECT

    TimelineView &timeline() const { return *m_window->view().findChild<TimelineView *>(); }
    PlaybackModel &playback() const { return *m_window->view().findChild<PlaybackModel *>(); }
    QStringList texts() const { return timeline().overview().scene().texts(); }

    void runClients(Experiment experiment, int clients, ClientMode mode = ClientMode::DifferentRequests)
    {
        setClients(experiment, clients, mode);
        openWindow({1366, 768});
        runInLab(experiment);
    }

    /// What the strip must contain right after this event, in one of its texts. Nothing if it changed no table.
    QStringList expectedAfter(const Event &event) const
    {
        const QString name = event.relay ? QString("relay") : QString("worker %1").arg(event.worker + 1);
        if (event.kind == EventKind::Killed)
            return {"✕", event.relay ? QString("killed") : name};
        if (event.kind == EventKind::RequestReceived && !event.relay)
            return {"request received"};
        const bool hasChanged = (event.changes && !event.changes->rows.isEmpty()) || event.facts->job || event.facts->called;
        if (event.kind != EventKind::StepDone || !hasChanged)
            return {};
        const Design &design = now().experiment().design;
        const QString step = stepLine(design, (event.relay ? design.relay : design.steps)[event.step]);
        return {m_window->view().playback().isPresenting() ? QString() : name,
                event.relay ? QString("order-") : QString("order-%1").arg(event.client + 1), step};
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void showsEachChangeAndKillAndNeverMoves_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("killPoint");
        QTest::addColumn<bool>("isPresenting");
        QTest::newRow("autocommit") << "effect-first"
                                    << "before-insert-record" << false;
        QTest::newRow("relay") << "outbox"
                               << "relay-before-mark-sent" << false;
        QTest::newRow("presenting") << "one-commit"
                                    << "before-commit" << true;
    }

    void showsEachChangeAndKillAndNeverMoves()
    {
        QFETCH(QString, design);
        QFETCH(QString, killPoint);
        QFETCH(bool, isPresenting);
        runClients(LabTest::experiment(design, killPoint), 5);
        m_window->view().setPresenting(isPresenting);
        QCoreApplication::sendPostedEvents();
        const int top = timeline().traceView().y();
        const QList<Event> events = playback().timeline().events();
        int lockHolder = -1, checked = 0;
        for (qsizetype index = 1; index < events.size(); ++index) {
            const Event &event = events[index];
            playback().seek(index + 1);
            QStringList matching = texts();
            const QStringList expected = expectedAfter(event);
            for (const QString &part : expected)
                matching = matching.filter(part);
            QVERIFY2(!matching.isEmpty(), qPrintable(expected.join(u'|') + " in " + texts().join(u'|')));
            checked += int(!expected.isEmpty());

            if (event.kind == EventKind::StepDone && event.facts->txn == protocol::TxnState::Write)
                lockHolder = event.worker;
            else if (event.worker == lockHolder && (event.kind == EventKind::StepDone || event.kind == EventKind::Killed))
                lockHolder = -1;
            QVERIFY(texts().contains(lockHolder < 0 ? "write lock: free" : QString("write lock: worker %1").arg(lockHolder + 1)));
            QCOMPARE(timeline().traceView().y(), top);
        }
        QVERIFY(checked >= 15);
        QSet<int> lines; // The last one is the title of the trace.
        for (const SceneShape &shape : timeline().overview().scene().shapes)
            lines << int(shape.rect.center().y() / timeline().fontMetrics().height());
        QVERIFY(lines.size() <= 5);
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

RETRYLAB_TEST(TestWorkerStrip)
#include "tst_workerstrip.moc"
