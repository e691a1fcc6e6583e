#include "pages/lab/labview.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"

#include <QListWidget>
#include <QPushButton>

using namespace retrylab;

/// The main page shows what a result rests on.
class TestEvidence : public QObject, private WindowTest
{
    Q_OBJECT

    TraceReader trace() const { return TraceReader(find<TimelineView>()); }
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

    void selectingARowMovesTheSlider()
    {
        run();
        const QString explanation = headlineDetail(), headline = label("headlineText");
        const PlaybackModel &playback = m_window->view().playback();
        showLabTab(TraceColumn::Trace);
        trace().clickRow(trace().rowWith("killed"));
        QCOMPARE(find<QSlider>("rewind")->value(), playback.position());
        QVERIFY(playback.moment().kill() && playback.moment().totals().retries == 0);

        trace().clickRow(trace().rowWith("worker 2: SELECT"));
        QCOMPARE(playback.lastEvent()->facts->found, false);
        QCOMPARE(headlineDetail(), explanation);
        QCOMPARE(label("headlineText"), headline);
        QCOMPARE(feedback(), "Viewing an earlier point in the run.");
        click<QPushButton>("backToResult");
        QVERIFY(playback.isAtEnd() && feedback().isEmpty());
        QCOMPARE(nextStep(), "Fix: effect and record in one COMMIT");
    }

    void repeatedAttemptsAreCounted()
    {
        run();
        QCOMPARE(trace().rowWith("attempts"), -1);
        for (int retries = 2; retries <= 5; ++retries) {
            press("retry");
            QTRY_COMPARE(now().totals().retries, retries);
            settle();
        }
        const int group = trace().rowWith("attempts 4 to 6: REPLAY");
        QVERIFY2(group > 0, qPrintable(trace().text()));
        trace().clickRow(group - 1);
        QCOMPARE(m_window->view().playback().moment().totals().retries, 2);
        trace().press(Qt::Key_Down);
        QCOMPARE(m_window->view().playback().lastEvent()->kind, EventKind::Replied);
        QCOMPARE(m_window->view().playback().lastEvent()->tryNo, 6);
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
        QTRY_COMPARE(nextStep(), "Fix: effect and record in one COMMIT");
        click<QPushButton>("nextStep");
        settle();
        QCOMPARE(now().experiment().design.id, "one-commit");
        QVERIFY(now().experiment().sharedRequest && now().verdict() == Verdict::Once);
        QVERIFY(!playFailureUnder(FaultClass::Race));
    }

    void outcomesAreListedOnlyIfThereAreSeveralAndNothingHasFollowed()
    {
        const auto *outcomes = m_window->view().findChild<QListWidget *>("cutOutcomes");
        chooseDesign(u"one-commit");
        chooseFailure(Fault::Kind::PowerCut);
        run();
        QVERIFY(now().cut() && !outcomes->isVisible());
        clickGap(6);
        run();
        QVERIFY(outcomes->isVisible() && outcomes->count() == 2);
        QTRY_COMPARE(outcomes->visualItemRect(outcomes->item(0)).top(), outcomes->visualItemRect(outcomes->item(1)).top());
        m_window->session().onRun([](Run &live) { live.deleteRecords(); });
        QTRY_VERIFY(!outcomes->isVisible());
    }

    void aPowerCutHasItsFixAndItsGridHeadline()
    {
        chooseFailure(Fault::Kind::PowerCut);
        run();
        QTRY_COMPARE(nextStep(), "Fix: effect and record in one COMMIT");
        click<QToolButton>("compareLevels");
        QTRY_COMPARE(label("headlineText"), "In DELETE mode, a power cut can lose commits below EXTRA.");
    }

    void resultsForTrafficSayThatTheyAreReduced()
    {
        chooseClients(u"continuous");
        trigger("showGuarantees");
        QCOMPARE(label("outcomeCaption"), "");
        showLabTab(TraceColumn::Levels);
        QCOMPARE(m_window->view().subject(), PageSubject::Grid);
        QVERIFY(headlineDetail().startsWith("Tested without traffic"));
    }
};

RETRYLAB_TEST(TestEvidence)
#include "tst_evidence.moc"
