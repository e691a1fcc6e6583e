#include "export/runfile/runfile.h"
#include "export/sheet/guaranteesheet.h"
#include "guarantees/checkcases.h"
#include "guarantees/checkrunner.h"
#include "guarantees/guaranteetext.h"
#include "guarantees/usecases.h"
#include "model/history/safety.h"
#include "storage/durability/leveltable.h"
#include "support/labtest.h"

#include <QProcess>

using namespace retrylab;

/// The five-column search, against expectations that were reasoned out from each design's steps.
class TestGuarantees : public QObject
{
    Q_OBJECT

    using State = Guarantee::State;
    static constexpr GuaranteeSettings kDurable{.synchronous = Synchronous::Extra};

    GuaranteeCache m_cache;

    DesignGuarantees search(const Design &design, const GuaranteeSettings &settings = kDurable)
    {
        const auto table = searchGuarantees(GuaranteeTable::of({design}, settings), m_cache);
        if (!table)
            qFatal("%s", qPrintable(table.error().text()));
        return table->rows.constFirst();
    }
    /// "-" where it holds, otherwise the harm, with "+" if a setting cures it.
    static QString harmsIn(const DesignGuarantees &row)
    {
        QStringList words;
        for (const Guarantee &cell : row.cells) {
            words << (cell.failure ? verdictId(cell.failure->harm.verdict) + (cell.cure ? "+" : "")
                                   : guaranteeStateId(cell.state).replace("holds", "-"));
        }
        return words.join(u' ');
    }
    /// On a lab file with real fsyncs, as the window plays it.
    static void verifyReplay(const Guarantee &cell)
    {
        if (!cell.failure)
            return;
        const Timeline run = LabTest().run(cell.failure->experiment);
        QVERIFY2(!run.latest().error(), qPrintable(run.latest().error().value_or(Error()).text()));
        QCOMPARE(verdictLabel(judgementOf(run.latest())), verdictLabel(cell.failure->harm));
    }
    /// The column "Guarantee" in the manual.
    static QString documentedGuarantee(const QString &id)
    {
        QFile manual(RETRYLAB_SOURCE_DIR "/resources/docs/designs.md");
        const QString text = manual.open(QIODevice::ReadOnly) ? QString::fromUtf8(manual.readAll()) : QString();
        return QRegularExpression("\\(`" + id + "`\\) \\| ([^|]+) \\|").match(text).captured(1);
    }
    static void verifyManual(const DesignGuarantees &row)
    {
        const QString claim = documentedGuarantee(row.design.id);
        const auto harm = [&row](FaultClass fault) {
            return row.under(fault).failure ? row.under(fault).failure->harm.verdict : Verdict::Once;
        };
        const QList<Verdict> harms{harm(FaultClass::Kill), harm(FaultClass::Race), harm(FaultClass::PowerCut)};
        if (claim.startsWith("Exactly-once") || claim.startsWith("No duplicates") || claim.startsWith("Idempotent"))
            QCOMPARE(harms.count(Verdict::Once), 3);
        else if (claim.startsWith("At-least-once"))
            QVERIFY(harms.contains(Verdict::Duplicate) && !harms.contains(Verdict::Lost));
        else if (claim.startsWith("At-most-once"))
            QVERIFY(harms[0] == Verdict::Lost && (harms[1] == Verdict::Once || claim.contains("with one relay")));
        else if (claim.startsWith("None"))
            QVERIFY(harms.contains(Verdict::Duplicate) && harms.contains(Verdict::Lost));
        else
            QVERIFY2(claim == "Naturally idempotent." && !harms.contains(Verdict::Duplicate), qPrintable(claim));
        QCOMPARE(row.under(FaultClass::Kill).cure.has_value(), claim.contains("if the receiver deduplicates"));
    }
    /// Answers each check that the table asks for, without running anything, and returns their kinds.
    static QList<CheckKind> answerChecks(GuaranteeCache &cache, GuaranteeTable &table,
                                         const QMap<CheckKind, GuaranteeCheckResult> &results = {})
    {
        QList<CheckKind> asked;
        for (auto missing = cache.fill(table); !missing.isEmpty(); missing = cache.fill(table)) {
            asked << missing.constFirst().kind;
            cache.insert(missing.constFirst(), results.value(asked.constLast()));
        }
        return asked;
    }
    static QStringList command(const QStringList &arguments, int exitCode = 0)
    {
        QProcess process;
        process.start(QCoreApplication::applicationDirPath() + "/retrylab",
                      QStringList{"guarantees", "--lang", "en"} + arguments);
        if (!process.waitForFinished(waitLimitMs()) || process.exitCode() != exitCode)
            return {QString::fromUtf8(process.readAllStandardError())};
        return QString::fromUtf8(process.readAllStandardOutput()).remove(u'\r').split(u'\n', Qt::SkipEmptyParts);
    }

private Q_SLOTS:
    void anExportTellsTheTwoReceiversApart()
    {
        const Sheet sheet = guaranteeSheet(GuaranteeTable::withBothReceivers({*findDesign(u"outbox")}, {}));
        QCOMPARE(sheet.rows.size(), 2);
        QCOMPARE(sheet.rows[0].constLast(), QVariant(false)); // receiver_recognises
        QCOMPARE(sheet.rows[1].constLast(), QVariant(true));
        QCOMPARE(sheet.rows[1][1].toString(), "outbox and relay (receiver deduplicates by key)");
        QVERIFY(!sheet.notes.join(u' ').contains("The receiver"));
    }

