#include "pages/crash/labview.h"
#include "ui/window/windowtest.h"

#include <QListWidget>
#include <QPushButton>

using namespace retrylab;

/// The main page shows what a result rests on.
class TestEvidence : public QObject, private WindowTest
{
    Q_OBJECT

    void run()
    {
        press("run");
        settle();
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openWindow({1366, 900});
        fullSpeed();
    }
    void cleanup() { tidyUp(); }

    void selectingAnEventMovesTheSlider()
    {
        run();
        const QString explanation = label("why");
        auto *text = find<QTextEdit>("why");
        const PlaybackModel &playback = m_window->view().playback();
        QVERIFY(text->find("kill"));
        const QPoint link = text->cursorRect().center();
        text->moveCursor(QTextCursor::Right);
        QTest::mouseClick(text->viewport(), Qt::LeftButton, {}, link);
        QCOMPARE(playback.lastEvent()->kind, EventKind::Killed);
        QCOMPARE(label("why"), explanation);
        QVERIFY(text->find("SELECT"));
        QTest::keyClick(text, Qt::Key_Return);
        QCOMPARE(playback.lastEvent()->facts->found, false);
        QCOMPARE(label("why"), explanation);
        QVERIFY(m_window->view().presenter().stepBack());
        QVERIFY(!label("why").contains("job 2"));
        QCOMPARE(nextStep(), "Back to the result");
        click<QPushButton>("nextStep");
        QCOMPARE(nextStep(), "Try the fix");
    }

    void omittedEventsAreMarked()
    {
        run();
        QVERIFY2(!label("why").contains("omitted"), qPrintable(label("why")));
        for (int retries = 2; retries <= 5; ++retries) {
            press("retry");
            QTRY_COMPARE(now().totals().retries, retries);
            settle();
        }
        QVERIFY2(label("why").contains("\n… (events omitted)\n7. "), qPrintable(label("why")));
        auto *text = find<QTextEdit>("why");
        const PlaybackModel &playback = m_window->view().playback();
        QVERIFY(text->find("omitted"));
        QTest::keyClick(text, Qt::Key_Return);
        QVERIFY(playback.isAtEnd());
        QVERIFY(text->find("7. "));
        QTest::keyClick(text, Qt::Key_Return);
        QCOMPARE(playback.lastEvent()->kind, EventKind::Replied);
        QCOMPARE(playback.lastEvent()->tryNo, 6);
    }

    void aResumedRunSaysThatItIsPaused()
    {
        run();
        find<QSlider>("rewind")->setValue(8);
        click<QPushButton>("resume");
        QTRY_VERIFY(!now().hasEnded() && now().eventCount() >= 8);
        QTRY_VERIFY2(headlineDetail().startsWith("Paused."), qPrintable(headlineDetail()));
        run();
        QVERIFY(!headlineDetail().contains("Paused"));
    }

    void aRaceIsSearchedAndSoIsItsFix()
    {
        chooseDesign(u"cache-after-commit");
        run();
        QVERIFY(playFailureUnder(FaultClass::Race));
        settle();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QTRY_COMPARE(nextStep(), "Try the fix");
        click<QPushButton>("nextStep");
        settle();
        QCOMPARE(now().experiment().design.id, "one-commit");
        QVERIFY(now().experiment().sharedRequest && now().verdict() == Verdict::Once);
        QVERIFY(!playFailureUnder(FaultClass::Race));
    }

    void outcomesOfAnEarlierMomentSaySo()
    {
        chooseDesign(u"one-commit");
        chooseFailure(Fault::Kind::PowerCut);
        run();
        const auto *outcomes = m_window->view().findChild<QListWidget *>("cutOutcomes");
        const QColor green = outcomes->item(0)->foreground().color();
        m_window->session().onRun([](Run &live) { live.deleteRecords(); });
        QTRY_VERIFY(outcomes->accessibleName().startsWith("Earlier result"));
        QVERIFY(outcomes->item(0)->foreground().color() != green);
    }

    void aPowerCutHasItsFixAndItsGridHeadline()
    {
        chooseFailure(Fault::Kind::PowerCut);
        run();
        QTRY_COMPARE(nextStep(), "Try the fix");
        trigger("compareLevels");
        QTRY_VERIFY(label("headlineText").contains("mode, a power cut is unsafe"));
    }

    void aSweepOfTrafficSaysThatItIsReduced()
    {
        chooseClients(u"continuous");
        find<QTimer>("sweepPause")->setInterval(0);
        trigger("everyGap");
        QTRY_COMPARE(m_window->view().subject(), PageSubject::Sweep);
        QVERIFY(headlineDetail().startsWith("Tested without traffic"));
    }
};

RETRYLAB_TEST(TestEvidence)
#include "tst_evidence.moc"
