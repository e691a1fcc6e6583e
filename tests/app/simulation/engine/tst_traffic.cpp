#include "export/lecture/settingstext.h"
#include "export/lecture/trafficcaption.h"
#include "export/runfile/runfile.h"
#include "export/webpage/pagedata.h"
#include "model/experiment/clientmode.h"
#include "model/experiment/savedexperiment.h"
#include "model/history/safety.h"
#include "model/history/trafficscore.h"
#include "narration/headline.h"
#include "narration/powercuttext.h"
#include "narration/prediction.h"
#include "narration/requeststatetext.h"
#include "narration/why.h"
#include "simulation/engine/replayer.h"
#include "storage/labfile/observer.h"
#include "support/disktrouble.h"
#include "support/labtest.h"
#include "support/sample.h"
#include "support/trafficcount.h"

#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <csignal>

using namespace retrylab;

class TestTraffic : public QObject
{
    Q_OBJECT

    static Experiment traffic(QStringView design, int requests, const QString &killPoint = {})
    {
        Experiment experiment;
        experiment.design = *findDesign(design);
        setClients(experiment, 5, ClientMode::Continuous);
        experiment.trafficRequests = requests;
        experiment.fault.target = FaultTarget::share(FaultTarget::million / 4);
        return killPoint.isEmpty() ? experiment : *killedAt(experiment, killPoint);
    }

    /// `onEvent` may act on the run.
    static Recording record(LabTest &lab, const Experiment &experiment, int pace = Run::Unlimited,
                            const std::function<void(Run &, const Event &)> &onEvent = {})
    {
        Run run(experiment, lab.file(), lab.pool(), {.skipsSyncs = true});
        run.setPace(pace);
        if (onEvent)
            connect(&run, &Run::happened, &run, [&](const Event &event) { onEvent(run, event); });
        run.start();
        LabTest::settle(run);
        return run.recording();
    }

    static QString scoreText(const Recording &run)
    {
        const TrafficScore score = scoreOf(endOf(run));
        return QString("%1,%2,%3,%4,%5")
            .arg(score.requests)
            .arg(score.once)
            .arg(score.duplicate)
            .arg(score.lost)
            .arg(score.other);
    }

    static QStringList repliesWithTimes(const Recording &run)
    {
        QStringList replies;
        for (const Event &event : run.events) {
            if (event.kind == EventKind::Replied)
                replies << QString("%1 %2 %3").arg(event.labMs).arg(event.request->rid, event.reply->text());
        }
        return replies;
    }

    static Experiment anywhere(QStringView design, int requests, int clients = 5)
    {
        Experiment experiment;
        experiment.design = *findDesign(design);
        setClientsWithDefaults(experiment, clients, ClientMode::Continuous);
        experiment.trafficRequests = requests;
        return experiment;
    }

    static int countKind(const Recording &run, EventKind kind) { return int(std::ranges::count(run.events, kind, &Event::kind)); }

private Q_SLOTS:
    void scoreEqualsAnIndependentCount_data()
    {
        QTest::addColumn<QString>("design");
        Sample sample = Sample::of({"one-commit", "effect-first", "record-first", "outbox"});
        for (const Design &design : builtInDesigns())
            sample.newRow(design.id) << design.id;
    }
    /// At every kill point, and after a power cut.
    SLOW EXHAUSTIVE void scoreEqualsAnIndependentCount()
    {
        QFETCH(const QString, design);
        const Experiment base = traffic(design, 12);
        Experiment cut = base;
        cut.file.journal = Journal::Wal;
        cut.file.synchronous = Synchronous::Normal;
        cut.cutAfterRequests = 6;
        QList<Experiment> experiments{cut};
        for (const Case &one : killPointCases(base)) {
            experiments << base;
            experiments.last().fault.place = one.experiment.fault.place;
        }
        int kills = 0;
        for (const Experiment &experiment : std::as_const(experiments)) {
            LabTest lab(experiment.design.recordKey);
            const Recording run = record(lab, experiment);
            const QString where = experiment.cutAfterRequests > 0 ? "power cut: " : killLabel(experiment) + ": ";
            QCOMPARE(where + scoreText(run), where + countTraffic(run, lab.file()));
            if (experiment.cutAfterRequests == 0) {
                QCOMPARE(scoreOf(endOf(run)).requests, 12);
                QCOMPARE(scoreOf(endOf(run)).kills, countKind(run, EventKind::Killed));
                kills += countKind(run, EventKind::Killed);
            }
        }
        QVERIFY(kills > 0);
    }

