#include "export/lecture/slide.h"
#include "model/experiment/clientmode.h"
#include "model/experiment/tellinggap.h"
#include "pages/lecture/presenting/presentation.h"
#include "ui/window/presentingtest.h"

using namespace retrylab;

/// A result belongs to its settings, whatever the presenter does to a slide.
class TestWhatIfs : public QObject, private PresentingTest
{
    Q_OBJECT

    static constexpr const char *kConclusion = "The planned conclusion.", *kReturns = "Page Down returns to the lecture.";

    static Recording record(const Experiment &experiment) { return {experiment, {}, LabTest().run(experiment).events()}; }
    static SavedRun slideOfKind(const QString &kind)
    {
        if (kind == "text")
            return {.recording = {}, .name = "Text"};
        Experiment experiment = LabTest::experiment(u"effect-first", "before-insert-record");
        const Scenario *scenario = findScenario(kind.section(u' ', -1));
        if (scenario)
            experiment = scenario->experiment();
        if (experiment.isTraffic())
            experiment.trafficRequests = 12;
        if (kind == "selected request")
            setClientsWithDefaults(experiment, 5, ClientMode::DifferentRequests);
        SavedRun slide{.recording = record(experiment), .conclusion = kConclusion};
        if (kind == "comparison")
            slide.comparedRun = record(LabTest::experiment(u"one-commit", "before-insert-record"));
        slide.options = slideOptions(slide);
        if (scenario && scenario->options().isCovered())
            slide.options = scenario->options();
        slide.options->runsLive = kind.startsWith("live");
        slide.options->request = kind == "selected request" ? 1 : -1;
        return slide;
    }

