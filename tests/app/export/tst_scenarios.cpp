#include "export/lecture/scenario.h"
#include "export/lecture/slide.h"
#include "model/experiment/clientmode.h"
#include "model/history/timeline.h"
#include "narration/keymoments.h"
#include "simulation/engine/replayer.h"
#include "support/i18n/language.h"
#include "support/samplelecture.h"

#include <QSet>

using namespace retrylab;

class TestScenarios : public QObject
{
    Q_OBJECT

    static Recording recordingOf(const Experiment &experiment)
    {
        LabTest lab(experiment.design.recordKey);
        return {experiment, "lab.sqlite", lab.run(experiment).events()};
    }

private Q_SLOTS:
    void cleanup() { Language::use("en"); }

    void theConclusionHolds_data()
    {
        QTest::addColumn<QString>("id");
        for (const Scenario &scenario : scenarios())
            QTest::newRow(qPrintable(scenario.id())) << scenario.id();
        for (const Scenario &scenario : chapterScenarios()) {
            if (scenario.options().isCovered())
                QTest::newRow(qPrintable(scenario.id())) << scenario.id();
        }
    }
    void theConclusionHolds()
    {
        QFETCH(const QString, id);
        const Scenario &scenario = *findScenario(id);
        QCOMPARE(scenario.experiment().problem(), QString());
        const Recording run = recordingOf(scenario.experiment());
        const Moment end = endOf(run);
        QCOMPARE(scenario.contradictionsIn(end).join("; "), QString());
        QVERIFY(scenario.holdsFor(end));
        const QString story = scenario.options().isCovered() ? scenario.conclusion() : scenario.caption();
        QCOMPARE(end.kill().has_value(), story.contains("killed") || scenario.experiment().fault.cutsPower() ||
                                             scenario.caption().contains("same crash") ||
                                             scenario.experiment().cutAfterRequests > 0);

        const auto question = questionAbout(scenario.experiment(), scenario.options().question);
        QVERIFY(!scenario.isInChapter() || question);
        if (question && question->topic == CrashQuestion::Topic::Count) {
            const qint64 rows = question->of == Counted::Jobs    ? end.counts().jobs
                                : question->of == Counted::Mails ? end.mails().size()
                                                                 : end.charges().size();
            QCOMPARE(answerTo(*question, end), rows);
        }

        const QList<qsizetype> moments = keyMomentsOf(run.experiment, run.events);
        QVERIFY(moments.size() >= 2 && moments.size() <= maxKeyMoments);
        QCOMPARE(moments.constLast(), run.events.size());
        for (qsizetype i = 0; i < moments.size(); ++i) // A live run, which has no future, stops at the same moments.
            QCOMPARE(keyMomentsOf(run.experiment, run.events.first(moments[i])), moments.first(i + 1));

        const auto read = readRuns(writeRuns({{.recording = run, .scenario = id}}), "saved");
        QVERIFY(read);
        QCOMPARE(slideOf(read->constFirst()).conclusion, scenario.conclusion());
    }

    void aPresenterStopsAtEachJobOfARace()
    {
        const Recording run = longRaceStep().recording;
        qsizetype jobs = 0;
        for (const qsizetype position : keyMomentsOf(run.experiment, run.events)) {
            Recording soFar = run;
            soFar.events.resize(position);
            QVERIFY(endOf(soFar).counts().jobs <= jobs + 1);
            jobs = endOf(soFar).counts().jobs;
        }
        QCOMPARE(jobs, 3);
        QVERIFY(keyMomentsOf(run.experiment, run.events).size() > maxKeyMoments); // The kills and retries have stops too.
    }

    void aPresenterSeesTheFirstDuplicateOfALargeRace()
    {
        for (const QStringView design : {u"effect-first", u"lookup-outside-no-key"}) {
            Experiment race = LabTest::experiment(design.toString());
            setClientsWithDefaults(race, 5, ClientMode::SameRequest);
            const Recording run = recordingOf(race);
            QList<qint64> jobs;
            for (const qsizetype position : keyMomentsOf(run.experiment, run.events)) {
                Recording soFar = run;
                soFar.events.resize(position);
                jobs << endOf(soFar).counts().jobs;
            }
            QVERIFY(jobs.contains(1) && jobs.contains(2) && jobs.constLast() == 5);
        }
    }

