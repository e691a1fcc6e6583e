#include "classroom/grading/suppliedprogram.h"
#include "handlers/assignments/assignments.h"
#include "handlers/stages/handlertest.h"
#include "handlers/stages/modelsolution.h"
#include "handlers/stages/starter.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/solutiontest.h"

#include <QRegularExpression>

using namespace retrylab;

/// The model solutions of the coding stages, and the starters on which they build.
class TestModelSolution : public QObject
{
    Q_OBJECT

    static QStringList commentsOf(const QString &code) { return code.split(u'\n').filter(QRegularExpression("^ *#")); }

private Q_SLOTS:
    void init() { Language::use("en"); }

    void passesWithoutAWarning_data()
    {
        QTest::addColumn<ProgramStage>("stage");
        for (const ProgramStage stage : programStages())
            QTest::newRow(qPrintable(programStageId(stage))) << stage;
    }
    SLOW void passesWithoutAWarning()
    {
        QFETCH(const ProgramStage, stage);
        Language::use("ko");
        const QString code = modelSolution(stage);
        Language::use("en");
        const HandlerTest test = testStage(code, stage);
        QVERIFY2(!test.firstOpenStage(stage), qPrintable(problemsOf(test.report)));
        for (const ProgramCheck check : assignmentOf(stage).checksUpTo(stage))
            QVERIFY2(test.report.resultOf(check).status == CheckResult::Status::Passed, qPrintable(programCheckId(check)));
        QCOMPARE(warningLines(test.report.warnings()), QStringList());
    }

    void showsNothingOfALaterStage()
    {
        const QStringList ideas{"FROM requests", "PAYLOAD_CONFLICT", "COMMIT", "IMMEDIATE", "EXTRA"};
        const QList<ProgramStage> stages = handlerAssignment().stages();
        for (qsizetype stage = 0; stage < stages.size(); ++stage) {
            for (qsizetype idea = 0; idea < ideas.size(); ++idea)
                QCOMPARE(modelSolution(stages[stage]).contains(ideas[idea]), idea <= stage);
        }
        QVERIFY(!modelSolution(ProgramStage::Repair).contains("synchronous"));
    }

    void needsEveryStageThatItSolves()
    {
        using enum ProgramStage;
        QVERIFY(mayShowSolution(Conflict, {Replay, Conflict}) && mayShowSolution(Payment, {Payment}));
        QVERIFY(!mayShowSolution(Crash, {Replay, Conflict}) && !mayShowSolution(Crash, {Replay, Crash}));
        QVERIFY(!mayShowSolution(Race, {Replay, Conflict, Crash, Repair}) && !mayShowSolution(Outbox, {Payment}));
    }

    void onlyItsCommentsFollowTheLanguage()
    {
        static const QRegularExpression prose(R"re((?s)""".*"""|#[^\n]*)re"), hangul("[가-힣]");
        for (const ProgramStage stage : programStages()) {
            Language::use("en");
            QString english = modelSolution(stage);
            Language::use("ko");
            QString korean = modelSolution(stage);
            QVERIFY(commentsOf(korean).size() > commentsOf(hintedCode(stage)).size());
            QCOMPARE(commentsOf(korean).filter(hangul), commentsOf(korean));
            QVERIFY(!english.contains(hangul) && !english.contains(QRegularExpression("\\(\n *#"))); // Never inside a call.
            QCOMPARE(korean.remove(prose), english.remove(prose));
        }
    }

    void laterStartersSurviveAPowerCut_data()
    {
        QTest::addColumn<QString>("code");
        QTest::newRow("outbox") << starterCode(outboxAssignment());
        QTest::newRow("payment") << starterCode(paymentAssignment());
    }
    /// Their own checks have no power cuts, so they are tested as handlers, without their service.
    SLOW void laterStartersSurviveAPowerCut()
    {
        QFETCH(QString, code);
        code.remove(QRegularExpression("(?m)^.*services.*$")).append("import sys\nprint(submit(*sys.argv[1:]))\n");
        const ProgramReport report = testOneCheck(code, ProgramStage::PowerCut, "power-cut");
        QVERIFY2(report.resultOf(ProgramCheck::PowerCut).status == CheckResult::Status::Passed, qPrintable(problemsOf(report)));
    }

    void startersOfVersion13AreStillRecognised()
    {
        for (const Assignment *assignment : {&outboxAssignment(), &paymentAssignment()}) {
            const QString released = starterCode(*assignment).remove(QRegularExpression(".*PRAGMA.*\n"));
            QVERIFY(released != starterCode(*assignment) && isStarterCode(released, *assignment));
            QCOMPARE(suppliedProgramIn("# Ada\n" + released.toUtf8(), *assignment), SuppliedProgram::Starter);
        }
    }
};

RETRYLAB_TEST(TestModelSolution)
#include "tst_modelsolution.moc"
