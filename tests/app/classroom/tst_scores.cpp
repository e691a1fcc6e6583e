#include "classroom/grading/classgrades.h"
#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/gradesheet.h"
#include "classroom/grading/gradestore.h"
#include "handlers/checks/programstage.h"
#include "support/classfolder.h"
#include "support/files/atomicwrite.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/landlock.h"
#include "support/landlock.h"
#include "support/programtest.h"
#include "support/sample.h"
#include "support/scoredprograms.h"
#include "support/terminal.h"

#include <QDirIterator>

using namespace retrylab;

/// Partial credit, and the flags on scores that may be unfair.
class TestScores : public QObject
{
    Q_OBJECT

    static GradeRecord graded(const Assignment &assignment, const QString &code)
    {
        const Submission submission{.student = "Ada", .files = {{assignment.fileName, code.toUtf8()}}};
        const GradingOptions options{.request = Experiment().request,
                                     .requiresStrictDurability = true,
                                     .givesPartialCredit = true,
                                     .isUnconfined = !hasLandlock(),
                                     .assignment = &assignment};
        return recordOf(submission, gradeSubmission(submission, options), true);
    }

    /// An outbox whose rules have these results: P for passed and F for failed.
    static GradeRecord outboxRecord(const QString &rules, bool givesPartialCredit)
    {
        using Status = CheckResult::Status;
        GradeRecord record{.student = "Ada",
                           .assignment = &outboxAssignment(),
                           .testStatus = Grade::Status::Graded,
                           .stages = {rules.contains(u'F') ? Status::Failed : Status::Passed},
                           .givesPartialCredit = givesPartialCredit};
        for (const QChar result : rules)
            record.rules << (result == u'P' ? Status::Passed : Status::Failed);
        return record;
    }

    static QString resultOf(const GradeRecord &record)
    {
        return QString::number(record.score()) + u' ' + gradeStatusId(record.status());
    }

private Q_SLOTS:
    void init() { Language::use("en"); }

    void eachCheckBelongsToOneRuleOfTheTask()
    {
        for (const Assignment *assignment : {&outboxAssignment(), &paymentAssignment(), &clientAssignment()}) {
            QCOMPARE(stageText(assignment->stages().constFirst()).rules.size(), assignment->rules.size());
            const QList<ProgramCheck> order = assignment->checksInRunOrder();
            QVERIFY(std::ranges::is_permutation(order, assignment->checks()));
            for (const ProgramCheck check : order) {
                for (const ProgramCheck earlier : prerequisitesOf(check))
                    QVERIFY(order.indexOf(earlier) < order.indexOf(check));
            }
        }
    }

    void theScoreIsTheFractionOfRulesMet()
    {
        QCOMPARE(outboxRecord("PPPPP", true).score(), 1.0);
        QCOMPARE(outboxRecord("PPPPF", true).score(), 0.8);
        QCOMPARE(outboxRecord("PFFPF", true).score(), 0.4);
        QCOMPARE(outboxRecord("FFFPP", true).score(), 0.0); // A file without an outbox can meet these two.
        QCOMPARE(outboxRecord("PPPPF", false).score(), 0.0);
        const QByteArray page = feedbackPage(outboxRecord("PPFPP", true));
        QVERIFY(page.contains("Rules met: 4 of 5. Score: 0.8 of 1"));
        QVERIFY(page.contains("3. Make the relay safe to repeat</th><td class=\"failed\">"));
        QCOMPARE(page.count("<td class=\"passed\">"), 4);
    }

