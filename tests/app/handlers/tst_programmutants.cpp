#include "support/labtest.h"
#include "support/mutants.h"

#include <QDir>

#include <thread>

using namespace retrylab;

/// Mutation testing of the program checker. tests/programs/mutants.json edits three correct programs; each entry names the first
/// check that must fail, or none if the edit preserves correctness. RETRYLAB_LOAD=N runs everything beside N busy threads.
class TestProgramMutants : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;
    std::vector<std::jthread> m_load;

    static std::vector<std::jthread> busyThreads(int count)
    {
        std::vector<std::jthread> threads;
        threads.reserve(count);
        for (int i = 0; i < count; ++i) {
            threads.emplace_back([](const std::stop_token &stop) {
                while (!stop.stop_requested()) {}
            });
        }
        return threads;
    }
    static void verify(const ProgramReport &report, const QString &check)
    {
        const QList<ProgramFailure> failures = report.failures();
        const QString first = failures.isEmpty() ? QString() : programCheckId(failures.constFirst().check);
        QVERIFY2(first == check, qPrintable(first + u'\n' + problemsOf(report)));
        if (check.isEmpty()) {
            QVERIFY2(report.complete, qPrintable(problemsOf(report)));
            QCOMPARE(report.resultOf(ProgramCheck::Random).status, CheckResult::Status::Passed);
            QVERIFY(report.resultOf(ProgramCheck::Random).limitedBy.isEmpty());
            QCOMPARE(report.resultOf(ProgramCheck::SlowWorker).status, CheckResult::Status::Passed);
        }
    }
    /// The status and kinds of failure of each check.
    static QStringList verdictsOf(const ProgramReport &report)
    {
        QStringList all;
        for (const CheckResult &result : report.checks)
            all << programCheckId(result.check) + u' ' + checkStatusId(result.status);
        return all << failureIds(report);
    }
    /// A Python program runs under both tracers, which must agree. The exception is a mutant that "needsStatementError": only
    /// the Python tracer can fail a statement and leave its transaction open.
    static void verifyUnderEachTracer(const QString &command, ProgramAttackOptions options, const QJsonObject &mutant)
    {
        const ProgramReport report = testUntilFailure(command, options);
        verify(report, mutant["fails"].toString());
        if (!command.contains("python3 "))
            return;
        QVERIFY2(report.tracer == TracerKind::Python, qPrintable(report.fallbackReason));
        options.tracers = {TracerKind::Seccomp};
        if (mutant["needsStatementError"].toBool())
            verify(testUntilFailure(command, options), {});
        else
            QCOMPARE(verdictsOf(testUntilFailure(command, options)), verdictsOf(report));
    }

private Q_SLOTS:
    void initTestCase() { m_load = busyThreads(qEnvironmentVariableIntValue("RETRYLAB_LOAD")); }

    void mutants_data()
    {
        QTest::addColumn<QJsonObject>("mutant");
        // Each program, and a fast mutant for most of the checks.
        Sample sample = Sample::of({"submit.py: never commits", "submit.py: writes no record", "lease.c: completes every key",
                                    "keyedjob.py: index lacks the scope", "lease.c: matches keys with LIKE",
                                    "keyedjob.py: index includes the payload", "lease.c: compares 255 characters",
                                    "submit.py: commits the job first", "lease.c: ignores a failed commit",
                                    "lease.c: claims without a transaction", "lease.c: keeps keys for two hours"});
        int wrong = 0;
        for (const QJsonObject &mutant : allMutants()) {
            sample.newRow(mutantName(mutant)) << mutant;
            wrong += !mutant["fails"].toString().isEmpty();
        }
        QVERIFY(wrong >= 40);
    }
    SAMPLED void mutants()
    {
        QFETCH(const QJsonObject, mutant);
        ProgramAttackOptions options;
        options.cutsPower = true;
        verifyUnderEachTracer(buildMutant(mutant, m_folder), options, mutant);
    }

    FULL_ONLY void correctProgramPassesUnderLoad()
    {
        const QString command = buildMutant({{"program", "lease.c"}}, m_folder);
        const auto load = busyThreads(4);
        verify(testProgram(command), {});
    }

    void samples_data()
    {
        QTest::addColumn<QString>("check");
        Sample sample = Sample::of({"wrong-dedup-by-payload.py", "wrong-marker-forever.py", "wrong-sql-formatting.py"});
        const QHash<QString, QString> firstFailure{{"concatenated-key", "similar-keys"},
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
        for (const QString &file : QDir(kTestPrograms + "samples").entryList(QDir::Files))
            sample.newRow(file) << (file.startsWith("right-") ? "" : firstFailure.value(file.mid(6).chopped(3), "?"));
    }
    SAMPLED void samples()
    {
        QFETCH(QString, check);
        const QString file = QTest::currentDataTag();
        ProgramAttackOptions options;
        if (file.contains("json"))
            options.request = {"reader-1", "request-7", R"({"a":1})"};
        options.cutsPower = true;
        const bool usesLibrary = file.contains("peewee") || file.contains("sqlalchemy");
        if (usesLibrary) // Each run takes ten times as long.
            options.checks = {ProgramCheck::NewRequest, ProgramCheck::Replay, ProgramCheck::Race};
        const ProgramReport report = testUntilFailure(
            (usesLibrary ? testPython() + u' ' : QString("python3 -S ")) + kTestPrograms + "samples/" + file, options);
        QVERIFY2(report.tracer == TracerKind::Python, qPrintable(report.fallbackReason));
        if (usesLibrary)
            QVERIFY2(report.count(CheckResult::Status::Passed) == options.checks.size(), qPrintable(problemsOf(report)));
        else
            verify(report, check);
    }
};

RETRYLAB_TEST(TestProgramMutants)
#include "tst_programmutants.moc"