    void aPresenterSeesARetryAmongManyClients()
    {
        for (const int clients : {3, 10}) {
            Experiment crowd = LabTest::experiment(u"effect-first", "before-insert-record");
            setClientsWithDefaults(crowd, clients, ClientMode::DifferentRequests);
            const Recording run = recordingOf(crowd);
            const QList<qsizetype> moments = keyMomentsOf(run.experiment, run.events);
            const int victim = std::ranges::find(run.events, EventKind::Killed, &Event::kind)->client;
            QStringList story;
            for (const qsizetype position : moments.first(moments.size() - 1)) {
                Recording soFar = run;
                soFar.events.resize(position);
                const Moment now = endOf(soFar);
                const Moment::Client client = now.clients()[victim];
                story << (!now.kill() ? "before the crash" : client.reply ? "reply" : client.tryNo > 1 ? "retry" : "crash");
            }
            story.removeDuplicates();
            QCOMPARE(story, (QStringList{"before the crash", "crash", "retry", "reply"}));
            QVERIFY(moments.size() <= maxKeyMoments);
        }
    }

    void everyDesignHasOneInEveryLanguage()
    {
        QSet<QString> designs, texts;
        for (const QString &language : Language::all()) {
            Language::use(language);
            for (const Scenario &scenario : scenarios()) {
                designs << scenario.experiment().design.id;
                QVERIFY2(scenario.title().endsWith('?'), qPrintable(scenario.id()));
                texts << scenario.title() << scenario.caption() << scenario.conclusion();
            }
        }
        QCOMPARE(texts.size(), scenarios().size() * Language::all().size() * 3);
        QCOMPARE(designs.size(), builtInDesigns().size());
    }

    void theThreeKillCasesAreThoseOfTheChapter()
    {
        for (const Case &one : chapterCases({})) {
            const Experiment &experiment = findScenario(one.id)->experiment();
            QVERIFY(experiment.design == one.experiment.design && experiment.designOfTry(2) == one.experiment.designOfTry(2));
            QCOMPARE(experiment.fault.place.step(), one.experiment.fault.place.step());
        }
    }

    void anotherRunGetsNoConclusion()
    {
        const Scenario &scenario = *findScenario(u"after-commit");
        SavedRun saved{.recording = recordingOf(findScenario(u"effect-first")->experiment()), .scenario = scenario.id()};
        QVERIFY(slideOf(saved).conclusion.isEmpty() && slideOf(saved).title != scenario.title());
        saved.recording.experiment = scenario.experiment(); // The right settings, but other rows.
        QVERIFY(slideOf(saved).conclusion.isEmpty());
        saved.conclusion = "Mine";
        QCOMPARE(slideOf(saved).conclusion, "Mine");
    }

    void aScriptedRunCanBeResumed_data()
    {
        QTest::addColumn<QString>("id");
        for (const char *id : {"payload-conflict", "lost-reply", "exercise-1"})
            QTest::newRow(id) << id;
    }
    void aScriptedRunCanBeResumed()
    {
        QFETCH(const QString, id);
        const Scenario &scenario = *findScenario(id);
        const Recording earlier = recordingOf(scenario.experiment());
        LabTest lab;
        Run run(earlier.experiment, lab.file(), lab.pool(), Replayer::optionsFor(earlier));
        const Replayer replayer(run, earlier, earlier.events.size() - 5);
        bool hasArrived = false;
        connect(&replayer, &Replayer::arrived, &run, [&] {
            hasArrived = true;
            run.setPace(Run::Unlimited);
        });
        connect(&replayer, &Replayer::failed, &run, [&run] { run.setPace(Run::Unlimited); });
        run.setPace(Run::Paused);
        run.start();
        LabTest::settle(run);
        QVERIFY(hasArrived);
        QVERIFY(scenario.holdsFor(run.timeline().latest()));
        QCOMPARE(run.timeline().events().size(), earlier.events.size());
    }
};

RETRYLAB_TEST(TestScenarios)
#include "tst_scenarios.moc"
