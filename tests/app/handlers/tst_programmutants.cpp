#include "support/files/atomicwrite.h"
#include "support/labtest.h"
#include "support/programtest.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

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
    static QByteArray contentsOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    /// Returns the command.
    QString build(const QString &program, const QJsonArray &edits) const
    {
        QString source = QString::fromUtf8(contentsOf((program == "submit.py" ? kProgramTemplates : kTestPrograms) + program));
        for (const auto &edit : edits) {
            const QString before = edit[0].toString();
            if (source.count(before) != 1)
                qFatal("%s must occur once in %s", qPrintable(before), qPrintable(program));
            source.replace(before, edit[1].toString());
        }
        const QString path = m_folder.filePath(program);
        if (!writeWhole(path, source.toUtf8()))
            qFatal("cannot write %s", qPrintable(path));
        if (program.endsWith(".py"))
            return "python3 -S " + path;
        compileWithSqlite(path, path + ".out");
        return path + ".out";
    }
    static void verify(const ProgramReport &report, const QString &check)
    {
        const QList<ProgramFailure> failures = report.failures();
        const QString first = failures.isEmpty() ? QString() : programCheckId(failures.constFirst().check);
        QVERIFY2(first == check, qPrintable(first + u'\n' + problemsOf(report)));
        if (check.isEmpty()) {
            QVERIFY2(report.complete, qPrintable(problemsOf(report)));
            QCOMPARE(report.resultOf(ProgramCheck::Random).status, CheckResult::Status::Passed); // Requires all earlier checks.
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
    /// A Python program runs under both tracers, which must agree.
    static void verifyUnderEachTracer(const QString &command, ProgramAttackOptions options, const QString &check)
    {
        const ProgramReport report = testUntilFailure(command, options);
        verify(report, check);
        if (!command.contains("python3 "))
            return;
        QVERIFY2(report.tracer == TracerKind::Python, qPrintable(report.fallbackReason));
        options.tracers = {TracerKind::Seccomp};
        QCOMPARE(verdictsOf(testUntilFailure(command, options)), verdictsOf(report));
    }

private Q_SLOTS:
    void initTestCase() { m_load = busyThreads(qEnvironmentVariableIntValue("RETRYLAB_LOAD")); }
    void init() { failOnWarnings(); }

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
        for (const auto &value : QJsonDocument::fromJson(contentsOf(kTestPrograms + "mutants.json")).array()) {
            const QJsonObject mutant = value.toObject();
            sample.newRow(mutant["program"].toString() + ": " + mutant["name"].toString()) << mutant;
            wrong += !mutant["fails"].toString().isEmpty();
        }
        QVERIFY(wrong >= 40);
    }
    SAMPLED void mutants()
    {
        QFETCH(const QJsonObject, mutant);
        ProgramAttackOptions options;
        options.cutsPower = true;
        verifyUnderEachTracer(build(mutant["program"].toString(), mutant["edits"].toArray()), options,
                              mutant["fails"].toString());
    }

    FULL_ONLY void correctProgramPassesUnderLoad()
    {
        const QString command = build("lease.c", {});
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
                                                   {"retry-loop-no-rollback", "lock-timeout"},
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
            (usesLibrary ? "/usr/bin/python3 " : "python3 -S ") + kTestPrograms + "samples/" + file, options);
        QVERIFY2(report.tracer == TracerKind::Python, qPrintable(report.fallbackReason));
        if (usesLibrary)
            QVERIFY2(report.count(CheckResult::Status::Passed) == options.checks.size(), qPrintable(problemsOf(report)));
        else
            verify(report, check);
    }
};

RETRYLAB_TEST(TestProgramMutants)
#include "tst_programmutants.moc"
