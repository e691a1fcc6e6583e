#include "support/labtest.h"
#include "support/mutants.h"

using namespace retrylab;

/// Which stages a program with a single bug passes.
class TestProgramStages : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;

private Q_SLOTS:
    void mutants_data()
    {
        QTest::addColumn<QJsonObject>("mutant");
        Sample sample = Sample::of({"submit.py: looks up without WHERE"});
        for (const QJsonObject &mutant : allMutants()) {
            if (mutant["fails"] != "")
                sample.newRow(mutantName(mutant)) << mutant;
        }
    }

    /// "stages" has a letter for each stage: P for passed, F for failed, and "-" for one without a verdict.
    SAMPLED void mutants()
    {
        QFETCH(const QJsonObject, mutant);
        ProgramAttackOptions options;
        options.cutsPower = true;
        const ProgramReport report = testProgram(buildMutant(mutant, m_folder), options);
        QVERIFY2(stageLetters(report) == mutant["stages"].toString(),
                 qPrintable(stageLetters(report) + ' ' + failureIds(report)));
        QVERIFY(stagesPassed(report) < programStages().size());
    }
};

RETRYLAB_TEST(TestProgramStages)
#include "tst_programstages.moc"
