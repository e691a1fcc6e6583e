#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/graderecord.h"
#include "handlers/report/junitreport.h"
#include "support/labtest.h"
#include "support/mutants.h"
#include "support/scoredprograms.h"
#include "support/solutiontest.h"

#include <QDir>

using namespace retrylab;

/// Feedback names the cause of a failure, or says nothing about it. The oracle is tests/programs/causes.txt.
class TestFeedback : public QObject
{
    Q_OBJECT

    enum Column { Program, Check, Mistake, Cause, Line, Lesson, ColumnCount };

    static QList<QStringList> knownMistakes()
    {
        static const QRegularExpression separator(R"( \|(?= |$))");
        QList<QStringList> rows;
        for (const QString &line : QString::fromUtf8(bytesOfFile(kTestPrograms + "causes.txt")).split(u'\n')) {
            if (line.isEmpty() || line.startsWith(u'#'))
                continue;
            QStringList cells = line.split(separator);
            if (cells.size() != ColumnCount)
                qFatal("malformed: %s", qPrintable(line));
            for (QString &cell : cells)
                cell = cell.trimmed();
            rows << cells;
        }
        return rows;
    }

    static QString plainProgramWith(const QString &mistake)
    {
        QString code = QString::fromUtf8(bytesOfFile(kTestPrograms + "plain.py"));
        const QJsonArray edits = QJsonDocument::fromJson(bytesOfFile(kTestPrograms + "plain-mistakes.json"))[mistake].toArray();
        for (const auto &value : edits) {
            const QJsonArray edit = value.toArray();
            code.replace(edit[0].toString(), edit[1].toString());
        }
        return code;
    }

    static std::pair<QString, const Assignment *> programNamed(const QString &name)
    {
        if (name.startsWith("wrong-outbox") || name.startsWith("wrong-payment"))
            return {bytesOfFile(kTestPrograms + "assignments/" + name), &assignmentWithId(name.section(u'-', 1, 1))};
        if (name.startsWith("plain: "))
            return {plainProgramWith(name.section(u' ', 1)), &handlerAssignment()};
        if (name.endsWith(".py"))
            return {bytesOfFile(kTestPrograms + "samples/" + name), &handlerAssignment()};
        for (const ScoredProgram &program : scoredPrograms()) {
            if (program.name == name)
                return {program.code, &assignmentWithId(program.assignment)};
        }
        for (const QJsonObject &mutant : allMutants()) {
            if (const QTemporaryDir folder; mutantName(mutant) == "submit.py: " + name && !buildMutant(mutant, folder).isEmpty())
                return {bytesOfFile(folder.filePath("submit.py")), &handlerAssignment()};
        }
        qFatal("unknown program: %s", qPrintable(name));
    }

    static bool isAllowed(const QString &said, QString pattern)
    {
        const bool isRequired = pattern.startsWith(u'!');
        pattern.remove(0, isRequired ? 1 : 0);
        return said.isEmpty() ? !isRequired : !pattern.isEmpty() && said.contains(QRegularExpression(pattern));
    }

    static ProgramFailure failureOf(const QString &code, ProgramStage stage, const QString &check)
    {
        const QList<ProgramFailure> failures = testOneCheck(code, stage, check).failures();
        if (failures.isEmpty())
            qFatal("%s did not fail", qPrintable(check));
        return failures.constFirst();
    }

    static QString markedLine(const QString &code, const ProgramFailure &failure)
    {
        return code.split(u'\n').value(FailureReport::of(failure).lineAtFault.value_or(SourceLine()).line - 1);
    }

    static void verifyFeedback(const QStringList &known)
    {
        const auto [code, assignment] = programNamed(known[Program]);
        const ProgramReport report = testOneCheck(code, assignment->stages().constLast(), known[Check]);
        QVERIFY2(!report.failures().isEmpty(), qPrintable(problemsOf(report)));
        const ProgramFailure failure = report.failures().constFirst();
        const ProgramDiagnosis diagnosis = FailureReport::of(failure).diagnosis;
        const QByteArray shown = QStringList{known[Mistake], markedLine(code, failure), problemsOf(report)}.join(u'\n').toUtf8();
        QVERIFY2(isAllowed(QString(diagnosis.cause + u' ' + diagnosis.remedy).trimmed(), known[Cause]), shown);
        QVERIFY2(isAllowed(markedLine(code, failure), known[Line]), shown);
        QVERIFY2(isAllowed(diagnosis.lesson, known[Lesson]), shown);
        QVERIFY2(diagnosis.cause.isEmpty() ? !diagnosis.source : !diagnosis.remedy.isEmpty(), shown);
        const QString explanation = FailureReport::of(failure).explanation(), story = storyOf(failure).join(u'\n');
        QVERIFY2(explanation.startsWith(diagnosis.cause) && explanation.endsWith(diagnosis.remedy), qPrintable(explanation));
        for (const QString &part : {diagnosis.cause, diagnosis.remedy})
            QVERIFY2(part.isEmpty() || story.count(part) == 1, shown);
    }

private Q_SLOTS:
    void everyWrongProgramHasAKnownMistake()
    {
        QStringList listed, wrong = QDir(kTestPrograms + "samples").entryList({"wrong-*"}) +
                                    QDir(kTestPrograms + "assignments").entryList({"wrong-*"});
        for (const QJsonObject &mutant : allMutants()) {
            if (mutant["program"] == "submit.py" && mutant["fails"] != "")
                wrong << mutant["name"].toString();
        }
        for (const QStringList &row : knownMistakes())
            listed << row[Program];
        for (const QString &name : std::as_const(wrong))
            QVERIFY2(listed.contains(name), qPrintable(name));
    }