    LabView &lab() const { return m_window->view(); }
    bool isWhatIf() const { return QStringList{"What if?", "Outside the lecture"}.contains(label("slideTitle")); }
    bool showsLastSlide() const { return textSlide() == "The end"; }
    /// Polls more often than QTRY_VERIFY, because these tests wait thousands of times.
    static void waitUntil(const std::function<bool()> &isDone)
    {
        const QDeadlineTimer limit(waitLimitMs());
        while (!isDone() && !limit.hasExpired() && !QTest::currentTestFailed())
            QTest::qWait(2);
        QVERIFY(isDone());
    }
    /// The lab thread has done all that it was asked for, and the window has its news.
    void waitForRest()
    {
        for (int round = 0; round < 2; ++round) { // The first may start a what-if that plays by itself.
            waitUntil(
                [&] { return m_window->session().pendingStarts() == 0 && isResting() && !m_window->session().isCatchingUp(); });
            const auto isReached = std::make_shared<std::atomic<bool>>(false);
            m_window->session().onRun([isReached](Run &) { *isReached = true; });
            waitUntil([&] { return isReached->load(); });
            finishLayout();
        }
        QTRY_VERIFY(isResting());
    }
    void turn(Qt::Key which)
    {
        key(which);
        // Traffic without a limit is stopped by a second press.
        if (which == Qt::Key_PageDown && !isResting() && now().experiment().isTraffic() &&
            now().experiment().plannedRequests() > 200)
            key(which);
        waitForRest();
    }
    void goTo(const QString &moment)
    {
        m_window->presentation().jumpTo(0);
        waitForRest();
        if (moment == "start" || lecture().slides().constFirst().isText())
            return;
        turn(Qt::Key_PageDown);
        for (int presses = 0; presses < 30 && moment != "middle" && !lab().playback().showsEnd(); ++presses)
            turn(Qt::Key_PageDown);
        for (int presses = 0; presses < 3 && moment == "back from the next slide" && !showsLastSlide(); ++presses)
            turn(Qt::Key_PageDown);
        if (moment == "rewound" || moment == "back from the next slide")
            turn(Qt::Key_PageUp);
    }
    /// Returns false if the slide does not offer the change at this moment.
    bool apply(const QString &change)
    {
        const QHash<QString, std::function<void(Experiment &)>> edits{
            {"design", [](Experiment &e) { changeDesign(e, *findDesign(u"record-first")); }},
            {"level", [](Experiment &e) { e.file.synchronous = Synchronous::Off; }},
            {"kill point", [](Experiment &e) { e.fault.place = FaultPlace::beforeStep(0); }},
            {"payload", [](Experiment &e) { e.request.payload = "another"; }},
            {"clients", [](Experiment &e) {
                 setClientsWithDefaults(e, 2, e.isTraffic() ? ClientMode::DifferentRequests : ClientMode::Continuous);
             }}};
        if (edits.contains(change)) {
            key(Qt::Key_W);
            finishLayout();
            if (!killPoints().isVisible())
                return false;
            lab().settings().edit(edits[change]);
            return true;
        }
        QAction *action = find<QAction>(qPrintable(change));
        const bool isOffered = action->isEnabled();
        action->trigger();
        return isOffered;
    }
    /// Whether a verdict is on the screen. It must be that of the run that is shown, with the settings that are shown.
    bool verifyVerdict()
    {
        const Moment &end = lab().playback().timeline().latest();
        const Headline own = headlineOf(end);
        const bool isResult = own.kind == Headline::Kind::Verdict || own.text.endsWith("stopped before the first request.");
        const bool isShown = find<HeadlineBar>()->isVisible() && !isAsking() && isResult && headline() == own.text;
        [&] {
            QVERIFY(!isWhatIf() || !caption().contains(kConclusion));
            if (!isShown)
                return;
            const Experiment &ran = end.experiment(), &set = lab().experiment();
            QVERIFY2(ran.design == set.design && ran.file == set.file && ran.fault.place == set.fault.place &&
                         ran.clients == set.clients && ran.request == set.request,
                     qPrintable(caption()));
            QVERIFY(lab().figureContent().run->experiment == ran);
        }();
        return isShown && end.hasEnded();
    }
    void playWhatIf(bool hasRun)
    {
        QTRY_VERIFY2(isWhatIf(), qPrintable(label("slideTitle")));
        verifyVerdict();
        for (int presses = 0; presses < 20 && !caption().endsWith(kReturns); ++presses) {
            if (!now().experiment().isTraffic() || now().experiment().plannedRequests() <= 200)
                waitForRest();
            verifyVerdict();
            if (!caption().endsWith(kReturns))
                turn(Qt::Key_PageDown);
            QVERIFY2(isWhatIf(), "It has returned without a result.");
        }
        waitForRest();
        QVERIFY2(caption().endsWith(kReturns), qPrintable(caption()));
        QVERIFY2(!hasRun || verifyVerdict(), qPrintable(headline()));
        turn(Qt::Key_PageDown);
        QVERIFY(!isWhatIf() && place() == "1 of 2");
    }
    void finishLecture()
    {
        bool hasConcluded = lecture().slides().constFirst().isText();
        for (int presses = 0; presses < 40 && !showsLastSlide(); ++presses) {
            hasConcluded = hasConcluded || caption().endsWith(kConclusion);
            QVERIFY2(!isWhatIf(), qPrintable(caption()));
            turn(Qt::Key_PageDown);
        }
        QVERIFY(hasConcluded && showsLastSlide());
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

    void eachChangeEndsOnItsOwnVerdict_data()
    {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("moment");
        const QStringList kinds{"live after-commit",
                                "live exercise-1",
                                "live race",
                                "live power-cut",
                                "live traffic-fixed",
                                "replayed",
                                "replayed traffic-fixed",
                                "comparison",
                                "selected request",
                                "text",
                                "live covered-lost-reply",
                                "replayed covered-lost-request"};
        QStringList sampled{"live after-commit, start",   "live after-commit, middle",
                            "live traffic-fixed, middle", "live power-cut, back from the next slide",
                            "live exercise-1, end",       "live covered-lost-reply, start"};
        for (const QString &kind : kinds)
            sampled << kind + ", rewound";
        Sample sample = Sample::of(sampled);
        for (const QString &kind : kinds) {
            for (const QString moment : {"start", "middle", "end", "rewound", "back from the next slide"})
                sample.newRow(qPrintable(kind + ", " + moment)) << kind << moment;
        }
    }
    SLOW EXHAUSTIVE void eachChangeEndsOnItsOwnVerdict()
    {
        QFETCH(const QString, kind);
        QFETCH(const QString, moment);
        presentSlides({slideOfKind(kind), {.recording = {}, .name = "The end"}});
        for (const QString change : {"design", "level", "kill point", "payload", "clients", "kill", "retry", "stopTraffic",
                                     "cutTraffic", "deleteRecords", "clockHour", "reset"}) {
            goTo(moment);
            if (apply(change))
                playWhatIf(change != "reset");
            if (!QTest::currentTestFailed())
                finishLecture();
            if (QTest::currentTestFailed()) {
                savePicture("what-if-failure");
                QFAIL(qPrintable("after: " + change));
            }
        }
    }

    void aPowerCutInPlayingTrafficEndsByItself()
    {
        m_window->appearance().setAnimated(true); // The traffic then plays for seconds.
        presentSlides({slideOfKind("live traffic-fixed"), {.recording = {}, .name = "The end"}});
        waitForRest();
        key(Qt::Key_PageDown);
        QTRY_VERIFY(now().counts().jobs > 0);
        QVERIFY(apply("cutTraffic"));
        QTRY_VERIFY(caption().endsWith(kReturns));
        QVERIFY(now().hasLostPower() && verifyVerdict());
    }

    void theRunButtonPlaysAChangeToAPausedSlide()
    {
        presentSlides({slideOfKind("live after-commit"), {.recording = {}, .name = "The end"}});
        goTo("middle");
        QCOMPARE(find<QAction>("run")->text(), "Resume");
        QVERIFY(apply("design"));
        QCOMPARE(find<QAction>("run")->text(), "Run");
        find<QAction>("run")->trigger();
        QTRY_COMPARE(now().experiment().design.id, "record-first");
        QVERIFY(isWhatIf());
    }

    void anOldVerdictNeverStandsUnderANewDesign()
    {
        presentSlides({slideOfKind("live race"), {.recording = {}, .name = "The end"}});
        goTo("rewound");
        QVERIFY(apply("design"));
        QCOMPARE(headline(), "The settings have changed. Run again.");
        turn(Qt::Key_PageUp); // It withdraws the change.
        QVERIFY(!isWhatIf() && lab().experiment().design == findScenario(u"race")->experiment().design);
    }
};

RETRYLAB_TEST(TestWhatIfs)
#include "tst_whatifs.moc"
