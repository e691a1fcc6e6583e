#include "export/runfile/runfile.h"
#include "model/experiment/clientmode.h"
#include "narration/headline.h"
#include "narration/prediction.h"
#include "narration/storagelayers.h"
#include "narration/why.h"
#include "simulation/engine/replayer.h"
#include "simulation/search/levelgrid.h"
#include "storage/durability/crashstates.h"
#include "storage/durability/syncstate.h"
#include "storage/durability/tracebuilder.h"
#include "support/labtest.h"
#include "support/recorded.h"

#include <QDir>

using namespace retrylab;

class TestPowerCut : public QObject
{
    Q_OBJECT

    static Experiment cutAt(QStringView design, const char *killPoint, FileSettings file)
    {
        Experiment experiment = LabTest::experiment(design, QString::fromLatin1(killPoint));
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.file = file;
        return experiment;
    }
    static Timeline timelineOf(const Experiment &experiment)
    {
        LabTest lab;
        return lab.run(experiment);
    }
    static QStringList verdictsOf(const Moment &end)
    {
        QStringList verdicts;
        for (const CutOutcome &outcome : cutOutcomesOf(end))
            verdicts << verdictId(outcome.result.verdict.value_or(Verdict::Nothing));
        return verdicts;
    }
    /// "memory | page cache | disk", with "-" before what is lost.
    static QString picture(const Timeline &timeline, qsizetype count)
    {
        QStringList layers;
        for (const StorageLayers::Layer &layer : storageLayersAt(timeline, count, timeline.at(count)).layers) {
            QStringList items;
            for (const StorageLayers::Item &item : layer.items)
                items << (item.state == StorageLayers::Item::State::Lost ? "-" : "") + item.text.section(' ', 0, 0);
            layers << items.join(' ');
        }
        return layers.join('|');
    }
    static CrashStates statesAfter(Trace trace, qsizetype operations)
    {
        trace.ops.resize(operations);
        return findCrashStates(trace, [](const Tables &) { return true; });
    }
    static bool alwaysKeeps(const CrashStates &states, qint64 rows)
    {
        return std::ranges::all_of(states.groups, [rows](const CrashState &state) {
            return state.rows && state.rows->counts.jobs >= rows && state.rows->counts.records >= rows;
        });
    }

private Q_SLOTS:
    void syncStateAgreesWithTheDiskModel()
    {
        for (const Journal journal : allJournals()) {
            for (const Synchronous level : allSynchronous()) {
                const Trace trace = recorded({.settings = {journal, level}, .beforeClose = {}, .skipsSyncs = true});
                SyncState sync;
                for (int done = 1; done <= trace.commits.size(); ++done) {
                    const Trace::Commit &commit = trace.commits[done - 1];
                    for (int op = done == 1 ? 0 : commit.begin; op < commit.end; ++op)
                        sync.apply(trace.ops[op], done);
                    const CrashStates states = statesAfter(trace, commit.end);
                    const QString where = journalWord(journal) + ' ' + synchronousWord(level) + ' ' + QString::number(done);
                    for (int earlier = 1; earlier <= done; ++earlier)
                        QVERIFY2(sync.isDurable(earlier) == alwaysKeeps(states, earlier), qPrintable(where));
                    QVERIFY2(sync.canCorrupt() == !alwaysKeeps(states, 0), qPrintable(where));
                }
            }
        }
    }

    void removingASyncLosesTheCommit()
    {
        for (const FileSettings file : {FileSettings{Journal::Delete, Synchronous::Extra}, {Journal::Wal, Synchronous::Full}}) {
            const Trace trace = recorded({.settings = file, .transactions = 1, .beforeClose = {}, .skipsSyncs = true});
            QVERIFY(alwaysKeeps(statesAfter(trace, trace.ops.size()), 1));
            const auto firstPage = std::ranges::find_if(trace.ops, writesPages) - trace.ops.begin();
            int removed = 0;
            for (int op = int(firstPage); op < trace.ops.size(); ++op) {
                if (!trace.ops[op].isSync())
                    continue;
                ++removed;
                QVERIFY(!alwaysKeeps(statesAfter(withoutSync(trace, op), trace.ops.size()), 1));
            }
            QCOMPARE(removed, file.journal == Journal::Wal ? 1 : 2);
        }
    }