    void builtInDesignsMatchReasoning_data()
    {
        QTest::addColumn<QString>("expected"); // Kill, race, reused ID, power cut and expiry, with durable commits.
        const std::initializer_list<std::pair<QStringList, QString>> groups{
            // The effect commits with its key, or is fenced or deduplicated by it. Only losing the key can repeat it.
            {{"one-commit", "deferred-begin", "claim-first", "lookup-outside", "in-progress-lease", "queue-inbox",
              "payment-with-key"},
             "- - - - duplicate"},
            // The key is on the job and never expires, or a request is refused before its record can expire.
            {{"job-with-key", "payment-phases", "set-value-version", "refuse-old"}, "- - - - -"},
            // Nothing recognises a key.
            {{"effect-only", "queue-done-last"}, "duplicate duplicate reused-id duplicate duplicate"},
            {{"queue-done-first"}, "lost duplicate reused-id lost duplicate"},
            // Repeating a value is harmless, but the old request overwrites a newer one, and so does another payload.
            {{"set-value"}, "- lost reused-id - -"},
            // The record follows the effect, and no lock spans the lookup and the record.
            {{"effect-first", "memory-only"}, "duplicate duplicate - duplicate duplicate"},
            {{"lookup-outside-no-key"}, "- duplicate - - duplicate"},
            // The key precedes an effect that a crash can prevent. Its uniqueness or the write lock stops a race.
            {{"record-first", "in-progress-key", "mail-after-commit", "payment-after-commit"}, "lost - - lost duplicate"},
            // The lock stops a race, but a rollback does not undo the call.
            {{"mail-before-commit", "payment-no-key"}, "duplicate - - duplicate duplicate"},
            // The cache has no payload, so the other payload is acknowledged and never done.
            {{"cache-before-commit"}, "lost - lost lost duplicate"},
            {{"cache-after-commit"}, "duplicate duplicate lost duplicate duplicate"},
            // A receiver can drop a repeated message. It cannot supply a missing one, or undo a second job.
            {{"outbox"}, "duplicate+ duplicate+ - duplicate+ duplicate"},
            {{"outbox-mark-first"}, "lost duplicate+ - lost duplicate"},
        };
        Sample sample = Sample::of({"one-commit", "effect-first", "cache-before-commit", "set-value"});
        qsizetype count = 0;
        for (const auto &[ids, expected] : groups) {
            for (const QString &id : ids)
                sample.newRow(id) << expected;
            count += ids.size();
        }
        QCOMPARE(count, builtInDesigns().size());
    }
    SAMPLED void builtInDesignsMatchReasoning()
    {
        QFETCH(const QString, expected);
        const DesignGuarantees row = search(*findDesign(QString::fromLatin1(QTest::currentDataTag())));
        QCOMPARE(harmsIn(row), expected);
        verifyManual(row);
        for (const Guarantee &cell : row.cells)
            verifyReplay(cell);
        for (const UseCase &use : useCases()) {
            if (use.designs.constFirst() != row.design)
                continue;
            QCOMPARE(row.under(FaultClass::Kill).state, use.caution.contains("at-least-once") ? State::Fails : State::Holds);
            QCOMPARE(row.under(FaultClass::Expiry).state == State::Fails,
                     use.caution.contains("Keep the records") || use.caution.contains("reject old requests"));
        }
    }