    void aStoredResultKeepsItsScoring()
    {
        const QTemporaryDir folder;
        const GradeStore store(outboxAssignment(), folder.path());
        const Submission submission{"Ada"};
        const auto stored = [&] { return store.readResult(submission).value_or(GradeStore::TestResult()); };
        for (const bool isPartial : {false, true}) {
            QVERIFY(store.writeResult(submission, outboxRecord("PPFPF", isPartial), {.givesPartialCredit = isPartial}));
            QCOMPARE(stored().settings.givesPartialCredit, isPartial);
            QCOMPARE(resultOf(stored().record), isPartial ? "0.6 graded" : "0 graded");
            QCOMPARE(stored().record.checkerRevision, kCheckerRevision);
        }
        const QString path = QDirIterator(folder.path(), {"*-result.json"}, QDir::Files, QDirIterator::Subdirectories).next();
        QVERIFY(writeWhole(path, R"({"version": 1, "status": "graded", "stages": ["passed"], "strict": true, "atRisk": false})"));
        QVERIFY(!stored().settings.givesPartialCredit);
        QCOMPARE(resultOf(stored().record), "1 graded");
        const ClassGrades grades{
            .rows = {{submission, stored().record}, {submission, outboxRecord("PPPPP", false)}, {submission}}};
        QCOMPARE(grades.outdatedResults(), 1);
        QCOMPARE(grades.rowsToGrade(grades.settings), QList<qsizetype>{2}); // Continuing leaves the stored scores alone.
        const Sheet sheet = gradeSheet({stored().record}, outboxAssignment());
        QCOMPARE(sheet.rows.constFirst().size(), sheet.columns.size());
        QVERIFY(feedbackPage(stored().record).contains("Outbox</th><td class=\"passed\">"));
    }

    SLOW void theTerminalGivesPartialCreditUnlessItIsTurnedOff()
    {
        const QTemporaryDir folder;
        const QByteArray slip = solutionOf(ProgramStage::Client).replace("return \"FAILED\"", "break").toUtf8();
        writeClassFolder(folder.filePath("class"), {{"ada.py", slip}, {"ben.py", starterCode(clientAssignment()).toUtf8()}});
        const auto rowsWith = [&folder](const QStringList &options) {
            const QStringList command{"grade", folder.filePath("class"), "--format=csv", "-o", folder.filePath("pages")};
            return QString(retrylabRun(command + options, {{"XDG_DATA_HOME", folder.filePath("data")}}).out).remove(u'\r');
        };
        const QString partial = rowsWith({}); // The assignment is recognised, as in the window.
        const QString whole = rowsWith({"--assignment=client", "--no-partial-credit"});
        QCOMPARE(rowsWith({"--partial-credit", "--no-partial-credit"}), "");
        const QString header = "student,client,score,note,status,student_id,at_risk,durability,test_score,comment,";
        QVERIFY2(partial.startsWith(header) && partial.contains("rule_key,rule_rejection,rule_deadline,rule_backoff"),
                 qPrintable(partial));
        QVERIFY2(partial.contains(QRegularExpression("ada,failed,0.75,.*,graded,.*passed,failed,passed,passed")),
                 qPrintable(partial));
        QVERIFY2(whole.contains(QRegularExpression("ada,failed,0,.*Only one rule failed.*,review,")), qPrintable(whole));
        for (const QString &rows : {partial, whole})
            QVERIFY2(rows.contains(QRegularExpression("ben,failed,0,.*,graded,")), qPrintable(rows));
    }

    /// Each entry of scores.json edits the solution that the hints lead to. Its result follows from the task and the manual.
    void mistakesCostWhatTheyBreak_data()
    {
        QTest::addColumn<QString>("assignment");
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("result");
        Sample sample = Sample::of({"outbox: queues after COMMIT", "payment: a timeout is a success", "client: five attempts",
                                    "handler: no transaction", "repair: drops the payload comparison"});
        for (const ScoredProgram &program : scoredPrograms())
            sample.newRow(program.name) << program.assignment << program.code << program.result;
        for (const Assignment *one : assignments())
            sample.newRow(one->id + ": the starter") << one->id << starterCode(*one) << QString("0 graded");
    }
    SLOW EXHAUSTIVE void mistakesCostWhatTheyBreak()
    {
        QFETCH(const QString, assignment);
        QFETCH(const QString, code);
        QFETCH(const QString, result);
        const GradeRecord record = graded(assignmentWithId(assignment), code);
        QStringList found{resultOf(record), record.note};
        for (const GradeSection &section : record.sections)
            found << section.heading;
        QVERIFY2(resultOf(record) == result, qPrintable(found.join(" | ")));
    }
};

RETRYLAB_TEST(TestScores)
#include "tst_scores.moc"