    void aLongTraceIsBoundedAndKeepsItsFiles()
    {
        const Trace whole = recorded(
            {.settings = {Journal::Delete, Synchronous::Off}, .transactions = 40, .beforeClose = {}, .skipsSyncs = true});
        TraceBuilder builder(replay(whole, 0), whole.settings);
        for (FileOp op : whole.ops) {
            op.file = 0; // Workers do not report file numbers.
            builder.append(op);
            QVERIFY(builder.trace().ops.size() <= TraceBuilder::maxOperations);
        }
        QVERIFY(builder.isTruncated());
        QVERIFY(replay(builder.trace()) == replay(whole));
    }

    void eachOutcomeCanBeRunAndMatchesItsEntry()
    {
        Experiment experiment = cutAt(u"one-commit", "before-reply", {Journal::Delete, Synchronous::Off});
        const Moment worst = timelineOf(experiment).latest();
        QCOMPARE(verdictsOf(worst), (QStringList{"corrupt", "lost", "duplicate", "once", "once"}));
        QVERIFY(worst.cut()->isSampled);
        for (experiment.cutOutcome = 0; experiment.cutOutcome < 5; ++experiment.cutOutcome) {
            LabTest lab;
            Run run(experiment, lab.file(), lab.pool());
            run.start();
            LabTest::settle(run);
            const Moment &end = run.timeline().latest();
            QVERIFY(!end.error() && !end.interfered());
            QVERIFY(outcomeOf(end) == worst.cut()->outcomes[experiment.cutOutcome].result);
            QCOMPARE(countsByShell(lab.file()), "1,1"); // The first file is never replaced.
            if (end.verdict() != Verdict::Corrupt)
                QCOMPARE(countsByShell(run.file()), QStringLiteral("%1,%2").arg(end.counts().jobs).arg(end.counts().records));
            QVERIFY(headlineOf(end).detail.contains("simulated", Qt::CaseInsensitive));
        }
    }

    void everyWorkerDiesAndUnansweredClientsRetry()
    {
        Experiment experiment = cutAt(u"one-commit", "after-reply", {Journal::Wal, Synchronous::Normal});
        experiment.clients = 5;
        experiment.requestsEach = 2;
        const Timeline timeline = timelineOf(experiment);
        QCOMPARE(countOf(timeline, EventKind::Killed), 1);
        const auto cut = std::ranges::find(timeline.events(), true, &Event::powerCut) - timeline.events().begin();
        const Moment down = timeline.at(cut + 1);
        QCOMPARE(down.workers().size(), 2);
        for (const WorkerStatus &worker : down.workers())
            QVERIFY(worker.phase == WorkerStatus::Phase::Dead && !processExists(worker.pid));
        QCOMPARE(timeline.latest().assessment().count(Verdict::Lost), 1);
        QCOMPARE(timeline.latest().assessment().count(Verdict::Once), 9);
        QCOMPARE(timeline.latest().lostRows().size(), 2);
    }

    void servicesKeepTheirState()
    {
        const Moment end = timelineOf(cutAt(u"mail-after-commit", "before-reply", {Journal::Delete, Synchronous::Full})).latest();
        QCOMPARE(verdictsOf(end), (QStringList{"duplicate", "once"}));
        QCOMPARE(end.mails().size(), 2);
        QCOMPARE(cutOutcomesOf(end)[1].result.outside.mails, 1);
    }

    void aTornValueCountsAsCorrupt()
    {
        Experiment experiment = cutAt(u"effect-only", "after-reply", {Journal::Delete, Synchronous::Off});
        experiment.request.payload = QString(1500, 'x');
        QCOMPARE(verdictsOf(timelineOf(experiment).latest()), (QStringList{"corrupt", "lost", "half"}));
    }

