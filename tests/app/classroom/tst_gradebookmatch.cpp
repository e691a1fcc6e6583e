#include "classroom/gradebook/gradebookfill.h"
#include "classroom/gradebook/gradebookmatch.h"
#include "classroom/gradebook/gradebookreader.h"
#include "classroom/grading/submissionreader.h"
#include "support/classfolder.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/platformsheets.h"

#include <QRandomGenerator>
#include <QRegularExpression>

#include <algorithm>
#include <numeric>

using namespace retrylab;

/// Who gets which score, from a download's real names and the platform's sheet.
class TestGradebookMatch : public QObject
{
    Q_OBJECT

    struct Outcome
    {
        QString scores; ///< For each row of a student, the position of the file whose score it got, or "-". Or the refusal.
        QString report = {};
    };

    static Outcome outcomeOf(const QByteArray &sheet, const QStringList &paths)
    {
        const QTemporaryDir folder;
        ZipMembers members;
        for (const QString &path : paths)
            members.append({path.toUtf8(), QByteArray::number(members.size() + 1)});
        writeClassFolder(folder.path(), {{"download.zip", zipOf(members)}});
        const QList<Submission> submissions = readSubmissions(folder.filePath("download.zip"))->submissions;
        const auto book = parseGradebook(sheet);
        if (const auto checked = book ? checkGradebookMatches(*book, submissions) : book.error(); !checked)
            return {checked.error().text()};
        const Gradebook::Column column = book->columns.constLast();
        QList<GradeRecord> records;
        for (const Submission &submission : submissions) {
            records << emptyRecord(submission, handlerAssignment());
            records.last().edit.score = submission.files.value(0).data.toDouble() * records.last().maxScore() / column.maximum;
        }
        const FilledGradebook filled = fillGradebook(*book, column, submissions, records);
        const auto copy = parseGradebook(filled.file);
        QStringList scores;
        for (const Gradebook::Student &student : book->students) {
            QString score = "-";
            for (const Gradebook::Student &copied : copy ? copy->students : QList<Gradebook::Student>()) {
                if (copied.id == student.id)
                    score = QString::number(copy->table.cell(copied.row, copy->columns.constLast().index).toDouble());
            }
            scores << score;
        }
        return {scores.join(' '), gradebookReport(filled, *book, column, "copy").join('\n')};
    }

    /// Each row has a participant's number, and the cells for `titles`.
    static QByteArray worksheet(const QByteArray &titles, const QByteArrayList &rows, bool isEnglish = true)
    {
        QByteArray sheet = isEnglish ? "Identifier," + titles + ",Grade,Maximum Grade\n"
                                     : "Tunniste," + titles + ",Arvosana,Max\n";
        for (const QByteArray &row : rows)
            sheet += (isEnglish ? "Participant " : "Osallistuja/in") + row + ",,100.00\n";
        return sheet;
    }

    static QStringList folders(const QStringList &names)
    {
        QStringList paths;
        for (const QString &name : names)
            paths << name + "_assignsubmission_file/hw.py";
        return paths;
    }

    /// As Moodle's downloader does it: underscores become spaces, its file names lack some characters, and its zip writer
    /// replaces two more.
    static QString asFolderName(QString name)
    {
        return name.replace('_', ' ').remove(QRegularExpression("[&<>\"`|':\\\\/]")).replace(QRegularExpression("[*?]"), "_");
    }

    static QString randomName(QRandomGenerator &random, const QString &start)
    {
        static const QStringList parts{"&", "'", "\"", ":", "/",  "_", "?", "*", " ",
                                       "-", ",", ".",  "é", "한", "(", "#", "+", "x"};
        QString name = start;
        for (int count = random.bounded(4); count > 0; --count)
            name += parts[random.bounded(parts.size())];
        return name + "z";
    }

    static QByteArray csvCell(QString text) { return '"' + text.replace('"', "\"\"").toUtf8() + '"'; }

private Q_SLOTS:
    void init() { Language::use("en"); }

