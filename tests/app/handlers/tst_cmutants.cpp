#include "support/mutants.h"

using namespace retrylab;

/// Mutation testing of the program checker with a compiled program.
class TestCMutants : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;
    const std::vector<std::jthread> m_load = busyThreads();

private Q_SLOTS:
    void decisiveChecks_data()
    {
        const int wrong = addMutantRows(".c", {"lease.c: completes every key", "lease.c: matches keys with LIKE",
                                               "lease.c: compares 255 characters", "lease.c: ignores a failed commit",
                                               "lease.c: claims without a transaction", "lease.c: keeps keys for two hours"});
        QVERIFY(wrong >= 20);
    }
    SAMPLED void decisiveChecks()
    {
        QFETCH(const QJsonObject, mutant);
        verifyDecisiveChecks(buildMutant(mutant, m_folder), mutant, TracerKind::Seccomp);
    }

    /// The sample has the results for the stages that no other suite's sample has.
    void mutants_data()
    {
        addMutantRows(".c", {"lease.c: completes every key", "lease.c: copies the stored payload into a short buffer",
                             "lease.c: a takeover is not atomic", "lease.c: has no fencing"});
    }
    SLOW EXHAUSTIVE void mutants()
    {
        QFETCH(const QJsonObject, mutant);
        verifyMutant(buildMutant(mutant, m_folder), mutant);
    }

    SLOW EXHAUSTIVE void correctProgramPassesUnderLoad()
    {
        const HistorySample histories({ProgramCheck::Race});
        const QString command = buildMutant({{"program", "lease.c"}}, m_folder);
        const auto load = busyThreads(4);
        verifyFirstFailure(testProgram(command), {});
    }
};

RETRYLAB_TEST(TestCMutants)
#include "tst_cmutants.moc"
