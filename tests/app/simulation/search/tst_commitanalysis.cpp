#include "export/runfile/commitstore.h"
#include "narration/commitframes.h"
#include "narration/committext.h"
#include "narration/powercuttext.h"
#include "simulation/search/commitanalyser.h"
#include "support/labtest.h"

#include <QDirIterator>

using namespace retrylab;

class TestCommitAnalysis : public QObject
{
    Q_OBJECT

    static CommitAnalysis analysisOf(Journal journal, Synchronous level)
    {
        const auto commit = analyseCommit({journal, level});
        if (!commit)
            qFatal("%s", qPrintable(commit.error().text()));
        return *commit;
    }

    static void verifyFrames(const CommitAnalysis &commit, int cut)
    {
        QList<CommitFrame> frames = commitFrames(commit, cut);
        const CommitFrame last = frames.takeLast();
        QVERIFY(last.isPowerCut && last.cut == cut && last.headline == commitHeadline(commit, cut));
        const QList<CommitStep> begun = commit.steps.first(commit.cuts[cut].step + 1);
        QCOMPARE(frames.size(), 1 + std::ranges::count_if(begun, [](const CommitStep &step) { return !step.neededLevel; }));
        for (const CommitFrame &frame : std::as_const(frames)) {
            const QString words = frame.headline.whole() + frame.scene.description() + frame.scene.cache.note +
                                  frame.scene.disk.note;
            QVERIFY2(!frame.isPowerCut && !frame.headline.verdict && !words.contains("cut"), qPrintable(words));
        }
    }

private Q_SLOTS:
    void stepsFollowTheSqliteManual_data()
    {
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<Synchronous>("level");
        QTest::addColumn<QString>("steps"); // An omitted fsync is followed by the level that has it.
        using enum Synchronous;
        // See sqlite.org/atomiccommit.html, wal.html and pragma.html#pragma_synchronous.
        QTest::newRow("DELETE OFF") << Journal::Delete << Off
                                    << "copy-to-journal sync-journal-pages:FULL sync-journal:NORMAL sync-journal-creation:NORMAL "
                                       "write-database sync-database:NORMAL remove-journal sync-removal:EXTRA reply";
        QTest::newRow("DELETE NORMAL")
            << Journal::Delete << Normal
            << "copy-to-journal sync-journal-pages:FULL mark-journal sync-journal sync-journal-creation "
               "write-database sync-database remove-journal sync-removal:EXTRA reply";
        QTest::newRow("DELETE EXTRA") << Journal::Delete << Extra
                                      << "copy-to-journal sync-journal-pages sync-journal-creation mark-journal sync-journal "
                                         "write-database sync-database remove-journal sync-removal reply";
        QTest::newRow("WAL OFF")
            << Journal::Wal << Off
            << "append-to-wal sync-wal:FULL reply sync-wal-for-checkpoint:NORMAL checkpoint sync-checkpoint:NORMAL";
        for (const Synchronous level : {Full, Extra}) {
            QTest::addRow("WAL %s", qPrintable(synchronousWord(level)))
                << Journal::Wal << level << "append-to-wal sync-wal reply sync-wal-for-checkpoint checkpoint sync-checkpoint";
        }
    }
    void stepsFollowTheSqliteManual()
    {
        QFETCH(const Journal, journal);
        QFETCH(const Synchronous, level);
        const auto commit = recordCommit(journal, level);
        QVERIFY(commit);
        QStringList steps;
        for (const CommitStep &step : commit->steps)
            steps << enumNames<CommitAction>.of(step.action) +
                         (step.neededLevel ? ':' + synchronousWord(*step.neededLevel) : QString());
        QTEST(steps.join(' '), "steps");
    }

