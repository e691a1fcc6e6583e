#include "classroom/gradebook/gradebookfill.h"
#include "classroom/gradebook/gradebookmatch.h"
#include "classroom/gradebook/gradebookreader.h"
#include "classroom/gradebook/uploadsteps.h"
#include "support/classfolder.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/platformsheets.h"

#include <QMap>
#include <QRandomGenerator>
#include <QStringEncoder>

using namespace retrylab;

/// Writing scores into a learning platform's own CSV file.
class TestGradebook : public QObject
{
    Q_OBJECT

    using Platform = LearningPlatform;

    struct Student
    {
        QString id;
        int stages;
        Grade::Status status = Grade::Status::Graded;
        std::optional<double> teachersScore = {};
    };

    /// Uses the last column that can take scores. The download is marked blind, so only the IDs matter.
    static FilledGradebook fill(const QByteArray &sheet, Platform platform, const QList<Student> &students)
    {
        const auto book = parseGradebook(sheet);
        if (!book)
            return {book.error().text().toUtf8()};
        QList<Submission> submissions;
        QList<GradeRecord> records;
        for (const Student &student : students) {
            submissions.append({.student = QString("s%1").arg(submissions.size()),
                                .id = student.id,
                                .platform = platform,
                                .platformName = "Participant"});
            records << emptyRecord(submissions.constLast(), handlerAssignment());
            records.last().stages.fill(CheckResult::Status::Passed, student.stages);
            records.last().testStatus = student.status;
            records.last().edit.score = student.teachersScore;
        }
        return fillGradebook(*book, book->columns.constLast(), submissions, records);
    }

    /// The grade and the comment that a platform has for each student, by ID.
    using Entries = QMap<QString, QStringList>;

    /// Follows process_import_grades(), with newer records allowed to be updated. Empty if Moodle rejects the file.
    static Entries afterMoodleImport(Entries entries, const QByteArray &file)
    {
        const Gradebook sheet{*CsvTable::parse(file)};
        const qsizetype id = sheet.columnTitled("Identifier"), grade = sheet.columnTitled("Grade"),
                        comment = sheet.columnTitled("Feedback comments");
        if (id < 0 || grade < 0 || sheet.columnTitled(R"(Last modified \(grade\))") < 0)
            return {};
        for (qsizetype row = 1; row < sheet.table.rowCount(); ++row) {
            QStringList &entry = entries[sheet.table.cell(row, id).section(' ', 1)];
            if (const double score = sheet.table.cell(row, grade).toDouble(); score > 0)
                entry[0] = QString::number(QString::number(score, 'f', 5).toDouble());
            if (comment >= 0)
                entry[1] = sheet.table.cell(row, comment);
        }
        return entries;
    }

    /// Follows gradebook_importer.rb, for which an empty cell is a grade too.
    static Entries afterCanvasImport(Entries entries, const QByteArray &file)
    {
        const Gradebook sheet{*CsvTable::parse(file)};
        for (qsizetype row = 1; row < sheet.table.rowCount(); ++row) {
            const QString id = sheet.table.cell(row, 1), cell = sheet.table.cell(row, sheet.columnTitled(R"(.* \(502\))"));
            if (!id.isEmpty())
                entries[id][0] = cell.isEmpty() ? cell : QString::number(cell.toDouble());
        }
        return entries;
    }

private Q_SLOTS:
    void init() { Language::use("en"); }

    /// Since the download, a colleague has graded everyone. The sheet already has the score of 8, and 9 is not scored.
    void anUploadChangesOnlyTheNewScores()
    {
        const Entries newer{{"7", {"11", "Newer"}}, {"8", {"12", "Newer"}}, {"9", {"13", "Newer"}}};
        Entries expected = newer;
        expected["7"][0] = "0";
        const QList<Student> students{{"7", 0}, {"8", 5}, {"9", 0, Grade::Status::Review}};
        const FilledGradebook moodle = fill(sheetWith(kMoodleWorksheet, "7.00", "20.00", "3.00"), Platform::Moodle, students);
        QCOMPARE(afterMoodleImport(newer, moodle.file), expected);
        const FilledGradebook canvas = fill(sheetWith(kCanvasExport, "7.00", "30.00", ""), Platform::Canvas, students);
        QCOMPARE(afterCanvasImport(newer, canvas.file), expected);
        for (const FilledGradebook &copy : {moodle, canvas})
            QVERIFY(copy.filled == 1 && copy.alreadyEntered == 1 && copy.overwritten.join(' ').endsWith("(7): 7.00 → 0.00"));
    }

