// Kills by chance: nothing wrong with the right designs, the fault of every wrong one found, the same from the same seed.
#include "simulation/search/chaos.h"
#include "support/labtest.h"

#include <QDir>
#include <QSignalSpy>

using namespace retrylab;

namespace {

Experiment baseOf(QStringView design, int clients, int seed = 1)
{
    Experiment base = LabTest::experiment();
    base.design = *findDesign(design);
    base.clients = clients;
    base.policy.seed = seed;
    return base;
}

} // namespace

class TestChaos : public QObject
{
    Q_OBJECT

    ChaosReport run(const Experiment &base, int kills)
    {
        QTemporaryDir folder;
        WorkerPool pool(WorkerPool::defaultProgram(), 3, true);
        ChaosReport report;
        {
            Chaos chaos(base, kills, folder.path(), pool);
            QSignalSpy finished(&chaos, &Chaos::finished);
            chaos.start();
            if (!finished.wait(waitLimitMs()))
                qFatal("the chaos run did not end");
            report = finished[0][0].value<ChaosReport>();
        }
        pool.clear();
        if (!QDir(folder.path()).isEmpty())
            qFatal("files were left: %s", qPrintable(QDir(folder.path()).entryList(QDir::Files).join(u' ')));
        return report;
    }

private Q_SLOTS:
    void rightDesignHoldsThroughKillsAnywhere_data()
    {
        QTest::addColumn<Journal>("journal");
        Sample sample = Sample::of({"DELETE"});
        sample.newRow("DELETE") << Journal::Delete;
        sample.newRow("WAL") << Journal::Wal;
    }
    SLOW EXHAUSTIVE void rightDesignHoldsThroughKillsAnywhere()
    {
        QFETCH(Journal, journal);
        Experiment base = baseOf(u"one-commit", 3);
        base.file.journal = journal;
        constexpr int kills = 500; // Ten thousand: retrylab chaos --kills 10000.
        const ChaosReport report = run(base, kills);
        QVERIFY2(!report.error, qPrintable(report.error ? report.error->text() : QString()));
        QVERIFY(report.complete);
        QVERIFY(report.totals.kills >= kills);
        QVERIFY(report.totals.killsInside > kills / 25);
        QVERIFY(report.totals.retries > kills / 2);
        for (Verdict bad : {Verdict::Half, Verdict::Duplicate, Verdict::Lost, Verdict::Corrupt})
            QCOMPARE(report.totals.of(bad), 0);
        QVERIFY(report.findings.isEmpty());
        QCOMPARE(report.totals.of(Verdict::Once) + report.totals.of(Verdict::Nothing), report.totals.requests);
    }

    void faultOfEachDesignIsFoundWithinAHundredKills_data()
    {
        QTest::addColumn<QStringList>("faults");
        // No fault, a loss and a duplicate.
        Sample sample = Sample::of({"one-commit", "record-first", "outbox"});
        const QHash<QString, QStringList> wrong{
            {QStringLiteral("effect-only"), {QStringLiteral("duplicate")}},
            {QStringLiteral("effect-first"), {QStringLiteral("duplicate")}},
            {QStringLiteral("record-first"), {QStringLiteral("lost")}},
            {QStringLiteral("lookup-outside-no-key"), {QStringLiteral("duplicate")}},
            {QStringLiteral("memory-only"), {QStringLiteral("duplicate")}},
            {QStringLiteral("in-progress-key"), {QStringLiteral("lost")}},
            {QStringLiteral("queue-done-first"), {QStringLiteral("duplicate"), QStringLiteral("lost")}},
            {QStringLiteral("queue-done-last"), {QStringLiteral("duplicate")}},
            {QStringLiteral("cache-before-commit"), {QStringLiteral("half"), QStringLiteral("lost")}}, // The cache dies, too.
            {QStringLiteral("cache-after-commit"), {QStringLiteral("duplicate")}},
            {QStringLiteral("mail-before-commit"), {QStringLiteral("duplicate")}},
            {QStringLiteral("mail-after-commit"), {QStringLiteral("lost")}},
            {QStringLiteral("outbox"), {QStringLiteral("duplicate")}}, // Of the mail: the receiver does not recognise it.
            {QStringLiteral("outbox-mark-first"), {QStringLiteral("lost")}},
            {QStringLiteral("payment-no-key"), {QStringLiteral("duplicate")}},
            {QStringLiteral("payment-after-commit"), {QStringLiteral("lost")}}};
        for (const Design &design : builtInDesigns())
            sample.newRow(design.id) << wrong.value(design.id);
    }
    SLOW EXHAUSTIVE void faultOfEachDesignIsFoundWithinAHundredKills()
    {
        QFETCH(QStringList, faults);
        const Experiment base = baseOf(QString::fromUtf8(QTest::currentDataTag()), 3);
        const ChaosReport report = run(base, 100);
        QVERIFY2(!report.error, qPrintable(report.error ? report.error->text() : QString()));
        QStringList found;
        for (const ChaosFinding &one : report.findings) {
            found << verdictId(one.verdict);
            QVERIFY(one.kills <= 100);
            // The story is short, and ends the same when its schedule alone says who goes when.
            const Experiment &story = one.story.recording.experiment;
            QVERIFY2(!story.schedule.isEmpty() && story.schedule.size() <= 20, qPrintable(scheduleText(story.schedule)));
            LabTest lab(story.design.recordKey);
            const Timeline again = lab.run(story);
            QVERIFY(!again.latest().error());
            QCOMPARE(verdictId(again.latest().verdict()), found.constLast());
        }
        QCOMPARE(found, faults);
    }