    void everyPartAgreesOnTheRisk_data()
    {
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<Synchronous>("level");
        QTest::addColumn<QString>("risk");
        const QMap<Journal, QStringList> risks{{Journal::Delete, {"damage", "damage", "last-lost", "nothing-lost"}},
                                               {Journal::Truncate, {"damage", "damage", "nothing-lost", "nothing-lost"}},
                                               {Journal::Persist, {"damage", "damage", "nothing-lost", "nothing-lost"}},
                                               {Journal::Wal, {"damage", "last-lost", "nothing-lost", "nothing-lost"}}};
        Sample sample = Sample::of({"WAL NORMAL"});
        for (const Journal journal : allJournals()) {
            for (const Synchronous level : allSynchronous())
                sample.newRow(journalWord(journal) + ' ' + synchronousWord(level))
                    << journal << level << risks[journal][int(level)];
        }
    }
    SAMPLED void everyPartAgreesOnTheRisk()
    {
        QFETCH(const Journal, journal);
        QFETCH(const Synchronous, level);
        const CommitAnalysis commit = analysisOf(journal, level);
        QTEST(powerCutRiskId(commit.risk()), "risk");
        QCOMPARE(commit.settings.isDurable(), commit.risk() == PowerCutRisk::NothingLost);
        QCOMPARE(isBad(commit.cuts[commit.worstCut()].worst()), !commit.settings.isDurable());

        LevelTableOptions options;
        options.commits = 1;
        options.statesPerCut = 20;
        const auto cell = measureLevel(commit.settings, options);
        QVERIFY(cell);
        QCOMPARE(commit.risk(), std::max(cell->risk, cell->acrossCheckpoint.value_or(cell->risk)));
        QCOMPARE(commit.syncCount(), cell->syncsPerCommit + cell->directorySyncsPerCommit);

        LabTest lab;
        QCOMPARE(lab.run(commit.labExperiment(commit.worstCut())).latest().verdict(), commit.cuts[commit.worstCut()].worst());

        for (int cut = 0; cut < commit.cuts.size(); ++cut) {
            QCOMPARE(commit.indexOf(commit.storedCut(cut)), cut);
            const Headline headline = commitHeadline(commit, cut);
            QVERIFY(headline.detail.contains(journalWord(journal) + " with synchronous=" + synchronousWord(level)));
            QCOMPARE(headline.detail.contains("worst of"),
                     isBad(commit.cuts[cut].worst()) && commit.cuts[cut].outcomes.size() > 1);
            QCOMPARE(verdictTone(headline.verdict.value_or(Verdict::Nothing)) == VerdictTone::Good, commit.settings.isDurable());
            for (int outcome = 0; outcome < commit.cuts[cut].outcomes.size(); ++outcome)
                QVERIFY(!commitScene(commit, cut, outcome).description().contains("maybe"));
            verifyFrames(commit, cut);
        }
    }

    void aRetryRunsOnWhatSurvived()
    {
        const CommitAnalysis commit = analysisOf(Journal::Wal, Synchronous::Full);
        QStringList retries;
        for (const CommitOutcome &outcome : commit.cuts[commit.indexOf({.after = CommitAction::AppendToWal})].outcomes) {
            QCOMPARE(outcome.rowsAfterRetry, (Counts{1, 1}));
            retries << QString("%1 %2")
                           .arg(outcome.rows.value_or(Counts{-1, -1}).jobs)
                           .arg(replyWord(outcome.reply.value_or(Reply()).kind));
        }
        QCOMPARE(retries, (QStringList{"0 NEW", "1 REPLAY"}));
        const QList<CommitOutcome> afterReply = commit.cuts[commit.indexOf({.after = CommitAction::Reply})].outcomes;
        QCOMPARE(afterReply.size(), 1);
        QVERIFY(!afterReply[0].reply);
    }

    void theCacheKeepsAllOfIt()
    {
        const QTemporaryDir folder;
        const ResultCache cache(folder.path(), "build");
        const CommitAnalysis commit = analysisOf(Journal::Delete, Synchronous::Normal);
        QVERIFY(!loadCommitAnalysis(cache, commit.settings));
        saveCommitAnalysis(cache, commit);
        QVERIFY(loadCommitAnalysis(cache, commit.settings) == commit);
        QVERIFY(!loadCommitAnalysis(cache, {Journal::Delete, Synchronous::Full}));
        QVERIFY(!loadCommitAnalysis(ResultCache(folder.path(), "another build"), commit.settings));

        QDirIterator files(folder.path(), QDir::Files, QDirIterator::Subdirectories);
        QFile file(files.next());
        QVERIFY(file.resize(file.size() / 2));
        QVERIFY(!loadCommitAnalysis(cache, commit.settings));
    }
};

RETRYLAB_TEST(TestCommitAnalysis)
#include "tst_commitanalysis.moc"
