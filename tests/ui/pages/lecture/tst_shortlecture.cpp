#include "export/lecture/lecturehandout.h"
#include "export/lecture/slide.h"
#include "export/lecturepages.h"
#include "export/textprobe.h"
#include "pages/lecture/presenting/presentation.h"
#include "support/samplelecture.h"
#include "ui/window/presentingtest.h"

using namespace retrylab;

/// The opening of the supplied lecture, its 20-minute form, and a comparison as a slide.
class TestShortLecture : public QObject, private PresentingTest
{
    Q_OBJECT

    static QList<SavedRun> openingSlides(bool runLive)
    {
        QList<SavedRun> slides;
        for (const QString id : {"covered-lost-request", "covered-kill", "covered-lost-reply"}) {
            SavedRun &slide = slides.emplaceBack(recordedStep(findScenario(id)->experiment(), "No reply"));
            slide.options = SlideOptions{.question = SlideOptions::Question::Retry, .runsLive = runLive};
        }
        return slides;
    }

    void useProjector()
    {
        m_window->showNormal(); // The offscreen screen is smaller than any projector.
        m_window->resize(1280, 720);
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }
    const PlaybackModel &playback() const { return m_window->view().playback(); }
    bool isCovered() const { return m_window->view().isServerCovered(); }
    void waitForVote(int row)
    {
        QTRY_VERIFY(m_window->presentation().row() == row && m_window->session().pendingStarts() == 0 && isAsking());
        QTRY_VERIFY(isResting());
        finishLayout();
    }
    void waitForRest()
    {
        for (int round = 0; round < 2; ++round) { // A covered slide starts to play once its run is ready.
            QTRY_VERIFY(m_window->session().pendingStarts() == 0 && isResting());
            const auto isReached = std::make_shared<std::atomic<bool>>(false);
            m_window->session().onRun([isReached](Run &) { *isReached = true; });
            QTRY_VERIFY(isReached->load());
            finishLayout();
        }
        QTRY_VERIFY(isResting());
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openForClass({1280, 720});
    }
    void cleanup()
    {
        m_window->appearance().setPresenting(false);
        tidyUp();
    }

    void threeFailuresLookTheSameUntilTheVote_data()
    {
        QTest::addColumn<bool>("runsLive");
        QTest::newRow("live") << true;
        QTest::newRow("replayed") << false;
    }
    void threeFailuresLookTheSameUntilTheVote()
    {
        QFETCH(const bool, runsLive);
        presentSlides(openingSlides(runsLive));
        useProjector();
        const QStringList causes{"The network lost the request.", "The server crashed.", "The network lost the reply."};
        const QList<qint64> jobsAtVote{0, 0, 1}, jobsAtEnd{1, 1, 2};
        QImage firstVote;
        for (int row = 0; row < causes.size(); ++row) {
            waitForVote(row);
            QCOMPARE(headline(), "Should the client retry?");
            savePicture(QString("vote-%1").arg(row));
            const QImage vote = m_window->view().grab().toImage();
            if (row == 0)
                firstVote = vote;
            QVERIFY(isCovered() && vote == firstVote);

            key(Qt::Key_2);
            waitForRest();
            QVERIFY(!isCovered() && !isAsking());
            QCOMPARE(label("slideTitle"), causes[row]);
            QCOMPARE(playback().moment().counts().jobs, jobsAtVote[row]);
            key(Qt::Key_PageDown);
            QTRY_VERIFY(playback().showsEnd());
            QCOMPARE(playback().moment().counts().jobs, jobsAtEnd[row]);
            waitForRest();
            key(Qt::Key_PageDown);
        }
    }

    void goingBackCoversTheServerAgain()
    {
        presentSlides(openingSlides(true));
        m_window->presentation().jumpTo(2);
        waitForVote(2);
        for (int press = 0; press < 2; ++press) {
            key(Qt::Key_PageDown);
            waitForRest();
        }
        QVERIFY(playback().showsEnd());
        key(Qt::Key_PageUp);
        waitForVote(2);
        QVERIFY(isCovered());
        key(Qt::Key_PageUp);
        QVERIFY(m_window->presentation().row() == 1 && playback().showsEnd() && !isCovered());
    }

