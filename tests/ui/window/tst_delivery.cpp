#include "model/history/safety.h"
#include "pages/lab/bars/deliverybar.h"
#include "pages/lab/labview.h"
#include "ui/window/showntrace.h"
#include "ui/window/windowtest.h"

#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>

using namespace retrylab;

/// Messages taken into the hand in the window.
class TestDelivery : public QObject, private WindowTest
{
    Q_OBJECT

    QString headline() const { return label("headlineText"); }
    TraceView &trace() const { return showntrace::view(m_window->view()); }
    QString currentRow() const { return showntrace::currentRow(m_window->view()); }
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
        for (int i = 0; i < 100; ++i) {
            if (const QWidget *lose = find<QPushButton>("loseMessage"); lose->isVisible()) {
                const QString what = lose->parentWidget()->findChild<QLabel *>()->text();
                if (what.contains(isReply ? QStringLiteral("Reply") : QStringLiteral("Request")))
                    return;
            }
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
        QVERIFY(!find<QPushButton>("loseMessage")->isVisible());
        trace().verticalScrollBar()->triggerAction(QAbstractSlider::SliderToMaximum);
        QTest::mouseClick(trace().viewport(), Qt::LeftButton, {}, trace().rowRect(trace().itemCount() - 1).center().toPoint());
        click<QPushButton>("loseMessage");
        QTRY_COMPARE(currentRow(), "worker 2: NEW: job 1, reply lost");
        press("run");
        settle();
        QCOMPARE(headline(), "1 request, 1 job: done once.");
        QCOMPARE(now().clients()[0].tryNo, 3); // The first server had died.
    }

    /// The arrow keys lead to a message, Tab to what can become of it.
    void byKeysAlone()
    {
        open();
        chooseDesign(u"one-commit");
        run();
        trace().setFocus();
        const auto *lose = find<QPushButton>("loseMessage");
        QTest::keyClick(&trace(), Qt::Key_Home);
        for (int i = 0; i < 100 && !currentRow().contains("NEW"); ++i)
            QTest::keyClick(&trace(), Qt::Key_Down);
        for (int i = 0; i < 100 && !lose->hasFocus(); ++i)
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QVERIFY(lose->hasFocus() && lose->accessibleDescription().contains("Reply"));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Space);
        QTRY_COMPARE(currentRow(), "worker 2: NEW: job 1, reply lost");
    }

    /// It comes after the client has its answer.
    void aRequestIsHeldBack()
    {
        open();
        chooseDesign(u"one-commit");
        run();
        goBackTo(false);
        click<QPushButton>("holdMessage");
        QTRY_COMPARE(currentRow(), "client: request-7, attempt 2, delayed in the network");
        QVERIFY(!find<QPushButton>("holdMessage")->isEnabled());
        press("run");
        settle();
        QCOMPARE(now().counts(), (Counts{1, 1}));
        QTRY_VERIFY(find<QPushButton>("letMessageArrive")->isVisible());
        click<QPushButton>("letMessageArrive");
        QTRY_VERIFY2(currentRow().startsWith("client: request-7, attempt 2, reaches worker"), qPrintable(currentRow()));
        QVERIFY(trace().itemText(trace().currentItem() - 1).endsWith("NEW: job 1"));
        press("run");
        settle();
        QCOMPARE(countsByShell(file()), "1,1");
        QVERIFY(!find<QPushButton>("letMessageArrive")->isVisible());
    }

    void theFixMeetsTheDuplicatedRequest()
    {
        runWithoutKill(u"effect-first");
        QCOMPARE(judgementOf(now()).qualifier, Qualifier::NoFault);
        goBackTo(false);
        click<QPushButton>("doubleMessage");
        QTRY_COMPARE(find<QComboBox>("whichMessage")->count(), 2);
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
        click<QPushButton>("loseMessage");
        QTRY_COMPARE(currentRow(), "client: request-7, lost in the network");
        run();
        QCOMPARE(headline(), "Not tested.");
        QCOMPARE(headlineDetail(), "Nothing crashed at the kill point.");
    }

    void aDelayedRequestIsPendingUntilItIsHandled()
    {
        runWithoutKill(u"effect-only");
        goBackTo(false);
        click<QPushButton>("holdMessage");
        QTRY_COMPARE(currentRow(), "client: request-7, delayed in the network");
        run();
        QVERIFY2(headlineDetail().contains("A message is still delayed"), qPrintable(headlineDetail()));
        QTRY_VERIFY(find<QPushButton>("letMessageArrive")->isVisible());
        click<QPushButton>("letMessageArrive");
        QTRY_VERIFY(!headlineDetail().contains("still delayed"));
        run();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
    }

    /// Otherwise it would take the tables' room in a small window.
    void theBarShrinksAgainAfterAPresentation()
    {
        DeliveryBar presented, fresh;
        QFont large = fresh.font();
        large.setPixelSize(30);
        presented.setFont(large);
        for (DeliveryBar *bar : {&presented, &fresh}) {
            bar->setMessages(QList<Moment::OnItsWay>(2), false);
            QVERIFY(QTest::qWaitForWindowExposed(bar));
        }
        presented.setFont(fresh.font());
        QCOMPARE(presented.minimumSizeHint().width(), fresh.minimumSizeHint().width());
    }

    void aRequestIsDoubled()
    {
        open();
        chooseDesign(u"effect-only");
        run();
        goBackTo(false);
        click<QPushButton>("doubleMessage");
        QTRY_COMPARE(find<QComboBox>("whichMessage")->count(), 2);
        press("run");
        settle();
        QCOMPARE(headline(), "1 request, 3 jobs: done 3 times."); // One by the server that had died.
    }
};

RETRYLAB_TEST(TestDelivery)
#include "tst_delivery.moc"
