#include "classroom/gradebook/uploadsteps.h"
#include "classroom/grading/feedbackfolder.h"
#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/gradesheet.h"
#include "classroom/grading/gradestore.h"
#include "classroom/grading/mainfile.h"
#include "classroom/grading/safenames.h"
#include "classroom/grading/submissionreader.h"
#include "classroom/results/classfiles.h"
#include "course/progress/handinfile.h"
#include "course/progress/report.h"
#include "handlers/assignments/assignments.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/programsheet.h"
#include "support/classfolder.h"
#include "support/disktrouble.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/landlock.h"
#include "support/platformsheets.h"
#include "support/programtest.h"
#include "support/stagesolution.h"
#include "support/terminal.h"

#include <QDirIterator>
#include <QJsonObject>
#include <QProcess>

#include <csignal>
#include <memory>

using namespace retrylab;

/// Finding the programs in a class's download, and grading them.
class TestGrade : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    const QByteArray m_syntaxError = "import sys\nif True print('<script>')\n";

    QString path(const QString &name) const { return m_folder->filePath(name); }
    Ended grade(const ZipMembers &members, const QStringList &options = {}) const
    {
        writeClassFolder(path("class"), members);
        return retrylabRun(QStringList{"grade", path("class"), "-o", path("class/pages")} + options, {{"TMPDIR", path("tmp")}});
    }
    /// Correct, and not the supplied example.
    static QByteArray ownHandler() { return programTemplate("submit.py").replace("timeout=10", "timeout=9"); }
    bool isTemporaryFolderEmpty() const { return QDir(path("tmp")).isEmpty(); }
    static GradingOptions defaultOptions() { return {.request = Experiment().request, .isUnconfined = !hasLandlock()}; }

    /// Grades the first student in this process, where a HistorySample applies.
    GradeRecord firstRecordOf(const ZipMembers &members, bool isStrict = false) const
    {
        writeClassFolder(path("class"), members);
        const Submission submission = readSubmissions(path("class"))->submissions.value(0);
        GradingOptions options = defaultOptions();
        options.requiresStrictDurability = isStrict;
        return recordOf(submission, gradeSubmission(submission, options), isStrict);
    }

    /// Like grade(), but in this process. Writes the first student's page and returns their row.
    QJsonObject firstRowOf(const ZipMembers &members, bool isStrict) const
    {
        const GradeRecord record = firstRecordOf(members, isStrict);
        FeedbackFolder pages(path("class/pages"),
                             {path("class"), &handlerAssignment(), readSubmissions(path("class"))->submissions});
        if (!pages.claim() || !pages.write(record))
            qFatal("cannot write the feedback page");
        const Sheet sheet = gradeSheet({record}, handlerAssignment());
        QJsonObject row;
        for (qsizetype i = 0; i < sheet.columns.size(); ++i)
            row[sheet.columns[i].key] = QJsonValue::fromVariant(sheet.rows[0][i]);
        return row;
    }

    /// For example "ada: *submit.py db.py; ben:", with the main file first.
    static QString layoutOf(const QString &download)
    {
        const auto found = readSubmissions(download);
        if (!found)
            return found.error().text();
        QStringList students;
        for (const Submission &submission : found->submissions) {
            const QString mainFile = mainFileCandidates(submission.files, {}).value(0);
            QStringList names;
            for (const SubmittedFile &file : submission.files)
                names << (file.path == mainFile ? "*" : "") + file.path + (file.data == "old" ? "(old)" : "");
            for (const Submission::UnreadableFile &file : submission.unreadable)
                names << '!' + file.name;
            names.sort();
            students << QString(submission.student + ": " + names.join(' ')).trimmed();
        }
        return students.join("; ");
    }

    static QByteArray handInWith(const QByteArray &code, const QString &name = {}, const QStringList &stages = {})
    {
        const QDateTime at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
        Progress progress;
        if (!code.isEmpty())
            progress.handlers["handler"] = SavedHandler{QString::fromUtf8(code), stages, at};
        return reportHtml({}, handInOf({}, progress, name, at)).toUtf8();
    }

