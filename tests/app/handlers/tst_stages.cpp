#include "handlers/stages/handlertest.h"
#include "support/classfolder.h"
#include "support/labtest.h"
#include "support/programtest.h"
#include "support/stagesolution.h"

#include <QSqlDatabase>
#include <QSqlQuery>

using namespace retrylab;

/// The coding stages: their hints, and what a test of one stage runs.
class TestStages : public QObject
{
    Q_OBJECT

    static HandlerTest run(const QString &code, ProgramStage stage, const TestObserver &observer = {})
    {
        return testStage(code, stage, observer);
    }

private Q_SLOTS:
    void eachHintIsNeededAndEnough_data()
    {
        QTest::addColumn<int>("hints");
        for (int hints = 0; hints <= handlerAssignment().stages().size(); ++hints)
            QTest::addRow("%d", hints) << hints;
    }
    /// With the hints of the earlier stages, exactly those pass.
    SLOW EXHAUSTIVE void eachHintIsNeededAndEnough()
    {
        QFETCH(int, hints);
        const ProgramStage stage = handlerAssignment().stages().value(hints, ProgramStage::PowerCut);
        const HistorySample histories({handlerAssignment().stage(stage).mainCheck});
        QString code = codeAfterHints(hints);
        if (hints == 3 || hints == 4) // Otherwise the primary key decides the race, with or without the hint.
            code.replace("INSERT INTO requests", "INSERT OR REPLACE INTO requests");
        const HandlerTest test = run(code, stage);
        QVERIFY2(test.stagesWith(CheckResult::Status::Passed) == handlerAssignment().stages().first(hints),
                 qPrintable(problemsOf(test.report)));
        QCOMPARE(test.stagesWith(CheckResult::Status::Failed), handlerAssignment().stages().mid(hints, 1));
        QVERIFY(!test.report.trouble);
    }

    /// The task of that stage says so.
    SLOW EXHAUSTIVE void primaryKeyAlonePassesTheRace()
    {
        const HistorySample histories({ProgramCheck::Race});
        QCOMPARE(run(codeAfterHints(3), ProgramStage::Race).stagesWith(CheckResult::Status::Passed),
                 handlerAssignment().stages().first(4));
    }

    /// The conflict check runs before the scope check, and fails too.
    void reportsTheEarliestStageAndStops()
    {
        QString code = codeAfterHints(1);
        code.replace("WHERE scope=? AND", "WHERE ? IS NOT NULL AND");
        const HandlerTest test = run(code, ProgramStage::Conflict);
        QCOMPARE(test.firstFailure().value_or(ProgramFailure()).check, ProgramCheck::OtherScope);
        QCOMPARE(test.report.resultOf(ProgramCheck::SpecialText).status, CheckResult::Status::NotRun);
    }

    SLOW EXHAUSTIVE void aLineInAHelperIsNamedWithItsCaller()
    {
        const HistorySample histories({ProgramCheck::Kill});
        QString code = codeAfterHints(2);
        code.replace("job = db.execute(", "job = run(db,").replace("        db.execute(\n", "        run(db,\n");
        code.replace("print(submit", "def run(db, *arguments):\n    return db.execute(*arguments)\nprint(submit");
        const auto lineOf = [&code](const char *text) { return code.section(text, 0, 0).count(u'\n') + 1; };
        QCOMPARE(FailureReport::of(run(code, ProgramStage::Crash).firstFailure().value_or(ProgramFailure())).headline,
                 QString("A crash before line %1 (called from line %2) creates a duplicate job.")
                     .arg(lineOf("return db.execute"))
                     .arg(lineOf("        run(db,")));
    }

    SLOW EXHAUSTIVE void thePowerCutNamesTheLevelAndItsRemedy()
    {
        const HistorySample histories;
        for (const char *level : {"OFF", "FULL"}) {
            const auto failure = run(codeAfterHints(4).replace("OFF", level), ProgramStage::PowerCut).firstFailure();
            QVERIFY(failure);
            const QString text = FailureReport::of(failure.value_or(ProgramFailure())).explanation();
            QVERIFY2(text.startsWith(QString("With synchronous=%1 and journal_mode=DELETE").arg(level)) &&
                         text.contains("PRAGMA synchronous=EXTRA"),
                     qPrintable(text));
        }
    }

    void findsAnExceptionInARetry()
    {
        QString code = codeAfterHints(1);
        code.replace("old[1]", "old[2]");
        const ProgramException exception = run(code, ProgramStage::Replay).exception.value_or(ProgramException());
        QCOMPARE(exception.message, "IndexError: tuple index out of range");
        QVERIFY(code.split(u'\n').value(exception.place.line - 1).contains("old[2]"));
    }

    SLOW EXHAUSTIVE void theExamplePassesEveryStage()
    {
        const HistorySample histories;
        QCOMPARE(run(programTemplate("submit.py"), ProgramStage::PowerCut).stagesWith(CheckResult::Status::Passed),
                 handlerAssignment().stages());
    }

    void beginMayFollowTry()
    {
        const auto withTransaction = [](QString code) {
            code.replace("try:\n", "try:\n        db.execute('BEGIN')\n").replace("return f", "db.commit(); return f");
            return run(code, ProgramStage::Replay).report;
        };
        QCOMPARE(withTransaction(starterCode()).resultOf(ProgramCheck::NewRequest).status, CheckResult::Status::Passed);
        const QString previous = QString::fromUtf8(bytesOfFile(kTestPrograms + "previous-starter.py"));
        QVERIFY(problemsOf(withTransaction(previous)).contains("Execute this PRAGMA before BEGIN."));
        QVERIFY(isStarterCode(previous) && isStarterCode(starterCode()) && !isStarterCode(previous + "#"));
    }

    void errorsNeverAskToPrintTheReply()
    {
        for (const auto &[before, after] :
             {std::pair("return f\"NEW", "f\"NEW"), std::pair("NEW {", "done {"), std::pair("REPLAY", "AGAIN")}) {
            const QString text = problemsOf(run(codeAfterHints(1).replace(before, after), ProgramStage::Replay).report);
            QVERIFY2(text.contains("NEW n, REPLAY n") && !text.contains("print ", Qt::CaseInsensitive), qPrintable(text));
        }
    }

    void theManualShowsTheRealSchema()
    {
        const QTemporaryDir folder;
        QVERIFY(requestfile::create(folder.filePath("lab.sqlite"), Journal::Delete, handlerAssignment().schema));
        QString real;
        {
            QSqlDatabase database = QSqlDatabase::addDatabase("QSQLITE", "schema");
            database.setDatabaseName(folder.filePath("lab.sqlite"));
            QVERIFY(database.open());
            for (QSqlQuery rows("SELECT sql FROM sqlite_master WHERE sql IS NOT NULL", database); rows.next();)
                real += rows.value(0).toString() + u';';
        }
        QSqlDatabase::removeDatabase("schema");
        const QRegularExpression space("\\s");
        QFile manual(RETRYLAB_SOURCE_DIR "/resources/docs/testing-programs.md");
        QVERIFY(manual.open(QIODevice::ReadOnly));
        QCOMPARE(QString::fromUtf8(manual.readAll()).section("```sql", 1, 1).section("```", 0, 0).remove(space),
                 real.remove(space));
    }
};

RETRYLAB_TEST(TestStages)
#include "tst_stages.moc"