    void powerCutsAgreeWithTheTableOfLevels_data()
    {
        QTest::addColumn<Journal>("journal");
        Sample sample = Sample::of({"DELETE"});
        for (const Journal journal : allJournals())
            sample.newRow(journalWord(journal)) << journal;
    }
    SAMPLED void powerCutsAgreeWithTheTableOfLevels()
    {
        QFETCH(const Journal, journal);
        std::optional<Synchronous> cure;
        for (const Synchronous level : {Synchronous::Extra, Synchronous::Full, Synchronous::Normal, Synchronous::Off}) {
            const auto oracle = measureLevel({journal, level});
            QVERIFY(oracle);
            const Guarantee cell = search(*findDesign(u"one-commit"), {journal, level}).under(FaultClass::PowerCut);
            QCOMPARE(cell.failure ? cell.failure->harm.verdict : Verdict::Once, oracle->corrupt ? Verdict::Corrupt
                                                                                : oracle->risk == PowerCutRisk::NothingLost
                                                                                    ? Verdict::Once
                                                                                    : Verdict::Lost);
            verifyReplay(cell);
            if (cell.state == State::Holds)
                cure = level;
            else
                QVERIFY(cure && cell.cure == (GuaranteeSettings{journal, *cure}));
        }
    }

    void aRelayIsAlsoCutInsideItsCommit()
    {
        Experiment probe;
        probe.design = *findDesign(u"outbox");
        LabTest lab;
        FaultRunner runner(lab.folder(), lab.pool());
        QList<Experiment> cuts;
        std::optional<FaultCoverage> coverage;
        runner.start(
            planOfCheck(GuaranteeCheck::of(CheckKind::PowerCuts, probe.design, kDurable)),
            [&cuts](const Case &one, const RunResult &) { cuts << one.experiment; },
            [&coverage](const FaultCoverage &all) { coverage = all; });
        QTRY_VERIFY(coverage);
        QVERIFY(coverage->isComplete);
        const Timeline run = LabTest().run(cuts.constLast());
        const auto &kill = run.latest().kill();
        QVERIFY(kill && kill->powerCut && kill->relay && kill->op >= 0);
        QCOMPARE(probe.design.relay[kill->step], Step::MarkSent);
    }

    /// Without a lookup, the primary key rejects every retry.
    void aKeyThatStaysBlockedFails()
    {
        Design design = *findDesign(u"one-commit");
        design.steps.removeOne(Step::LookUp);
        const DesignGuarantees row = search(design);
        const Guarantee &kill = row.under(FaultClass::Kill);
        QCOMPARE(guaranteeLabel(kill), "? no result");
        QCOMPARE(row.under(FaultClass::Race).state, State::Fails);
        QCOMPARE(row.under(FaultClass::ReusedId).state, State::Holds);
        verifyReplay(kill);
        const Timeline run = LabTest().run(kill.failure->experiment);
        QCOMPARE(countOf(run, EventKind::RequestSent), 6);
        const QByteArray saved = writeRuns({{Recording{run.experiment(), "lab.sqlite", run.events()}}});
        const auto read = readRuns(saved, "blocked.retrylab");
        QVERIFY(read);
        QCOMPARE(read->constFirst().recording.experiment, kill.failure->experiment);
    }

    void aPayloadThatIsNotComparedFails()
    {
        Design design = *findDesign(u"effect-first");
        design.anyPayload = true;
        QCOMPARE(guaranteeLabel(search(design).under(FaultClass::ReusedId)), "∅ lost");
    }

    void keysExpireInEveryStoreButNotBefore_data()
    {
        QTest::addColumn<QString>("design");
        for (const char *id : {"one-commit", "cache-after-commit", "memory-only"})
            QTest::newRow(id) << id;
    }
    void keysExpireInEveryStoreButNotBefore()
    {
        QFETCH(const QString, design);
        Experiment late = planOfCheck(GuaranteeCheck::of(CheckKind::Expiry, *findDesign(design), kDurable))
                              .cases.constFirst()
                              .experiment;
        QCOMPARE(late.keepSeconds, 24 * 3600);
        const Timeline run = LabTest().run(late);
        const QList<Cause> causes = run.latest().assessment().worst().causes;
        QCOMPARE(causes.size(), 1);
        QCOMPARE(causes.constFirst().kind, CauseKind::RecordDeleted);
        const Moment expired = run.at(causes.constFirst().fault + 1);
        QVERIFY(expired.records().isEmpty() && expired.numbers().isEmpty() &&
                expired.workers().constFirst().remembered.isEmpty());
        const auto read = readRuns(writeRuns({{Recording{late, "lab.sqlite", run.events()}}}), "late.retrylab");
        QVERIFY(read && endOf(read->constFirst().recording).assessment().worst().causes == causes);
        late.retryAfterSeconds = 24 * 3600 - 1;
        QVERIFY(tookEffectOnce(LabTest().run(late).latest().verdict()));
    }

