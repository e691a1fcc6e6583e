#include "pages/lab/state/playbackmodel.h"
#include "support/testprogram.h"

#include "ui/views/timeline/writtenrun.h"

using namespace retrylab;

class TestPlaybackModel : public QObject
{
    Q_OBJECT

    using Source = PlaybackModel::Source;

    /// A crash before COMMIT, followed by a successful retry.
    static Recording crashAndRetry()
    {
        WrittenRun run;
        run.handle(0, 0, true);
        run.handle(0, 1, false, 2);
        return {run.timeline().experiment(), {}, run.timeline().events()};
    }

private Q_SLOTS:
    void followsTheLiveRunOnlyFromItsEnd()
    {
        WrittenRun live;
        PlaybackModel playback(live.timeline());
        live.handle(0, 0, true);
        playback.sync();
        QCOMPARE(playback.position(), live.timeline().events().size());

        playback.seek(2);
        live.handle(0, 1, false, 2);
        playback.sync();
        QCOMPARE(playback.position(), 2);
        QVERIFY(!playback.isAtEnd());

        playback.showLive();
        QCOMPARE(playback.position(), live.timeline().events().size());
        QCOMPARE(playback.lastEvent()->kind, EventKind::Replied);
    }

    void clampsThePosition()
    {
        WrittenRun live;
        live.handle(0, 0);
        PlaybackModel playback(live.timeline());
        playback.seek(-5);
        QCOMPARE(playback.position(), 0);
        QVERIFY(!playback.lastEvent() && playback.hasRun());
        playback.seek(1000);
        QCOMPARE(playback.position(), live.timeline().events().size());
        QVERIFY(playback.isAtEnd() && playback.hasRun());
    }

    void announcesANewTimelineBeforeItsMoment()
    {
        WrittenRun live;
        PlaybackModel playback(live.timeline());
        QStringList log;
        connect(&playback, &PlaybackModel::aboutToShowLive, this, [&] { log << "live"; });
        connect(&playback, &PlaybackModel::timelineReplaced, this, [&] { log << "timeline"; });
        connect(&playback, &PlaybackModel::eventsAdded, this, [&] { log << "events"; });
        connect(&playback, &PlaybackModel::momentChanged, this,
                [&](const Moment &, int worker) { log << QString::number(worker); });
        playback.showSaved(crashAndRetry(), false);
        playback.showLive();
        QCOMPARE(log.join(u' '), "timeline events 1 live timeline events -1");
    }

    void liveRunDoesNotDisturbARecording()
    {
        WrittenRun live;
        PlaybackModel playback(live.timeline());
        playback.showSaved(crashAndRetry(), false);
        playback.seek(3);
        live.handle(0, 0);
        playback.liveRestarted();
        playback.sync();
        QCOMPARE(playback.source(), Source::Saved);
        QCOMPARE(playback.timeline().events().size(), crashAndRetry().events.size());
        QCOMPARE(playback.position(), 3);
    }

    void revealsASavedRunInSteps()
    {
        WrittenRun live;
        PlaybackModel playback(live.timeline());
        const Recording saved = crashAndRetry();
        playback.showSaved(saved, true);
        QCOMPARE(playback.source(), Source::Saved);
        QCOMPARE(playback.timeline().events().size(), 1);
        QCOMPARE(playback.recording({}).events.size(), saved.events.size());
        QCOMPARE(playback.crashPosition(), 0);

        playback.reveal([&] { return playback.lastEvent()->kind == EventKind::Killed; });
        QCOMPARE(playback.position(), playback.crashPosition());
        QVERIFY(playback.hasUnrevealed());
        playback.reveal([] { return false; });
        QCOMPARE(playback.position(), saved.events.size());
        QVERIFY(!playback.hasUnrevealed());

        playback.showSaved(saved, true);
        playback.showLive();
        QCOMPARE(playback.recording({}).events.size(), live.timeline().events().size());
    }

    void gridEndsWhenThePositionMoves()
    {
        WrittenRun live;
        PlaybackModel playback(live.timeline());
        playback.showSaved(crashAndRetry(), false);
        playback.setGridShown(true);
        playback.refresh();
        QCOMPARE(playback.subject(), PageSubject::Grid);
        playback.seek(playback.crashPosition());
        QCOMPARE(playback.lastEvent()->kind, EventKind::Killed);
        QCOMPARE(playback.subject(), PageSubject::Recording);
    }

    void crashReplayStopsAtTheCrashOrWhenTheUserSeeks()
    {
        WrittenRun live;
        PlaybackModel playback(live.timeline());
        auto *timer = playback.findChild<QTimer *>("replay");
        timer->setInterval(0);
        playback.showSaved(crashAndRetry(), false);
        playback.replayCrash();
        QVERIFY(playback.position() < playback.crashPosition());
        QTRY_VERIFY(!timer->isActive());
        QCOMPARE(playback.position(), playback.crashPosition());

        playback.replayCrash();
        playback.seek(1);
        QTRY_VERIFY(!timer->isActive());
        QCOMPARE(playback.position(), 1);
    }
};

RETRYLAB_TEST(TestPlaybackModel)
#include "tst_playbackmodel.moc"
