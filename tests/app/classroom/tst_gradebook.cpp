#include "classroom/gradebook/gradebookfill.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/platformsheets.h"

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

    /// Uses the last column that can take scores.
    static FilledGradebook fill(const QByteArray &sheet, Platform platform, const QList<Student> &students)
    {
        const auto book = parseGradebook(sheet);
        if (!book)
            return {book.error().text().toUtf8()};
        QList<Submission> submissions;
        QList<GradeRecord> records;
        for (const Student &student : students) {
            submissions.append({.student = QString("s%1").arg(submissions.size()), .id = student.id, .platform = platform});
            records << emptyRecord(submissions.constLast(), handlerAssignment());
            records.last().stages.fill(CheckResult::Status::Passed, student.stages);
            records.last().testStatus = student.status;
            records.last().edit.score = student.teachersScore;
        }
        return fillGradebook(*book, book->columns.constLast(), submissions, records);
    }

private Q_SLOTS:
    void init() { Language::use("en"); }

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
        const FilledGradebook first = fill(original, platform, {{"7", 4}, {"8", 0, Grade::Status::Review}, {"77", 5}, {"", 5}});
        QCOMPARE(first.file, sheetWith(sheet, scores[0], "2.00", "3.00"));
        QCOMPARE(first.withoutRow, (QStringList{"s2 (77)", "s3"}));
        QVERIFY(first.filled == 1 && first.toReview.join(' ').endsWith("(8)") && first.withoutWork.join(' ').endsWith("(9)"));
        QVERIFY(first.overwritten.join(' ').endsWith("(7): 1.00 → " + scores[0]));

        const FilledGradebook second = fill(
            original, platform, {{"7", 0, Grade::Status::Error}, {"8", 0, Grade::Status::Review, 2.5}, {"9", 5}, {"9", 1}});
        QCOMPARE(second.file, sheetWith(sheet, "1.00", scores[1], "3.00"));
        QVERIFY(second.notGraded.size() == 1 && second.ambiguous.size() == 1);

        for (const Platform other : {Platform::None, Platform::Moodle, Platform::Canvas, Platform::Blackboard}) {
            QCOMPARE(fill(original, other, {{"7", 5}}).file == original, other != platform);
            QCOMPARE(bool(checkGradebookMatches(*parseGradebook(original), {{.student = "a", .id = "7", .platform = other}})),
                     other == platform);
        }
    }

    void excusedStudentsStayExcused()
    {
        const QByteArray original = sheetWith(kCanvasExport, "EX", "N/A");
        QCOMPARE(fill(original, Platform::Canvas, {{"7", 5}, {"8", 5}, {"9", 0}}).file,
                 sheetWith(kCanvasExport, "EX", "N/A", "0.00"));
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
        QTest::newRow("CP949") << QByteArray("\xbd\xc4\xba\xb0\xc0\xda,\xbc\xba\xc0\xfb,Max\r\n\xb0\xa1 7,,100")
                               << Platform::Moodle << mark + "식별자,성적,Max\r\n가 7,80.00,100";
        QTest::newRow("German")
            << QByteArray("ID;Name;Bewertung;Bestwertung;\xc4nderbar\nTeilnehmer/in7;M\xfcller, A;;12,50;Ja\n")
            << Platform::Moodle
            << mark + "ID,Name,Bewertung,Bestwertung,Änderbar\nTeilnehmer/in7,\"Müller, A\",10.00,\"12,50\",Ja\n";
        QTest::newRow("odd maximum") << QByteArray("Identifier,Grade,Maximum grade\nParticipant 7,,0.009") << Platform::Moodle
                                     << QByteArray("Identifier,Grade,Maximum grade\nParticipant 7,0.009,0.009");
        const char *const
            canvas = "\"LastName\";\"FirstName\";\"ID\";\"Section\";\"과제 1 (5)\"\nPoints Possible;;;;1.000,00\nL;A;7;s%1";
        QTest::newRow("Canvas with a short row")
            << "sep=;\n" + sheetWith(canvas) << Platform::Canvas << sheetWith(canvas, ";800.00");
    }
    void savedAgain()
    {
        QFETCH(const QByteArray, sheet);
        QFETCH(const Platform, platform);
        QTEST(fill(sheet, platform, {{"7", 4}}).file, "expected");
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
        QTest::newRow("empty") << QByteArray() << "neither";
        QTest::newRow("our own table") << QByteArray("student,replay,score,note\ns1,passed,5,\ns2,failed,0,") << "neither";
        QTest::newRow("Moodle's course gradebook") << QByteArray("First name,Last name,ID number,Grade\nAda,L,7,-") << "neither";
        QTest::newRow("scale") << QByteArray("Identifier,Grade,Scale\nParticipant 7,,\"Fail\nPass\"") << "grade type";
        QTest::newRow("no points") << QByteArray("Student,ID,Section,A (1)\nAda,7,s,") << "Points Possible";
        QTest::newRow("workbook") << QByteArray("PK\3\4") << "not a CSV";
        QTest::newRow("truncated") << sheetWith(kMoodleWorksheet).chopped(20) << "Row 4";
    }
    void refusals()
    {
        QFETCH(const QByteArray, sheet);
        QFETCH(const QString, reason);
        const auto book = parseGradebook(sheet);
        QVERIFY2(!book && book.error().text().contains(reason), book ? "accepted" : qPrintable(book.error().text()));
    }

    /// Whatever is accepted keeps every cell outside the column.
    void mutatedSheetsKeepTheirOtherCells()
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
            const auto copy = CsvTable::parse(fill(sheet, book->platform, {{"7", 1}, {"8", 2}}).file);
            QVERIFY2(copy && copy->rowCount() == book->table.rowCount(), sheet);
            for (qsizetype row = 0; row < copy->rowCount(); ++row) {
                for (qsizetype column = 0; column < 12; ++column)
                    QVERIFY2(column == book->columns.constLast().index ||
                                 copy->cell(row, column) == book->table.cell(row, column),
                             sheet);
            }
        }
        QVERIFY(accepted > 500);
    }
};

RETRYLAB_TEST(TestGradebook)
#include "tst_gradebook.moc"