    void killsAnywhereFindWhatCheckFinds_data() { scoreEqualsAnIndependentCount_data(); }

    SLOW EXHAUSTIVE void killsAnywhereFindWhatCheckFinds()
    {
        QFETCH(const QString, design);
        QStringList verdicts;
        for (const auto &row : rowsOf(retrylabRun(words("check --format json") << design)))
            verdicts << row.toObject()["verdict"].toString();
        const QJsonObject row = rowsOf(retrylabRun(
            words("run traffic --requests 300 --kill anywhere --kill-rate 0.3 --tries 20 --format json") << design))[0]
                                    .toObject();
        QVERIFY(!verdicts.isEmpty() && row["kills"].toInt() > 60);
        QCOMPARE(row["duplicate"].toInt() > 0, verdicts.contains("duplicate"));
        QCOMPARE(row["lost"].toInt() > 0, verdicts.contains("lost"));
        QCOMPARE(row["other"].toInt(-1), 0);
    }

    void everyDesignHasTheSameFirstAttemptsKilled()
    {
        QList<QSet<QString>> killed;
        for (const QStringView design : {u"effect-first", u"one-commit", u"outbox"}) {
            LabTest lab;
            killed.emplaceBack();
            const Recording run = record(lab, anywhere(design, 40), Run::Unlimited, [&killed](Run &live, const Event &event) {
                if (event.kind == EventKind::Killed && !event.relay && event.tryNo == 1)
                    killed.last() << live.timeline().latest().workers()[event.worker].request.rid;
            });
            QVERIFY(!hasMissedKillPoint(endOf(run)));
            QCOMPARE(killed.constLast(), killed.constFirst());
        }
    }

    void theStatesForetellTheResult_data() { scoreEqualsAnIndependentCount_data(); }

    /// With the window's defaults: a finished request keeps its state, and one at risk comes to harm.
    SAMPLED void theStatesForetellTheResult()
    {
        QFETCH(const QString, design);
        LabTest lab(findDesign(design)->recordKey);
        const Recording run = record(lab, anywhere(design, 50));
        const Moment end = endOf(run);
        const QList<RequestCell> final = requestCells(end);
        QCOMPARE(scoreText(run), countTraffic(run, lab.file()));
        QCOMPARE(scoreOf(end).other, 0);
        QCOMPARE(verdictTone(judgementOf(end)) == VerdictTone::Good, scoreOf(end).once == 50);
        QSet<int> warned;
        Moment now(run.experiment);
        for (const Event &event : run.events) {
            now.apply(event);
            QVERIFY(now.hasEnded() || verdictTone(headlineOf(now).verdict.value_or(Verdict::Nothing)) != VerdictTone::Good);
            const QList<RequestCell> cells = requestCells(now);
            for (int i = 0; i < cells.size(); ++i) {
                const VerdictTone tone = stateTone(cells[i].state);
                if (tone == VerdictTone::Warning)
                    warned << i;
                if (tone != VerdictTone::Neutral)
                    QCOMPARE(stateTone(final[i].state), tone == VerdictTone::Good ? tone : VerdictTone::Bad);
                QVERIFY(cells[i].state != RequestState::Duplicated || warned.contains(i));
            }
        }
    }

    void theReceiverGetsCreditForTheOutboxFix()
    {
        Experiment experiment = anywhere(u"outbox", 50);
        LabTest alone, deduplicated;
        const int duplicates = scoreOf(endOf(record(alone, experiment))).duplicate;
        experiment.receiverRecognises = true;
        const Moment end = endOf(record(deduplicated, experiment));
        QCOMPARE(verdictTone(judgementOf(end)), VerdictTone::Good);
        QVERIFY(duplicates > 0);
        QCOMPARE(reasonOf(end).safeguard, Safeguard::Kind::Deduplicated);
    }