    void aWhatIfSaysThatTheRequestIsNoLongerLost()
    {
        presentSlides(openingSlides(true));
        waitForVote(0);
        m_window->view().settings().chooseDesign(*findDesign(u"one-commit"));
        QTRY_VERIFY2(caption().contains("Without the slide’s message faults"), qPrintable(caption()));
    }

    void withoutQuestionsTheCoverStillLiftsFirst()
    {
        find<QAction>("asks")->trigger();
        presentSlides(openingSlides(true));
        QTRY_VERIFY(now().clients().value(0).state == Moment::Client::State::BackingOff);
        waitForRest();
        QVERIFY(isCovered() && !isAsking());
        key(Qt::Key_PageDown);
        waitForRest();
        QVERIFY(!isCovered() && !playback().showsEnd());
    }

    void printedVotesLookTheSameToo()
    {
        QSet<QString> pages, descriptions;
        for (const SavedRun &slide : openingSlides(false)) {
            const auto page = TextProbe::of({1280, 720}, slidePages({slide, 1, 3, false}, Scheme::Light).constFirst());
            QString words;
            for (const TextProbe::Word &word : page->words())
                words += word.text + u' ';
            QVERIFY(words.contains("request-7") && words.contains("retry?"));
            pages << words;
            descriptions << alternativeTextOf(slide, NotesFigure::Question);
            const QString handout = lectureHandout({slide}, [](qsizetype, NotesFigure) { return QStringList{"a.png"}; });
            QVERIFY2(handout.section("Should the client retry?", 0, 0).contains("The client has no reply."), qPrintable(handout));
        }
        QCOMPARE(pages.size(), 1);
        QCOMPARE(descriptions.size(), 1);
    }

    void aRunWithoutATimeoutIsNotCovered()
    {
        SavedRun slide = recordedStep(LabTest::experiment(u"one-commit"), "No fault");
        slide.options = SlideOptions{.question = SlideOptions::Question::Retry};
        QCOMPARE(slideOf(slide).options.question, SlideOptions::Question::Jobs);
    }

    SLOW void theShortFormTakesAtMostFiftyPresses()
    {
        presentChapter();
        useProjector();
        find<QAction>("skipOptional")->setChecked(true);
        const QList<Scenario> all = chapterScenarios();
        QStringList concluded;
        int presses = 0;
        for (; textSlide() != findScenario(u"recap")->title() && presses < 100; ++presses) {
            key(Qt::Key_PageDown);
            waitForRest();
            savePicture(QString::asprintf("short-%02d", presses + 1));
            if (const Scenario &shown = all[m_window->presentation().row()]; label("slideTitle") == shown.answerTitle())
                concluded << shown.id();
        }
        QVERIFY2(presses <= 50, qPrintable(QString::number(presses)));
        for (const QString id : {"covered-lost-reply", "lost-reply", "before-commit", "after-commit", "effect-only", "race",
                                 "power-cut", "expired-record"})
            QVERIFY2(concluded.contains(id), qPrintable(id));
    }

    void aComparisonLeadsWithItsOneDifference()
    {
        SavedRun slide = recordedStep(findScenario(u"delete-extra")->experiment(), {});
        slide.comparedRun = recordedStep(findScenario(u"delete-full")->experiment(), {}).recording;
        presentSlides({slide});
        QCOMPARE(label("slideTitle"), "Run A: synchronous: FULL");
        for (int presses = 0; presses < 20 && !find<QWidget>("sideBySide"); ++presses) {
            savePicture(QString("comparison-%1").arg(presses));
            key(Qt::Key_PageDown);
        }
        savePicture("comparison");
        QCOMPARE(label("slideTitle"), "synchronous: FULL → EXTRA");
        QString shown;
        for (const QLabel *text : m_window->view().findChildren<QLabel *>())
            shown += text->isVisible() ? text->text().replace(u'\u00a0', u' ') + u'\n' : QString();
        QVERIFY2(shown.contains("A: synchronous: FULL\n") && shown.contains("B: synchronous: EXTRA\n"), qPrintable(shown));
        QCOMPARE(shown.count(slide.recording.experiment.design.title()), 1);
        QCOMPARE(shown.count("journal: DELETE"), 1);
    }
};

RETRYLAB_TEST(TestShortLecture)
#include "tst_shortlecture.moc"