    void moodlesCopyHasTheTimesButNoComments_data()
    {
        QTest::addColumn<QByteArray>("sheet");
        QTest::addColumn<QByteArray>("expected");
        const auto german = [](const char *name, const QByteArray &time) {
            QTest::newRow(name) << "ID,Bewertung,Max,Änderbar,Abgabe,Text,Geändert,Kommentar\nT7,,5,Ja," + time + ",x," + time +
                                       ",-\n"
                                << "ID,Bewertung,Max,Abgabe,Geändert\nT7,4.00,5," + time + ',' + time + '\n';
        };
        german("no time yet", "-");
        german("German", "\"Montag, 4. Mai 2026, 09:15\"");
        german("Finnish", "\"maanantai 4. toukokuuta 2026, 09.15\"");
        german("Japanese", "2026年 05月 4日(月曜日) 09:15");
        german("saved by a spreadsheet", "5/4/26 9:15 AM");
        QTest::newRow("a comment with a time")
            << QByteArray("ID,Bewertung,Max,Geändert,Kommentar\nT7,,5,-,Bitte um 10:30 kommen\n")
            << QByteArray("ID,Bewertung,Max,Geändert\nT7,4.00,5,-\n");
        QTest::newRow("several markers") << QByteArray("ID,Bewerter 1,Status,Bewertung,Max,Geändert\nT7,3.00,s,,5,-\n")
                                         << QByteArray("ID,Status,Bewertung,Max,Geändert\nT7,s,4.00,5,-\n");
        QTest::newRow("moved columns")
            << QByteArray("Feedback comments,Grade,Maximum grade,Last modified (grade),Identifier\nOld,,5,-,Participant 7\n")
            << QByteArray("Grade,Maximum grade,Last modified (grade),Identifier\n4.00,5,-,Participant 7\n");
    }
    void moodlesCopyHasTheTimesButNoComments()
    {
        QFETCH(const QByteArray, sheet);
        QTEST(fill(sheet, Platform::Moodle, {{"7", 4}}).file, "expected");
    }

    void onlyPublishableScoresChange_data()
    {
        QTest::addColumn<QByteArray>("sheet");
        QTest::addColumn<Platform>("platform");
        QTest::addColumn<QByteArrayList>("scores");
        QTest::newRow("Moodle") << QByteArray(kMoodleWorksheet) << Platform::Moodle << QByteArrayList{"16.00", "10.00"};
        QTest::newRow("Canvas") << QByteArray(kCanvasExport) << Platform::Canvas << QByteArrayList{"24.00", "15.00"};
    }
    void onlyPublishableScoresChange()
    {
        QFETCH(const QByteArray, sheet);
        QFETCH(const Platform, platform);
        QFETCH(const QByteArrayList, scores);
        const QByteArray original = sheetWith(sheet, "1.00", "2.00", "3.00");
        const char *const copy = platform == Platform::Canvas ? kCanvasCopy : kMoodleCopy;
        const FilledGradebook first = fill(original, platform, {{"7", 4}, {"8", 0, Grade::Status::Review}, {"77", 5}, {"", 5}});
        QCOMPARE(first.file, copyWith(copy, scores[0]));
        QCOMPARE(first.withoutRow, (QStringList{"s2 (77)", "s3"}));
        QVERIFY(first.filled == 1 && first.toReview.join(' ').endsWith("(8)") && first.withoutWork.join(' ').endsWith("(9)"));
        QVERIFY(first.overwritten.join(' ').endsWith("(7): 1.00 → " + scores[0]));

        const FilledGradebook second = fill(
            original, platform, {{"7", 0, Grade::Status::Error}, {"8", 0, Grade::Status::Review, 2.5}, {"9", 5}, {"9", 1}});
        QCOMPARE(second.file, copyWith(copy, "", scores[1]));
        QVERIFY(second.notGraded.size() == 1 && second.ambiguous.size() == 1);

        for (const Platform other : {Platform::None, Platform::Moodle, Platform::Canvas, Platform::Blackboard}) {
            QCOMPARE(fill(original, other, {{"7", 5}}).file == copyWith(copy), other != platform);
            QCOMPARE(bool(checkGradebookMatches(*parseGradebook(original),
                                                {{.student = "a", .id = "7", .platform = other, .platformName = "Ada L"}})),
                     other == platform);
        }
    }

