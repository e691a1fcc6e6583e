#include "support/mutants.h"

using namespace retrylab;

/// Mutation testing of the program checker with Python programs, under both tracers.
class TestPythonMutants : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;
    const std::vector<std::jthread> m_load = busyThreads();

    /// The status and kinds of failure of each check.
    static QStringList verdictsOf(const ProgramReport &report)
    {
        QStringList all;
        for (const CheckResult &result : report.checks)
            all << programCheckId(result.check) + u' ' + checkStatusId(result.status);
        return all << failureIds(report);
    }

private Q_SLOTS:
    void decisiveChecks_data()
    {
        const int wrong = addMutantRows(".py", {"submit.py: never commits", "submit.py: writes no record",
                                                "submit.py: looks up without WHERE", "keyedjob.py: index lacks the scope",
                                                "keyedjob.py: index includes the payload", "submit.py: commits the job first"});
        QVERIFY(wrong >= 40);
    }
    /// Faults are injected by the Python runner, because tst_cmutants covers seccomp. The other checks alternate between the two.
    SAMPLED void decisiveChecks()
    {
        QFETCH(const QJsonObject, mutant);
        const bool hasFaults = needsTracer(checksNamed(mutant["fails"].toString()).value(0, ProgramCheck::Kill));
        const bool usesRunner = hasFaults || allMutants().indexOf(mutant) % 2 == 0;
        verifyDecisiveChecks(buildMutant(mutant, m_folder), mutant, usesRunner ? TracerKind::Python : TracerKind::Seccomp);
    }

    void mutants_data()
    {
        addMutantRows(".py", {"submit.py: never commits", "submit.py: writes no record", "submit.py: has no journal"});
    }
    /// The tracers must agree, except that only the Python runner can fail a statement and leave its transaction open.
    SLOW EXHAUSTIVE void mutants()
    {
        QFETCH(const QJsonObject, mutant);
        const QString command = buildMutant(mutant, m_folder);
        const ProgramReport report = verifyMutant(command, mutant);
        QVERIFY2(report.tracer == TracerKind::Python, qPrintable(report.fallbackReason));
        ProgramAttackOptions options;
        options.cutsPower = true;
        options.tracers = {TracerKind::Seccomp};
        const ProgramReport underSeccomp = testUntilFailure(command, options);
        if (mutant["needsStatementError"].toBool())
            verifyFirstFailure(underSeccomp, {});
        else
            QCOMPARE(verdictsOf(underSeccomp), verdictsOf(report));
    }
};

RETRYLAB_TEST(TestPythonMutants)
#include "tst_pythonmutants.moc"
