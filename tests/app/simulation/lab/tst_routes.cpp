// Property test: every route that runs an experiment gives the same replies, rows and verdict.
#include "cli/commandtable.h"
#include "course/lessons/lessonrunner.h"
#include "export/runfile/runfile.h"
#include "model/experiment/experimentfields.h"
#include "model/history/safety.h"
#include "simulation/engine/replayer.h"
#include "simulation/lab/lab.h"
#include "simulation/search/levelgrid.h"
#include "simulation/search/schedules.h"
#include "simulation/search/sweepsettings.h"
#include "support/limitedeventloop.h"
#include "support/randomruns.h"
#include "support/terminal.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSignalSpy>

using namespace retrylab;

class TestRoutes : public QObject
{
    Q_OBJECT

    /// The replies with their times, the rows and the verdict.
    static QStringList resultOf(const Recording &run)
    {
        QStringList lines;
        for (const Event &event : run.events) {
            if (event.kind == EventKind::Replied)
                lines
                    << QString("%1 ms: %2 to %3.%4").arg(event.labMs).arg(event.reply->text()).arg(event.client).arg(event.tryNo);
        }
        const Moment end = endOf(run);
        for (const Moment::Job &job : end.jobs())
            lines << QString("job %1 %2").arg(job.row.id).arg(job.row.payload);
        for (const Moment::Record &one : end.records())
            lines << QString("record %1 %2 at %3").arg(one.row.rid).arg(one.row.result.value_or(-1)).arg(one.row.storedAt);
        lines << QString("%1 emails, %2 charges").arg(end.mails().size()).arg(end.chargeCount());
        return lines << (end.hasEnded() ? verdictLabel(judgementOf(end)) : "unfinished");
    }

    static Recording runLive(const Experiment &experiment, int pace = Run::Unlimited, bool stepsInto = false)
    {
        const QTemporaryDir folder;
        Lab lab(WorkerPool::defaultProgram());
        lab.open(folder.filePath("lab.sqlite"));
        lab.setStepsInto(stepsInto);
        QSignalSpy settled(&lab, &Lab::settled);
        lab.start(experiment, pace);
        Recording recording;
        if (!settled.isEmpty() || settled.wait(waitLimitMs()))
            lab.onRun([&recording](const Run &run) { recording = run.recording(); });
        return recording;
    }

    static Case caseOf(const Experiment &experiment)
    {
        if (!experiment.fault.place)
            return lostReplyCase(sweepSettings(experiment));
        const QList<Case> cases = killPointCases(sweepSettings(experiment));
        return *std::ranges::find(cases, experiment.fault.place, [](const Case &one) { return one.experiment.fault.place; });
    }

    /// As markers, the sweep and figures do.
    static Recording runCase(const Experiment &experiment)
    {
        Lab lab(WorkerPool::defaultProgram());
        QSignalSpy ended(&lab, &Lab::caseEnded);
        lab.runCases(1, {caseOf(experiment)});
        return ended.wait(waitLimitMs()) ? ended[0][2].value<Recording>() : Recording();
    }

    static Recording runInLesson(const Experiment &experiment)
    {
        LessonRunner runner(WorkerPool::defaultProgram());
        LimitedEventLoop loop;
        Recording recording;
        connect(&runner, &LessonRunner::finished, &loop, [&](const Findings &findings) {
            recording = findings.value("run").recording;
            loop.quit();
        });
        runner.start({{"run", LessonRun::Kind::Processes, experiment, {}, {}}});
        loop.exec();
        return recording;
    }

    /// Replays the first events, and continues to the end. It has no events if the replay diverges.
    static Recording resume(const Recording &earlier, qsizetype count)
    {
        LabTest lab;
        Run run(earlier.experiment, lab.file(), lab.pool(), Replayer::optionsFor(earlier, {.skipsSyncs = true}));
        const Replayer replayer(run, earlier, count);
        LimitedEventLoop loop;
        connect(&replayer, &Replayer::arrived, &loop, &QEventLoop::quit);
        connect(&replayer, &Replayer::failed, &loop, [&loop] { loop.exit(1); });
        run.setPace(Run::Paused);
        run.start();
        if (loop.exec() != 0)
            return {};
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        return run.recording();
    }

    static void compareGrid(const Experiment &experiment, const Moment &live)
    {
        LabTest lab;
        const auto grid = runLevelGrid({caseOf(experiment)}, lab.folder(), lab.pool());
        QVERIFY(grid);
        const auto level = experiment.fault.cutsPower() ? std::optional(experiment.file.synchronous) : std::nullopt;
        QCOMPARE(std::ranges::find(grid->rows, level, &LevelGrid::Row::level)->cells[0].verdicts[0], live.verdict());
    }