private Q_SLOTS:
    void init()
    {
        Language::use("en");
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(QDir().mkpath(path("tmp")));
        qputenv("XDG_DATA_HOME", path("data").toUtf8());
    }

    SLOW void gradesOneAssignmentOfAClass()
    {
        const QByteArray correct = solutionOf(ProgramStage::Client).toUtf8(), starter = starterCode(clientAssignment()).toUtf8();
        const QDateTime at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
        Progress progress;
        progress.handlers = {{"handler", {"pass", {}, at}}, {"client", {QString::fromUtf8(starter), {"client"}, at}}};
        const QByteArray handIn = reportHtml({}, handInOf({}, progress, {}, at)).toUtf8();
        const Ended ended = grade({{"ada/client.py", correct},
                                   {"ada/outbox.py", "x"},
                                   {"ada/services.py", "class KeyConflict: pass"},
                                   {"ben.html", handIn},
                                   {"cho.html", handInWith("pass")},
                                   {"services.py", "class KeyConflict: pass"}},
                                  {"--assignment", "client", "--format", "csv"});
        const QStringList rows = QString(ended.out).trimmed().split(u'\n');
        QCOMPARE(rows.size(), 4);
        QVERIFY2(rows[0].startsWith("student,client,score,note,status"), qPrintable(rows[0]));
        QVERIFY2(rows[1].startsWith("ada,passed,1,,graded"), qPrintable(rows[1]));
        QVERIFY2(rows[2].startsWith("ben,failed,0,") && rows[2].contains("not confirmed") && rows[2].contains("duplicate job"),
                 qPrintable(rows[2]));
        QVERIFY2(rows[3].contains("no code for this assignment") && rows[3].contains("review"), qPrintable(rows[3]));
        QVERIFY(isTemporaryFolderEmpty());
    }

    void layouts_data()
    {
        QTest::addColumn<ZipMembers>("members");
        QTest::addColumn<QString>("expected");
        QTest::newRow("flat") << ZipMembers{{"ada.py", "x"},    {"j.ben.py", "x"},   {"cho.pdf", "%PDF-1"},
                                            {"README.md", "x"}, {"grades.csv", "x"}, {".DS_Store", "x"}}
                              << "ada: *ada.py; cho: cho.pdf; j.ben: *j.ben.py";
        QTest::newRow("folders and zips in a wrapper")
            << ZipMembers{{"hw/1/ada/a.py", "from db import a"},
                          {"hw/1/ada/db.py", "x"},
                          {"hw/1/ada/test_a.py", "import a"},
                          {"hw/1/ada/.git/hook.py", "x"},
                          {"hw/1/ben.zip", zipOf({{"src/notes.py", "x"}, {"src/handler.py", "x"}})},
                          {"hw/1/cho/", ""},
                          {"hw/1/cho/.gitkeep", ""},
                          {"hw/1/dan.zip", "PK\3\4 damaged"},
                          {"hw/1/eve/submit.py", QByteArray(1'000'001, '#')}}
            << "ada: *a.py db.py test_a.py; ben: *handler.py notes.py; cho:; dan: !dan.zip; eve: !submit.py";
        QTest::newRow("hand-ins") << ZipMembers{{"hw/a.html", handInWith("x", "Ada L")},
                                                {"hw/ben.html", handInWith("x")},
                                                {"hw/cho.html", handInWith({})},
                                                {"notes.txt", "x"}}
                                  << "Ada L: *a.py; ben: *ben.py; cho: !cho.html; notes: notes.txt";
        QTest::newRow("hand-ins from Canvas") << ZipMembers{{"ada_11_99_mine.html", handInWith("old")},
                                                            {"ada_11_100_mine-1.html", handInWith("x", "A")},
                                                            {"ben_13_60_mine.html", handInWith("x")}}
                                              << "ada: *mine.py; ben: *mine.py";
        QTest::newRow("flat in a wrapper") << ZipMembers{{"hw/ada.py", "x"}, {"hw/main.py", "x"}}
                                           << "ada: *ada.py; main: *main.py";
        QTest::newRow("one student's folder") << ZipMembers{{"hw/ada/submit.py", "x"}} << "ada: *submit.py";
        QTest::newRow("one program") << ZipMembers{{"hw.py", "import db"}, {"db.py", "x"}} << "class: *hw.py db.py";
        QTest::newRow("Canvas") << ZipMembers{{"ada_11_99_submit.py", "old"},
                                              {"ada_11_100_db.py", "x"},
                                              {"ada_LATE_11_101_submit-1.py", "import db"},
                                              {"ada_12_50_v1.zip", zipOf({{"submit.py", "x"}})},
                                              {"ada_12_51_v2.zip", zipOf({{"v2/final.py", "x"}})},
                                              {"ben_13_60_grades.csv", "x"}}
                                << "ada (11): *submit.py db.py; ada (12): *final.py submit.py; ben: grades.csv";
        QTest::newRow("anonymous Canvas") << ZipMembers{{"anon_k2Lm9_71_hw.py", "import db"},
                                                        {"LATE_anon_k2Lm9_72_db.py", "x"},
                                                        {"anon_Zq81x_73_2026_1_hw.py", "x"},
                                                        {"anon_pp0Ra_text.html", "x"}}
                                          << "anon_k2Lm9: *hw.py db.py; anon_pp0Ra: text.html; anon_Zq81x: *2026_1_hw.py";
        QTest::newRow("Canvas text and link")
            << ZipMembers{{"ada_11_99_hw.py", "x"}, {"ben_12_text.html", "x"}, {"cho_LATE_13_link.html", "x"}}
            << "ada: *hw.py; ben: text.html; cho: link.html";
        QTest::newRow("one Canvas student") << ZipMembers{{"ada_11_99_submit.py", "old"}, {"ada_11_100_submit-1.py", "x"}}
                                            << "ada: *submit.py";
        for (const Assignment *assignment : assignments()) {
            const QString &name = assignment->fileName;
            QTest::addRow("one Canvas student with %s", qPrintable(name))
                << ZipMembers{{"ada_11_99_" + name.toUtf8(), "x"}} << QString("ada: *" + name);
            QTest::addRow("student numbers with %s", qPrintable(name))
                << ZipMembers{{"hw_1_2026_" + name.toUtf8(), "x"}, {"hw_1_2027_" + name.toUtf8(), "x"}}
                << QString("hw_1_2026_%1: *hw_1_2026_%1.py; hw_1_2027_%1: *hw_1_2027_%1.py").arg(name.chopped(3));
        }
        QTest::newRow("not Canvas") << ZipMembers{{"hw_1_2026_kim.py", "x"}, {"hw_1_2027_lee.py", "x"}}
                                    << "hw_1_2026_kim: *hw_1_2026_kim.py; hw_1_2027_lee: *hw_1_2027_lee.py";
        QTest::newRow("Moodle") << ZipMembers{{"Ada L_7_assignsubmission_file/lab-1.py", "x"},
                                              {"Ben_8_assignsubmission_file_main.py", "x"},
                                              {"Cho_9_assignsubmission_file/", ""}}
                                << "Ada L: *lab-1.py; Ben: *main.py; Cho:";
        QTest::newRow("Blackboard") << ZipMembers{{"HW_ada_attempt_2026-01-01-10-00-00_submit.py", "old"},
                                                  {"HW_ada_attempt_2026-01-02-10-00-00_fixed.py", "x"},
                                                  {"HW_ada_attempt_2026-01-02-10-00-00.txt", "Name: Ada L (ada)"},
                                                  {"HW_ben_attempt_2026-01-02-11-00-00.txt", "Name: Ben K (ben)"}}
                                    << "Ada L: *fixed.py submit.py(old); Ben K:";
    }
    void layouts()
    {
        QFETCH(ZipMembers, members);
        QFETCH(QString, expected);
        writeClassFolder(path("class"), members);
        writeClassFolder(m_folder->path(), {{"class.zip", zipOf(members)}});
        QCOMPARE(layoutOf(path("class")), expected);
        QCOMPARE(layoutOf(path("class.zip")), expected);
    }

    void statuses_data()
    {
        QTest::addColumn<ZipMembers>("members");
        QTest::addColumn<QString>("result");
        QTest::addColumn<QString>("note");
        Sample sample = Sample::everyNth(5);
        const QByteArray correct = ownHandler(), starter = programTemplate("starter.py"), handIn = handInWith(correct);
        const auto with = [&correct](const char *before, const char *after) {
            return QByteArray(correct).replace(before, after);
        };
        const auto row = [&sample](const char *name, const ZipMembers &members, const QString &result, const QString &note) {
            sample.newRow(name) << members << result << note;
        };
        row("starter", {{"a/hw.py", starter}}, "0 graded", "duplicate job");
        row("misspelt", {{"a/hw.py", with("f\"REPLAY", "f\"REPLY")}}, "0 review", "“REPLY 1”");
        row("typo", {{"a/hw.py", with("old[1]", "odl[1]")}}, "0 review", "NameError");
        row("empty", {{"a/hw.py", ""}}, "0 review", "hw.py is empty");
        row("commented starter", {{"a/hw.py", "# Ada\n" + starter}}, "0 graded", "the starter, unchanged");
        row("one slip", {{"a/hw.py", with("old[0] == payload", "old[0] is payload")}}, "0 review",
            "Stages left untested: Conflict, Crash, Race, Power cut.");
        row("text file", {{"a/hw.py.txt", starter}}, "0 graded", "duplicate job");
        row("no extension", {{"a/hw", starter}, {"a/README", "import sqlite3"}}, "0 graded", "duplicate job");
        row("notebook", {{"a/hw.ipynb", "{}"}}, "0 review", "hw.ipynb is a notebook");
        row("starter and notebook", {{"a/hw.py", starter}, {"a/hw.ipynb", "{}"}}, "0 review", "Ignored: hw.ipynb");
        row("starter and syntax error", {{"a/hw.py", starter}, {"a/mine.py", m_syntaxError}}, "0 review", "Ignored: mine.py");
        row("newer hand-in", {{"a/a.html", QByteArray(handIn).replace("\"version\":", "\"version\":9")}}, "0 review",
            "newer Retry Lab");
        row("truncated hand-in", {{"a/a.html", handIn.left(handIn.indexOf("application/json") + 80)}}, "0 review",
            "invalid JSON");
        row("oversized hand-in", {{"a/a.html", handIn + QByteArray(kHandInSizeLimit, ' ')}}, "0 review", "exceeds the limit");
    }

    SAMPLED void statuses()
    {
        QFETCH(ZipMembers, members);
        QFETCH(QString, note);
        const Ended ended = grade(members + ZipMembers{{"b.py", ""}}, {"--format", "json"});
        QCOMPARE(ended.code, 0);
        const QJsonObject row = rowsOf(ended).first().toObject();
        QTEST(QString::number(row["score"].toInt(-1)) + ' ' + row["status"].toString(), "result");
        QVERIFY2(row["note"].toString().contains(note) && !row["note"].toString().contains("No program"),
                 qPrintable(row["note"].toString()));
    }

    void statusesOfWorkingPrograms_data()
    {
        QTest::addColumn<ZipMembers>("members");
        QTest::addColumn<QString>("result");
        QTest::addColumn<QString>("note");
        const QByteArray correct = ownHandler(), starter = programTemplate("starter.py");
        const auto with = [&correct](const char *before, const char *after) {
            return QByteArray(correct).replace(before, after);
        };
        const auto row = [](const char *name, const ZipMembers &members, const QString &result, const QString &note) {
            QTest::newRow(name) << members << result << note;
        };
        row("starter and example", {{"a/hw.py", starter}, {"a/example.py", programTemplate("submit.py")}}, "5 review",
            "own example");
        row("early reply", {{"a/hw.py", with("db.execute(\"COMMIT\")  #", "print('NEW', job); db.commit(); sys.exit()  #")}},
            "2 review", "Line 19 replies before the commit");
        row("skipped setting",
            {{"a/hw.py", with("timeout=9", "**OPTIONS")
                             .replace("print(submit(*sys.argv[1:]))", "OPTIONS = {}\ndict.update(OPTIONS, timeout=9)")}},
            "5 review", "without running these lines: 26.");
        row("imported",
            {{"a/hw.py", with("\nprint(", "\nif __name__ == '__main__': print(")},
             {"a/try.py", "import hw\nhw.submit('lab.db', 'a', 'b', 'c')"}},
            "5 graded", "Main file: hw.py. Ignored: try.py.");
        row("renamed", {{"a/homework.py", starter}, {"a/homework (1).py", correct}}, "5 graded", "Ignored: homework.py.");
        row("two solutions", {{"a/submit.py", correct}, {"a/mine.py", with("old[0] == payload", "True")}}, "5 review",
            "lower score");
    }

    SLOW EXHAUSTIVE void statusesOfWorkingPrograms()
    {
        QFETCH(const ZipMembers, members);
        QFETCH(const QString, result);
        QFETCH(const QString, note);
        const HistorySample histories(checksNamed(result.startsWith('5') ? "" : "kill lock-timeout"));
        const GradeRecord record = firstRecordOf(members + ZipMembers{{"b.py", ""}});
        QCOMPARE(QString::number(record.testScore()) + ' ' + gradeStatusId(record.status()), result);
        QVERIFY2(noteText(record).contains(note) && !noteText(record).contains("No program"), qPrintable(noteText(record)));
    }

    /// Python accepts the program only if it gets these very bytes. The comment does not hide that it is the starter.
    void aProgramInAnotherEncodingIsGradedUnchanged()
    {
        const QByteArray comment = "# coding: cp949\n# \xc7\xd1\xb1\xdb\n";
        const QByteArray check = "assert '\xc7\xd1' == '\\ud55c'\n";
        const QByteArray starter = programTemplate("starter.py");
        const Ended ended = grade({{"a.py", comment + check + starter}, {"b.py", comment + starter}}, {"--format", "json"});
        QCOMPARE(ended.code, 0);
        const QString first = rowsOf(ended).at(0)["note"].toString(), second = rowsOf(ended).at(1)["note"].toString();
        QVERIFY2(first.contains("duplicate job"), qPrintable(first));
        QVERIFY2(second.contains("the starter, unchanged"), qPrintable(second));
        const QByteArray page = bytesOfFile(path("class/pages/a.html"));
        QVERIFY(page.contains("import sqlite3") && page.contains("\ufffd"));
    }

    SLOW EXHAUSTIVE void strictDurability()
    {
        const HistorySample histories;
        const QByteArray handIn = handInWith(programTemplate("submit.py").replace("=EXTRA", "=FULL"), "Ada",
                                             {"replay", "conflict", "crash", "race", "power_cut"});
        const auto rowUnder = [&](bool isStrict) {
            if (histories.isAbridged())
                return firstRowOf({{"ada.html", handIn}}, isStrict);
            const QStringList rule = isStrict ? QStringList() : QStringList{"--lenient-durability"};
            return rowsOf(grade({{"ada.html", handIn}}, rule + QStringList{"--format", "json"})).first().toObject();
        };
        const QJsonObject row = rowUnder(true);
        QCOMPARE(row["power_cut"].toString(), "failed");
        QCOMPARE(row["score"].toInt(), 4);
        QVERIFY(bytesOfFile(path("class/pages/Ada.html")).contains("Durability rule: strict"));
        QVERIFY2(row["note"].toString().contains("Power cut. The tests have changed"), qPrintable(row["note"].toString()));
        const QJsonObject lenient = rowUnder(false);
        QCOMPARE(lenient["score"].toInt(), 5);
        QVERIFY(lenient["at_risk"].toBool() && row["at_risk"].isNull());
        QVERIFY(bytesOfFile(path("class/pages/Ada.html")).contains("5 of 5, but Power cut is at risk"));
        QVERIFY(bytesOfFile(path("class/pages/Ada.html")).contains("△ at risk"));
        QCOMPARE(lenient["note"].toString(),
                 "A power cut can undo the last commit, so the program fails the strict durability rule.");
        QVERIFY(!bytesOfFile(path("class/pages/Ada.html")).contains("disk states"));
    }

    /// The program commits its record separately. If that commit is undone for a second job, it waits for a lease.
    SLOW EXHAUSTIVE void atRiskIsEmptyIfTheStrictRuleIsUndecided()
    {
        const HistorySample histories;
        QByteArray code = programTemplate("submit.py").replace("=EXTRA", "=FULL");
        code.replace("job = db.execute(", R"py(left, = db.execute(
            "SELECT max(id) FROM jobs WHERE id NOT IN (SELECT result FROM requests)").fetchone()
        if left and left > 1:
            sys.exit("wait for the lease")
        job = left or db.execute()py");
        code.replace(".lastrowid", ".lastrowid; db.execute('COMMIT'); db.execute('BEGIN IMMEDIATE')");
        code.replace("f\"NEW {job}\"", "f'REPLAY {job}' if left else f'NEW {job}'");
        writeClassFolder(path("class"), {{"ada.py", code}});
        ProgramAttackOptions options;
        options.cutsPower = true;
        options.checks = {ProgramCheck::NewRequest, ProgramCheck::Replay, ProgramCheck::Kill, ProgramCheck::PowerCut};
        const ProgramReport report = testProgram("env -u LD_PRELOAD " + testPython() + u' ' + path("class/ada.py"), options);
        const QVariantMap facts = failureSheet(report, {}).facts["power_cut"].toMap();
        QVERIFY(facts.contains("may_undo_last") && !facts["may_undo_last"].isValid());
        const Submission submission{"ada"};
        const GradeRecord record = recordOf(submission, {.report = report}, false);
        QCOMPARE(record.statusOf(ProgramStage::PowerCut), CheckResult::Status::Passed);
        const GradeStore store(handlerAssignment(), path("grades"));
        QVERIFY(store.writeResult(submission, record, {}));
        const Sheet sheet = gradeSheet({record, store.readResult(submission).value_or(GradeStore::TestResult()).record},
                                       handlerAssignment());
        const auto column = std::ranges::find(sheet.columns, QString("at_risk"), &Sheet::Column::key) - sheet.columns.begin();
        QVERIFY(!sheet.rows[0][column].isValid() && !sheet.rows[1][column].isValid());
    }

    SLOW void everyReportNamesItsRule()
    {
        writeClassFolder(m_folder->path(), {{"sheet.csv", sheetWith(kMoodleWorksheet)}});
        const ZipMembers members{{"Ada L_7_assignsubmission_file/a.py", m_syntaxError}};
        const QString sheet = "--gradebook=" + path("sheet.csv");
        const QList<std::pair<QStringList, QString>> rules{{{}, "strict"},
                                                           {{"--lenient-durability"}, "lenient"},
                                                           {{"--assignment=handler"}, "strict"},
                                                           {{sheet}, "strict"},
                                                           {{sheet, "--lenient-durability"}, "lenient"},
                                                           {{}, "lenient"}, // The class has been stored with it.
                                                           {{"--strict-durability"}, "strict"}};
        for (const auto &[options, rule] : rules) {
            QCOMPARE(rowsOf(grade(members, options + QStringList{"--format=json"})).first()[u"durability"].toString(), rule);
            QVERIFY(bytesOfFile(path("class/pages/Ada L.html")).contains("Durability rule: " + rule.toUtf8()));
        }
        QVERIFY(grade(members).out.contains("Durability rule: lenient"));
        QCOMPARE(grade(members, {"--strict-durability", "--lenient-durability"}).code, 2);
    }

    void suppliedProgramsAreRecognised()
    {
        for (const char *suffix : {"py", "js", "c", "sh"}) {
            const QByteArray example = programTemplate(QString("submit.") + suffix),
                             starter = programTemplate(QString("starter.") + suffix);
            QCOMPARE(suppliedProgramIn(QByteArray(example).replace("submit.", "hw.").replace("\n", "\r\n"), handlerAssignment()),
                     SuppliedProgram::Example);
            QCOMPARE(suppliedProgramIn(starter, handlerAssignment()), SuppliedProgram::Starter);
            QCOMPARE(suppliedProgramIn(QByteArray(starter).replace("=OFF", "=EXTRA"), handlerAssignment()),
                     SuppliedProgram::None);
        }
        QCOMPARE(suppliedProgramIn(codeAfterHints(5).toUtf8(), handlerAssignment()), SuppliedProgram::None);
    }

    SLOW void gradebookIsFilledIn()
    {
        writeClassFolder(m_folder->path(), {{"sheet.csv", sheetWith(kCanvasExport)}});
        const ZipMembers members{
            {"ada_7_1_hw.py", programTemplate("starter.py")}, {"ben_8_2_hw.py", m_syntaxError}, {"eve_55_3_hw.py", ""}};
        const Ended ambiguous = grade(members, {"--gradebook", path("sheet.csv")});
        QVERIFY2(ambiguous.code == 2 && ambiguous.err.contains("--column \"Handler (502)\""), qPrintable(ambiguous.err));
        QVERIFY(!QFile::exists(path("class/pages")));

        const QStringList options{"--gradebook", path("sheet.csv"), "--column", "Handler", "--format", "csv"};
        const Ended ended = grade(members, options);
        QCOMPARE(ended.code, 0);
        QCOMPARE(bytesOfFile(path("class/pages/gradebook.csv")), copyWith(kCanvasCopy, "0.00"));
        for (const char *line : {"review them: K, Ben (8)", "not in the download: 김, 하늘 (9)", "not in the sheet: eve (55)"})
            QVERIFY2(ended.err.contains(line), qPrintable(ended.err));
        const QByteArray page = bytesOfFile(path("class/pages/ada.html"));
        QCOMPARE(page.count("must pass first"), 1);
        QCOMPARE(grade(members, {"--gradebook", path("class/pages/gradebook.csv"), "--column", "502"}).code, 2);

        const GradeStore store(handlerAssignment(), path("data/retrylab/retrylab/grades"));
        const Submission ben = readSubmissions(path("class"))->submissions[1];
        QVERIFY(store.readResult(ben).value_or(GradeStore::TestResult()).record.note.contains("SyntaxError")); // For the window.
        QVERIFY(store.changeReview(ben, {{}, {2.5, "=close"}}));
        QVERIFY(grade(members, options).out.contains(",graded,8,,strict,0,'=close"));
        QCOMPARE(bytesOfFile(path("class/pages/gradebook.csv")), copyWith(kCanvasCopy, "0.00", "15.00"));
    }

    void groupsGetTheirOwnScores()
    {
        const QByteArray sheet = "Identifier,Full name,Status,Group,Grade,Maximum Grade\n"
                                 "Participant 10,Ada L,Submitted,Red,%1,20.00\nParticipant 11,Ben K,Submitted,Red,%1,20.00\n"
                                 "Participant 12,Cho M,Submitted,Blue,%2,20.00\n";
        const ZipMembers members{{"Red_12_assignsubmission_file/hw.py", m_syntaxError},
                                 {"Blue_10_assignsubmission_file/hw.py", programTemplate("starter.py")}};
        writeClassFolder(m_folder->path(), {{"sheet.csv", sheetWith(sheet)}});
        writeClassFolder(path("class"), members);
        const GradeStore store(handlerAssignment(), path("data/retrylab/retrylab/grades"));
        QVERIFY(store.changeReview(readSubmissions(path("class"))->submissions[1], {{}, {4}}));
        const Ended ended = grade(members, {"--gradebook", path("sheet.csv")});
        QCOMPARE(ended.code, 0);
        QCOMPARE(bytesOfFile(path("class/pages/gradebook.csv")), sheetWith(sheet, "16.00", "0.000001"));
        QVERIFY2(ended.err.contains(uploadSteps(LearningPlatform::Moodle).join("\n  ")), qPrintable(ended.err));
    }

    /// The last student's program stands in for the window: it replaces the first student's review.
    void aReviewSavedDuringGradingIsExported()
    {
        const ZipMembers first{{"ada_7_1_hw.py", m_syntaxError}, {"ben_8_2_hw.py", ""}};
        writeClassFolder(path("class"), first);
        writeClassFolder(m_folder->path(), {{"sheet.csv", sheetWith(kCanvasExport)}});
        const Submission ada = readSubmissions(path("class"))->submissions[0];
        const QString grades = path("data/retrylab/retrylab/grades");
        QVERIFY(GradeStore(handlerAssignment(), grades).changeReview(ada, {{}, {1, "Earlier"}}));
        QVERIFY(GradeStore(handlerAssignment(), path("later")).changeReview(ada, {{}, {4, "Later"}}));
        const QString program = QString("import shutil\nshutil.copytree('%1', '%2', dirs_exist_ok=True)\n")
                                    .arg(path("later"), grades);
        const Ended ended = grade({{"ben_8_2_hw.py", program.toUtf8()}},
                                  {"--gradebook", path("sheet.csv"), "--column", "502", "--format", "json", "--unconfined"});
        QCOMPARE(rowsOf(ended)[0][u"comment"].toString(), "Later");
        QCOMPARE(bytesOfFile(path("class/pages/gradebook.csv")), copyWith(kCanvasCopy, "24.00"));
        QVERIFY(bytesOfFile(path("class/pages/ada.html")).contains("Later"));
        QCOMPARE(QDir(path("class/pages")).entryList(QDir::Files), (QStringList{"ada.html", "ben.html", "gradebook.csv"}));
    }

    void resultsThatCannotBeStoredAreReported()
    {
        writeClassFolder(m_folder->path(), {{"sheet.csv", sheetWith(kCanvasExport)},
                                            {"data/retrylab/retrylab/grades", "A file in place of the folder."}});
        const Ended ended = grade({{"lada_7_1_submit.py", m_syntaxError}}, {"--gradebook", path("sheet.csv"), "--column", "502"});
        QVERIFY2(ended.code == 0 && ended.err.contains("could not be saved for the window") &&
                     ended.err.contains("comments may be missing"),
                 qPrintable(ended.err));
    }

    /// Version 1.1 stored them under the file's whole name.
    void aSingleCanvasStudentKeepsTheirStoredReview()
    {
        const GradeStore store(clientAssignment(), path("grades"));
        const Submission former{"ada_7_1_client", {{"ada_7_1_client.py", "x"}}};
        GradeRecord record = emptyRecord(former, clientAssignment());
        record.stages << CheckResult::Status::Passed;
        QVERIFY(store.writeResult(former, record, {.givesPartialCredit = false}) &&
                store.changeReview(former, {{}, {0.5, "Close"}}));
        writeClassFolder(path("class"), {{"ada_7_1_client.py", "x"}});
        const Submission ada = readSubmissions(path("class"), {}, clientAssignment())->submissions.value(0);
        record = store.readResult(ada).value_or(GradeStore::TestResult()).record;
        QCOMPARE(record.student + record.id + QString::number(record.testScore()), "ada71");
        QVERIFY(store.readReview(ada) == (Review{{0.5, "Close"}}));
        QVERIFY(store.changeReview(ada, {{0.5, "Close"}, {1, "Close"}}));
        QVERIFY(store.readReview(ada) == (Review{{1, "Close"}}));
    }

    void aLaterHandInInvalidatesTheStoredResult()
    {
        const GradeStore store(handlerAssignment(), path("grades"));
        Submission submission{"ada", {{"a.py", "x"}}};
        QVERIFY(store.writeResult(submission, recordOf(submission, {.status = Grade::Status::Graded}, true), {}));
        QVERIFY(store.readResult(submission));
        submission.ambiguous = Submission::AmbiguousHandIn{"a.html", false};
        QVERIFY(!store.readResult(submission));
    }

    void aReplacedUnreadableFileIsAChange_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("too large for a program") << QByteArray(1'000'001, '#');
        QTest::newRow("damaged zip file") << QByteArray("PK\3\4 damaged");
    }

    void aReplacedUnreadableFileIsAChange()
    {
        QFETCH(QByteArray, content);
        const auto submissionIn = [this](const QString &download) {
            return readSubmissions(path(download))->submissions.value(0);
        };
        const GradeStore store(handlerAssignment(), path("grades"));
        writeClassFolder(path("class"), {{"ada/work", content}});
        writeClassFolder(path("."), {{"class.zip", zipOf({{"ada/work", content}})}});
        QCOMPARE(submissionIn("class").unreadable.size(), 1);
        QVERIFY(store.changeReview(submissionIn("class"), {{}, {0, "unreadable"}}));
        QVERIFY(!store.readReview(submissionIn("class.zip")).edit.isEmpty());

        content.back() = '!';
        writeClassFolder(path("later"), {{"ada/work", content}});
        writeClassFolder(path("."), {{"later.zip", zipOf({{"ada/work", content}})}});
        for (const char *download : {"later", "later.zip"}) {
            const Review entry = store.readReview(submissionIn(download));
            QVERIFY(entry.edit.isEmpty() && !entry.outdatedEdit.isEmpty());
        }
    }

    void aSingleFileIsOneSubmission()
    {
        writeClassFolder(path("late"), {{"a.html", handInWith(m_syntaxError, "Ada")},
                                        {"ben.py", "x"},
                                        {"cho.html", handInWith({})},
                                        {"dan_11_99_submit-1.py", "x"},
                                        {"Eve_7_assignsubmission_file_hw.py", "x"}});
        QCOMPARE(layoutOf(path("late/ben.py")), "ben: *ben.py");
        QCOMPARE(layoutOf(path("late/cho.html")), "cho: !cho.html");
        QCOMPARE(layoutOf(path("late/dan_11_99_submit-1.py")), "dan: *submit.py");
        QCOMPARE(layoutOf(path("late/Eve_7_assignsubmission_file_hw.py")), "Eve: *hw.py");
        QCOMPARE(retrylabRun({"grade", path("late/a.html"), "-o", path("pages")}).code, 0);
        QVERIFY(bytesOfFile(path("pages/Ada.html")).contains("SyntaxError"));
    }

    void aCommandRunsAFileWithoutAnExtension()
    {
        const Ended ended = grade({{"ada", "echo from the shell >&2; exit 4"}}, {"--command", "sh {}"});
        QVERIFY2(ended.code == 0 && ended.out.contains("from the shell"), qPrintable(ended.out + ended.err));
        QVERIFY(QFile::rename(path("class/ada"), path("class/ada.doc")));
        const Ended none = grade({}, {"--command", "sh {}"});
        QVERIFY2(none.code == 1 && !none.err.contains("use --command"), qPrintable(none.err));
    }

    /// The disk fills at a different point for each size.
    void fullDiskIsAnErrorAndKeepsFeedback()
    {
        SKIP_WITHOUT_SMALL_DISK();
        QCOMPARE(grade({{"ada.py", programTemplate("starter.py")}}).code, 0);
        const QByteArray page = bytesOfFile(path("class/pages/ada.html"));
        QVERIFY2(page.contains("  def submit(") && !page.contains("similar-keys"), page);
        const QStringList command = agreeingToGrade({"grade", "class", "-o", "class/pages", "--format", "json"});
        for (const char *size : {"4k", "40k", "96k", "220k", "400k"}) {
            const Ended ended = onSmallDisk(path("tmp"), size, R"(cd "$D/.." && TMPDIR=$D "$R" )" + command.join(u' '));
            QCOMPARE(ended.code, 3);
            QCOMPARE(rowsOf(ended).first()[u"status"].toString(), "error");
            QCOMPARE(rowsOf(ended).first()[u"score"], 0);
            QVERIFY2(ended.out.contains("disk is full") && !ended.out.contains("Unknown error"), qPrintable(ended.out));
            QCOMPARE(bytesOfFile(path("class/pages/ada.html")), page);
        }
    }

    /// Moodle's importer splits a folder's name at underscores into the name, the participant ID, and the type and name of a
    /// plugin.
    void moodleGetsIdsAndAZip()
    {
        const QJsonArray rows = rowsOf(grade({{"김 a_b_7_assignsubmission_file/hw.py", m_syntaxError},
                                              {"Ben_8_assignsubmission_onlinetext_/onlinetext.html", "x"}},
                                             {"--format", "json"}));
        QCOMPARE(rows[0][u"student_id"].toString() + rows[1][u"student_id"].toString(), "87");
        const auto zip = readClassFiles(path("class/pages/moodle-feedback.zip"),
                                        [](const QByteArray &content) { return content; }, {});
        QVERIFY(zip && zip->files.size() == 2);
        QCOMPARE(zip->files[0].path, "Ben_8_assignsubmission_file_/retry-lab-feedback.html");
        QCOMPARE(zip->files[1].path, "김 a b_7_assignsubmission_file/retry-lab-feedback.html");
        QCOMPARE(zip->files[0].data, bytesOfFile(path("class/pages/Ben.html")));
        QCOMPARE(layoutOf(path("class")), "Ben: onlinetext.html; 김 a_b: *hw.py");
        QVERIFY(rows[0][u"note"].toString().contains("instead of a file"));
        QCOMPARE(layoutOf(path("class/김 a_b_7_assignsubmission_file")), "김 a_b: *hw.py");
    }

    void falseClaimsInAHandInAreNamed()
    {
        const Ended ended = grade(
            {{"a.html", handInWith(m_syntaxError, "Ada", {"replay", "race"})}, {"b.html", handInWith(m_syntaxError, "Ben")}},
            {"--format", "json"});
        const QJsonArray rows = rowsOf(ended);
        QCOMPARE(rows.size(), 2);
        const QString note = rows[0][u"note"].toString();
        QVERIFY2(note.startsWith("Claimed in the hand-in, but not confirmed: Replay, Race. The tests have changed") &&
                     note.contains("SyntaxError"),
                 qPrintable(note));
        QVERIFY(!rows[1][u"note"].toString().contains("Claimed"));
    }

    void handInsWithOneNameAreToldApart()
    {
        const QByteArray first = handInWith(m_syntaxError, "Ada");
        HandIn second = *readHandIn(first, {});
        second.at = second.at.addSecs(60);
        const QJsonArray rows = rowsOf(grade({{"a.html", first}, {"b.html", second.toJson()}}, {"--format", "json"}));
        QCOMPARE(rows.size(), 2);
        QVERIFY(rows[0][u"note"].toString().contains("a.html is not the latest"));
        QVERIFY(rows[1][u"note"].toString().contains("b.html is the latest"));
    }

    SLOW EXHAUSTIVE void missingFsyncCostsOneStageAndOneClaim()
    {
        const HistorySample histories;
        const QByteArray program = programTemplate("submit.py")
                                       .replace("    try:\n", "    db.execute('PRAGMA synchronous=OFF')\n    try:\n");
        const QByteArray handIn = handInWith(program, "Ada", {"replay", "conflict", "crash", "race", "power_cut"});
        const GradeRecord record = firstRecordOf({{"retry-lab Ada.html", handIn}});
        QCOMPARE(record.statusOf(ProgramStage::PowerCut), CheckResult::Status::Failed);
        QCOMPARE(record.testScore(), 4.0);
        QVERIFY2(noteText(record).contains("not confirmed: Power cut. Check"), qPrintable(noteText(record)));
    }

    void namesCannotLeaveThePrivateFolder()
    {
        QCOMPARE(safeRelativePath("../a/./C:\\b/NUL.py/x. "), "._/a/_/C__b/_NUL.py/x._");
        QCOMPARE(safeRelativePath("/etc/과제 1.py"), "_/etc/과제 1.py");
        QVERIFY(safeFileName(QString(300, u'과') + ".py").toUtf8().size() <= 200);

        const QByteArray outside = path("outside.py").toUtf8();
        writeClassFolder(
            m_folder->path(),
            {{"class.zip",
              zipOf({{"hw/ada/submit.py", "x"}, {"hw/ada/../submit.py", "old"}, {"hw/ben.py", "x"}, {"../up.py", "x"}})}});
        QCOMPARE(layoutOf(path("class.zip")), "ada: *submit.py; ben: *ben.py; up: *up.py");
        const Submission submission{
            "ada", {{"submit.py", m_syntaxError}, {outside, "x"}, {QString("../").repeated(20) + outside, "x"}}, "submit.py"};
        const Grade result = gradeSubmission(submission, defaultOptions());
        QVERIFY2(gradeNote(result).contains("SyntaxError"), qPrintable(gradeNote(result)));
        QVERIFY(!QFile::exists(outside) && !QFile::exists(result.privateFolder));
    }

    SLOW void classGetsRowsAndPages()
    {
        const QByteArray correct = ownHandler();
        const Ended ended = grade({{"=ada/hw.py", "from logic import *\nprint(submit(*sys.argv[1:]))\n"},
                                   {"=ada/logic.py", correct.left(correct.lastIndexOf("print("))},
                                   {"ben.py", programTemplate("starter.py")},
                                   {"cho&<b>.py", m_syntaxError},
                                   {"dan/report.txt", "Sorry."}},
                                  {"--format", "csv"});
        QCOMPARE(ended.code, 0);
        const QStringList lines = ended.out.trimmed().remove('\r').split('\n');
        QCOMPARE(lines.size(), 5);
        QCOMPARE(
            lines[0],
            "student,replay,conflict,crash,race,power_cut,score,note,status,student_id,at_risk,durability,test_score,comment");
        QCOMPARE(lines[1], "'=ada,passed,passed,passed,passed,passed,5,Main file: hw.py.,graded,,false,strict,5,");
        QVERIFY2(lines[2].startsWith("ben,failed,") && lines[2].contains("Check “replay” failed"), qPrintable(lines[2]));
        QVERIFY2(lines[3].startsWith("cho&<b>,not-run,not-run,not-run,not-run,not-run,0,") && lines[3].contains("SyntaxError") &&
                     lines[3].contains(".py:2)"),
                 qPrintable(lines[3]));
        QCOMPARE(lines[4],
                 "dan,not-run,not-run,not-run,not-run,not-run,0,No program was found. Ignored: report.txt.,review,,,strict,0,");
        QVERIFY(isTemporaryFolderEmpty());

        QCOMPARE(QDir(path("class/pages")).entryList(QDir::Files).join(' '), "=ada.html ben.html cho&_b_.html dan.html");
        QVERIFY(bytesOfFile(path("class/pages/ben.html")).contains("Failure: "));
        const QByteArray page = bytesOfFile(path("class/pages/cho&_b_.html"));
        QVERIFY2(page.contains("cho&amp;&lt;b&gt;") && page.contains("&lt;script&gt;") && !page.contains("<script"), page);
        QVERIFY2(!page.contains("retrylab-work"), page);
        QVERIFY2(!layoutOf(path("class")).contains("pages"), qPrintable(layoutOf(path("class"))));
    }

    void badProgramsDoNotAffectOthers()
    {
        const Ended ended = grade({{"a.py", "while True: print('x' * 9999)"},
                                   {"b.py", "import os; os.abort()"},
                                   {"c.py", "import os, shutil; shutil.rmtree(os.path.dirname(__file__))"},
                                   {"d.py", m_syntaxError}},
                                  {"--format", "json"});
        QCOMPARE(ended.code, 0);
        const QJsonArray rows = rowsOf(ended);
        QCOMPARE(rows.size(), 4);
        QVERIFY2(rows[0][u"note"].toString().contains("too much output"), qPrintable(ended.out));
        QVERIFY2(rows[3][u"note"].toString().contains("SyntaxError"), qPrintable(ended.out));
        QVERIFY(isTemporaryFolderEmpty());

        GradingOptions options = defaultOptions();
        options.timeoutMs = 200;
        const QString note = gradeNote(gradeSubmission({"e", {{"e.py", "import signal; signal.pause()"}}}, options));
        QVERIFY2(note.contains("timed out"), qPrintable(note));
    }

    SLOW EXHAUSTIVE void aHangCostsOnlyItsOwnStage()
    {
        const HistorySample histories;
        QByteArray code = programTemplate("submit.py");
        code.prepend("import builtins\n"
                     "def print(*values):\n"
                     "    while 'PAYLOAD_CONFLICT' in str(values): builtins.print('x' * 9999)\n"
                     "    builtins.print(*values)\n");
        const Grade graded = gradeSubmission({"e", {{"e.py", code}}}, defaultOptions());
        QCOMPARE(stageStatus(graded.report, ProgramStage::Conflict), CheckResult::Status::Failed);
        QCOMPARE(stagesPassed(graded.report), 4);
    }

    void compiledLanguage()
    {
        const QJsonArray rows = rowsOf(
            grade({{"a \"b\" {}.c", programTemplate("starter.c")}, {"b.c", "\nint main( {"}, {"c.py", "x"}},
                  {"--build", "cc -o submit {} -lsqlite3", "--command", "./submit", "--format", "json"}));
        QCOMPARE(rows.size(), 3);
        QCOMPARE(rows[0][u"replay"].toString(), "failed");
        QVERIFY2(rows[1][u"note"].toString().startsWith("The build failed: b.c:2:"), qPrintable(rows[1][u"note"].toString()));
        QCOMPARE(rows[2][u"note"].toString(), "No program in the expected language was found. Ignored: c.py.");
    }

    void buildHasLimits()
    {
        GradingOptions options = defaultOptions();
        options.command = "./submit";
        options.build = "yes";
        const Submission submission{"ada", {{"a.c", "x"}}};
        QCOMPARE(gradeNote(gradeSubmission(submission, options)), "The build printed too much output.");
        options.build = "sleep 1000";
        options.buildTimeoutMs = 100;
        QCOMPARE(gradeNote(gradeSubmission(submission, options)), "The build timed out.");
    }

    void mainFileCanBeNamed()
    {
        const QJsonArray rows = rowsOf(grade({{"a/submit.py", "x"},
                                              {"a/Other.py", m_syntaxError},
                                              {"b/one.py", "x"},
                                              {"b/two.py", "x"},
                                              {"c/only.py", m_syntaxError}},
                                             {"--main", "other.py", "--format", "json"}));
        QVERIFY(rows[0][u"note"].toString().contains("Other.py:2"));
        QCOMPARE(rows[1][u"note"].toString(), "The main file other.py was not found. Ignored: one.py, two.py.");
        QVERIFY(rows[2][u"note"].toString().endsWith("Main file: only.py."));
    }

    void exitCodes()
    {
        QCOMPARE(grade({}).code, 3);
        QCOMPARE(grade({{"notes.txt", "x"}}).code, 1);
        QCOMPARE(grade({{"ada.py", m_syntaxError}}, {"--command", "no-such-program {}"}).code, 2);
        QCOMPARE(grade({}, {"--bom"}).code, 2);
        QCOMPARE(grade({}, {"-o", path("class/ada.py")}).code, 3);
        QVERIFY(!QFile::exists(path("class/pages")));
    }

    void onlyGradingRunsCode()
    {
        writeClassFolder(path("class"), {{"ada.py", markerStatement(path("marker"))}});
        retrylabRun({"lessons", "collect", path("class")});
        QCOMPARE(layoutOf(path("class")), "ada: *ada.py");
        QVERIFY(!QFile::exists(path("marker")));
        QCOMPARE(grade({}, {"--unconfined"}).code, 0);
        QVERIFY(QFile::exists(path("marker")));
    }

    void interruptLeavesNothing_data()
    {
        QTest::addColumn<QStringList>("options");
        QTest::newRow("testing") << QStringList();
        QTest::newRow("building") << QStringList{"--build", "sh -c \"python3 ada.py; true\""};
    }
    void interruptLeavesNothing()
    {
        QFETCH(QStringList, options);
        writeClassFolder(path("class"),
                         {{"abe.txt", "x"}, {"ada.py", markerStatement("$TMPDIR/marker") + "import signal; signal.pause()\n"}});
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert("TMPDIR", path("tmp"));
        QProcess process;
        process.setProcessEnvironment(environment);
        process.setChildProcessModifier([] { std::signal(SIGINT, SIG_DFL); }); // A background job ignores it.
        process.start(QCoreApplication::applicationDirPath() + "/retrylab",
                      agreeingToGrade(QStringList{"grade", path("class"), "-o", path("pages")} + options));
        qint64 program = 0;
        QTRY_VERIFY((program = bytesOfFileBelow(path("tmp"), "marker").toLongLong()) > 0);
        QCOMPARE(kill(pid_t(process.processId()), SIGINT), 0);
        QVERIFY(process.waitForFinished(waitLimitMs()));
        const QByteArray rows = process.readAllStandardOutput();
        QVERIFY2(rows.contains("abe") && !rows.contains("ada"), rows);
        QVERIFY(process.readAllStandardError().contains("remaining: 1"));
        QCOMPARE(QDir(path("pages")).entryList(QDir::Files), QStringList{"abe.html"});
        QTRY_VERIFY(!processExists(program));
        QVERIFY(isTemporaryFolderEmpty());
    }
};

RETRYLAB_TEST(TestGrade)
#include "tst_grade.moc"
