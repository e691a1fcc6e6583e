#include "model/history/timeline.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/predictioncontroller.h"
#include "support/testprogram.h"

#include "ui/views/timeline/writtenrun.h"

#include <QSignalSpy>

using namespace retrylab;

class TestPredictionController : public QObject
{
    Q_OBJECT

    /// A live run that has paused after a crash.
    struct PausedRun
    {
        WrittenRun whole;
        Timeline live;
        PlaybackModel playback{live};
        PredictionController predictions{playback};
        QSignalSpy continuedLive{&predictions, &PredictionController::continueLive};

        PausedRun()
        {
            whole.handle(0, 0, true);
            live = whole.timeline().until(whole.timeline().events().size() - 1);
            whole.handle(0, 1, false, 2);
            playback.sync();
            predictions.setEnabled(true);
        }
        void appendNextEvent()
        {
            live.append(whole.timeline().events()[live.events().size()]);
            playback.sync();
        }
        Recording recording() { return {whole.timeline().experiment(), {}, whole.timeline().events()}; }
    };

private Q_SLOTS:
    void answerClosesTheQuestionAndAppliesOnlyToItsRun()
    {
        PausedRun run;
        run.predictions.askAboutLiveRun();
        const auto question = run.predictions.visibleQuestion();
        QVERIFY(question);
        run.predictions.answer({question.value_or(CrashQuestion()), 1});
        QVERIFY(!run.predictions.isAsking());
        QCOMPARE(run.continuedLive.size(), 1);
        QVERIFY(run.predictions.predictionFor(run.playback.moment()));

        run.playback.showSaved(run.recording(), false);
        QVERIFY(!run.predictions.predictionFor(run.playback.moment()));
    }

    void skippingRecordsNoPrediction()
    {
        PausedRun run;
        run.predictions.askAboutLiveRun();
        run.predictions.answer({});
        QCOMPARE(run.continuedLive.size(), 1);
        QVERIFY(!run.predictions.predictionFor(run.playback.moment()));
    }

    void continuesWhenThereIsNothingToAsk()
    {
        PausedRun run;
        run.appendNextEvent();
        run.predictions.askAboutLiveRun();
        QVERIFY(!run.predictions.isAsking());
        QCOMPARE(run.continuedLive.size(), 1);
    }

    void liveQuestionStaysOpenWhileTheUserLooksElsewhere()
    {
        PausedRun run;
        run.predictions.askAboutLiveRun();
        run.playback.seek(1);
        QVERIFY(run.predictions.hasLiveQuestion() && !run.predictions.visibleQuestion());
        run.playback.showSaved(run.recording(), false);
        QVERIFY(run.predictions.hasLiveQuestion() && !run.predictions.visibleQuestion());
        run.playback.showLive();
        QVERIFY(run.predictions.visibleQuestion());

        run.appendNextEvent();
        QVERIFY(!run.predictions.isAsking());
        QCOMPARE(run.continuedLive.size(), 0);
    }

    void disablingContinuesTheLiveRun()
    {
        PausedRun run;
        run.predictions.askAboutLiveRun();
        run.predictions.setEnabled(false);
        QVERIFY(!run.predictions.isAsking());
        QCOMPARE(run.continuedLive.size(), 1);
    }

    void savedRunHasItsOwnQuestion()
    {
        PausedRun run;
        const QSignalSpy continuedSaved(&run.predictions, &PredictionController::continueSaved);
        const auto revealUntilAsked = [&run] {
            run.playback.showSaved(run.recording(), true);
            run.playback.reveal([&run] { return run.playback.timeline().latest().kill() && run.predictions.ask({}); });
        };
        revealUntilAsked();
        QVERIFY(run.predictions.visibleQuestion() && !run.predictions.hasLiveQuestion());
        run.predictions.answer({});
        QCOMPARE(continuedSaved.size(), 1);
        QCOMPARE(run.continuedLive.size(), 0);
        run.playback.showLive();
        QVERIFY(!run.predictions.isAsking());

        run.predictions.setEnabled(false);
        revealUntilAsked();
        QVERIFY(!run.playback.hasUnrevealed());
    }

    void aRequiredPredictionBlocksTheRunExceptInAPresentation()
    {
        PausedRun run;
        CrashQuestion question;
        question.isBeforeRun = true;
        QVERIFY(run.predictions.ask(question));
        QVERIFY(!run.predictions.blocksRun());
        run.predictions.setRequired(true);
        QVERIFY(run.predictions.isRequired() && run.predictions.blocksRun());
        run.playback.setPresenting(true);
        QVERIFY(!run.predictions.isRequired() && !run.predictions.blocksRun());
    }
};

RETRYLAB_TEST(TestPredictionController)
#include "tst_predictioncontroller.moc"
