#include "export/lecture/chapterlecture.h"
#include "export/lecture/lecturehandout.h"
#include "export/lecture/lecturenotes.h"
#include "export/lecture/scenario.h"
#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "export/lecture/slideanswer.h"
#include "export/webpage/webpage.h"
#include "model/history/timeline.h"
#include "model/experiment/clientmode.h"
#include "narration/keymoments.h"
#include "narration/storagelayers.h"
#include "narration/prediction.h"
#include "simulation/engine/run.h"
#include "model/history/trafficscore.h"
#include "support/i18n/language.h"
#include "support/samplelecture.h"

#include <QRegularExpression>

using namespace retrylab;

/// The steps of a lecture: their questions, their file format and their notes.
class TestSlides : public QObject
{
    Q_OBJECT

    QList<SavedRun> m_own;

    static QStringList figureName(qsizetype index, NotesFigure which)
    {
        return {QString("%1-%2.png").arg(index).arg(int(which))};
    }
    static QString notesOf(const QList<SavedRun> &steps)
    {
        return lectureNotes(steps, figureName).trimmed() + lectureHandout(steps, figureName);
    }

private Q_SLOTS:
    void initTestCase() { m_own = sampleLecture(); }
    void cleanup() { Language::use("en"); }

    void longTextsDoNotOverflowASlide()
    {
        SavedRun step = m_own[1], text = m_own[5];
        step.words = step.conclusion = "A short text.";
        QCOMPARE(lectureNotes({step}, figureName).count(":::: columns"), 2);
        step.words = text.words = QString("A long caption. ").repeated(50);
        QCOMPARE(lectureNotes({step}, figureName).count(":::: columns"), 1);
        const QString slides = lectureNotes({m_own[0], text}, figureName);
        QCOMPARE(slides.count("# 2. To remember"), 2);
        QCOMPARE(slides.count("caption"), 50);
    }

    void anAnswerIsASentenceAboutTheMomentAskedFor()
    {
        using Question = SlideOptions::Question;
        const auto answer = [this](int index, Question question) {
            return slideAnswerOf({.recording = m_own[index].recording, .options = SlideOptions{.question = question}});
        };
        QCOMPARE(answer(1, Question::RowsAfterCrash).title, "The crash leaves 1 job and 0 records.");
        QCOMPARE(answer(1, Question::RowsAfterCrash).moment.counts(), (Counts{1, 0}));
        QCOMPARE(answer(1, Question::Jobs).title, "The run ends with 2 jobs.");
        QCOMPARE(answer(1, Question::Jobs).moment.counts(), (Counts{2, 1}));
        QCOMPARE(answer(1, Question::LastReply).title, "The last reply is NEW.");
        QCOMPARE(answer(1, Question::Outcome).title, "At least one request was duplicated.");
        QCOMPARE(answer(2, Question::Outcome).title, "Each request took effect once.");
        QCOMPARE(answer(3, Question::Jobs).title, "The database is corrupt.");
        QCOMPARE(answer(4, Question::Jobs).title, "The first request of client 1 ends with 2 jobs.");
        QVERIFY(!answer(1, Question::None).explanation.contains(answer(1, Question::None).title));
    }

    void aPowerCutByHandMakesTheDurabilitySettingsMatter()
    {
        Recording run = m_own[1].recording;
        QVERIFY(runSettings(run).filter("journal").isEmpty());
        Event &crash = *std::ranges::find(run.events, EventKind::Killed, &Event::kind);
        crash.byHand = crash.powerCut = true;
        QVERIFY(runSettings(run).contains("journal: DELETE") && runSettings(run).contains("synchronous: FULL"));
    }

    void aTeacherWritesTheAnswer()
    {
        for (const auto question : {SlideOptions::Question::None, SlideOptions::Question::Jobs}) {
            SavedRun step{.recording = m_own[1].recording, .options = SlideOptions{.question = question}};
            QVERIFY(!slideAnswerOf(step).explanation.isEmpty());
            step.conclusion = "Commit both together.";
            QCOMPARE(slideAnswerOf(step).explanation, step.conclusion);
            step.answerTitle = "Two commits leave a gap";
            for (const QByteArray &bytes : {writeRuns({step}), *webPage({step})}) {
                const SlideAnswer answer = slideAnswerOf(readRuns(bytes, "lecture")->constFirst());
                QCOMPARE(answer.title, step.answerTitle);
                QCOMPARE(answer.choice, question == SlideOptions::Question::None ? "" : "Answer: 2");
            }
        }
    }