    void aManualCutCanBeResumedWithAnotherOutcome()
    {
        Experiment experiment = LabTest::experiment();
        experiment.fault.kind = Fault::Kind::PowerCut;
        LabTest lab;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        while (run.timeline().latest().counts().jobs == 0) {
            run.step();
            QTRY_VERIFY(!run.isBusy());
        }
        run.killWorkers();
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        const Moment &end = run.timeline().latest();
        QVERIFY(end.kill() && end.kill()->powerCut && end.kill()->byHand);
        QCOMPARE(end.cut()->effect(), CutEffect::RolledBack);

        Recording earlier = run.recording();
        earlier.experiment.cutOutcome = 1;
        const auto isRestart = [](const Event &event) { return event.cut.has_value(); };
        const qsizetype restart = std::ranges::find_if(std::as_const(earlier.events), isRestart) - earlier.events.cbegin();
        LabTest other;
        Run again(earlier.experiment, other.file(), other.pool(), Replayer::optionsFor(earlier));
        const Replayer replayer(again, earlier, restart);
        connect(&replayer, &Replayer::arrived, &again, [&again] { again.setPace(Run::Unlimited); });
        again.setPace(Run::Paused);
        again.start();
        LabTest::settle(again);
        QCOMPARE(again.timeline().latest().cut()->effect(), CutEffect::WrittenBack);
        QCOMPARE(repliesOf(again.timeline()).constLast().kind, ReplyKind::Replay);
    }

    void theQuestionComesBeforeTheOutcome()
    {
        const Timeline timeline = timelineOf(cutAt(u"one-commit", "after-reply", {Journal::Wal, Synchronous::Normal}));
        int asked = 0;
        for (qsizetype count = 1; count <= timeline.events().size(); ++count) {
            const Moment now = timeline.at(count);
            if (const auto question = questionNow(now, timeline.events()[count - 1])) {
                ++asked;
                QVERIFY(!now.cut() && now.counts().jobs == 1);
                QCOMPARE(picture(timeline, count), "|job record|");
                QCOMPARE(answerTo(*question, timeline.latest()), 0);
            }
        }
        QCOMPARE(asked, 1);
    }

    /// One outcome duplicates the interrupted request. The worst one loses the earlier requests, and does this one once.
    void theQuestionAboutSeveralRequestsCoversThemAll()
    {
        Experiment experiment = cutAt(u"effect-first", "before-insert-record", {Journal::Wal, Synchronous::Normal});
        setClients(experiment, 3, ClientMode::DifferentRequests);
        experiment.fault.target = defaultTarget(experiment);
        const Timeline timeline = timelineOf(experiment);
        const auto seen = std::ranges::find(timeline.events(), EventKind::FilesSeen, &Event::kind);
        QVERIFY(seen != timeline.events().end());
        const auto question = questionNow(timeline.at(seen - timeline.events().begin() + 1), *seen).value_or(CrashQuestion());
        QCOMPARE(wordsOf(question).first, "Simulated power cut. What is the worst outcome for any request?");
        QCOMPARE(choicesOf(question).value(correctChoice(question, timeline.latest())), "lost");
    }