    /// With the settings for which the command has an option.
    static void compareTerminal(const Experiment &drawn)
    {
        const QTemporaryDir folder;
        QJsonObject json = drawn.design.toJson();
        json["format"] = "retrylab-design";
        json["version"] = 2;
        json.remove("id");
        json["title"] = "Generated";
        QFile design(folder.filePath("design.json"));
        QVERIFY(design.open(QIODevice::WriteOnly) && design.write(QJsonDocument(json).toJson()) > 0);
        design.close();
        const QString saved = folder.filePath("run.retrylab");
        QStringList arguments{"check", design.fileName(), "--save-run", saved};
        if (!drawn.fault.losesReply) // The command takes one of the two.
            arguments << "--kill" << caseOf(drawn).id;
        const QList<CommandSpec> commands = commandTable();
        const CommandSpec &check = *std::ranges::find(commands, QString("check"), &CommandSpec::name);
        Experiment accepted;
        accepted.design = drawn.design;
        accepted.fault.place = drawn.fault.losesReply ? FaultPlace() : drawn.fault.place;
        for (const ExperimentField &field : experimentFields()) {
            const QString option = QString::fromUtf16(field.option), value = field.text(drawn);
            const auto *known = check.findNamed(option);
            if (!known || value == field.text(accepted))
                continue;
            QVERIFY(field.setText(accepted, value));
            arguments << "--" + option + (field.isFlag() ? QString() : QString(u'=' + value));
        }
        const Ended ended = retrylabRun(arguments);
        QVERIFY2((ended.code == 0) == accepted.problem().isEmpty(), qPrintable(ended.err));
        if (ended.code == 0)
            QCOMPARE(resultOf(loadRuns(saved)->constFirst().recording), resultOf(runLive(accepted)));
    }

    /// Each outcome that a saved run lists is judged as the run that continues with it is.
    static void compareCutOutcomes(Experiment experiment)
    {
        const auto saved = readRuns(writeRuns({{runLive(experiment), {}}}), "cut");
        QVERIFY(saved);
        const Moment end = endOf(saved->constFirst().recording);
        QCOMPARE(cutOutcomesOf(end).isEmpty(), !end.cut());
        experiment.cutOutcome = 0;
        for (const CutOutcome &listed : cutOutcomesOf(end)) {
            const Judgement own = judgementOf(endOf(runLive(experiment)));
            QVERIFY2(listed.result.verdict == own.verdict && listed.result.detail.qualifier == own.qualifier,
                     qPrintable(verdictLabel(own) + u' ' + settingsSummary(experiment)));
            ++experiment.cutOutcome;
        }
    }

    static QMap<Verdict, double> search(const Experiment &experiment, bool merges)
    {
        LabTest lab;
        ScheduleSearch search(experiment, {.kills = true, .merge = merges}, lab.folder(), lab.pool(), runsAtATime);
        LimitedEventLoop loop;
        QMap<Verdict, double> counts;
        connect(&search, &ScheduleSearch::finished, &loop, [&](const ScheduleReport &report) {
            loop.quit();
            QVERIFY(report.complete);
            for (const ScheduleClass &one : report.classes)
                counts[one.verdict] += one.schedules;
        });
        search.start();
        loop.exec();
        return counts;
    }

private Q_SLOTS:
    void routesAgree_data()
    {
        QTest::addColumn<int>("seed");
        Sample sample = Sample::everyNth(3);
        for (int seed = 0; seed < seedCount(48); ++seed)
            sample.newRow(QString::number(seed)) << seed;
    }

    SLOW EXHAUSTIVE void routesAgree()
    {
        QFETCH(int, seed);
        QRandomGenerator random{quint32(seed)};
        Experiment experiment = generateAnyExperiment(random);
        const auto report = qScopeGuard([&experiment] {
            if (QTest::currentTestFailed())
                qInfo().noquote() << settingsSummary(experiment);
        });
        Recording live = runLive(experiment);
        QVERIFY(endOf(live).hasEnded());
        QCOMPARE(resultOf(runLive(experiment, 1, seed % 3 == 0)), resultOf(live));
        QCOMPARE(resultOf(runInLesson(experiment)), resultOf(live));
        QCOMPARE(resultOf(resume(live, 1 + random.bounded(live.events.size()))), resultOf(live));
        compareTerminal(experiment);
        if (QTest::currentTestFailed() || experiment.isTraffic()) // The markers of traffic test a reduced experiment.
            return;
        if (experiment.script != Script() || experiment.cutOutcome > 0) {
            experiment.script = {};
            experiment.cutOutcome = 0;
            live = runLive(experiment);
        }
        QCOMPARE(resultOf(runCase(experiment)), resultOf(live));
        if (experiment.fault.cutsPower() || seed % 4 == 1)
            compareGrid(experiment, endOf(live));
    }

    void listedCutOutcomesAgreeWithTheirRuns_data() { routesAgree_data(); }

