#include "support/mutants.h"

using namespace retrylab;

/// Mutation testing of the program checker with a compiled program.
class TestCMutants : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;
    const std::vector<std::jthread> m_load = busyThreads();

private Q_SLOTS:
    void mutants_data()
    {
        const int wrong = addMutantRows(".c", {"lease.c: completes every key", "lease.c: matches keys with LIKE",
                                               "lease.c: compares 255 characters", "lease.c: ignores a failed commit",
                                               "lease.c: claims without a transaction", "lease.c: keeps keys for two hours"});
        QVERIFY(wrong >= 20);
    }
    SAMPLED void mutants()
    {
        QFETCH(const QJsonObject, mutant);
        verifyMutant(buildMutant(mutant, m_folder), mutant);
    }

    FULL_ONLY void correctProgramPassesUnderLoad()
    {
        const QString command = buildMutant({{"program", "lease.c"}}, m_folder);
        const auto load = busyThreads(4);
        verifyFirstFailure(testProgram(command), {});
    }
};

RETRYLAB_TEST(TestCMutants)
#include "tst_cmutants.moc"
