#include "export/lecture/scenario.h"
#include "export/lecture/slide.h"
#include "model/experiment/clientmode.h"
#include "model/experiment/experimentfields.h"
#include "narration/prediction.h"
#include "simulation/search/schedules.h"
#include "support/labtest.h"

using namespace retrylab;

/// If two real runs have different right answers to a question, the reader is shown different texts before answering.
class TestFairQuestions : public QObject
{
    Q_OBJECT

    struct Variant
    {
        QString name;
        Experiment experiment;
    };
    struct Answer
    {
        QString choice;
        QString run;
    };

    QHash<QString, Answer> m_answers; ///< By the text that is shown before answering.
    int m_comparisons = 0;

    static QStringList valuesOf(const ExperimentField &field, const Experiment &base)
    {
        if (field.isFlag())
            return {"true", "false"};
        if (!field.isNumber())
            return field.choices() + QStringList{"", "1", "100000", "REQUEST-7"}; // A field rejects those of another type.
        const int own = field.text(base).toInt();
        const bool isSize = field.key == QStringView(u"trafficRequests") || field.key == QStringView(u"clients") ||
                            field.key == QStringView(u"requestsEach");
        QStringList values;
        for (const int value : {field.range.low, own - 1, own + 1, own + 2, isSize ? own : field.range.high})
            values << QString::number(value);
        return values;
    }

    /// The experiment with each other value of each setting, one at a time.
    static QList<Variant> variantsOf(const Experiment &base)
    {
        QList<Variant> variants{{"unchanged", base}};
        const auto add = [&](const QString &name, const auto &change) {
            Experiment changed = base;
            change(changed);
            if (changed != base && changed.problem().isEmpty() && changed.plannedRequests() <= 50)
                variants.append({name, changed});
        };
        for (const ExperimentField &field : experimentFields()) {
            for (const QString &value : valuesOf(field, base))
                add(QString::fromUtf16(field.key) + u'=' + value, [&](Experiment &e) { field.setText(e, value); });
        }
        for (const Case &one : killPointCases(base))
            add(one.id, [&](Experiment &e) { e.fault.place = one.experiment.fault.place; });
        for (const Design &design : builtInDesigns())
            add("retried by " + design.id, [&](Experiment &e) { e.retryDesign = design; });
        for (const auto &row : enumNames<FollowUp>.rows)
            add(row.name.toString(), [&](Experiment &e) { e.script.followUps << row.value; });
        add("no crash", [](Experiment &e) { e.fault.place = {}; });
        add("kill loses reply", [](Experiment &e) { e.fault.killLosesReply = true; });
        add("second call", [](Experiment &e) { e.fatefulCall = 1; });
        add("checkpoints", [](Experiment &e) { e.file.checkpointsEachCommit = true; });
        add("long lease", [](Experiment &e) { e.design.leaseSeconds *= 100; });
        add("old requests", [](Experiment &e) { e.design.maxAgeSeconds *= 100; });
        add("JSON payloads", [](Experiment &e) { e.design.payloadAsJson = !e.design.payloadAsJson; });
        add("any payload", [](Experiment &e) { e.design.anyPayload = !e.design.anyPayload; });
        add("primary key", [](Experiment &e) { e.design.recordKey = !e.design.recordKey; });
        return variants;
    }

    /// Some settings decide only together with another one.
    static QList<Variant> combinations()
    {
        QList<Variant> all;
        const auto add = [&all](const QString &name, QStringView design, const QString &kill) -> Experiment & {
            return all.emplaceBack(Variant{name, LabTest::experiment(design, kill)}).experiment;
        };
        add("capitals", u"one-commit", "after-commit").policy.retryAs = RetryAs::UpperCase;
        Experiment &reordered = add("reordered", u"one-commit", "after-commit");
        reordered.policy.retryAs = RetryAs::OtherOrder;
        reordered.request.payload = R"({"item":"A4 paper","qty":1})";
        add("failing service", u"payment-no-key", "after-reply").service = ServiceFate::DiesBeforeAnswering;
        add("relays", u"outbox", "after-reply").relays = 2;
        add("late", u"effect-first", "after-reply").firstTryDelayMs = 400;
        Experiment &random = add("random kills", u"effect-first", "before-insert-record");
        setClients(random, 2, ClientMode::DifferentRequests);
        random.fault.target = FaultTarget::share(FaultTarget::million / 2);
        return all;
    }

    void record(const QString &conditions, const CrashQuestion &question, const Moment &end, const QString &name)
    {
        const auto [text, detail] = wordsOf(question);
        const QString shown = QStringList{conditions, text, detail}.join(u'\n');
        const Answer answer{choicesOf(question).value(correctChoice(question, end)), name};
        m_comparisons += int(m_answers.contains(shown));
        const Answer other = m_answers.value(shown, answer);
        m_answers[shown] = other;
        QVERIFY2(other.choice == answer.choice,
                 qPrintable(QString("%1\n%2: %3\n%4: %5").arg(shown, other.run, other.choice, answer.run, answer.choice)));
    }