    void aRunThatMissedAKillPointIsNotSafe()
    {
        LabTest lab;
        const Moment end = endOf(record(lab, anywhere(u"one-commit", 3)));
        QVERIFY(scoreOf(end).kills > 0 && scoreOf(end).once == 3);
        QCOMPARE(verdictTone(judgementOf(end)), VerdictTone::Neutral);
        QVERIFY(headlineOf(end).detail.contains("of 7 kill points"));
        QCOMPARE(headlineOf(end).text, "Requests: 3. None duplicated or lost.");
        QCOMPARE(resultText({.request = {}, .topic = CrashQuestion::Topic::Outcome}, end), "once, some kill points untested");
    }

    void givingUpChangesNoVerdict_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("killPoint");
        QTest::addColumn<QString>("cell");
        QTest::addColumn<int>("gaveUp");
        QTest::newRow("nothing done") << "one-commit"
                                      << "before-commit"
                                      << "g" << 1;
        QTest::newRow("done") << "one-commit"
                              << "before-reply"
                              << "a" << 0;
        QTest::newRow("duplicated") << "effect-first"
                                    << "before-insert-record"
                                    << "3" << 0;
        QTest::newRow("blocked") << "in-progress-key"
                                 << "before-commit"
                                 << "l" << 0;
        QTest::newRow("half done") << "payment-with-key"
                                   << "before-commit"
                                   << "h" << 1;
    }

    void givingUpChangesNoVerdict()
    {
        QFETCH(const QString, design);
        QFETCH(const QString, killPoint);
        Experiment experiment = traffic(design, 1, killPoint);
        experiment.fault.target = FaultTarget::share(FaultTarget::million);
        LabTest lab;
        const Recording run = record(lab, experiment);
        QCOMPARE(countKind(run, EventKind::ClientGaveUp), 1);
        QTEST(encodeCells(requestCells(endOf(run))), "cell");
        QTEST(scoreOf(endOf(run)).gaveUp, "gaveUp");
        QCOMPARE(reasonOf(endOf(run)).kind, isBad(endOf(run).verdict()) ? RunReason::Kind::Causes : RunReason::Kind::GaveUp);
    }

    void aFixWhoseClientsGaveUpDoesNotLookBroken()
    {
        Experiment experiment = traffic(u"one-commit", 20, "before-commit");
        experiment.policy.tries = 1;
        LabTest lab;
        const Recording run = record(lab, experiment);
        const Moment end = endOf(run);
        QCOMPARE(headlineOf(end).text, "Requests: 20. None duplicated or lost.");
        QVERIFY(headlineOf(end).detail.startsWith(
            QString("Clients gave up on %1 of 20 requests").arg(countKind(run, EventKind::ClientGaveUp))));
        QCOMPARE(reasonOf(end).kind, RunReason::Kind::GaveUp);
        const CrashQuestion question{.request = {}, .topic = CrashQuestion::Topic::Outcome};
        QCOMPARE(resultText(question, end), "once, but some gave up");
        QCOMPARE(choicesOf(question).value(correctChoice(question, end)), "once");
    }

    void aChosenRequestIsJudgedByItsOwnReply()
    {
        Experiment experiment = traffic(u"one-commit", 20, "before-reply");
        experiment.policy.tries = 1;
        LabTest lab;
        const Recording run = record(lab, experiment);
        const Moment end = endOf(run);
        int unanswered = 0;
        for (int request = 0; request < 20; ++request)
            unanswered += int(explain(end, request).verdict == Judgement(Verdict::Once, Qualifier::Unanswered));
        QCOMPARE(unanswered, countKind(run, EventKind::ClientGaveUp));
        QVERIFY(unanswered > 0 && unanswered < 20);
        const QList<RequestCell> cells = requestCells(end);
        for (int request = 0; request < 20; ++request)
            QCOMPARE(stateTone(cells[request].state), verdictTone(*explain(end, request).verdict));
        QCOMPARE(scoreOf(end).once, 20);
        QCOMPARE(exceptionsText(scoreOf(end)), QString("%1 done but unanswered").arg(unanswered));
        QCOMPARE(decodeCells(encodeCells(cells)), cells);
        Moment now(experiment);
        for (const Event &event : run.events) {
            now.apply(event);
            QCOMPARE(scoreOf(now).count(RequestState::AwaitingRetry), 0); // No attempt is left.
        }
    }

    void aReplyAfterItsClientGaveUpIsNoResult()
    {
        Experiment experiment = traffic(u"one-commit", 20);
        experiment.policy.tries = 1;
        experiment.firstTryDelayMs = 1000;
        LabTest lab;
        const Recording run = record(lab, experiment);
        const Moment end = endOf(run);
        const auto late = std::ranges::count(run.events, true, &Event::late);
        QVERIFY(late > 0);
        QCOMPARE(scoreOf(end).count(RequestState::Unanswered), late);
        QCOMPARE(judgementOf(end), Judgement(Verdict::Once, Qualifier::Unanswered));
        QCOMPARE(explain(end, 0).verdict, Judgement(Verdict::Once, Qualifier::Unanswered));
    }

    void theOutcomeOfACutDoesNotDenyTheRequestsThatWereDone()
    {
        Experiment experiment = traffic(u"one-commit", 20, "before-commit");
        experiment.policy.tries = 1;
        experiment.cutAfterRequests = 8;
        experiment.file.synchronous = Synchronous::Extra;
        LabTest lab;
        const Moment end = endOf(record(lab, experiment));
        QVERIFY(scoreOf(end).once >= 8 && end.verdict() == Verdict::Nothing && !cutOutcomesOf(end).isEmpty());
        for (const CutOutcome &outcome : cutOutcomesOf(end))
            QVERIFY(cutOutcomeLabel(outcome).startsWith("at least one request not done ("));
    }

    void rolledBackRowsDoNotPileUp()
    {
        LabTest lab;
        qsizetype most = 0;
        const Recording run = record(
            lab, *killedAt(anywhere(u"one-commit", 60, 50), u"before-commit"), Run::Unlimited,
            [&most](Run &live, const Event &) { most = std::max(most, live.timeline().latest().lostRows().size()); });
        QCOMPARE(most, 2); // A job and its record.
        QVERIFY(endOf(run).lostRows().isEmpty());
    }

    void deletedRecordsAreNamedAsTheCause_data() { aKillByHandCounts_data(); }

    void deletedRecordsAreNamedAsTheCause()
    {
        QFETCH(const bool, isFromTerminal);
        Experiment experiment = traffic(u"one-commit", 12, "before-reply");
        experiment.fault.target = FaultTarget::onlyRequest(6);
        LabTest lab;
        const Recording run = record(lab, experiment, Run::Unlimited, [&](Run &live, const Event &event) {
            if (isFromTerminal && event.kind == EventKind::Killed)
                sqliteShell(lab.file(), "DELETE FROM requests");
            if (!isFromTerminal && event.facts->job == 7) // That worker holds the write lock.
                live.deleteRecords();
        });
        const Moment end = endOf(run);
        QVERIFY(!end.error());
        QCOMPARE(scoreText(run), "12,11,1,0,0");
        QCOMPARE(reasonOf(end).causes.value(0).kind, CauseKind::RecordDeleted);
        QVERIFY(trafficCaptions({summarizeTraffic(end)}).constFirst().settings.contains("records deleted"));
    }

    void aPairIsSavedAsOneRun()
    {
        LabTest first, second;
        Recording pair = record(first, anywhere(u"one-commit", 20));
        pair.baseline = asBaseline(record(second, anywhere(u"effect-first", 30)));
        QVERIFY(pair.baseline->score.duplicate > 0);
        const auto bytes = runFileData({{pair}}, "pair");
        QVERIFY(bytes);
        const auto read = readRuns(*bytes, "pair");
        QVERIFY(read);
        QCOMPARE(read->constFirst().recording.experiment, pair.experiment);
        QCOMPARE(read->constFirst().recording.events.size(), pair.events.size());
        QCOMPARE(*read->constFirst().recording.baseline, *pair.baseline);
        QCOMPARE(experimentFromSaved(savedExperiment(pair.experiment), {}), pair.experiment);
        QVERIFY(pageData(*read)["texts"].toArray().contains("Before · effect first, record later"));

        pair.experiment.trafficRequests = limits::trafficRequests.high;
        QVERIFY(!decidingSettings(pair.experiment).join(u' ').contains("10000"));
        ++pair.experiment.trafficRequests;
        QVERIFY(readRuns(writeRuns({{pair}}), "pair").error().text().contains(QRegularExpression("limit of 10,?000 requests")));
    }

    void anUnansweredBaselineIsSaved()
    {
        Experiment earlier = traffic(u"one-commit", 20, "before-reply");
        earlier.policy.tries = 1;
        LabTest first, second;
        Recording pair = record(first, anywhere(u"one-commit", 20));
        pair.baseline = asBaseline(record(second, earlier));
        QVERIFY(pair.baseline->score.count(RequestState::Unanswered) > 0);
        const auto bytes = runFileData({{pair}}, "pair");
        QVERIFY(bytes);
        const auto read = readRuns(*bytes, "pair");
        QVERIFY(read);
        QCOMPARE(*read->constFirst().recording.baseline, *pair.baseline);
        QVERIFY(pageData(*read)["texts"].toArray().contains("done but unanswered"));
    }

    void trafficFromAnEarlierReleaseOpensAndRepeats()
    {
        const auto runs = loadRuns(RETRYLAB_SOURCE_DIR "/tests/data/traffic-kills-version-3.retrylab");
        QVERIFY(runs);
        const Recording &old = runs->constFirst().recording;
        QVERIFY(scoreOf(endOf(old)).duplicate > 0);
        LabTest lab;
        QCOMPARE(repliesWithTimes(record(lab, old.experiment)), repliesWithTimes(old));
    }

    void ordersAreUniqueAndReadable()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        setClients(experiment, 12, ClientMode::DifferentRequests);
        lab.run(experiment);
        QCOMPARE(sqliteShell(lab.file(), "SELECT count(DISTINCT scope), count(DISTINCT rid), count(DISTINCT payload) "
                                         "FROM requests WHERE rid GLOB 'order-*' AND payload GLOB '#*: [1-9] *'")
                     .out.trimmed(),
                 "12|12|12");
    }

    void theTargetDecidesWhoIsKilled()
    {
        Experiment experiment = traffic(u"effect-first", 20, "before-insert-record");
        const auto duplicates = [&experiment](const FaultTarget &target) {
            LabTest lab;
            experiment.fault.target = target;
            record(lab, experiment);
            return sqliteShell(lab.file(), "SELECT payload FROM jobs GROUP BY 1 HAVING count(*) > 1")
                .out.split(u'\n', Qt::SkipEmptyParts);
        };
        QCOMPARE(duplicates({}).size(), 20);
        QCOMPARE(duplicates(FaultTarget::onlyRequest(14)).join(u' ').section(u':', 0, -2), "#14");
        QCOMPARE(duplicates(FaultTarget::share(0)).size(), 0);
        const QStringList share = duplicates(FaultTarget::share(FaultTarget::million / 4));
        QVERIFY(!share.isEmpty() && share.size() < 12);
        experiment.policy.seed = 2;
        QVERIFY(duplicates(FaultTarget::share(FaultTarget::million / 4)) != share);
    }

    void aSeedGivesTheSameRunAtAnySpeed_data()
    {
        QTest::addColumn<QString>("design");
        for (const char *design : {"effect-first", "one-commit", "outbox"})
            QTest::newRow(design) << design;
    }
    SLOW void aSeedGivesTheSameRunAtAnySpeed()
    {
        QFETCH(const QString, design);
        Experiment experiment = traffic(design, 20, "before-insert-record");
        experiment.policy.jitter = 50;
        LabTest fast, slow, paused;
        const Recording run = record(fast, experiment);
        QVERIFY(countKind(run, EventKind::Killed) > 0);
        QCOMPARE(repliesWithTimes(record(slow, experiment, 4)), repliesWithTimes(run));
        const auto pauseAtEachKill = [](Run &live, const Event &event) {
            if (event.kind != EventKind::Killed)
                return;
            live.setPace(Run::Paused);
            QTimer::singleShot(20, &live, [&live] { live.setPace(Run::Unlimited); });
        };
        QCOMPARE(repliesWithTimes(record(paused, experiment, Run::Unlimited, pauseAtEachKill)), repliesWithTimes(run));
        const QString rows = "SELECT * FROM jobs; SELECT * FROM requests";
        QCOMPARE(sqliteShell(slow.file(), rows).out, sqliteShell(fast.file(), rows).out);
        QCOMPARE(sqliteShell(paused.file(), rows).out, sqliteShell(fast.file(), rows).out);
    }

    void powerCutUnderLoad_data()
    {
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<Synchronous>("level");
        QTest::addColumn<int>("lost");
        QTest::newRow("WAL, NORMAL") << Journal::Wal << Synchronous::Normal << 100;
        QTest::newRow("WAL, FULL") << Journal::Wal << Synchronous::Full << 0;
        QTest::newRow("DELETE, FULL") << Journal::Delete << Synchronous::Full << 1;
        QTest::newRow("DELETE, EXTRA") << Journal::Delete << Synchronous::Extra << 0;
    }
    SLOW void powerCutUnderLoad()
    {
        QFETCH(const Journal, journal);
        QFETCH(const Synchronous, level);
        Experiment experiment = traffic(u"one-commit", 200);
        experiment.file.journal = journal;
        experiment.file.synchronous = level;
        experiment.cutAfterRequests = 100;
        LabTest lab;
        const Recording run = record(lab, experiment);
        const TrafficScore score = scoreOf(endOf(run));
        QTEST(score.lost, "lost");
        QCOMPARE(scoreText(run), countTraffic(run, lab.file()));
        QCOMPARE(score.fsyncs >= 100, level != Synchronous::Normal);
        QVERIFY(run.file != lab.file());
        QVERIFY(countsByShell(lab.file()).section(u',', 0, 0).toInt() >= 100); // The lab file loses nothing.
    }

    /// SQLite syncs the WAL at each automatic checkpoint.
    SLOW void aCheckpointLimitsTheLoss()
    {
        Experiment experiment = traffic(u"one-commit", 500);
        experiment.file.journal = Journal::Wal;
        experiment.file.synchronous = Synchronous::Normal;
        experiment.cutAfterRequests = 450;
        LabTest lab;
        const Recording run = record(lab, experiment);
        const int lost = scoreOf(endOf(run)).lost;
        QVERIFY2(lost > 0 && lost < 450, qPrintable(scoreText(run)));
        QCOMPARE(scoreText(run), countTraffic(run, lab.file()));
    }

    /// The relay falls further behind than the number of rows that are read from a large file.
    FULL_ONLY void aLongBacklogIsSentAfterAPowerCut()
    {
        Experiment experiment = traffic(u"outbox", 3500);
        experiment.file.journal = Journal::Wal;
        experiment.cutAfterRequests = 3490;
        LabTest lab;
        qsizetype backlog = 0;
        const Recording run = record(lab, experiment, Run::Unlimited, [&backlog](Run &live, const Event &event) {
            if (event.cut)
                backlog = live.timeline().latest().unsent().size();
        });
        QVERIFY2(backlog > Observer::rowLimit, qPrintable(QString::number(backlog)));
        QVERIFY(endOf(run).unsent().isEmpty());
        QCOMPARE(scoreText(run), countTraffic(run, lab.file()));
    }

    void anOrderIsNotDoneWhileItsEmailIsInTheOutbox()
    {
        LabTest lab;
        int backlog = 0;
        const Recording run = record(lab, traffic(u"outbox", 12), Run::Unlimited, [&backlog](Run &live, const Event &) {
            const Moment &now = live.timeline().latest();
            backlog = std::max(backlog, int(now.unsent().size()));
            QVERIFY(scoreOf(now).once <= now.mails().size());
        });
        QVERIFY(backlog > 1);
        QCOMPARE(scoreText(run), "12,12,0,0,0");
    }

    void aKillByHandCounts_data()
    {
        QTest::addColumn<bool>("isFromTerminal");
        QTest::newRow("button") << false;
        QTest::newRow("terminal") << true;
    }
    void aKillByHandCounts()
    {
        QFETCH(const bool, isFromTerminal);
        LabTest lab;
        qint64 victim = 0;
        const Recording run = record(lab, traffic(u"one-commit", 30), Run::Unlimited, [&](Run &live, const Event &event) {
            if (victim != 0 || event.kind != EventKind::StepDone || !event.facts->job)
                return;
            victim = live.timeline().latest().workers()[event.worker].pid;
            if (isFromTerminal)
                ::kill(pid_t(victim), SIGKILL);
            else
                live.killWorker(event.worker);
        });
        const Moment end = endOf(run);
        QVERIFY(!end.error() && !processExists(victim));
        QCOMPARE(scoreOf(end).kills, 1);
        QCOMPARE(scoreOf(end).retries, 1);
        QCOMPARE(scoreText(run), "30,30,0,0,0");
        QCOMPARE(countTraffic(run, lab.file()), "30,30,0,0,0");
    }

    void stopLetsClientsFinishAndLeavesNoWorker()
    {
        LabTest lab;
        const Experiment experiment = traffic(u"effect-first", limits::trafficRequests.high, "before-insert-record");
        const Recording run = record(lab, experiment, Run::Unlimited, [](Run &live, const Event &event) {
            if (event.kind == EventKind::Killed)
                live.stopTraffic();
        });
        const Moment end = endOf(run);
        QVERIFY(scoreOf(end).requests < 50 && scoreOf(end).duplicate > 0);
        QCOMPARE(scoreText(run), countTraffic(run, lab.file()));
        for (const WorkerStatus &worker : end.workers())
            QTRY_VERIFY(!processExists(worker.pid));
    }

    void aRunWithManualActionsCanBeSavedAndResumed()
    {
        LabTest first, second;
        int replies = 0;
        const Experiment experiment = traffic(u"effect-first", 1000, "before-insert-record");
        const Recording run = record(first, experiment, Run::Unlimited, [&replies](Run &live, const Event &event) {
            replies += event.kind == EventKind::Replied;
            if (event.kind == EventKind::Replied && replies == 4)
                live.killWorker(event.worker);
            if (event.facts->job == 9)
                live.deleteRecords();
            if (event.kind == EventKind::Replied && replies == 12)
                live.stopTraffic();
        });
        const QByteArray bytes = writeRuns({{.recording = run}});
        QVERIFY(bytes.first(bytes.indexOf('\n')).endsWith('3'));
        const auto read = readRuns(bytes, "saved");
        QVERIFY(read);
        const Recording saved = read->constFirst().recording;
        QCOMPARE(saved.experiment, experiment);
        QCOMPARE(scoreOf(endOf(saved)), scoreOf(endOf(run)));

        Run again(saved.experiment, second.file(), second.pool(), Replayer::optionsFor(saved));
        const Replayer replayer(again, saved, saved.events.size() - 5);
        bool hasArrived = false;
        connect(&replayer, &Replayer::arrived, &again, [&] {
            hasArrived = true;
            again.setPace(Run::Unlimited);
        });
        connect(&replayer, &Replayer::failed, &again, [&again] { again.setPace(Run::Unlimited); });
        again.setPace(Run::Paused);
        again.start();
        LabTest::settle(again);
        QVERIFY(hasArrived);
        QCOMPARE(repliesWithTimes(again.recording()), repliesWithTimes(run));
    }

    void aRunFileOfVersion2OpensUnchanged()
    {
        const auto runs = loadRuns(RETRYLAB_SOURCE_DIR "/tests/data/race-version-2.retrylab");
        QVERIFY(runs);
        const Recording &run = runs->constFirst().recording;
        QCOMPARE(run.experiment.workload, ClientWorkload::Copies);
        QCOMPARE(run.experiment.fault.target, FaultTarget());
        QCOMPARE(clientModeOf(run.experiment), ClientMode::SameRequest);
        QCOMPARE(endOf(run).counts(), (Counts{1, 1}));
    }

    void theCommandPrintsOneSummaryRow()
    {
        const Ended kills = retrylabRun(
            words("run traffic effect-first --clients 5 --requests 30 --kill before-insert-record --kill-rate 0.2 --format csv"));
        QCOMPARE(kills.code, 0);
        QCOMPARE(kills.out.trimmed().remove(u'\r').split(u'\n'),
                 (QStringList{"design,journal,synchronous,clients,seed,requests,kills,retries,once,duplicate,lost,other,fsyncs,"
                              "power_cut,gave_up,pending,lost_replies",
                              "effect-first,DELETE,FULL,5,1,30,4,4,27,3,0,0,256,false,0,0,0"}));
        const QJsonObject cut = rowsOf(retrylabRun(words("run traffic one-commit --clients 5 --requests 30 --power-cut-after 20 "
                                                         "--journal WAL --synchronous NORMAL --format json")))[0]
                                    .toObject();
        QCOMPARE(cut["lost"].toInt(), 20);
        QCOMPARE(cut["once"].toInt() + 20, cut["requests"].toInt());
    }

    void theCommandRejectsContradictions()
    {
        for (const char *options : {"--kill-rate 0.2", "--kill before-reply --kill-rate 2", "--kill before-reply --kill-rate nan",
                                    "--kill before-reply --kill-rate 1 --kill-request 1", "--requests 5 --power-cut-after 6",
                                    "--requests 10001", "--requests 5 --kill before-reply --kill-request 6"})
            QVERIFY2(retrylabRun(words("run traffic") + words(options)).code == 2, options);
    }

    void aWebPageFlagsTheKillPointAndNotThePowerCut()
    {
        const QTemporaryDir folder;
        const Ended page = retrylabRun(
            words("run traffic --requests 8 --kill before-commit --kill-rate 0 --power-cut-after 4 --save-run")
            << folder.filePath("cut.html"));
        QCOMPARE(page.code, 0);
        QFile file(folder.filePath("cut.html"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray html = file.readAll();
        QVERIFY(html.contains(R"("kill":{"gap":4})") && html.contains("0% of the attempts"));
    }

    FULL_ONLY void anExportThatIsTooLargeNamesItsLimit()
    {
        const QTemporaryDir folder;
        const QString page = folder.filePath("traffic.html");
        // The manual gives the limit as 20 MB of runs, or about 5,000 requests.
        const Ended ended = retrylabRun(words("run traffic --requests 5800 --save-run") << page);
        QCOMPARE(ended.code, 3);
        QVERIFY2(ended.err.contains("20 MB") && ended.err.contains("step 1"), qPrintable(ended.err));
        QVERIFY(!QFile::exists(page));
    }

    void aFullDiskStopsTheTraffic()
    {
        const QTemporaryDir folder;
        SKIP_WITHOUT_SMALL_DISK();
        const Ended ended = onSmallDisk(folder.path(), "256k",
                                        "$R run traffic --requests 10000 --journal WAL --keep $D; code=$?; "
                                        "ls -l /proc/[0-9]*/fd 2>/dev/null | grep $D; exit $code");
        QCOMPARE(ended.code, 3);
        QVERIFY2(ended.err.contains("is full, so the last write failed"), qPrintable(ended.err));
        QCOMPARE(ended.out, ""); // No process has the file open.
    }
};

RETRYLAB_TEST(TestTraffic)
#include "tst_traffic.moc"