    void aScenarioStatesItsLessonOnlyIfItsRunShowsIt()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            QSet<QString> titles;
            for (const Scenario &scenario : scenarios()) {
                QVERIFY2(!scenario.answerTitle().isEmpty() && !scenario.answerTitle().contains(QRegularExpression("\\d")),
                         qPrintable(scenario.id()));
                titles << scenario.answerTitle();
            }
            QCOMPARE(titles.size(), scenarios().size());
        }
        Language::use("en");
        SavedRun step = recordedStep(findScenario(u"delete-full")->experiment(), {});
        step.scenario = "delete-full";
        QCOMPARE(slideAnswerOf(step).title, "In DELETE mode, FULL can lose the last commit");
        step.recording.events = recordedStep(findScenario(u"delete-extra")->experiment(), {}).recording.events;
        QCOMPARE(slideAnswerOf(step).title, "The worst case leaves 1 job.");
    }

    void anAnswerAboutAPowerCutNamesItsConditions()
    {
        for (const auto &[id, conditions] : {std::pair(u"delete-full", "DELETE with synchronous=FULL, worst of 2 outcomes"),
                                             std::pair(u"delete-extra", "DELETE with synchronous=EXTRA"),
                                             std::pair(u"power-cut", "WAL with synchronous=NORMAL, worst of 2 outcomes")}) {
            SavedRun supplied = recordedStep(findScenario(id)->experiment(), {});
            SavedRun own = supplied, untitled = supplied;
            supplied.scenario = QString::fromUtf16(id);
            own.answerTitle = "Mine";
            own.conclusion = "My conclusion.";
            QVERIFY(slideAnswerOf(untitled).explanation.endsWith(headlineOf(endOf(untitled.recording)).detail));
            for (const SavedRun &step : {supplied, own}) {
                QVERIFY2(slideAnswerOf(step).explanation.contains(conditions), qPrintable(slideAnswerOf(step).explanation));
                QVERIFY(lectureNotes({step}, figureName).remove('\\').contains(conditions));
                QVERIFY(lectureHandout({step}, figureName).remove('\\').contains(conditions));
                QVERIFY(webPage({step})->contains(conditions));
            }
        }
    }

    void thePictureOfACommitIsStoredAsItsCut()
    {
        SavedRun step;
        step.name = "A <commit>";
        step.commitCut = CommitCut{Journal::Wal, Synchronous::Normal, CommitAction::AppendToWal, 3};
        const auto computed = withCommitPictures({step});
        QVERIFY(computed);
        const auto page = webPage(*computed);
        QVERIFY(page && page->contains("lab.sqlite-wal") && page->contains("after operation 3 of 6") &&
                !page->contains("<commit>"));
        for (const QByteArray &bytes : {writeRuns(*computed), *page}) {
            const auto read = readRuns(bytes, "runs");
            QVERIFY(read && read->size() == 1 && read->first().commitCut == step.commitCut && read->first().name == step.name);
        }
    }

    void aTrafficPairIsTitledWithBothResults()
    {
        SavedRun after = recordedStep(findScenario(u"traffic-fixed")->experiment(), "Pair");
        after.recording.baseline = asBaseline(recordedStep(findScenario(u"traffic-duplicates")->experiment(), {}).recording);
        QCOMPARE(slideAnswerOf(after).title, "Before: 3 duplicated. After: 0 duplicated, 0 lost.");
    }

    void aWebPageNamesAnInterruptedCommitAndItsRecovery()
    {
        Experiment experiment = LabTest::experiment(u"one-commit");
        experiment = killedWhere(experiment, int(experiment.design.steps.indexOf(Step::Commit)), 10, false);
        const QByteArray page = *webPage({recordedStep(experiment, "Half a commit")});
        QVERIFY(page.contains("\"inside COMMIT, before ") && page.contains("the journal restores"));
        SavedRun step = recordedStep(experiment, "Storage");
        step.options = SlideOptions{.showsStorage = true};
        QVERIFY(alternativeTextOf(step, NotesFigure::Storage).contains("the commit was incomplete"));
    }

    void aDeckGivesLongTextsTheirOwnSlides()
    {
        SavedRun step = m_own[1];
        QCOMPARE(lectureDeck({step}, figureName).count("\n# 1. "), 2);
        step.words = step.conclusion = QString("A long sentence. ").repeated(30);
        const QString deck = lectureDeck({step}, figureName);
        QCOMPARE(deck.count("\n# 1. "), 4);
        QCOMPARE(deck.count("sentence"), 60);
    }

    void everyQuestionHasACorrectChoice()
    {
        for (SavedRun step : m_own.sliced(1, 4)) {
            const Moment end = endOf(step.recording);
            for (int question = 1; question <= int(SlideOptions::Question::Outcome); ++question) {
                step.options = {.question = SlideOptions::Question(question)};
                const CrashQuestion asked = slideOf(step).prediction.value();
                const QString correct = choicesOf(asked).value(correctChoice(asked, end)), result = resultText(asked, end);
                const bool isUnlisted = !choicesOf(asked).contains(result);
                QVERIFY2(correct == result || (isUnlisted && (correct == "other" || correct == "2 or more")), qPrintable(result));
            }
        }
        const Slide corrupt = slideOf(m_own[3]);
        QCOMPARE(endOf(m_own[3].recording).verdict(), Verdict::Corrupt);
        QCOMPARE(choicesOf(*corrupt.prediction).at(correctChoice(*corrupt.prediction, endOf(m_own[3].recording))), "corrupt");
    }

    void aChosenOutcomeOfAPowerCutIsNotCalledTheWorst()
    {
        SavedRun step{.recording = m_own[3].recording};
        for (const int outcome : {0, 1}) {
            step.recording.experiment.cutOutcome = outcome;
            step.options.reset();
            QCOMPARE(slideOf(step).prediction.has_value(), outcome == 0);
            QCOMPARE(stepSettings(step).join(u' ').contains("several possible outcomes"), outcome > 0);
            for (const auto topic : {SlideOptions::Question::Outcome, SlideOptions::Question::Jobs}) {
                step.options = SlideOptions{.question = topic};
                const CrashQuestion live = questionAbout(step.recording.experiment, topic).value();
                for (const CrashQuestion &question : {slideOf(step).prediction.value(), live}) {
                    const QString text = wordsOf(question).first + wordsOf(question).second + answerLabel(question);
                    QVERIFY2(text.contains("worst", Qt::CaseInsensitive) == (outcome == 0), qPrintable(text));
                }
            }
        }
    }

    void aPowerCutAfterSeveralRepliesIsShownAndItsLossIsClear()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", "before-commit");
        setClients(experiment, 3, ClientMode::DifferentRequests);
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.fault.target = defaultTarget(experiment);
        experiment.file.journal = Journal::Wal;
        experiment.file.synchronous = Synchronous::Normal;
        const Timeline run = LabTest().run(experiment);
        const auto layersAt = [&run](qsizetype count) { return storageLayersAt(run, count, run.at(count), FinalLayers::AtEnd); };
        const QList<qsizetype> stops = keyMomentsOf(experiment, run.events());
        QVERIFY(stops.size() <= maxKeyMoments);
        QVERIFY(
            std::ranges::any_of(stops, [&](qsizetype stop) { return layersAt(stop).description().contains("job 1 (lost)"); }));
        const auto viewAt = [&](qsizetype stop) {
            return std::pair(std::ranges::count(run.events().first(stop), EventKind::Replied, &Event::kind),
                             layersAt(stop).description());
        };
        for (qsizetype i = 1; i < stops.size(); ++i) // Each key press shows something new.
            QVERIFY2(viewAt(stops[i - 1]) != viewAt(stops[i]), qPrintable(QString::number(i)));
        const QString end = layersAt(stops.constLast()).description();
        QVERIFY2(end.contains("job 1 (new row, same id)"), qPrintable(end));
    }

    void aManualPowerCutAfterSeveralRepliesIsShown()
    {
        Experiment experiment = LabTest::experiment(u"one-commit");
        setClients(experiment, maxKeyMoments + 1, ClientMode::DifferentRequests);
        experiment.fault.setCutsPower(true);
        experiment.file.journal = Journal::Wal;
        experiment.file.synchronous = Synchronous::Normal;
        LabTest lab;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        while (countOf(run.timeline(), EventKind::Replied) < maxKeyMoments) { // They use up the stops.
            run.step();
            QTRY_VERIFY(!run.isBusy());
        }
        run.killWorkers();
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        const Timeline &timeline = run.timeline();
        QVERIFY(timeline.latest().kill() && timeline.latest().kill()->byHand && timeline.latest().hasLostPower());
        QVERIFY(std::ranges::any_of(keyMomentsOf(experiment, timeline.events()), [&timeline](qsizetype stop) {
            return storageLayersAt(timeline, stop, timeline.at(stop), FinalLayers::AtEnd).description().contains("job 7 (lost)");
        }));
    }

    void aJobThatRepeatsALostOneIsStillANewRow()
    {
        Experiment experiment = LabTest::experiment(u"effect-only", "before-reply");
        setClients(experiment, 2, ClientMode::SameRequest);
        experiment.workers = 1; // The first client has its reply before the cut, and does not retry.
        experiment.fault.setCutsPower(true);
        experiment.fault.target = FaultTarget::onlyRequest(2);
        experiment.file.journal = Journal::Wal;
        experiment.file.synchronous = Synchronous::Normal;
        const QList<CutOutcome> outcomes = cutOutcomesOf(LabTest().run(experiment).latest());
        const auto allLost = std::ranges::find_if(outcomes,
                                                  [](const CutOutcome &one) { return one.result.afterKill == Counts(); });
        QVERIFY(allLost != outcomes.end());
        experiment.cutOutcome = int(allLost - outcomes.begin());
        const Timeline run = LabTest().run(experiment);
        const Moment &end = run.latest();
        const QString layers = storageLayersAt(run, run.events().size(), end, FinalLayers::AtEnd).description();
        QVERIFY2(layers.contains("job 1 (new row, same id)"), qPrintable(layers));
    }

    void aFailureGetsNoCheckMark()
    {
        Prediction skipped;
        skipped.question = questionAbout(m_own[1].recording.experiment, SlideOptions::Question::Outcome).value();
        QCOMPARE(skipped.feedback(endOf(m_own[1].recording)), "Worst outcome: duplicate");
    }

    void aPredictionOfChargesSaysSo()
    {
        const Moment end = LabTest().run(LabTest::experiment(u"payment-with-key")).latest();
        const Prediction one{{.of = Counted::Charges, .request = end.experiment().request}, 1};
        QCOMPARE(one.feedback(end).trimmed(), "Charges: You predicted 1. Correct!");
    }

    void everyPowerCutOffersCorruptionAndNamesItsLevel()
    {
        SavedRun step{.recording = m_own[1].recording};
        QVERIFY(!choicesOf(*slideOf(step).prediction).contains("corrupt"));
        QVERIFY(!slideTitle(step).contains("FULL"));
        step.recording.experiment.file.synchronous = Synchronous::Normal;
        QVERIFY(slideTitle(step).endsWith(" (DELETE, NORMAL)"));

        Experiment experiment = LabTest::experiment(u"one-commit", "after-reply");
        experiment.fault.kind = Fault::Kind::PowerCut;
        step = recordedStep(experiment, {});
        step.recording.experiment.fault = {}; // A manual power cut is not in the settings.
        QVERIFY(endOf(step.recording).verdict() != Verdict::Corrupt);
        QVERIFY(choicesOf(*slideOf(step).prediction).contains("corrupt"));
        QVERIFY(slideTitle(step).endsWith(" (DELETE, FULL)"));
    }

    void theQuestionComesAtTheChosenMoment()
    {
        SavedRun step = m_own[1];
        const QList<Event> &events = step.recording.events;
        const qsizetype crash = std::ranges::find(events, EventKind::Killed, &Event::kind) - events.begin();
        QCOMPARE(slideOf(step).askedAt, 1);
        step.options = {.question = SlideOptions::Question::Jobs, .askedAt = SlideOptions::AskedAt::BeforeCrash};
        QVERIFY(slideOf(step).askedAt > 1 && slideOf(step).askedAt <= crash);
        step.options->askedAt = SlideOptions::AskedAt::AfterCrash;
        QVERIFY(slideOf(step).askedAt > crash && slideOf(step).askedAt < events.size());
        step.options->question = SlideOptions::Question::RowsAfterCrash; // The tables would show the answer.
        QCOMPARE(slideOf(step).askedAt, 1);
        step.options->askedAt = SlideOptions::AskedAt::BeforeCrash; // A kill does not change the committed rows.
        QCOMPARE(slideOf(step).askedAt, 1);

        const Experiment replied = LabTest::experiment(u"one-commit", "after-reply");
        step = {.recording = {replied, {}, LabTest().run(replied).events()},
                .options = SlideOptions{SlideOptions::Question::LastReply, SlideOptions::AskedAt::AfterCrash}};
        const QList<Event> seen = step.recording.events.first(slideOf(step).askedAt);
        QCOMPARE(std::ranges::count(seen, EventKind::Replied, &Event::kind), 0);
    }

    void theSettingsNameTheKillThatHappened()
    {
        SavedRun step = m_own[1];
        Event &kill = *std::ranges::find(step.recording.events, EventKind::Killed, &Event::kind);
        const QString place = killLabel(step.recording.experiment);
        kill.byHand = true;
        step.recording.experiment.fault.place = FaultPlace::beforeStep(kill.step + 1);
        QVERIFY(stepSettings(step).contains("Failure: process killed " + place));
        QVERIFY(stepSettings(step).contains("Manually, during the run: kill (" + place + ")"));
    }

    void aQuestionNamesWhatWasDoneByHand()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"one-commit", "after-reply");
        experiment.fault.killLosesReply = true;
        Run run(experiment, lab.file(), lab.pool());
        const auto step = [&] { return SavedRun{.recording = {experiment, {}, run.timeline().events()}}; };
        run.start();
        LabTest::settle(run);
        QCOMPARE(slideOf(step()).interventions, QStringList{"Lost replies: 1"});
        run.deleteRecords();
        for (const QString &payload : {experiment.request.payload, experiment.request.payload, QString("other")}) {
            run.askAgain({experiment.request.scope, experiment.request.rid, payload});
            LabTest::settle(run);
        }
        QCOMPARE(
            stepSettings(step()).last(2),
            (QStringList{"Lost replies: 1", "Manually, after the run: delete records → retry ×2 → retry with another payload"}));
        QVERIFY(labelOf(step().recording).contains("records deleted"));
    }

    void theSettingsThatDecideAreNamed()
    {
        const Experiment race = findScenario(u"exercise-2")->experiment();
        const QStringList settings = decidingSettings(race);
        for (const char *setting : {"Clients: 2, the same request at the same time", "Primary key on requests: no"})
            QVERIFY2(settings.contains(setting), setting);
        QCOMPARE(decidingSettings(m_own[2].recording.experiment).size(), 1);
        QCOMPARE(decidingSettings(findScenario(u"delete-full")->experiment()).sliced(2),
                 (QStringList{"journal: DELETE", "synchronous: FULL"}));
        QVERIFY(decidingSettings(m_own[4].recording.experiment).contains("Clients: 3, different requests"));
        QVERIFY(decidingSettings(findScenario(u"traffic-fixed")->experiment()).contains("Concurrent workers: 3"));
        Experiment impatient = race;
        impatient.policy.timeoutMs = 10;
        impatient.policy.backoffMs = 5;
        QCOMPARE(decidingSettings(impatient), settings + (QStringList{"Timeout: 10 ms", "Backoff: 5 ms"}));
        const auto changes = [](const char16_t *from, const char16_t *to) {
            return changedSettings(findScenario(from)->experiment(), findScenario(to)->experiment());
        };
        QCOMPARE(changes(u"delete-full", u"delete-extra"), QStringList{"synchronous: FULL → EXTRA"});
        QCOMPARE(changes(u"kill-unsynced", u"power-cut"), QStringList{"Failure: simulated power cut after reply"});
    }

    void textSlidesAreSaved()
    {
        for (const QByteArray &bytes : {writeRuns(m_own), *webPage(m_own)}) {
            const auto read = readRuns(bytes, "lecture");
            QVERIFY(read);
            QVERIFY(read->constFirst().isText() && read->constLast().isText());
            QCOMPARE(notesOf(*read), notesOf(m_own));
        }
    }

    void earlierLecturesOpenWhole()
    {
        const auto chapter = loadRuns(RETRYLAB_SOURCE_DIR "/tests/data/chapter-version-2.retrylab");
        QVERIFY(chapter);
        QCOMPARE(chapter->size(), 19);
        for (const SavedRun &run : *chapter) {
            const Scenario *scenario = findScenario(run.scenario);
            QVERIFY2(scenario && slideOf(run).prediction, qPrintable(run.scenario));
            QCOMPARE(slideOf(run).title, scenario->title());
            QCOMPARE(slideOf(run).conclusion, scenario->conclusion());
        }
        const auto traffic = loadRuns(RETRYLAB_SOURCE_DIR "/tests/data/traffic-version-3.retrylab");
        QVERIFY(traffic);
        QCOMPARE(endOf(traffic->constFirst().recording).counts().jobs, 6);
        const auto lecture = loadRuns(RETRYLAB_SOURCE_DIR "/tests/data/pair-version-9.retrylab");
        QVERIFY(lecture);
        QVERIFY(std::ranges::any_of(
            *lecture, [](const SavedRun &run) { return run.recording.baseline && run.recording.baseline->score.duplicate > 0; }));
        const auto cut = loadRuns(RETRYLAB_SOURCE_DIR "/tests/data/power-cut-version-8.retrylab");
        QVERIFY(cut);
        QCOMPARE(cutOutcomesOf(endOf(cut->constFirst().recording)).value(0).causes.value(0).kind, CauseKind::CommitLost);
    }

    void notesHaveAlternativeTextAndTables()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            const QString notes = notesOf(m_own);
            QVERIFY(notes.startsWith("---\ntitle: 'Retries in week 7'\n") && notes.contains("\nlang: " + language + '\n'));
            QCOMPARE(notes.count(QRegularExpression(R"(!\[.{20,}\]\(\d-\d\.png\))")), 9);
            QCOMPARE(notes.count(QRegularExpression(R"(!\[\]\(\d-\d\.png ".{20,}"\))")), 8);
            const QString attempt = language == "ko" ? "시도" : "attempt";
            const QString mark = language == "ko" ? "×2 중복" : "×2 duplicate";
            const QString withShortRules = QString(notes).replace(QRegularExpression("-{4,}"), "---");
            QVERIFY(withShortRules.contains(
                QString("| id | payload | \\(%1) |  |\n|---|---|---|---|\n| 1 | report | 1 | %2 |\n| 2 | report | 2 | %2 |\n")
                    .arg(attempt, mark)));
            QVERIFY(notes.contains("- Commit together\n- Keep the record\n"));
        }
    }

    void textInNotesStaysText()
    {
        SavedRun slide;
        slide.name = "It's <b>$x$</b>";
        slide.words = "# heading\n1. item\n![a](b) @cite\n> quote\n---\n\\input{x} --flag a...b";
        const QString notes = notesOf({m_own[0], slide});
        QVERIFY2(notes.contains(R"(\<b>)") && !notes.contains(QRegularExpression(R"([^\\]<b>)")), qPrintable(notes));
        for (const char *markup : {"$x$", "\n# heading", "\n1. ", "![a]", " @cite", "\n> ", "\n\n---", "input{", "--flag", "..."})
            QVERIFY2(!notes.contains(markup), markup);
        QVERIFY(notesOf({slide}).startsWith("---\ntitle: 'It\\''s "));

        for (char mark = '!'; mark <= '~'; ++mark) {
            slide.words = QString("a %1 b%1").arg(mark);
            const QString unescaped = notesOf({m_own[0], slide}).replace(QRegularExpression(R"(\\([[:punct:]]))"), "\\1");
            QVERIFY2(unescaped.contains(slide.words), qPrintable(unescaped));
        }
    }
};

RETRYLAB_TEST(TestSlides)
#include "tst_slides.moc"