    void excusedStudentsStayExcused()
    {
        const QByteArray original = sheetWith(kCanvasExport, "EX", "N/A");
        QCOMPARE(fill(original, Platform::Canvas, {{"7", 5}, {"8", 5}, {"9", 0}}).file, copyWith(kCanvasCopy, "", "", "0.00"));
    }

    void savedAgain_data()
    {
        QTest::addColumn<QByteArray>("sheet");
        QTest::addColumn<Platform>("platform");
        QTest::addColumn<QByteArray>("expected");
        const QByteArray mark = "\xEF\xBB\xBF";
        const char *const korean = "식별자,이름,성적,최고 성적\r\n참여자 7,가나,%1,100\r\n,,,\r\n";
        const QByteArray filled = sheetWith(korean, "80.00");
        QTest::newRow("Korean") << sheetWith(korean) << Platform::Moodle << filled;
        QTest::newRow("Unicode text") << QByteArray(QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(
                                             QString::fromUtf8(sheetWith(korean).replace(',', '\t'))))
                                      << Platform::Moodle << mark + filled;
        QTest::newRow("German") << mark + "ID;Name;Bewertung;Bestwertung;Änderbar\nTeilnehmer/in7;Müller, A;;12,50;Ja\n"
                                << Platform::Moodle
                                << mark + "ID,Name,Bewertung,Bestwertung\nTeilnehmer/in7,\"Müller, A\",10.00,\"12,50\"\n";
        QTest::newRow("odd maximum") << QByteArray("Identifier,Grade,Maximum grade\nParticipant 7,,0.009") << Platform::Moodle
                                     << QByteArray("Identifier,Grade,Maximum grade\nParticipant 7,0.009,0.009");
        const char *const
            canvas = "\"LastName\";\"FirstName\";\"ID\";\"Section\";\"과제 1 (5)\"\nPoints Possible;;;;1.000,00\nL;A;7;s%1";
        QTest::newRow("Canvas with a short row")
            << "sep=;\n" + sheetWith(canvas) << Platform::Canvas << sheetWith(canvas, ";800.00");
        QTest::newRow("Moodle with added rows")
            << QByteArray("Week 3\n\nIdentifier;Grade;Maximum grade\nSection 1\nParticipant 7;;5\nParticipant 8;;\n;4;5\nMean;4;")
            << Platform::Moodle << QByteArray("Identifier,Grade,Maximum grade\nParticipant 7,4.00,5\n");
        QTest::newRow("German with added rows")
            << QByteArray("Woche 3,,\nID,Bewertung,Bestwertung\nT7,,5\nT8,krank,5\nT9,,5\nGruppe 1,,\n") << Platform::Moodle
            << QByteArray("ID,Bewertung,Bestwertung\nT7,4.00,5\n");
        QTest::newRow("Canvas with added rows and columns")
            << QByteArray(
                   "Term 1\nStudent,ID,Note,Section,A (1)\nPoints Possible,,,,5\nAda,7,late,s,\nGuest,,,,3\nAll,mean,,,4\n")
            << Platform::Canvas << QByteArray("Student,ID,Section,A (1)\nPoints Possible,,,5\nAda,7,s,4.00\n");
        QTest::newRow("Canvas without sections")
            << QByteArray("Student,ID,A (1)\nPoints Possible,,5\nAda,7,\n") << Platform::Canvas
            << QByteArray("Student,ID,Section,A (1)\nPoints Possible,,,5\nAda,7,,4.00\n");
        QTest::newRow("Canvas with notes, overrides and a title that it would skip")
            << QByteArray("Student,ID,Section,Notes,Final Score task (1),Final Score,Override Score\n"
                          "Points Possible,,,,5,(read only),\nAda,7,s,late,,80,90\n")
            << Platform::Canvas << QByteArray("Student,ID,Section,Final score task (1)\nPoints Possible,,,5\nAda,7,s,4.00\n");
    }
    void savedAgain()
    {
        QFETCH(const QByteArray, sheet);
        QFETCH(const Platform, platform);
        QTEST(fill(sheet, platform, {{"7", 4}}).file, "expected");
    }