    void layers_data()
    {
        QTest::addColumn<QString>("settings");
        QTest::addColumn<bool>("cutsPower");
        QTest::addColumn<QString>("killPoint");
        QTest::addColumn<QString>("expected");
        QTest::addColumn<QString>("sync");
        const auto row = [](const char *settings, bool cutsPower, const char *point, const char *expected, const char *sync) {
            QTest::addRow("%s %d %s", settings, cutsPower, point) << settings << cutsPower << point << expected << sync;
        };
        row("DELETE FULL", false, "before-commit", "-job -record|journal|", "fsync()");
        row("DELETE OFF", false, "after-commit", "|job record|", "skipped at OFF");
        row("DELETE NORMAL", false, "after-commit", "|deletion|job record journal", "× 3");
        row("DELETE FULL", false, "after-commit", "|deletion|job record journal", "× 4");
        row("DELETE EXTRA", false, "after-commit", "||job record", "× 5");
        row("WAL NORMAL", false, "after-commit", "|job record|", "skipped at NORMAL");
        row("WAL NORMAL", true, "after-reply", "|-job -record|", "skipped at NORMAL");
        row("WAL FULL", true, "after-reply", "||job record", "WAL");
        row("DELETE FULL", true, "after-reply", "|-deletion|-job -record journal", "× 4");
    }
    void layers()
    {
        QFETCH(const QString, settings);
        QFETCH(const bool, cutsPower);
        QFETCH(const QString, killPoint);
        Experiment experiment = cutAt(u"one-commit", qPrintable(killPoint),
                                      {journalFromWord(settings.section(' ', 0, 0)).value_or(Journal::Persist),
                                       synchronousFromWord(settings.section(' ', 1)).value_or(Synchronous::Off)});
        experiment.fault.setCutsPower(cutsPower);
        const Timeline timeline = timelineOf(experiment);
        QTEST(picture(timeline, timeline.events().size()), "expected");
        const StorageLayers end = storageLayersAt(timeline, timeline.events().size(), timeline.latest());
        QVERIFY(end.layers[StorageLayers::Memory].isWiped);
        QCOMPARE(end.layers[StorageLayers::PageCache].isWiped, cutsPower);
        QFETCH(const QString, sync);
        QVERIFY2(end.syncText.contains(sync), qPrintable(end.syncText));
    }

    void corruptionBeforeCommitIsBlamedOnTheJournal()
    {
        for (const char *killPoint : {"before-commit", "after-reply"}) {
            const Timeline timeline = timelineOf(cutAt(u"one-commit", killPoint, {Journal::Delete, Synchronous::Off}));
            QCOMPARE(timeline.latest().verdict(), Verdict::Corrupt);
            const StorageLayers end = storageLayersAt(timeline, timeline.events().size(), timeline.latest());
            QCOMPARE(end.note.contains("unsynced journal"), qstrcmp(killPoint, "before-commit") == 0);
        }
    }

    void whatSurvivesACutIsShownOnDisk()
    {
        for (const FileSettings file : {FileSettings{Journal::Wal, Synchronous::Normal}, {Journal::Delete, Synchronous::Full}}) {
            Experiment experiment = cutAt(u"one-commit", "after-reply", file);
            experiment.cutOutcome = 1;
            const Timeline timeline = timelineOf(experiment);
            QCOMPARE(timeline.latest().verdict(), Verdict::Once);
            QCOMPARE(picture(timeline, timeline.events().size()), "||job record");
        }
    }

    void eachOutcomeWithoutSyncsHasItsOwnPicture()
    {
        Experiment experiment = cutAt(u"one-commit", "after-reply", {Journal::Delete, Synchronous::Off});
        QStringList pictures;
        for (experiment.cutOutcome = 0; experiment.cutOutcome < 5; ++experiment.cutOutcome) {
            const Timeline timeline = timelineOf(experiment);
            const QString shown = picture(timeline, timeline.events().size());
            const CutEffect effect = timeline.latest().cut()->effect();
            QVERIFY2(shown.contains("corrupt") == (effect == CutEffect::Corrupt), qPrintable(shown));
            QVERIFY2(shown.contains("journal") == (effect == CutEffect::RolledBack), qPrintable(shown));
            pictures << shown;
        }
        QVERIFY2(pictures.removeDuplicates() == 0, qPrintable(pictures.join(", ")));
    }

    void rowsMoveDownAtEachCall()
    {
        Experiment experiment = LabTest::experiment();
        experiment.file.synchronous = Synchronous::Extra;
        LabTest lab;
        Run run(experiment, lab.file(), lab.pool());
        run.setStepsInto(true);
        run.setPace(1);
        run.start();
        LabTest::settle(run);
        QStringList pictures;
        for (qsizetype count = 1; count <= run.timeline().events().size(); ++count) {
            if (const QString now = picture(run.timeline(), count); pictures.isEmpty() || pictures.constLast() != now)
                pictures << now;
        }
        QCOMPARE(pictures, (QStringList{"||", "|journal|", "job|journal|", "job record|journal|", "job record||journal",
                                        "job record|journal|", "job record||journal", "|job record|journal",
                                        "||job record journal", "||job record"}));
    }

