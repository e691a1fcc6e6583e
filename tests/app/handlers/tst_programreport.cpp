#include "handlers/stages/newprogram.h"
#include "support/files/atomicwrite.h"
#include "support/labtest.h"
#include "support/nodesetup.h"
#include "support/programtest.h"
#include "support/terminal.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QXmlStreamReader>

using namespace retrylab;

/// What the program checker reports, and its use as homework.
class TestProgramReport : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;

    static QString textOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    /// Writes an edited copy of a program, and returns the command that runs it.
    QString edited(const QString &path, const QString &before, const QString &after, const QStringList &options = {}) const
    {
        QString text = textOf(path);
        const QString copy = m_folder.filePath("mine." + path.section(u'.', -1));
        if (!text.contains(before) || !writeWhole(copy, text.replace(before, after).toUtf8()))
            qFatal("cannot edit %s", qPrintable(path));
        if (copy.endsWith(".py"))
            return "python3 -S " + copy;
        compileWithSqlite(copy, copy + ".out", options);
        return copy + ".out";
    }
    /// The child element of each test case, by name. Empty if the XML is malformed.
    static QMap<QString, QString> junitCasesIn(const QString &text)
    {
        QMap<QString, QString> cases;
        QXmlStreamReader xml(text.toUtf8());
        QString name;
        while (!xml.atEnd()) {
            if (xml.readNext() != QXmlStreamReader::StartElement || xml.name().startsWith(u"testsuite"))
                continue;
            if (xml.name() == u"testcase")
                cases[name = xml.attributes().value("name").toString()] = "passed";
            else if (!name.isEmpty()) // The suite's properties come first.
                cases[name] = xml.name().toString() + u' ' + xml.attributes().value("message").toString();
        }
        return xml.hasError() ? QMap<QString, QString>() : cases;
    }