    SLOW EXHAUSTIVE void listedCutOutcomesAgreeWithTheirRuns()
    {
        QFETCH(int, seed);
        QRandomGenerator random{quint32(seed)};
        Experiment experiment;
        do {
            experiment = generateAnyExperiment(random);
            experiment.script = {};
        } while (!experiment.fault.cutsPower() || experiment.isTraffic());
        compareCutOutcomes(experiment);
    }

    void aListedCutOutcomeKeepsItsMissingEvidence()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", "before-reply");
        experiment.clients = 2;
        experiment.policy.tries = 1;
        experiment.fault.target = FaultTarget::onlyRequest(2);
        experiment.fault.setCutsPower(true);
        const Recording run = runLive(experiment);
        QCOMPARE(cutOutcomesOf(endOf(run)).constLast().result.detail.qualifier, Qualifier::Unanswered);
        compareCutOutcomes(experiment);
    }

    void aTimeoutOutlastsTheRetentionPeriod()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", "before-reply");
        experiment.policy.timeoutMs = 5000;
        experiment.keepSeconds = 2;
        QCOMPARE(endOf(runCase(experiment)).verdict(), Verdict::Duplicate);
        experiment.clients = 3;
        experiment.fault.setCutsPower(true);
        experiment.file.synchronous = Synchronous::Extra;
        QCOMPARE(endOf(runLive(experiment)).verdict(), Verdict::Duplicate);
    }

    void aTimeoutOutlastsTheLease()
    {
        const Ended ended = retrylabRun(
            words("check in-progress-lease --kill before-commit --timeout 20000 --tries 2 --format json"));
        QCOMPARE(rowsOf(ended).at(0)["verdict"].toString(), "once");
    }

    void aSweepKeepsTheTarget()
    {
        Experiment experiment = LabTest::experiment(u"effect-first", "before-insert-record");
        experiment.clients = 3;
        experiment.fault.target = FaultTarget::onlyRequest(2);
        QCOMPARE(endOf(runCase(experiment)).totals().kills, 1);
    }

    void anImplicitTimeoutTakesItsTime()
    {
        Experiment killed = LabTest::experiment(u"one-commit", "before-reply");
        killed.policy.timeoutMs = 5000;
        killed.keepSeconds = 2;
        Experiment scheduled = killed;
        scheduled.fault.place = {};
        scheduled.schedule = scheduleFromText(u"1 1 1 1 1 k1 c1 2").value_or(Schedule());
        QCOMPARE(resultOf(runLive(scheduled)), resultOf(runLive(killed)));
    }

    /// In these files, a timeout takes no time or a step takes real time.
    SAMPLED void runsFromEarlierClocksResume()
    {
        Sample sample = Sample::everyNth(5);
        for (const QFileInfo &file : QDir(RETRYLAB_SOURCE_DIR "/tests/data/skipped-timeouts").entryInfoList(QDir::Files)) {
            const auto runs = loadRuns(file.filePath());
            QVERIFY(runs);
            for (const SavedRun &run : sample.filter(*runs)) {
                const Recording &old = run.recording;
                const Recording whole = resume(old, old.events.size());
                QVERIFY2(whole.events.size() == old.events.size(), qPrintable(labelOf(old)));
                QCOMPARE(outcomeOf(endOf(whole)), outcomeOf(endOf(old)));
                QVERIFY2(endOf(resume(old, old.events.size() / 2)).hasEnded(), qPrintable(labelOf(old)));
            }
        }
    }

    void mergedAndUnmergedSearchesAgree_data()
    {
        QTest::addColumn<bool>("hasLease");
        QTest::addColumn<int>("timeoutMs");
        QTest::newRow("lease outlasts the timeout") << true << 800;
        QTest::newRow("lease expires") << true << 900;
        QTest::newRow("record outlasts the timeout") << false << 800;
        QTest::newRow("record expires") << false << 900;
    }

    SLOW void mergedAndUnmergedSearchesAgree()
    {
        QFETCH(bool, hasLease);
        QFETCH(int, timeoutMs);
        using enum Step;
        Experiment race = raceOf(LabTest::experiment(), 2);
        race.design = hasLease ? Design{"lease", {LookUp, ReserveRecord, InsertJob, FinishRecord, Reply}, true, 1}
                               : Design{"record", {LookUp, InsertRecord, InsertJob, Reply}};
        race.keepSeconds = hasLease ? std::nullopt : std::optional<qint64>(1);
        race.policy = {.tries = 2, .timeoutMs = timeoutMs};
        race.workers = 1; // This keeps the unmerged search small. Kills and retries still come in every order.
        const auto merged = search(race, true);
        QVERIFY(merged.size() > 1);
        QCOMPARE(merged, search(race, false));
    }
};

RETRYLAB_TEST(TestRoutes)
#include "tst_routes.moc"
