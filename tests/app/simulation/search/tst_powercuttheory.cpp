#include "simulation/search/levelgrid.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QJsonArray>
#include <QJsonObject>

using namespace retrylab;

/// Compares simulated power cuts with verdicts that were derived by reasoning.
///
/// Each design has one word per kill point. Its n-th letter is the verdict if exactly n of the commits made so far survive,
/// starting from none: once, duplicate, lost or half. Which of these are possible depends only on the settings:
///
///   DELETE EXTRA, WAL FULL and EXTRA   every commit survives
///   DELETE NORMAL and FULL             the last one can be rolled back, because its journal's deletion is not synced
///   WAL OFF and NORMAL                 any number of the last ones can be lost
///   DELETE OFF                         the same, and the file can be damaged as soon as anything has been written
class TestPowerCutTheory : public QObject
{
    Q_OBJECT

    static QMap<QString, QString> theory()
    {
        const QString atomic = "o o o o o oo lo";
        const QString effectInside = "o o o o o d do lo"; // The retry of a lost commit repeats the external effect.
        return {
            {"one-commit", atomic},
            {"deferred-begin", atomic},
            {"claim-first", atomic},
            {"job-with-key", "o oo lo"},
            {"effect-only", "h hd lh"}, // "Once, no record" has the ID "half".
            {"effect-first", "o o od odo lho"},
            {"record-first", "o o ol olo llo"},
            {"lookup-outside", atomic},
            {"lookup-outside-no-key", atomic},
            {"memory-only", "h h hd hd lh"},
            {"in-progress-key", "o o ol ol ol ol olo llo"}, // A key that survives alone is stuck.
            {"in-progress-lease", "o o oo oo oo oo ooo llo"},
            {"refuse-old", "o " + atomic},
            {"queue-done-first", "h h h l lh"},
            {"queue-done-last", "h h h hd lh"},
            {"queue-inbox", atomic},
            {"cache-before-commit", "o o o o l lo lo"},
            {"cache-after-commit", "o o o o od lo lo"}, // The cache outlives the commit that it refers to.
            {"mail-before-commit", effectInside},
            {"mail-after-commit", "o o o o o ol do lo"},
            // The relay starts before the reply, which is delivered before the relay's second step.
            {"outbox", "o " + atomic + " oo lo ld ldo"},
            {"outbox-mark-first", "o " + atomic + " oo lo lol ldo"},
            {"payment-no-key", effectInside},
            {"payment-with-key", "o " + atomic},
            {"payment-after-commit", "o o o o o ol oo lo"},
            {"payment-phases", "o o o o o oo oo ooo lho"},
            {"set-value", "o oo lo"},
            {"set-value-version", "o o o o oo lo"},
        };
    }

    static QString sortedSet(QString letters)
    {
        std::sort(letters.begin(), letters.end());
        letters.erase(std::unique(letters.begin(), letters.end()), letters.end());
        return letters;
    }

private Q_SLOTS:
    void verdicts_data()
    {
        QTest::addColumn<QString>("id");
        Sample sample = Sample::of({"one-commit", "effect-first"});
        for (const Design &design : builtInDesigns())
            sample.newRow(design.id) << design.id;
    }
    SAMPLED void verdicts()
    {
        QFETCH(const QString, id);
        const QStringList perPoint = theory().value(id).split(' ');
        const QTemporaryDir folder;
        LabTest lab;
        for (const Journal journal : {Journal::Delete, Journal::Wal}) {
            Experiment base = LabTest::experiment(id);
            base.file.journal = journal;
            const auto grid = runLevelGrid(levelGridColumns(base), folder.path(), lab.pool());
            QVERIFY2(grid, qPrintable(grid ? QString() : grid.error().text()));
            QCOMPARE(grid->killPointCount(), perPoint.size());
            for (const LevelGrid::Row &row : grid->rows.mid(1)) {
                const Synchronous level = row.level.value_or(Synchronous::Off);
                const bool isDurable = level >= (journal == Journal::Wal ? Synchronous::Full : Synchronous::Extra);
                const bool canDamage = journal == Journal::Delete && level == Synchronous::Off;
                // Inside a commit, NORMAL can damage the journal too. WAL needs a checkpoint without fsyncs.
                const bool canCorrupt = level == Synchronous::Off || (journal == Journal::Delete && level == Synchronous::Normal);
                const QList<Verdict> &inside = row.cells.constLast().verdicts;
                QCOMPARE(inside.value(0) == Verdict::Corrupt, canCorrupt);
                for (qsizetype index = 1; index < inside.size(); ++index)
                    QCOMPARE(worse(inside[index - 1], inside[index]), inside[index - 1]);
                for (qsizetype column = 0; column < perPoint.size(); ++column) {
                    const QString &word = perPoint[column];
                    const QString expected = isDurable                              ? word.right(1)
                                             : journal == Journal::Wal || canDamage ? word
                                                                                    : word.right(2);
                    QString found;
                    for (const Verdict verdict : row.cells[column].verdicts)
                        found += verdictId(verdict).front();
                    const QString where = QStringLiteral("%1 %2 %3: expected %4, found %5")
                                              .arg(journalWord(journal), synchronousWord(level), grid->columns[column].id,
                                                   expected, found);
                    if (canDamage && word.size() > 1)
                        QVERIFY2(found.startsWith('c') && sortedSet(found + expected) == sortedSet(found), qPrintable(where));
                    else
                        QVERIFY2(sortedSet(canDamage ? found.remove('c') : found) == sortedSet(expected), qPrintable(where));
                }
            }
        }
    }

    void checkPrintsOneRowPerDistinctOutcome()
    {
        const auto lines = [](const QString &arguments) {
            return retrylabRun(words("check one-commit --format csv") + arguments.split(' ')).out.trimmed().split('\n');
        };
        const QStringList killed = lines("--kill after-reply");
        const QStringList cut = lines("--kill after-reply --power-cut --synchronous OFF");
        QCOMPARE(killed.size(), 2);
        QCOMPARE(cut.constFirst(), killed.constFirst());
        QVERIFY(cut.constLast().contains(",simulated-power-cut,DELETE,OFF,") && killed.constLast().endsWith(",DELETE,FULL,"));
        QStringList verdicts;
        for (const QString &row : cut.mid(1))
            verdicts << row.split(',').value(cut.constFirst().split(',').indexOf("verdict"));
        QCOMPARE(verdicts, (QStringList{"corrupt", "lost", "lost", "half", "once"}));
        QCOMPARE(retrylabRun(words("check one-commit --power-cut --expect 1,1")).code, 1);
        QCOMPARE(retrylabRun(words("check one-commit --power-cut --expect 1,1 --synchronous EXTRA")).code, 0);
    }

    void attackIncludesPowerCutsOnRequest()
    {
        QVERIFY(rowsOf(retrylabRun(words("attack one-commit --format json"))).isEmpty());
        const QJsonArray found = rowsOf(retrylabRun(words("attack one-commit --format json --power-cut")));
        QCOMPARE(found.size(), 1);
        QCOMPARE(found[0]["attack"].toString(), "power-cut");
        QCOMPARE(found[0]["kill_point"].toString(), "after-reply");
        QCOMPARE(found[0]["verdict"].toString(), "lost");
    }
};

RETRYLAB_TEST(TestPowerCutTheory)
#include "tst_powercuttheory.moc"
