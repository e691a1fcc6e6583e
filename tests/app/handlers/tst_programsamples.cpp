#include "support/mutants.h"

#include <QDir>

using namespace retrylab;

/// The checker passes the correct programs in tests/programs/samples, and fails each wrong one at the expected check.
class TestProgramSamples : public QObject
{
    Q_OBJECT

    const std::vector<std::jthread> m_load = busyThreads();

private Q_SLOTS:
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
            verifyFirstFailure(report, check);
    }
};

RETRYLAB_TEST(TestProgramSamples)
#include "tst_programsamples.moc"
