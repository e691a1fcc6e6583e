#include "pages/crash/labview.h"
#include "ui/window/windowtest.h"
#include "views/timeline/timelineview.h"

#include <QComboBox>
#include <QLabel>
#include <QPushButton>

using namespace retrylab;

/// Messages taken into the hand in the window.
class TestDelivery : public QObject, private WindowTest
{
    Q_OBJECT

    QString headline() const { return label("headlineText"); }
    void run()
    {
        fullSpeed();
        press("run");
        settle();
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
        goBackTo(true);
        click<QPushButton>("loseMessage");
        QTRY_COMPARE(headline(), "The reply was lost. The client got nothing.");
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
        auto *timeline = find<TimelineView>();
        timeline->setFocus();
        const auto *lose = find<QPushButton>("loseMessage");
        for (int i = 0; i < 100 && !lose->isVisible(); ++i)
            QTest::keyClick(timeline, Qt::Key_Left);
        for (int i = 0; i < 100 && !lose->hasFocus(); ++i)
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QVERIFY(lose->hasFocus() && lose->accessibleDescription().contains("Reply"));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Space);
        QTRY_COMPARE(headline(), "The reply was lost. The client got nothing.");
    }

    /// It comes after the client has its answer.
    void aRequestIsHeldBack()
    {
        open();
        chooseDesign(u"one-commit");
        run();
        goBackTo(false);
        click<QPushButton>("holdMessage");
        QTRY_COMPARE(headline(), "The request is delayed. The server has not seen it.");
        QVERIFY(!find<QPushButton>("holdMessage")->isEnabled());
        press("run");
        settle();
        QCOMPARE(now().counts(), (Counts{1, 1}));
        QTRY_VERIFY(find<QPushButton>("letMessageArrive")->isVisible());
        click<QPushButton>("letMessageArrive");
        QTRY_COMPARE(headline(), "A request arrived after its client got a reply.");
        press("run");
        settle();
        QCOMPARE(countsByShell(file()), "1,1");
        QVERIFY(!find<QPushButton>("letMessageArrive")->isVisible());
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