    void cases_data()
    {
        QTest::addColumn<QByteArray>("sheet");
        QTest::addColumn<QStringList>("paths");
        QTest::addColumn<QString>("scores");
        QTest::addColumn<QString>("report");
        const QByteArray named = worksheet("Full name,Status", {"7,Ada O'Neil,s", "8,Ben K,s", "9,하늘 김,s"});
        const QByteArray teams = worksheet("Full name,Status,Group",
                                           {"7,Ada L,s,Red", "8,Ben K,s,Red", "9,Cho M,s,Blue", "10,Dan N,s,Default group"});
        const QByteArray blind = worksheet("Status", {"7,s", "8,s"}, false);
        QTest::newRow("names in another form") << named << folders({"ONeil Ada_7", "Ben J K_8", "김하늘_9"}) << "1 2 3"
                                               << "";
        QTest::newRow("another name") << named << folders({"Ada ONeil_7", "Ben L_8"}) << "1 - -"
                                      << "another name: Ben K (8): “Ben L”";
        QTest::newRow("another number") << named << folders({"Ada ONeil_7", "Ben K_80"}) << "1 - -"
                                        << "not in the sheet: Ben K (80)";
        QTest::newRow("namesakes") << worksheet("Full name,Status", {"7,Ada L,s", "8,Ada L,s"}) << folders({"Ada L_8", "Ada L_7"})
                                   << "2 1"
                                   << "";
        QTest::newRow("blind") << blind << folders({"Osallistujain_8"}) << "- 1"
                               << "";
        QTest::newRow("blind in another language") << blind << folders({"Deltager_8", "Deltager_7"}) << "2 1"
                                                   << "";
        QTest::newRow("blind, then revealed") << named << folders({"Participant_8"}) << "- 1 -"
                                              << "";
        QTest::newRow("groups") << teams << folders({"Red_9", "Blue_7"}) << "1 1 2 -"
                                << "their group’s score";
        QTest::newRow("the default group") << teams << folders({"Red_9", "Default group"}) << "1 1 - 2"
                                           << "";
        QTest::newRow("a group that is not in the sheet") << teams << folders({"Red_1", "Green_9"}) << "1 1 - -"
                                                          << "not in the sheet: Green (9)";
        QTest::newRow("only the default group")
            << teams << QStringList{"Default group_assignsubmission_file/client.py"} << "- - - 1"
            << "";
        QTest::newRow("groups without folders") << teams << QStringList{"Red_9_assignsubmission_file_hw.py"} << "1 1 - -"
                                                << "";
        QTest::newRow("groups before Moodle 4.1")
            << teams << folders({"Red-Ada L_7", "Red-Ben K_8", "Blue-Participant_9"}) << "1 2 3 -"
            << "";
        QTest::newRow("a group named after its member")
            << worksheet("Full name,Status,Group", {"7,Ada L,s,Ada L", "8,Ben K,s,Ada L"}) << folders({"Ada L_7"}) << "1 1"
            << "";
        QTest::newRow("a marker named like a student")
            << worksheet("Nimi,Tila,Arvioija", {"7,Ada L,s,Ada L", "8,Ben K,s,Ada L"}, false) << folders({"Ada L_7"}) << "1 -"
            << "";
        QTest::newRow("two groups with one folder name")
            << worksheet("Full name,Status,Group", {"7,Ada L,s,A/B", "8,Ben K,s,AB", "9,Cho M,s,C++", "10,Dan N,s,C#"})
            << folders({"AB_7", "C++_8"}) << "- - 2 -"
            << "could be theirs: Ada L (7); Ben K (8)";
        QTest::newRow("two groups with one name") << teams << folders({"Red_1", "Red_2", "Blue_3"}) << "- - 3 -"
                                                  << "could be theirs";
        QTest::newRow("two groups with one name and one submission")
            << QByteArray("Identifier,Full name,Group,Grade,Maximum Grade,Submitted,Graded\n"
                          "Participant 7,Ada L,Red,,100,1 May 2026 9:15,-\nParticipant 8,Ben K,Red,,100,-,-\n")
            << folders({"Red_7"}) << "- -"
            << "could be theirs";
        QTest::newRow("Canvas") << sheetWith(kCanvasExport) << QStringList{"lada_7_1_a.py", "teamred_8_2_a.py", "김하늘_9_3_a.py"}
                                << "1 2 3"
                                << "grades students individually. Check after the import: K, Ben (8): “teamred”";
        QTest::newRow("another student's name in Canvas")
            << sheetWith(kCanvasExport) << QStringList{"kben_7_1_a.py", "김하늘_9_3_a.py"} << "- - 2"
            << "another name: L, Ada (7): “kben”";
        QTest::newRow("Canvas groups with numbers")
            << sheetWith(kCanvasExport) << QStringList{"team_1_7_50_a.py", "team_2_8_51_a.py"} << "1 2 -"
            << "L, Ada (7): “team_1”";
        QTest::newRow("a Canvas group's number that is a user's")
            << sheetWith(kCanvasExport) << QStringList{"lada_7_8_2026_a.py", "team_9_8_51_a.py"} << "1 - -"
            << "could be theirs";
        QTest::newRow("a name with a dot") << worksheet("Full name,Status,Group", {"7,Ada L,s,.NET"}) << folders({".NET_3"})
                                           << "1"
                                           << "";
        QTest::newRow("groups that a spreadsheet took for numbers")
            << worksheet("Full name,Status,Group", {"7,Ada L,s,1", "8,Ben K,s,2.1", "9,Cho M,s,2.1"})
            << folders({"01_1", "2.1_2", "2.10_3"}) << "1 - -"
            << "could be theirs";
        QTest::newRow("locked")
            << QByteArray("Identifier,Full name,Grade,Maximum Grade,Grade can be changed\nParticipant 7,Ada "
                          "L,5,100,No\nParticipant 8,Ben K,,100,Yes\n")
            << folders({"Ada L_7", "Ben K_8"}) << "- 2"
            << "lacks the column “Last modified (grade)”. Download the worksheet again, and keep all its columns.\n"
               "Left unchanged, because the worksheet says that their grades cannot be changed: Ada L (7)";
        QTest::newRow("one Canvas student") << sheetWith(kCanvasExport) << QStringList{"kben_8_2_homework3.py"} << "- 1 -"
                                            << "";
    }
    void cases()
    {
        QFETCH(const QByteArray, sheet);
        QFETCH(const QStringList, paths);
        QFETCH(const QString, report);
        const Outcome outcome = outcomeOf(sheet, paths);
        QTEST(outcome.scores, "scores");
        QVERIFY2(outcome.report.contains(report), qPrintable(outcome.report));
    }