    void cheapChecksComeFirstAndAFailureEndsItsColumn()
    {
        using enum CheckKind;
        const GuaranteeCheckResult failed{.failure = Counterexample{{}, Verdict::Duplicate}};
        const auto asked = [](const QMap<CheckKind, GuaranteeCheckResult> &results, State kill, State reusedId) {
            GuaranteeCache cache;
            GuaranteeTable table = GuaranteeTable::of({*findDesign(u"one-commit")}, kDurable);
            const QList<CheckKind> kinds = answerChecks(cache, table, results);
            const DesignGuarantees &row = table.rows.constFirst();
            const bool matches = row.under(FaultClass::Kill).state == kill && row.under(FaultClass::ReusedId).state == reusedId;
            return matches ? kinds : QList<CheckKind>();
        };
        const QList<CheckKind> basic{Expiry, Reuse, Kills, WorkerRace};
        QCOMPARE(asked({}, State::Holds, State::Holds), (basic + QList{PowerCuts, KillsInWorkerRace, ReuseAfterKill}));
        QCOMPARE(asked({{Kills, failed}}, State::Fails, State::Holds), basic + QList{PowerCuts});
        QCOMPARE(asked({{WorkerRace, failed}}, State::Holds, State::Holds), (basic + QList{ReuseAfterKill, PowerCuts}));
        QCOMPARE(asked({{KillsInWorkerRace, failed}}, State::Fails, State::Holds), (basic + QList{PowerCuts, KillsInWorkerRace}));
        QCOMPARE(asked({{WorkerRace, {.isComplete = false}}}, State::Incomplete, State::Incomplete), basic + QList{PowerCuts});
        QVERIFY(!asked({{ReuseAfterKill, failed}}, State::Holds, State::Fails).isEmpty());
    }

    void theCacheDependsOnlyOnWhatMatters()
    {
        GuaranteeCache cache;
        Design design = *findDesign(u"one-commit");
        const auto asked = [&](const GuaranteeSettings &settings) {
            GuaranteeTable table = GuaranteeTable::of({design}, settings);
            return answerChecks(cache, table);
        };
        const QList<CheckKind> all = asked(kDurable);
        design.id = design.ownTitle = "mine";
        QVERIFY(asked(kDurable).isEmpty());
        QVERIFY(asked({Journal::Delete, Synchronous::Extra, true}).isEmpty());
        QCOMPARE(asked({}), QList{CheckKind::PowerCuts});
        QCOMPARE(asked({Journal::Wal}), all);
        design.recordKey = false;
        QCOMPARE(asked(kDurable), all);
    }

    void theCommandPrintsTheTable()
    {
        const QStringList csv = command({"effect-first", "job-with-key", "--format", "csv", "--journal", "WAL", "--synchronous",
                                         "NORMAL", "--receiver-recognises"});
        QCOMPARE(csv.size(), 3);
        QVERIFY(csv[0].startsWith("design,kill,race,reused_id,power_cut,expiry,"));
        QVERIFY(csv[1].startsWith("effect-first,fails,fails,holds,fails,fails,duplicate,"));
        QVERIFY(csv[2].startsWith("job-with-key,holds,holds,holds,fails,holds,") && csv[2].endsWith(",WAL,NORMAL,true"));
        QCOMPARE(csv[2].split(u',').value(csv[0].split(u',').indexOf("power_cut_holds_with")), "FULL");
        const QString text = command({"job-with-key"}).join(u' ');
        QVERIFY2(text.contains("∅ lost (holds with EXTRA)") && text.contains("Not tested: a third worker"), qPrintable(text));
        QCOMPARE(command({"one-commit", "no-such-design"}, 2), QStringList());
    }
};

RETRYLAB_TEST(TestGuarantees)
#include "tst_guarantees.moc"