private Q_SLOTS:
    void failureHasStepsResultsSourceErrorsAndLesson()
    {
        const QString lock = "    open(path + '.lock', 'x').close()\n    try:\n";
        const QString once = m_folder.filePath("locked.py");
        QVERIFY(writeWhole(once, textOf(kProgramTemplates + "submit.py").replace("    try:\n", lock).toUtf8()));
        const auto report = testUntilFailure(edited(once, "db.close()", "__import__('os').remove(path + '.lock')"));
        QCOMPARE(failureIds(report).section(u',', 0, 0), "kill nothing");
        const QString story = checkDetails(report.resultOf(ProgramCheck::Kill)).join(u'\n');
        for (const char *part :
             {"1. Request (“reader-1”, “request-7”, “report”)", "is killed before", "3. An hour passes.",
              "mine.py:11: FileExistsError", "Expected: NEW or REPLAY", "Actual: The program exited with code 1",
              "FileExistsError", "See the lesson “Where did it crash?”"})
            QVERIFY2(story.contains(QString::fromUtf8(part)), qPrintable(story));
    }

    SLOW void longHistoryIsShrunk()
    {
        const auto report = testUntilFailure(edited(kTestPrograms + "lease.c", "AND rid=?2", "AND rtrim(rid)=rtrim(?2)"));
        QCOMPARE(failureIds(report), "similar-keys lost");
        const QList<ExecutedStep> steps = report.failures().constFirst().steps;
        QCOMPARE(steps.size(), 2);
        QCOMPARE(steps[0].step.request.rid + u'/' + steps[1].step.request.rid, "order/order ");
    }

    SLOW void longPayloadsShowWhereTheyDiffer()
    {
        const auto report = testUntilFailure(
            edited(kTestPrograms + "lease.c", "payload<>?3", "substr(payload, 1, 99)<>substr(?3, 1, 99)"));
        const QString story = problemsOf(report);
        QVERIFY2(story.contains("x1” (5001 characters)") && story.contains("x2” (5001 characters)"), qPrintable(story));
    }

    void killInsideCommitIsNotCalledCommitted()
    {
        const auto report = testUntilFailure(
            edited(kProgramTemplates + "submit.c", "    run(\"BEGIN", "    run(\"PRAGMA journal_mode=OFF\");\n    run(\"BEGIN"));
        QVERIFY2(failureIds(report).startsWith("kill "), qPrintable(failureIds(report)));
        const QString story = checkDetails(report.resultOf(ProgramCheck::Kill)).join(u'\n');
        QVERIFY2(story.contains("killed before this operation: write") && !story.contains("See the lesson") &&
                     !story.contains("COMMIT"),
                 qPrintable(story));
    }

    /// A lease cannot be told from a stuck marker unless time passes.
    SLOW void staticLeaseIsUndecided()
    {
        SKIP_WITHOUT_STATIC_SQLITE();
        const QString command = edited(kTestPrograms + "lease.c", "60", "60", {"-static"});
        const Ended ended = retrylabRun({"attack", "--program", command, "--lenient-durability", "--format", "json"});
        QCOMPARE(ended.code, 3);
        QCOMPARE(rowsOf(ended).size(), 0);
        QMap<QString, QString> statuses;
        for (const auto &check : QJsonDocument::fromJson(ended.out.toUtf8())["checks"].toArray())
            statuses[check[u"id"].toString()] = check[u"status"].toString();
        QCOMPARE(statuses.size(), handlerAssignment().checks().size());
        QCOMPARE(statuses["race"], "passed");
        QCOMPARE(statuses["kill"], "not-run");
        QCOMPARE(statuses["slow-worker"], "not-run");
    }

    void junit()
    {
        const QString noisy = edited(kProgramTemplates + "starter.c", "    run(\"PRAGMA",
                                     "fputs(\"<a> & ]]> \\1\\33[0m \\xff\\xef\\xbf\\xbe\", stderr); run(\"PRAGMA");
        const Ended failing = retrylabRun({"attack", "--program", noisy, "--format", "junit"});
        QCOMPARE(failing.code, 1);
        const auto cases = junitCasesIn(failing.out);
        QCOMPARE(cases.size(), handlerAssignment().checks().size());
        QCOMPARE(cases["first"], "passed");
        QCOMPARE(cases["replay"], "failure A retry creates a duplicate job.");
        QVERIFY2(cases["random"].startsWith("skipped “A retry replays the result” must pass"), qPrintable(cases["random"]));
        QVERIFY2(failing.out.contains("&lt;a&gt; &amp;") && failing.out.contains("failures=\"1\""), qPrintable(failing.out));
        const Ended silent = retrylabRun({"attack", "--program", "true", "--format", "junit"});
        QCOMPARE(silent.code, 3);
        QVERIFY2(junitCasesIn(silent.out)["first"].startsWith("error The program exited"), qPrintable(silent.out));
        QCOMPARE(retrylabRun({"check", "one-commit", "--format", "junit"}).code, 2);
    }

    void starters_data()
    {
        QTest::addColumn<QString>("interpreter");
        QTest::newRow("python") << "python3 -S";
        QTest::newRow("javascript") << "node -r " + kTestPrograms + "node-sqlite.js";
        QTest::newRow("shell") << "sh";
        QTest::newRow("c") << "";
    }
    SLOW void starters()
    {
        QFETCH(QString, interpreter);
        setUpNodeWithSqlite(RETRYLAB_SOURCE_DIR);
        QString path = m_folder.filePath("starter." + programSuffix(QTest::currentDataTag()));
        QCOMPARE(retrylabRun({"attack", "--new-program", QTest::currentDataTag(), path, "--starter"}).code, 0);
        if (interpreter.isEmpty()) {
            compileWithSqlite(path, path + ".out");
            path += ".out";
        }
        QCOMPARE(failureIds(testUntilFailure(interpreter + u' ' + path)), "replay duplicate");
    }

    /// Each of the assignment's fixes moves the first failure to the next idea.
    SLOW EXHAUSTIVE void homeworkGoesOneIdeaAtATime()
    {
        const HistorySample histories({ProgramCheck::Kill, ProgramCheck::Race});
        const QString insert = "    sqlite3_stmt *job = prepare", reply = "    printf(\"NEW";
        const QString lookUp =
            "sqlite3_stmt *old = prepare(\"SELECT result, payload<>?3 FROM requests WHERE scope=?1 AND rid=?2\", argv + 2, 3);"
            "const int found = sqlite3_step(old);"
            "if (found == SQLITE_ROW) /* compare */ return printf(\"REPLAY %d\\n\", sqlite3_column_int(old, 0)) < 0;"
            "check(found == SQLITE_DONE);"
            "sqlite3_finalize(old); /* begin */";
        const QString record = "const sqlite3_int64 id = sqlite3_last_insert_rowid(db);"
                               "check(sqlite3_step(prepare(\"INSERT OR IGNORE INTO requests VALUES(?, ?, ?, "
                               "last_insert_rowid())\", argv + 2, 3)) == SQLITE_DONE);"
                               "/* commit */ return printf(\"NEW %lld\\n\", id) < 0;";
        struct Stage
        {
            QList<QPair<QString, QString>> edits;
            QString firstFailure;
        };
        const QList<Stage> stages{
            {{}, "replay"},
            {{{insert, lookUp + insert}, {reply, record + reply}}, "other-payload"},
            {{{"/* compare */", "if (sqlite3_column_int(old, 1)) return puts(\"PAYLOAD_CONFLICT\") < 0; else"}}, "kill"},
            {{{"/* begin */", "run(\"BEGIN\");"}, {"/* commit */", "run(\"COMMIT\");"}}, "race"},
            {{{"run(\"BEGIN\");", ""}, {"sqlite3_stmt *old", "run(\"BEGIN IMMEDIATE\"); sqlite3_stmt *old"}}, "power-cut"},
            {{{"synchronous=OFF", "synchronous=FULL"}}, ""}};
        QString source = textOf(kProgramTemplates + "starter.c");
        const QString path = m_folder.filePath("homework.c");
        ProgramAttackOptions options;
        options.cutsPower = true;
        for (const Stage &stage : stages) {
            for (const auto &[before, after] : stage.edits)
                source.replace(before, after);
            QVERIFY(writeWhole(path, source.toUtf8()));
            compileWithSqlite(path, path + ".out");
            const ProgramReport report = testUntilFailure(path + ".out", options);
            QCOMPARE(failureIds(report).section(u' ', 0, 0), stage.firstFailure);
            QCOMPARE(report.count(CheckResult::Status::Passed) == handlerAssignment().checks().size(),
                     stage.firstFailure.isEmpty());
        }
    }
};

RETRYLAB_TEST(TestProgramReport)
#include "tst_programreport.moc"
