#include "export/runfile/guaranteestore.h"
#include "guarantees/checkrunner.h"
#include "storage/labfile/scratchfolder.h"
#include "support/labtest.h"

#include <QDirIterator>
#include <QProcess>
#include <QRandomGenerator>

using namespace retrylab;

/// The cache of guarantees on disk.
class TestGuaranteeStore : public QObject
{
    Q_OBJECT

    static QStringList filesIn(const QString &folder)
    {
        QStringList files;
        for (QDirIterator entry(folder, QDir::Files, QDirIterator::Subdirectories); entry.hasNext();)
            files << entry.next();
        return files;
    }
    static void overwrite(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }
    static GuaranteeCheck check(QStringView design = u"outbox", const GuaranteeSettings &settings = {})
    {
        return GuaranteeCheck::of(CheckKind::PowerCuts, *findDesign(design), settings);
    }
    static GuaranteeCheckResult someResult()
    {
        const Judgement harm(Verdict::Lost, Qualifier::Unanswered, 3, QList{Verdict::Duplicate});
        return {7, false, true, Counterexample{LabTest::experiment(u"outbox", "before-commit"), harm}};
    }
    /// The output of the command. A search needs a temporary folder, so it fails without one.
    static QByteArray command(const QString &cache, bool maySearch, const QStringList &more = {})
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert("XDG_CACHE_HOME", cache);
        if (!maySearch)
            environment.insert("TMPDIR", "/proc");
        QProcess process;
        process.setProcessEnvironment(environment);
        process.start(QCoreApplication::applicationDirPath() + "/retrylab",
                      QStringList{"guarantees", "effect-only", "--format", "json"} + more);
        return process.waitForFinished(waitLimitMs()) && process.exitCode() == 0 ? process.readAllStandardOutput() : "failed";
    }

private Q_SLOTS:
    void aLoadedTableEqualsTheSearchedOne()
    {
        const QTemporaryDir folder;
        const GuaranteeStore store(ResultCache(folder.path(), "build"));
        GuaranteeTable table = GuaranteeTable::of({*findDesign(u"effect-first"), *findDesign(u"set-value")}, {});
        GuaranteeCache searched, loaded;
        const auto found = searchGuarantees(table, searched, {.found = std::bind_front(&GuaranteeStore::save, &store)});
        QVERIFY(found && found->rows[0].under(FaultClass::Race).failure);
        store.loadInto(loaded, table);
        QVERIFY(loaded.fill(table).isEmpty());
        QVERIFY(table == *found);
    }

    void aResultBelongsToItsBuildDesignAndSettings()
    {
        const QTemporaryDir folder;
        const GuaranteeStore store(ResultCache(folder.path(), "build"));
        store.save(check(), someResult());
        QVERIFY(store.load(check()) == someResult());
        QVERIFY(!GuaranteeStore(ResultCache(folder.path(), "another build")).load(check()));
        QList<GuaranteeCheck> others{check(u"outbox-mark-first"), check(u"outbox", {.journal = Journal::Wal}),
                                     check(u"outbox", {.synchronous = Synchronous::Extra}),
                                     check(u"outbox", {.receiverDeduplicates = true})};
        others.emplaceBack(check()).kind = CheckKind::Kills;
        others.emplaceBack(check()).design.recordKey = false;
        for (const GuaranteeCheck &other : others)
            QVERIFY(!store.load(other));

        Design lease = *findDesign(u"in-progress-lease");
        store.save(GuaranteeCheck::of(CheckKind::Kills, lease, {}), {});
        ++lease.leaseSeconds;
        QVERIFY(!store.load(GuaranteeCheck::of(CheckKind::Kills, lease, {})));
    }

    void aDamagedFileIsIgnoredAndReplaced()
    {
        const QTemporaryDir folder;
        const GuaranteeStore store(ResultCache(folder.path(), "build"));
        store.save(check(), someResult());
        const QString path = filesIn(folder.path()).constFirst();
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray whole = file.readAll();
        file.close();
        QRandomGenerator random(1);
        for (int round = 0; round < 100; ++round) {
            QByteArray damaged = whole;
            const int at = random.bounded(int(whole.size()));
            damaged[at] = char(damaged[at] ^ (1 << random.bounded(8)));
            overwrite(path, round % 2 == 0 ? damaged : whole.left(at));
            QVERIFY(!store.load(check()));
        }
        store.save(check(), someResult());
        QVERIFY(store.load(check()) == someResult());

        store.save(check(u"one-commit"), {});
        for (const QString &other : filesIn(folder.path()))
            overwrite(other, whole);
        QVERIFY(!store.load(check(u"one-commit")));
    }

    void onlyAFewBuildsAreKept()
    {
        const ScratchFolder folder;
        QVERIFY(QDir(folder.path()).mkdir("other"));
        for (int build = 0; build < 7; ++build)
            GuaranteeStore(ResultCache(folder.path(), QByteArray::number(build))).save(check(), {});
        QCOMPARE(filesIn(folder.path()).size(), 4);
        QVERIFY(GuaranteeStore(ResultCache(folder.path(), "6")).load(check()) && QDir(folder.path()).exists("other"));
    }

#ifdef Q_OS_LINUX // Other systems have no variable for the cache folder.
    void theCommandSearchesOnce()
    {
        const QTemporaryDir cache;
        QCOMPARE(command(cache.path(), false), "failed");
        const QByteArray table = command(cache.path(), true);
        QVERIFY(table.contains("effect-only"));
        QCOMPARE(command(cache.path(), false), table);
        QCOMPARE(command(cache.path(), false, {"--search-again"}), "failed");
        QCOMPARE(command(cache.path(), true, {"--search-again"}), table);

        overwrite(cache.filePath("file"), {});
        QCOMPARE(command(cache.filePath("file"), true), table); // No folder can be created there.
    }
#endif
};

RETRYLAB_TEST(TestGuaranteeStore)
#include "tst_guaranteestore.moc"