    /// Asks every question that a slide can have, and the one that follows a crash.
    void ask(const Recording &run, const QString &name)
    {
        const Moment end = endOf(run);
        SavedRun step{.recording = run};
        const QString conditions = stepSettings(step).join(u" · ");
        for (const auto &row : enumNames<SlideOptions::Question>.rows) {
            step.options = SlideOptions{.question = row.value};
            if (const auto question = canAsk(row.value, run.experiment) ? slideOf(step).prediction : std::nullopt)
                record(conditions, *question, end, name);
        }
        Moment now(run.experiment);
        for (const Event &event : run.events) {
            now.apply(event);
            if (const auto question = questionNow(now, event))
                return record(conditions, *question, end, name);
        }
    }

private Q_SLOTS:
    void init()
    {
        m_answers.clear();
        m_comparisons = 0;
    }

    void everySettingThatDecidesIsStated_data()
    {
        QTest::addColumn<Experiment>("base");
        Sample sample = Sample::of({"capitals", "in-progress-lease", "late"});
        for (const Scenario &scenario : scenarios())
            sample.newRow(scenario.id()) << scenario.experiment();
        for (const auto &[name, experiment] : combinations())
            sample.newRow(name) << experiment;
    }
    SLOW EXHAUSTIVE void everySettingThatDecidesIsStated()
    {
        QFETCH(Experiment, base);
        QMap<QStringList, QList<Variant>> lookingAlike;
        for (const Variant &variant : variantsOf(base))
            lookingAlike[slideSettings(variant.experiment)] << variant;
        LabTest lab;
        RunExecutor executor(lab.folder(), lab.pool());
        for (const QList<Variant> &group : std::as_const(lookingAlike)) {
            for (const auto &[name, experiment] : group.size() > 1 ? group : QList<Variant>())
                executor.submit({experiment, [this, name = name](const RunResult &run) { ask(run.recording, name); }});
        }
        QTRY_VERIFY_WITH_TIMEOUT(executor.isIdle(), waitLimitMs());
        QVERIFY(m_comparisons > 0);
    }

    void everyScheduleThatDecidesIsStated_data()
    {
        QTest::addColumn<Experiment>("experiment");
        QTest::addColumn<bool>("kills");
        Sample sample = Sample::of({"race of effect-first"});
        for (const char *design :
             {"effect-first", "record-first", "lookup-outside-no-key", "deferred-begin", "mail-after-commit"}) {
            const Experiment base = LabTest::experiment(QString(design));
            sample.newRow(QString("race of ") + design) << raceOf(base, 2) << false;
            sample.newRow(QString("race and kill of ") + design) << raceOf(base, 2) << true;
            sample.newRow(QString("messages of ") + design) << lossyOf(base) << false;
        }
    }
    SLOW EXHAUSTIVE void everyScheduleThatDecidesIsStated()
    {
        QFETCH(Experiment, experiment);
        QFETCH(bool, kills);
        LabTest lab;
        ScheduleSearch search(experiment, {.kills = kills, .usualFirst = true, .maxRuns = 300}, lab.folder(), lab.pool(),
                              runsAtATime);
        connect(&search, &ScheduleSearch::runEnded, this,
                [&](const RunResult &run) { ask(run.recording, scheduleText(run.recording.experiment.schedule)); });
        bool isFinished = false;
        connect(&search, &ScheduleSearch::finished, this, [&] { isFinished = true; });
        search.start();
        QTRY_VERIFY_WITH_TIMEOUT(isFinished, waitLimitMs());
        QVERIFY(!m_answers.isEmpty());
    }

    void rowsFromEarlierRunsAreStated()
    {
        Experiment experiment = LabTest::experiment();
        experiment.emptyFirst = false;
        for (const QString &earlierId : {QString(), experiment.request.rid, QString("another")}) {
            LabTest lab;
            Experiment earlier = experiment;
            earlier.request.rid = earlierId;
            if (!earlierId.isEmpty())
                lab.run(earlier);
            ask({experiment, {}, lab.run(experiment).events()}, "after " + earlierId);
        }
    }

    void reconciliationIsStated()
    {
        LabTest lab;
        Run run(LabTest::experiment(u"payment-no-key", "before-commit"), lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        ask(run.recording(), "before");
        run.reconcile();
        LabTest::settle(run);
        ask(run.recording(), "after");
        QCOMPARE(stepSettings({.recording = run.recording()}).last(2),
                 (QStringList{"Manually, after the run: reconcile", "Refunded charges do not count"}));
    }
};

RETRYLAB_TEST(TestFairQuestions)
#include "tst_fairquestions.moc"