    void goneRowsAreKeptUntilTheRetry()
    {
        Experiment killed = LabTest::experiment(u"one-commit", "before-commit");
        for (const Experiment &experiment : {killed, cutAt(u"one-commit", "before-reply", {Journal::Wal, Synchronous::Off})}) {
            const Timeline timeline = timelineOf(experiment);
            const auto retry = std::ranges::find(timeline.events(), 2, &Event::tryNo) - timeline.events().begin();
            const QList<LostRow> gone = timeline.at(retry).lostRows();
            QCOMPARE(gone.size(), 2);
            QCOMPARE(gone.constFirst().wasCommitted, experiment.fault.cutsPower());
            QVERIFY(timeline.at(retry + 1).lostRows().isEmpty());
        }
    }

    void aSavedRunKeepsItsOutcomes()
    {
        const Timeline timeline = timelineOf(cutAt(u"outbox", "relay-before-mark-sent", {Journal::Delete, Synchronous::Full}));
        const QByteArray bytes = writeRuns({{{timeline.experiment(), "lab.sqlite", timeline.events()}}});
        const auto read = readRuns(bytes, "saved");
        QVERIFY(read);
        const Recording &run = read->constFirst().recording;
        QVERIFY(run.experiment == timeline.experiment());
        QVERIFY(cutOutcomesOf(endOf(run)) == cutOutcomesOf(timeline.latest()));
        QCOMPARE(verdictsOf(endOf(run)), (QStringList{"lost", "duplicate"}));
        QVERIFY(labelOf(run).contains("simulated power cut"));
    }

    void theGridHasALevelThatIsSafe_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("killPoint");
        QTest::addColumn<bool>("isWal");
        QTest::addColumn<QString>("fix");
        QTest::addColumn<QList<int>>("syncs");
        QTest::newRow("WAL") << "one-commit"
                             << "after-reply" << true << "FULL" << QList{0, 0, 0, 1, 1};
        QTest::newRow("DELETE") << "one-commit"
                                << "after-reply" << false << "EXTRA" << QList{0, 0, 3, 4, 5};
        QTest::newRow("not the level") << "effect-first"
                                       << "before-insert-record" << true << "" << QList{0, 0, 0, 1, 1};
    }
    void theGridHasALevelThatIsSafe()
    {
        QFETCH(const QString, design);
        QFETCH(const QString, killPoint);
        QFETCH(const bool, isWal);
        const QTemporaryDir folder;
        LabTest lab;
        const Case column{"one", cutAt(design, qPrintable(killPoint), {isWal ? Journal::Wal : Journal::Delete})};
        const auto grid = runLevelGrid({column}, folder.path(), lab.pool());
        QVERIFY(grid);
        const auto isSafe = [](const LevelGrid::Row &row) {
            return row.level &&
                   std::ranges::all_of(row.cells, [](const auto &cell) { return cell.verdicts == QList{Verdict::Once}; });
        };
        const auto safe = std::ranges::find_if(grid->rows, isSafe);
        QTEST(safe == grid->rows.end() ? QString() : synchronousWord(*safe->level), "fix");
        QList<int> syncs;
        for (const LevelGrid::Row &row : grid->rows)
            syncs << row.syncsPerCommit;
        QTEST(syncs, "syncs");
        QCOMPARE(QDir(folder.path()).entryList(QDir::Files), QStringList());
    }

    void aLargeFileIsRefused()
    {
        LabTest lab;
        execute(lab, "INSERT INTO jobs(payload) WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 3000) "
                     "SELECT 'old' FROM n");
        Experiment experiment = cutAt(u"one-commit", "after-reply", {});
        experiment.emptyFirst = false;
        const Moment end = lab.run(experiment).latest();
        QVERIFY(end.error().value_or(Error()).text().contains("too large"));
        QCOMPARE(countsByShell(lab.file()), "3000,0");
    }
};

RETRYLAB_TEST(TestPowerCut)
#include "tst_powercut.moc"