    void theReportNamesAddedRows()
    {
        const QByteArray sheet = "Identifier,Full name,Grade,Maximum grade\nParticipant 7,Müller,,5\n,,,\nMean,,4,\n";
        const auto book = parseGradebook(sheet);
        const QString report = gradebookReport(fill(sheet, Platform::Moodle, {{"7", 4}}), *book, book->columns[0], "a")
                                   .join('\n');
        QVERIFY2(report.endsWith("no student ID: row 4 (Mean 4)"), qPrintable(report));
    }

    void theManualHasTheUploadSteps()
    {
        for (const auto &[language, page] : {std::pair("en", "docs/grading.md"), std::pair("ko", "docs/ko/grading.md")}) {
            Language::use(language);
            const QString manual = QString::fromUtf8(bytesOfFile(QString(RETRYLAB_SOURCE_DIR "/resources/") + page)).simplified();
            for (const Platform platform : {Platform::Moodle, Platform::Canvas})
                QVERIFY2(manual.contains(uploadSteps(platform).join(' ')), qPrintable(uploadSteps(platform).join('\n')));
        }
    }

    void anAssignmentWithoutPointsMakesTheColumnUncertain()
    {
        const auto book = parseGradebook("Student,ID,Section,Quiz (1),Task (2),Survey (3),Final Score (2026)\nPoints "
                                         "Possible,,,5,0.00,,(read only)\nAda,7,s,,,,");
        QVERIFY(book->columns.size() == 1 && book->needsColumnChoice());
        QVERIFY(columnsWithoutPointsText(*book).endsWith(": Task (2); Survey (3)"));
        QVERIFY(!parseGradebook("Student,ID,Section,Task (2),Final Score\nPoints Possible,,,5,(read only)\nAda,7,s,,")
                     ->needsColumnChoice());
    }

    void columnsAreFoundByTitleOrId()
    {
        const auto book = parseGradebook(sheetWith(kCanvasExport));
        QCOMPARE(book->columns.size(), 2);
        for (const char *name : {"Handler (502)", "handler", "502"})
            QCOMPARE(book->columnsNamed(name).value(0).index, 6);
        QVERIFY(book->columnsNamed("Current Score").isEmpty());
        QCOMPARE(parseGradebook("Id,No,Nota,Max\nP1,,5,5\nP2,,5,5")->columns.size(), 2);
    }