    void feedbackFitsTheMistake_data()
    {
        QTest::addColumn<QStringList>("known");
        Sample sample = Sample::everyNth(7);
        for (const QStringList &row : knownMistakes())
            sample.newRow(row[Program]) << row;
    }
    SLOW EXHAUSTIVE void feedbackFitsTheMistake()
    {
        QFETCH(const QStringList, known);
#ifdef Q_OS_WIN
        if (known[Program] == "wrong-header-probe.py")
            QSKIP("Only POSIX locks end when another handle is closed.");
#endif
        verifyFeedback(known);
    }

    SLOW void theMostMisleadingMistakesGetTheirOwnLine()
    {
        static const QRegularExpression chosen("^plain: (replays its own job|WAL with)");
        QList<QStringList> rows = knownMistakes();
        rows.removeIf([](const QStringList &row) { return !row[Program].contains(chosen); });
        QCOMPARE(rows.size(), 3);
        std::ranges::for_each(rows, verifyFeedback);
    }

    SLOW EXHAUSTIVE void aMisspeltSettingComesFirst()
    {
        const HistorySample histories;
        const QString code = codeAfterHints(4).replace("synchronous=OFF", "syncronous=EXTRA");
        const ProgramFailure failure = testStage(code, ProgramStage::PowerCut).report.failures().value(0);
        QVERIFY(!failure.steps.isEmpty());
        QVERIFY2(FailureReport::of(failure).explanation().section(u'.', 0, 0).contains("misspells"),
                 qPrintable(FailureReport::of(failure).explanation()));
        QVERIFY(markedLine(code, failure).contains("syncronous"));
    }

    SLOW void anUpdateWithoutWhereIsTheCause()
    {
        const QString code = editedSolution(ProgramStage::Outbox,
                                            {"db.execute(\n            \"UPDATE outbox SET sent=1 WHERE id=?\",\n"
                                             "            (row_id,))",
                                             "db.execute('UPDATE outbox SET sent=1')"});
        const ProgramFailure failure = failureOf(code, ProgramStage::Outbox, "relay-kill");
        QVERIFY2(FailureReport::of(failure).explanation().contains("The write at line"),
                 qPrintable(FailureReport::of(failure).explanation()));
        QVERIFY(markedLine(code, failure).contains("UPDATE outbox"));
    }

    SLOW void aCorrectWriteIsNotBlamedForAnEmailThatWasNeverQueued()
    {
        const QString queue = "db.execute(\"INSERT INTO outbox";
        const QString code = editedSolution(ProgramStage::Outbox, {queue, "job == 1 and " + queue});
        const ProgramFailure failure = failureOf(code, ProgramStage::Outbox, "other-keys");
        QVERIFY2(!FailureReport::of(failure).explanation().contains("UPDATE"),
                 qPrintable(FailureReport::of(failure).explanation()));
    }

    SLOW EXHAUSTIVE void aCheckOfAFaultDoesNotRepeatAFailureWithoutOne()
    {
        const HistorySample histories({ProgramCheck::EmailPerRequest, ProgramCheck::RelayCrash, ProgramCheck::RelayTimeout});
        const QTemporaryDir folder;
        ProgramAttackOptions options = courseOptions(outboxAssignment(),
                                                     kTestPrograms + "assignments/wrong-outbox-late-binding.py");
        options.folder = folder.path();
        const ProgramReport report = attackProgram(options);
        for (const ProgramFailure &failure : report.failures())
            QVERIFY2(!FailureReport::of(failure).explanation().contains("DELETE"), qPrintable(problemsOf(report)));
        for (const ProgramCheck check : {ProgramCheck::RelayCrash, ProgramCheck::RelayTimeout}) {
            QCOMPARE(report.resultOf(check).status, CheckResult::Status::NotRun);
            QCOMPARE(report.resultOf(check).prerequisite, ProgramCheck::EmailPerRequest);
        }
    }

    SLOW void aFeedbackPageHasTheRemedyAndMarksTheCause()
    {
        const QString code = plainProgramWith("looks up the payload too");
        Grade grade;
        grade.report = testOneCheck(code, ProgramStage::Conflict, "other-payload");
        grade.mainFile = handlerAssignment().fileName;
        grade.code = code.toUtf8();
        const FailureReport report = FailureReport::of(grade.report.failures().value(0));
        const QString page = QString::fromUtf8(feedbackPage(recordOf({"A", {}}, grade, true)));
        const QString junit = QString::fromUtf8(junitReport(grade.report, "handler"));
        for (const QString &part : {report.headline, report.diagnosis.cause, report.diagnosis.remedy})
            QVERIFY2(!part.isEmpty() && page.count(part) == 1 && junit.contains(part), qPrintable(part));
        QCOMPARE(page.count("<mark>"), 1);
        QVERIFY2(page.section("<mark>", 1).section("</mark>", 0, 0).contains("AND payload=?"), qPrintable(page));
        QVERIFY(!report.diagnosis.lesson.isEmpty() && !page.contains("lesson"));
    }

    SLOW void aRaceIsToldInTheOrderOfItsTrace()
    {
#ifdef Q_OS_WIN
        QSKIP("Only POSIX locks end when another handle is closed.");
#endif
        const QString code = programNamed("wrong-header-probe.py").first;
        const QString story = storyOf(failureOf(code, ProgramStage::Race, "race-payload")).join(u' ');
        const QRegularExpression order(
            "Process 1: .*is paused.*Process 2: .*waits for a lock.*Process 2: [^ ]* Reply.*Process 1: [^ ]* OperationalError");
        QVERIFY2(story.contains(order), qPrintable(story));
    }
};

RETRYLAB_TEST(TestFeedback)
#include "tst_feedback.moc"