    SLOW void sameSeedGivesTheSameRounds()
    {
        const Experiment base = baseOf(u"outbox", 4, 77);
        const ChaosReport first = run(base, 30), second = run(base, 30);
        QVERIFY(first.totals == second.totals);
        QVERIFY(!first.findings.isEmpty());
        QCOMPARE(first.findings.size(), second.findings.size());
        for (qsizetype i = 0; i < first.findings.size(); ++i) {
            const ChaosFinding &one = first.findings[i], &other = second.findings[i];
            QCOMPARE(one.seed, other.seed);
            QCOMPARE(scheduleText(one.story.recording.experiment.schedule), scheduleText(other.story.recording.experiment.schedule));
            // And it finds the same at once.
            const ChaosReport alone = run(baseOf(u"outbox", 4, one.seed), 1);
            QVERIFY(!alone.findings.isEmpty());
            QCOMPARE(alone.findings[0].verdict, one.verdict);
        }
        QVERIFY(first.totals != run(baseOf(u"outbox", 4, 78), 30).totals);
    }

    void seedsAllComeAndNoneTwice()
    {
        QList<bool> seen(limits::seed.high + 1);
        int seed = 5;
        for (qsizetype i = 0; i < seen.size(); ++i) {
            QVERIFY(seed >= limits::seed.low && seed <= limits::seed.high && !seen[seed]);
            seen[seed] = true;
            seed = Chaos::seedAfter(seed);
        }
        QCOMPARE(seed, 5);
    }

    void canceledRunStillTellsWhatItFound()
    {
        QTemporaryDir folder;
        WorkerPool pool(WorkerPool::defaultProgram(), 2, true);
        Chaos chaos(baseOf(u"effect-only", 3), 100'000, folder.path(), pool);
        QSignalSpy finished(&chaos, &Chaos::finished);
        connect(&chaos, &Chaos::progressed, &chaos, [&](const ChaosTotals &totals) {
            if (totals.rounds == 3)
                chaos.cancel();
        });
        chaos.start();
        QVERIFY(finished.wait(waitLimitMs()));
        const auto report = finished[0][0].value<ChaosReport>();
        QVERIFY(!report.complete);
        QCOMPARE(report.totals.rounds, 3);
        QVERIFY(!report.findings.isEmpty() && !report.findings[0].story.turns.isEmpty());
    }

    void missingWorkerProgramIsAnError()
    {
        QTemporaryDir folder;
        WorkerPool pool(folder.filePath(QStringLiteral("nothing")), 0, true);
        Chaos chaos(baseOf(u"one-commit", 1), 10, folder.path(), pool);
        QSignalSpy finished(&chaos, &Chaos::finished);
        chaos.start();
        QVERIFY(finished.wait(waitLimitMs()));
        QVERIFY(finished[0][0].value<ChaosReport>().error);
    }
};

RETRYLAB_TEST(TestChaos)
#include "tst_chaos.moc"