    void refusals_data()
    {
        QTest::addColumn<QByteArray>("sheet");
        QTest::addColumn<QString>("reason");
        QTest::newRow("empty") << QByteArray() << "is empty";
        QTest::newRow("our own table") << QByteArray("student,replay,score,note\ns1,passed,5,\ns2,failed,0,")
                                       << "Retry Lab’s own";
        QTest::newRow("a list") << QByteArray("Name,Mail,Grade\nAda,a@example.edu,") << "Row 1 begins with “Name, Mail, Grade”";
        QTest::newRow("Moodle's course gradebook")
            << QByteArray("First name,Last name,ID number,Assignment: A (Real),Course total (Real)\nAda,L,7,-,-")
            << "course gradebook";
        QTest::newRow("Moodle's course gradebook in German")
            << QByteArray("Vorname;Nachname;Aufgabe: A (Punkte);Zuletzt geladen\nS1;L;-;1797000000\nS2;K;-;1797000000")
            << "course gradebook";
        QTest::newRow("Blackboard") << QByteArray("Last Name,First Name,Username,Student ID\nL,Ada,ada,7") << "Blackboard";
        QTest::newRow("scale") << QByteArray("Identifier,Grade,Scale\nParticipant 7,,\"Fail\nPass\"") << "grade type";
        QTest::newRow("no points") << QByteArray("Student,ID,Section,A (1)\nAda,7,s,") << "Points Possible";
        QTest::newRow("no Canvas IDs") << QByteArray("Student,ID,Section,A (1)\nAda,,s,") << "column “ID”";
        QTest::newRow("no participants") << QByteArray("Identifier,Grade,Maximum grade\n") << "filters";
        QTest::newRow("rows in one cell") << QByteArray("Identifier,Name,Status,Grade,Max\n\"Participant 7,Ada,s,,5\"")
                                          << "Row 2 is a single cell";
        QTest::newRow("no grade") << QByteArray("Identifier,Full name,Status\nParticipant 7,Ada,x") << "Row 1, the header";
        QTest::newRow("another maximum") << sheetWith(kMoodleWorksheet) + "Participant 10,Eve,,,,30,,,"
                                         << "Row 5 has the maximum grade “30”";
        QTest::newRow("another maximum in German") << QByteArray("ID,Bewertung,Bestwertung\nT7,,5\nT8,,x\nT9,,5") << "Row 3 has";
        QTest::newRow("workbook") << zipOf({{"xl/workbook.xml", "x"}}) << "save it as CSV";
        QTest::newRow("the download") << zipOf({{"a.py", "x"}}) << "is a zip file";
        QTest::newRow("PDF") << QByteArray("%PDF-1.7\n\xe2\xe3\xcf\xd3") << "is a PDF";
        QTest::newRow("login page") << QByteArray("<!DOCTYPE html>\n<html lang=\"en\">") << "web page";
        QTest::newRow("CP949") << QByteArray("Identifier,Name,Grade\nP7,\xb1\xe8\xc7\xcf\xb4\xc3,") << "as “CSV UTF-8”";
        QTest::newRow("Windows-1252") << QByteArray("Identifier,Name,Grade\nP7,M\xfcller,") << "as “CSV UTF-8”";
        QTest::newRow("UTF-8 with one Western row")
            << QByteArray("Identifier,Name,Grade\nP7,Müller,\nP8,M\xfcller,") << "as “CSV UTF-8”";
        QTest::newRow("UTF-16 without a mark")
            << QByteArray(QStringEncoder(QStringEncoder::Utf16LE)(u"Identifier,Name,Grade\nP7,Ada,")) << "as “CSV UTF-8”";
        QTest::newRow("truncated") << sheetWith(kMoodleWorksheet).chopped(20) << "Row 4";
    }
    void refusals()
    {
        QFETCH(const QByteArray, sheet);
        QFETCH(const QString, reason);
        const auto book = parseGradebook(sheet);
        QVERIFY2(!book && book.error().text().contains(reason), book ? "accepted" : qPrintable(book.error().text()));
    }

    /// Whatever is accepted, the copy has only the scored students, each with their own ID and name, and nothing of Canvas's
    /// other assignments.
    void mutatedSheetsGiveOnlyTheScoredRows()
    {
        QRandomGenerator random(1);
        int accepted = 0;
        for (int run = 0; run < 3000; ++run) {
            QByteArray sheet = sheetWith(run % 2 ? kMoodleWorksheet : kCanvasExport);
            for (int edit = random.bounded(1, 4); edit > 0; --edit)
                sheet.replace(random.bounded(sheet.size()), random.bounded(3),
                              QByteArray(random.bounded(3), "\",;\t\r\n7 x"[random.bounded(9)]));
            const auto book = parseGradebook(sheet);
            if (!book)
                continue;
            ++accepted;
            const FilledGradebook filled = fill(sheet, book->platform, {{"7", 1}, {"8", 2}});
            const auto copy = CsvTable::parse(filled.file);
            const bool isCanvas = book->platform == Platform::Canvas;
            QVERIFY2(copy, sheet);
            int students = 0;
            for (qsizetype row = 1; row < copy->rowCount(); ++row) {
                const auto isSource = [&](const Gradebook::Student &student) {
                    return copy->cell(row, 0) == book->table.cell(student.row, 0) &&
                           (!isCanvas || copy->cell(row, 1) == book->table.cell(student.row, 1)); // Canvas's ID is second.
                };
                if (const auto student = std::ranges::find_if(book->students, isSource); student != book->students.end()) {
                    QVERIFY2(student->id == "7" || student->id == "8", sheet);
                    ++students;
                }
            }
            QVERIFY2(students == filled.filled, sheet);
            for (qsizetype column = book->idColumn + 1; isCanvas && column + 1 < copy->columnCount(0); ++column)
                QVERIFY2(!copy->cell(0, column).endsWith(')'), sheet);
        }
        QVERIFY(accepted > 500);
    }
};

RETRYLAB_TEST(TestGradebook)
#include "tst_gradebook.moc"
