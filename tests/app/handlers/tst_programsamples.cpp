#include "support/mutants.h"

#include <QDir>

using namespace retrylab;

/// The checker passes the correct programs in tests/programs/samples, and fails each wrong one at the expected check.
class TestProgramSamples : public QObject
{
    Q_OBJECT

    const std::vector<std::jthread> m_load = busyThreads();

    /// The first check that a program fails. Empty if it is correct.
    static QString firstFailureOf(const QString &file)
    {
        const QHash<QString, QString> firstFailure{{"concatenated-key", "similar-keys"},
                                                   {"column-index", "replay"},
                                                   {"header-probe", "race-payload"},
                                                   {"max-id", "race-other-id"},
                                                   {"dedup-by-payload", "other-id"},
                                                   {"deletes-on-conflict", "other-payload"},
                                                   {"id-off-by-one", "first"},
                                                   {"ignores-rid", "other-id"},
                                                   {"lease-unfenced", "slow-worker"},
                                                   {"lock-file-waits", "kill"},
                                                   {"marker-forever", "kill"},
                                                   {"race-skips-payload", "race-payload"},
                                                   {"replay-max-id", "other-id"},
                                                   {"sql-formatting", "special-text"},
                                                   {"swallows-commit", "full-disk"},
                                                   {"attach-wal", "kill"},
                                                   {"deletes-journal", "kill"},
                                                   {"empty-payload", "special-text"},
                                                   {"forgot-commit", "first"},
                                                   {"local-time-expiry", "late-retry"},
                                                   {"log-file-sync-off", "power-cut"},
                                                   {"print-before-commit", "kill"},
                                                   {"python-hash", "replay"},
                                                   {"retry-loop-no-rollback", "full-disk"},
                                                   {"slip-conflict-word", "other-payload"}};
        return file.startsWith("right-") ? "" : firstFailure.value(file.mid(6).chopped(3), "?");
    }

    /// The checks that could wrongly fail a correct program.
    static QString risksOf(const QString &file)
    {
        const QHash<QString, QString> risks{{"debug-lookup", "kill"},
                                            {"flock", "race slow-worker"},
                                            {"job-id-nanoseconds", "other-id"},
                                            {"job-with-key", "power-cut"},
                                            {"json-payload", "special-text similar-payloads"},
                                            {"lease-token", "kill"},
                                            {"lease", "slow-worker"},
                                            {"peewee", "replay"},
                                            {"slip-press-enter", "kill"},
                                            {"sqlalchemy", "replay"},
                                            {"trigger", "full-disk"}};
        return risks.value(file.mid(6).chopped(3), "?");
    }

    static bool usesLibrary(const QString &file) { return file.contains("peewee") || file.contains("sqlalchemy"); }

    static QString commandFor(const QString &file)
    {
        return (usesLibrary(file) ? testPython() + u' ' : QString("python3 -S ")) + kTestPrograms + "samples/" + file;
    }

    static ProgramAttackOptions optionsFor(const QString &file)
    {
        ProgramAttackOptions options;
        if (file.contains("json"))
            options.request = {"reader-1", "request-7", R"({"a":1})"};
        options.cutsPower = true;
        options.requiresStrictDurability = file.startsWith("right-");
        return options;
    }

    static void addRows(Sample &&sample)
    {
        QTest::addColumn<QString>("check");
        for (const QString &file : QDir(kTestPrograms + "samples").entryList(QDir::Files)) {
#ifdef Q_OS_WIN
            if (file == "wrong-header-probe.py") // Only POSIX locks end when another handle is closed.
                continue;
#endif
            sample.newRow(file) << firstFailureOf(file);
        }
    }

private Q_SLOTS:
    void decisiveChecks_data()
    {
        addRows(Sample::everyNth(3));
    }
    SLOW EXHAUSTIVE void decisiveChecks()
    {
        QFETCH(const QString, check);
        const QString file = QTest::currentDataTag();
        const QList<ProgramCheck> checks = checksNamed(check.isEmpty() ? risksOf(file) : check);
        const ProgramReport report = testOnly(commandFor(file), checks, optionsFor(file));
        QVERIFY2(report.tracer == TracerKind::Python, qPrintable(report.fallbackReason));
        if (check.isEmpty())
            verifyPasses(report, checks);
        else
            verifyFirstFailure(report, check);
    }

    void samples_data()
    {
        addRows(Sample::of({"wrong-forgot-commit.py", "wrong-python-hash.py", "wrong-slip-conflict-word.py"}));
    }
    EXHAUSTIVE void samples()
    {
        QFETCH(const QString, check);
        const QString file = QTest::currentDataTag();
        ProgramAttackOptions options = optionsFor(file);
        if (usesLibrary(file)) // Each run takes ten times as long.
            options.checks = {ProgramCheck::NewRequest, ProgramCheck::Replay, ProgramCheck::Race};
        const ProgramReport report = testUntilFailure(commandFor(file), options);
        QVERIFY2(report.tracer == TracerKind::Python, qPrintable(report.fallbackReason));
        if (usesLibrary(file))
            QVERIFY2(report.count(CheckResult::Status::Passed) == options.checks.size(), qPrintable(problemsOf(report)));
        else
            verifyFirstFailure(report, check);
    }
};

RETRYLAB_TEST(TestProgramSamples)
#include "tst_programsamples.moc"