    void refusals_data()
    {
        QTest::addColumn<QByteArray>("sheet");
        QTest::addColumn<QStringList>("paths");
        QTest::addColumn<QString>("reason");
        const QByteArray moodle = sheetWith(kMoodleWorksheet), canvas = sheetWith(kCanvasExport);
        QTest::newRow("groups without their column")
            << moodle << folders({"Red_8", "Blue_9"}) << "row 3 is “Ben K”, but the download has “Red”";
        QTest::newRow("blind groups without their column")
            << worksheet("Status", {"7,s", "8,s"}) << folders({"Red_8"}) << "row 3";
        QTest::newRow("another course") << moodle << folders({"Ada L_70"})
                                        << "the download has “Ada L (70)”, and row 2 is “Ada L (7)”";
        for (const bool isEnglish : {true, false})
            QTest::addRow("another course with a marker who submitted, %s", isEnglish ? "English" : "Finnish")
                << worksheet("Nimi,Tila,Marker", {"7,Ada L,s,Ada L", "8,Ben K,s,Ada L"}, isEnglish) << folders({"Ada L_70"})
                << "another assignment or course";
        QTest::newRow("another platform") << canvas << folders({"Ada L_7"}) << "the download is from Moodle";
        QTest::newRow("anonymous") << canvas << QStringList{"anon_k2Lm9_71_a.py", "anon_Zq81x_73_a.py"} << "anonymous IDs";
        QTest::newRow("only resembles Canvas") << canvas << QStringList{"lab_7_2026_kim.py"} << "such as “lab_7_2026_kim”";
    }
    void refusals()
    {
        QFETCH(const QByteArray, sheet);
        QFETCH(const QStringList, paths);
        QFETCH(const QString, reason);
        const QString text = outcomeOf(sheet, paths).scores;
        QVERIFY2(text.contains(reason), qPrintable(text));
    }

    /// The groups' numbers are drawn from the participants', so most of them collide.
    SLOW void randomMoodleClassesGetTheirOwnScores()
    {
        QRandomGenerator random(1);
        for (int run = 0; run < 300; ++run) {
            const auto draw = [&random] { return random.bounded(2) == 1; };
            const bool hasGroups = draw(), isBlind = draw(), hasMarker = draw(), isEnglish = draw(), escapesGroups = draw();
            QList<int> groupIds(8);
            std::iota(groupIds.begin(), groupIds.end(), 1);
            std::shuffle(groupIds.begin(), groupIds.end(), random);
            const QStringList groups{randomName(random, "Red"), randomName(random, "Blue"), randomName(random, "1조")};
            QStringList names, expected;
            QByteArrayList rows;
            for (int id = 1; id <= 8; ++id) {
                const int group = random.bounded(3);
                const QString name = randomName(random, QString("Ada %1").arg(QChar('A' + id / 2)));
                const QString escaped = QString(groups[group]).replace('&', "&amp;");
                const QString blindName = isEnglish ? "Participant" : "Osallistuja/in";
                const QString folder = hasGroups ? asFolderName(escaped) + QString("_%1").arg(groupIds[group])
                                                 : asFolderName(isBlind ? blindName : name) + QString("_%1").arg(id);
                if ((id == 1 || (hasGroups ? group > 0 : draw())) && !names.contains(folder))
                    names << folder;
                expected << (names.contains(folder) ? QString::number(names.indexOf(folder) + 1) : "-");
                rows << QByteArray::number(id) + (isBlind ? "" : ',' + csvCell(name)) + ",s" +
                            (hasGroups ? ',' + csvCell(escapesGroups ? escaped : groups[group]) : "") + (hasMarker ? ",Red" : "");
            }
            QByteArray titles = isBlind ? "" : isEnglish ? "Full name," : "Nimi,";
            titles += QByteArray(isEnglish ? "Status" : "Tila") + (!hasGroups ? "" : isEnglish ? ",Group" : ",Ryhmä");
            const QByteArray sheet = worksheet(titles + (hasMarker ? ",Marker" : ""), rows, isEnglish);
            const QString scores = outcomeOf(sheet, folders(names)).scores;
            QVERIFY2(scores == expected.join(' '), qPrintable(scores + '\n' + names.join('\n') + '\n' + sheet));
        }
    }
};

RETRYLAB_TEST(TestGradebookMatch)
#include "tst_gradebookmatch.moc"
