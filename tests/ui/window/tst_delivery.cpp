#include "model/history/safety.h"
#include "pages/lab/labview.h"
#include "ui/views/timeline/diagramreader.h"
#include "ui/window/showntrace.h"
#include "ui/window/windowtest.h"

#include <QPushButton>

using namespace retrylab;

/// Messages taken into the hand in the window.
class TestDelivery : public QObject, private WindowTest
{
    Q_OBJECT

    QString headline() const { return label("headlineText"); }
    TraceView &trace() const { return showntrace::view(m_window->view()); }
    QString currentRow() const { return showntrace::currentRow(m_window->view()); }
    DiagramReader diagram() const { return DiagramReader(m_window->view().findChild<TimelineView *>()); }
    bool offers(const char *action) const { return diagram().offers(DiagramReader::inFlight(action)); }
    void act(const char *action) const { QVERIFY2(diagram().choose(DiagramReader::inFlight(action)), action); }
    void run()
    {
        fullSpeed();
        press("run");
        settle();
    }
    void runWithoutKill(QStringView design)
    {
        open();
        chooseDesign(design);
        chooseNoFailure();
        run();
    }
    void rewindToFirstRequest()
    {
        for (const PlaybackModel &playback = m_window->view().playback();
             playback.position() > 3 && !QTest::currentTestFailed();) {
            QVERIFY(m_window->view().presenter().stepBack());
            goBackTo(false);
        }
    }
    /// Back to a moment at which a message of this kind is on its way.
    void goBackTo(bool isReply)
    {
        diagram().unfold();
        for (int i = 0; i < 100; ++i) {
            const QList<DiagramAction> drops = diagram().actions(DiagramReader::inFlight("Drop"));
            if (!drops.isEmpty() && drops[0].choice.ofReply == isReply)
                return;
            QVERIFY(m_window->view().presenter().stepBack());
        }
        QFAIL("none is on its way");
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void aReplyIsLost()
    {
        open();
        chooseDesign(u"one-commit");
        run();
        diagram().unfold();
        QVERIFY(!offers("Drop")); // Nothing is in flight, but the reply that has arrived can be dropped after all.
        QVERIFY(
            diagram().choose([](const DiagramAction &action) { return action.is(Choice::Kind::Loss) && action.choice.ofReply; }));
        QTRY_COMPARE(currentRow(), "worker 2: NEW: job 1, reply lost");
        press("run");
        settle();
        QCOMPARE(headline(), "1 request, 1 job: done once.");
        QCOMPARE(now().clients()[0].tryNo, 3); // The first server had died.
    }

    void byKeysAlone()
    {
        open();
        chooseDesign(u"one-commit");
        run();
        DiagramView &view = diagram().view();
        for (int i = 0; i < 100 && !view.hasFocus(); ++i)
            QTest::keyClick(m_window->focusWidget() ? m_window->focusWidget() : m_window.get(), Qt::Key_Tab);
        QCOMPARE(view.itemText(0).section(u':', 0, 0), "Unfold the diagram");
        QTest::keyClick(&view, Qt::Key_Return);
        for (int i = 0; i < 20 && !diagram().view().itemText(view.currentItem()).startsWith("reply to client"); ++i)
            QTest::keyClick(&view, Qt::Key_Right);
        QTest::keyClick(&view, Qt::Key_Return);
        QVERIFY(diagram().chooseInMenu("Drop"));
        QTRY_COMPARE(currentRow(), "worker 2: NEW: job 1, reply lost");
    }

    /// It comes after the client has its answer.
    void aRequestIsHeldBack()
    {
        open();
        chooseDesign(u"one-commit");
        run();
        goBackTo(false);
        act("Delay");
        QTRY_COMPARE(currentRow(), "client: request-7, attempt 2, delayed in the network");
        QVERIFY(!offers("Delay"));
        press("run");
        settle();
        QCOMPARE(now().counts(), (Counts{1, 1}));
        QTRY_VERIFY(offers("Deliver"));
        act("Deliver");
        QTRY_VERIFY2(currentRow().startsWith("client: request-7, attempt 2, reaches worker"), qPrintable(currentRow()));
        QVERIFY(trace().itemText(trace().currentItem() - 1).endsWith("NEW: job 1"));
        press("run");
        settle();
        QCOMPARE(countsByShell(file()), "1,1");
        QVERIFY(!offers("Deliver"));
    }

    void theFixMeetsTheDuplicatedRequest()
    {
        runWithoutKill(u"effect-first");
        QCOMPARE(judgementOf(now()).qualifier, Qualifier::NoFault);
        goBackTo(false);
        act("Duplicate");
        run();
        QTRY_COMPARE(nextStep(), "Fix: effect and record in one COMMIT");
        click<QPushButton>("nextStep");
        QTRY_COMPARE(now().experiment().design.id, "one-commit");
        settle();
        QCOMPARE(countOf(m_window->session().timeline(), EventKind::MessageDoubled), 1);
        QCOMPARE(judgementOf(now()), Judgement(Verdict::Once));
    }

    void aDroppedRequestDoesNotTestTheKillPoint()
    {
        openWindow({1366, 768});
        run();
        rewindToFirstRequest();
        act("Drop");
        QTRY_COMPARE(currentRow(), "client: request-7, lost in the network");
        run();
        QCOMPARE(headline(), "Not tested.");
        QCOMPARE(headlineDetail(), "Nothing crashed at the kill point.");
    }

    void aDelayedRequestIsPendingUntilItIsHandled()
    {
        runWithoutKill(u"effect-only");
        goBackTo(false);
        act("Delay");
        QTRY_COMPARE(currentRow(), "client: request-7, delayed in the network");
        run();
        QVERIFY2(headlineDetail().contains("A message is still delayed"), qPrintable(headlineDetail()));
        QTRY_VERIFY(offers("Deliver"));
        act("Deliver");
        QTRY_VERIFY(!headlineDetail().contains("still delayed"));
        run();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
    }

    void aRequestIsDoubled()
    {
        open();
        chooseDesign(u"effect-only");
        run();
        goBackTo(false);
        act("Duplicate");
        press("run");
        settle();
        QCOMPARE(headline(), "1 request, 3 jobs: done 3 times."); // One by the server that had died.
    }
};

RETRYLAB_TEST(TestDelivery)
#include "tst_delivery.moc"
