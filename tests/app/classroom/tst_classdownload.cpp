#include "classroom/results/classsheets.h"
#include "course/lessons/jsonfields.h"
#include "course/lessons/lessonreader.h"
#include "course/progress/handinfile.h"
#include "course/progress/report.h"
#include "support/labtest.h"
#include "support/terminal.h"
#include "support/zipwriter.h"

#include <QDir>
#include <QProcess>
#include <QRandomGenerator>
#include <QSet>
#include <QtEndian>

#include <cstdio>
#include <fstream>

#include <sys/stat.h>

using namespace retrylab;

/// Collecting a learning platform's download: no learner is lost, and every file is accounted for.
class TestClassDownload : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    QList<Lesson> m_lessons;

    /// `count` answers, a second apart. Hand-ins with the same `minute` share their history.
    HandIn work(const QString &name, int minute, int count = 2, int lesson = 0) const
    {
        const QDateTime start = QDateTime::fromSecsSinceEpoch(1'800'000'000 + 60LL * minute).toUTC();
        Progress progress;
        for (int i = 0; i < count; ++i)
            progress.note(m_lessons[lesson].id, m_lessons[lesson].questions[i].id, {"1,1", "1,1", true, 0, start.addSecs(i)});
        return handInOf(m_lessons, progress, name, start.addSecs(count));
    }
    QByteArray page(const QString &name, int minute, int count = 2, int lesson = 0) const
    {
        return reportHtml(m_lessons, work(name, minute, count, lesson)).toUtf8();
    }
    static QByteArray pdfWith(const QByteArray &data)
    {
        return "%PDF-1.4\n1 0 obj\n<</Filter/FlateDecode>>\nstream\n" + qCompress(data, 1).mid(4) + "\nendstream\nendobj\n";
    }
    /// Overwrites a field in the local and central header of every member. `offset` is that in the local header.
    template<typename Field>
    static QByteArray withField(QByteArray zip, int offset, Field value)
    {
        for (const auto &[signature, shift] : {std::pair("PK\3\4", 0), std::pair("PK\1\2", 2)}) {
            for (qsizetype at = zip.indexOf(signature); at >= 0; at = zip.indexOf(signature, at + 1))
                qToLittleEndian(value, zip.data() + at + offset + shift);
        }
        return zip;
    }
    static constexpr int kFlags = 6, kMethod = 8, kChecksum = 14, kSize = 22;

    QString write(const QByteArray &name, const QByteArray &bytes) const
    {
        const QByteArray path = m_folder->path().toUtf8() + '/' + name;
        QDir().mkpath(QFileInfo(path).path());
        std::ofstream(path.constData()).write(bytes.constData(), bytes.size());
        return path;
    }
    Classroom read(const QString &path) const
    {
        const auto classroom = readClassroom(path, m_lessons, {}, NameEncoding::Cp949);
        if (!classroom)
            QTest::qFail(qPrintable(classroom.error().text()), __FILE__, __LINE__);
        return classroom ? *classroom : Classroom();
    }
    Classroom readZipped(const ZipMembers &members) const { return read(write("download", zipOf(members))); }
    QString refusal(const QString &path) const
    {
        const auto classroom = readClassroom(path, m_lessons);
        return classroom ? QString() : classroom.error().text();
    }
    static QStringList names(const Classroom &classroom)
    {
        QStringList all;
        for (const Classroom::Learner &learner : classroom.learners)
            all << learner.name;
        all.sort();
        return all;
    }
    static QMap<QString, QString> notes(const Classroom &classroom)
    {
        QMap<QString, QString> all;
        for (const Classroom::Note &note : classroom.notes)
            all[note.file] += note.text;
        return all;
    }

private Q_SLOTS:
    void initTestCase() { m_lessons = readLessons(builtInLessons()).lessons; }
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void identifiesLearners_data()
    {
        QTest::addColumn<ZipMembers>("files");
        QTest::addColumn<QStringList>("expected");
        const auto row = [](const char *title, const ZipMembers &files, const QStringList &expected) {
            QTest::newRow(title) << files << expected;
        };
        const QByteArray ada = page("Ada", 1), more = page("Ada", 1, 3), ben = page("Ben", 2), nameless = page({}, 3);
        row("no names", {{"A/retry-lab.html", nameless}, {"B/retry-lab.html", page({}, 4, 1, 1)}}, {"A", "B"});
        row("only one learner", {{"A/retry-lab.html", nameless}}, {"A"});
        row("copy in another folder", {{"all/A/x", ada}, {"all/B/x", ada}, {"x", ben}}, {"Ada (A)", "Ada (B)", "Ben"});
        row("nameless copy", {{"a_retry-lab.html", nameless}, {"b_retry-lab.html", nameless}}, {"a_retry-lab", "b_retry-lab"});
        row("downloaded twice", {{"a.html", page({}, 3, 3)}, {"a (1).html", nameless}}, {"a"});
        row("namesakes, other lessons", {{"a", ada}, {"b", page("Ada", 5, 1, 1)}}, {"Ada (a)", "Ada (b)"});
        row("a zip each", {{"A.zip", zipOf({{"x", nameless}})}, {"B.zip", zipOf({{"x", nameless}})}}, {"A.zip", "B.zip"});
        row("name typed once", {{"A/x", ada}, {"A/y", page({}, 1, 3)}, {"B/x", ben}}, {"Ada", "Ben"});
        row("version folders", {{"A/Version 1/x", ada}, {"A/Version 2/x", more}, {"B/Version 1/x", ben}}, {"Ada", "Ben"});
        row("dated folders", {{"1-9 - A - May 1/x", ada}, {"1-9 - A - May 2/x", more}, {"2-9 - B - May 1/x", ben}},
            {"Ada", "Ben"});
        row("weekly folders", {{"1/a", ada}, {"1/b", ben}, {"2/a", more}, {"2/b", ben}}, {"Ada", "Ben"});
        row("weekly downloads", {{"1/A/x", ada}, {"1/B/x", ben}, {"2/A/x", more}, {"2/B/x", ben}}, {"Ada", "Ben"});
        row("late resubmission", {{"a", ada}, {"b", ben}, {"late/a", more}}, {"Ada", "Ben"});
        row("decomposed name", {{"a", page("학생", 1)}, {"b", page(QString("학생").normalized(QString::NormalizationForm_D), 1)}},
            {"학생"});
        row("any extension", {{"week 1.2", ada}, {".b.html.txt", ben}, {"c.zip", nameless}}, {"Ada", "Ben", "c"});
        const QByteArray other = page({}, 4), unrelated = page("Ada L.", 5);
        row("Canvas", {{"van_der_berg_101_9001_a_b.html", nameless}, {"kim_LATE_102_9002_1_2_a.html", other}},
            {"kim", "van_der_berg"});
        row("Canvas, same file", {{"ada_101_9001_a", ada}, {"ben_102_9002_a", ada}}, {"Ada (101)", "Ada (ben, 102)"});
        row("Canvas, namesakes", {{"kim_101_9001_a", nameless}, {"kim_102_9002_a", nameless}}, {"kim (101)", "kim (102)"});
        row("Canvas, one student", {{"kim_101_9001_a", nameless}, {"kim_LATE_101_9002_b", page({}, 3, 3)}}, {"kim"});
        row("Canvas, several files",
            {{"ada_101_9001_a", more}, {"ada_LATE_101_9003_b.zip", zipOf({{"x", unrelated}})}, {"ben_102_9002_a", ben}},
            {"Ada (101)", "Ben"});
        row("Canvas and a late file", {{"ada_101_9001_a", ada}, {"ben_102_9002_a", ben}, {"late/a", more}}, {"Ada", "Ben"});
        row("not Canvas: student numbers", {{"lab_3_20261_a", ada}, {"lab_3_20262_b", ben}}, {"Ada", "Ben"});
        row("not Canvas: dates", {{"hw_10_12_a", ada}, {"hw_10_12_b", ben}, {"late_11_12_c", nameless}}, {"Ada", "Ben", "late"});
        row("not Canvas: own folders", {{"A/hw_1_2_x", nameless}, {"B/hw_1_2_x", nameless}}, {"A", "B"});
        row("not Canvas: the download", {{"cs_1_2_x.zip", zipOf({{"A/x", nameless}, {"B/x", nameless}})}}, {"A", "B"});
        row("Moodle", {{"Ada L_7_assignsubmission_file_a", nameless}, {"김_똠_8_assignsubmission_file_1_2_a", nameless}},
            {"Ada L", "김_똠"});
        row("Moodle folders",
            {{"Kim_7_assignsubmission_file_/a", nameless},
             {"Kim_7_assignsubmission_onlinetext/b", other},
             {"Kim_8_assignsubmission_file/a", nameless}},
            {"Kim (7)", "Kim (8)"});
        row("Moodle, weekly", {{"1/Ada_7_assignsubmission_file_a", ada}, {"2/Ada_9_assignsubmission_file_a", more}}, {"Ada"});
        const auto attempt = [](const char *user, char day, const char *rest) {
            return QByteArray("Lab_1_2_" + QByteArray(user) + "_attempt_2026-10-0" + day + "-10-00-00" + rest);
        };
        row("Blackboard",
            {{attempt("a_kim", '1', "_a"), nameless},
             {attempt("a_kim", '2', "_b"), other},
             {attempt("b_kim", '1', "_a"), nameless}},
            {"a_kim", "b_kim"});
        row("Blackboard receipts",
            {{attempt("s_1", '1', "_a"), nameless},
             {attempt("s_1", '1', ".txt"), "Name: Min Kim (s_1)\r\nAssignment: Lab"},
             {attempt("s_2", '1', "_a"), nameless},
             {attempt("s_2", '1', ".txt"), "Name: Min Kim (s_2)\r\nAssignment: Lab"}},
            {"Min Kim (s_1)", "Min Kim (s_2)"});
        row("Blackboard, pasted text", {{attempt("ada", '1', ".txt"), ada}}, {"Ada"});
        row("CP949 file name", {{"\xc7\xd0\xbb\xfd.html", nameless}}, {"학생"});
    }
    void identifiesLearners()
    {
        QFETCH(ZipMembers, files);
        QFETCH(QStringList, expected);
        for (const auto &[name, bytes] : files)
            write(name, bytes);
        const Classroom folder = read(m_folder->path());
        for (const auto &file : files) // QTemporaryDir cannot remove a name that is not UTF-8.
            std::remove(QByteArray(m_folder->path().toUtf8() + '/' + file.first).constData());
        QCOMPARE(names(folder), expected);
        QCOMPARE(names(readZipped(files)), expected);
    }

    void generatedDownloadsKeepEveryLearner()
    {
        QRandomGenerator random(1);
        for (int round = 0; round < 40; ++round) {
            ZipMembers download;
            QSet<QString> files;
            QMap<QString, int> expected, found; // The number of answers, by folder.
            for (int learner = random.bounded(2, 8); learner > 0; --learner) {
                const QByteArray folder = "student_" + QByteArray::number(learner);
                const QString name = QStringList{"", "Kim", folder}.at(random.bounded(3));
                const int minute = random.bounded(3); // Equal values make copies.
                for (int upload = random.bounded(1, 4); upload > 0; --upload) {
                    const int count = random.bounded(4);
                    expected[folder] = std::max(expected.value(folder), count);
                    const QByteArray file = folder + '/' + QByteArray::number(upload), bytes = page(name, minute, count);
                    if (random.bounded(2) == 0) {
                        download.append({file, bytes});
                        files << file;
                    } else {
                        download.append({file + ".zip", zipOf({{"work/", ""}, {"work\\a", bytes}, {"photo", "x"}})});
                        files << file + ".zip/work/a" << file + ".zip/photo";
                    }
                }
            }
            const Classroom classroom = readZipped(download);
            QCOMPARE(classroom.files, files.size());
            for (const QVariantList &row : learnersSheet(classroom, m_lessons).rows) {
                found.insert(row[1].toString().section(u'/', 0, 0), row[2].toInt());
                files.remove(row[1].toString());
            }
            for (const Classroom::Note &note : classroom.notes)
                files.remove(note.file);
            QCOMPARE(found, expected);
            QCOMPARE(classroom.learners.size(), expected.size());
            QCOMPARE(names(classroom).removeDuplicates(), 0);
            QVERIFY(files.isEmpty());
        }
    }

    void sameFileFromTwoStudentsIsNoted()
    {
        const Classroom classroom = readZipped({{"ada_101_9001_a", page("Ada", 1)}, {"ben_102_9002_a", page("Ada", 1)}});
        QCOMPARE(classroom.learners.size(), 2);
        QCOMPARE(classroom.notes.size(), 1);
        QVERIFY(classroom.notes[0].text.contains("Both files count"));
    }

    void oneRowForAllFilesOfAStudent()
    {
        const QByteArray first = "Lab_ada_attempt_2026-10-01-10-00-00", second = "Lab_ada_attempt_2026-10-02-10-00-00";
        const Classroom classroom = readZipped(
            {{first + "_a", page("Ada", 1)}, {first + "_b", page("Ada", 2, 1, 1)}, {second + "_a", page("Ada", 3)}});
        QCOMPARE(classroom.learners.size(), 1);
        QCOMPARE(classroom.learners[0].file, second + "_a");
        QCOMPARE(learnersSheet(classroom, m_lessons).rows[0][2].toInt(), 3);
        QVERIFY(notes(classroom)[first + "_a"].contains("different answers"));
        QVERIFY(notes(classroom)[first + "_b"].contains(m_lessons[1].id));
    }

    void differentNamesFromOneStudentAreNoted()
    {
        const Classroom classroom = readZipped(
            {{"ada_101_9001_a", page("Ada", 1, 3)}, {"ada_101_9003_b", page("Cho", 2)}, {"ben_102_9002_a", page("Ben", 3)}});
        QCOMPARE(names(classroom), (QStringList{"Ada (101)", "Ben"}));
        QVERIFY(notes(classroom)["ada_101_9003_b"].endsWith("differ: Cho and Ada"));
    }

    void systemFilesAndReceiptsCauseNoNotes()
    {
        const QByteArray ada = "Lab_ada_attempt_2026-10-01-10-00-00", ben = "Lab_ben_attempt_2026-10-01-10-00-00";
        ZipMembers members{{ada + "_a", page("Ada", 1)},
                           {ada + ".txt", "Name: Ada (ada)"},
                           {ada + "_.DS_Store", "x"},
                           {ben + ".txt", ""},
                           {"__MACOSX/._a", "x"}};
        const Classroom classroom = readZipped(members);
        QVERIFY(classroom.notes.isEmpty());
        QCOMPARE(classroom.files, 1);
        QCOMPARE(classroom.skipped, 0);
        members.append({{ada + "_essay.txt", "x"}, {ben + "_~$a.docx", "x"}}); // Ben would otherwise go unnoticed.
        QCOMPARE(notes(readZipped(members)).keys(), (QStringList{ada + "_essay.txt", ben + "_~$a.docx"}));
    }

    void incompleteDownloadIsRefused()
    {
        const QByteArray zip = zipOf({{"a", page("Ada", 1)}, {"b", page("Ben", 2)}});
        const QString path = write("a.zip", zip.first(zip.indexOf("PK\1\2") - 10));
        const Ended ended = retrylabRun({"lessons", "collect", path, "--what", "learners", "--format", "csv"});
        QCOMPARE(ended.code, 3);
        QVERIFY(ended.out.isEmpty());
        QVERIFY2(ended.err.contains("incomplete or corrupt"), qPrintable(ended.err));
    }

    void repeatedPathInAZip()
    {
        QCOMPARE(names(readZipped({{"a", page("Kim", 1)}, {"a", page("Kim", 2)}})), (QStringList{"Kim (a)", "Kim (a) 2"}));
    }

    void skippedFileIsNamed_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("reason");
        const QByteArray ben = page("Ben", 2), zip = zipOf({{"b", ben}});
        QTest::newRow("empty") << QByteArray() << "a"
                               << "empty";
        QTest::newRow("empty zip") << zipOf({{"b/", ""}}) << "a"
                                   << "no files";
        QTest::newRow("truncated zip") << zip.first(20) << "a"
                                       << "corrupt";
        QTest::newRow("checksum") << withField(zip, kChecksum, 1) << "a/b"
                                  << "corrupt";
        QTest::newRow("understated size") << withField(zip, kSize, 10) << "a/b"
                                          << "corrupt";
        QTest::newRow("encrypted") << withField(zip, kFlags, quint16(1)) << "a/b"
                                   << "password";
        QTest::newRow("bzip2") << withField(zip, kMethod, quint16(12)) << "a/b"
                               << "compression";
        QTest::newRow("docx") << zipOf({{"[Content_Types].xml", "x"}}) << "a"
                              << "office";
        QTest::newRow("rar") << QByteArray("Rar!") << "a"
                             << "not a zip";
        QTest::newRow("tar") << QByteArray(QByteArray(257, '\0') + "ustar" + ben + page("Cho", 3)) << "a"
                             << "not a zip";
        QTest::newRow("nesting") << zipOf({{"b", zipOf({{"c", zip}})}}) << "a/b/c"
                                 << "3 deep";
        QTest::newRow("large member") << withField(zip, kSize, 20'000'001) << "a/b"
                                      << "20 MB";
        QTest::newRow("large zip") << withField(zipOf(ZipMembers(6, {"b", "x"})), kSize, 20'000'000) << "a"
                                   << "100 MB";
        QTest::newRow("many members") << zipOf(ZipMembers(1001, {"b", ""})) << "a"
                                      << "000 files";
        QTest::newRow("large attachment") << pdfWith("{\"" + QByteArray(kHandInSizeLimit, 'a')) << "a"
                                          << "20 MB";
    }
    void skippedFileIsNamed()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, file);
        QFETCH(QString, reason);
        const Classroom classroom = readZipped({{"a", bytes}, {"z.zip", zipOf({{"x", page("Ada", 1)}})}});
        QCOMPARE(names(classroom), QStringList{"Ada"});
        QCOMPARE(classroom.skipped, 1);
        QCOMPARE(notes(classroom).keys(), QStringList{file});
        QVERIFY2(classroom.notes[0].text.contains(reason), qPrintable(classroom.notes[0].text));
    }

    void specialFilesAreNamed()
    {
        write(".git/a", "x");
        QVERIFY(QFile::resize(write("large", page("Ada", 1)), kHandInSizeLimit + 1));
        QVERIFY(QFile::link(m_folder->path(), m_folder->filePath("loop")));
        QVERIFY(QFile::link("missing", m_folder->filePath("dangling")));
        QCOMPARE(mkfifo(qPrintable(m_folder->filePath("pipe")), 0600), 0);
        QCOMPARE(notes(read(m_folder->path())).keys(), (QStringList{".git", "dangling", "large", "loop", "pipe"}));
    }

    void refusesADownloadBeyondItsLimits()
    {
        QVERIFY(refusal(write("a", page("Ada", 1))).contains("not a folder"));
        QVERIFY(refusal(write("a", withField(zipOf(ZipMembers(26, {"b", "x"})), kSize, 20'000'000))).contains("500 MB"));
        const QByteArray large = pdfWith(work("Ada", 1).toJson().chopped(1) + QByteArray(19'000'000, ' ') + '}');
        QVERIFY(refusal(write("a", zipOf(ZipMembers(6, {"b", large})))).contains("100 MB"));
        QCOMPARE(readZipped(ZipMembers(10'000, {"b", ""})).skipped, 10'000);
        QVERIFY(refusal(write("a", zipOf(ZipMembers(10'001, {"b", ""})))).contains("000 files"));
        for (int i = 0; i < 10'000; ++i)
            write(QByteArray::number(i), {});
        QVERIFY(refusal(m_folder->path()).contains("000 files"));
    }

    void damagedZipIsNeverSilent()
    {
        const QByteArray zip = zipOf({{"a", work("Ada", 1).toJson()}, {"b", work("Ben", 2).toJson()}});
        for (qsizetype at = 0; at < zip.size(); ++at) {
            QByteArray damaged = zip;
            damaged[at] = char(~zip[at]);
            const auto classroom = readClassroom(write("a", damaged), m_lessons);
            QVERIFY2(!classroom || classroom->learners.size() + classroom->skipped == 2, QByteArray::number(at).constData());
        }
    }

    void readsPdfOfQt68AndRewrittenOnes()
    {
        const auto load = [](const char *name) {
            return readHandIn(*readWhole(QStringLiteral(RETRYLAB_SOURCE_DIR "/tests/data/") + name, kHandInSizeLimit), name);
        };
        // The second is the first after "qpdf --object-streams=generate".
        const auto original = load("hand-in-qt-6.8.pdf"), rewritten = load("hand-in-qpdf.pdf");
        QVERIFY(original && rewritten);
        QVERIFY(original->isAsWritten && !original->progress.lessons.isEmpty());
        QCOMPARE(*rewritten, *original);
        const HandIn handIn = work("endstream\nendobj", 1);
        const auto uncompressed = readHandIn("%PDF-1.4\nstream\r\n" + handIn.toJson() + "endstream\n" + pdfWith("{\"other\":1}"),
                                             "a");
        QVERIFY(uncompressed);
        QCOMPARE(*uncompressed, handIn);
    }

    void readsMhtml()
    {
        const QByteArray html = page("a=41 학생", 1);
        QByteArray mhtml = "MIME-Version: 1.0\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n";
        for (qsizetype at = 0; at < html.size(); at += 24)
            mhtml += html.mid(at, 24).toPercentEncoding("\"{}:,<>", {}, '=') + "=\r\n";
        const Classroom classroom = readZipped({{"a.mhtml", mhtml}});
        QCOMPARE(names(classroom), QStringList{"a=41 학생"});
        QVERIFY(classroom.notes.isEmpty());
    }

    void notesACopyThatWasContinued()
    {
        HandIn coincidence = work("Cho", 1);
        AnswerRecord &second = coincidence.progress.lessons.first()[m_lessons[0].questions[1].id];
        second.at = second.at.addSecs(5);
        const auto found = notes(
            readZipped({{"a.html", page("Ada", 1)}, {"b.html", page("Ben", 1, 3)}, {"c", coincidence.toJson()}}));
        QCOMPARE(found.keys(), QStringList{"b.html"});
        QVERIFY(found.first().contains("a.html") && found.first().contains("2 of 3"));
    }

    void notesAnotherLessonVersion()
    {
        HandIn other = work("Ben", 2);
        other.sums.first() = "1111111111111111";
        const QString zip = write("download", zipOf({{"a", page("Ada", 1)}, {"b", other.toJson()}}));
        for (const QList<Lesson> &installed : {m_lessons, QList<Lesson>()}) {
            const auto found = notes(*readClassroom(zip, installed));
            QCOMPARE(found.keys(), QStringList{"b"});
            QVERIFY(found.first().contains(m_lessons[0].id));
        }
    }

    void terminalOutputStaysText()
    {
        HandIn handIn = work("=1+1", 1);
        handIn.progress.lessons.first().first().answer = "@x\x1b[2J";
        const QString zip = write("a.zip", zipOf({{"+a", handIn.toJson()}, {"b", page("\x1b[2J", 2)}, {"c\x1b\n", "x"}}));
        for (const char *what : {"learners", "answers"}) {
            const Ended ended = retrylabRun({"lessons", "collect", zip, "--what", what, "--format", "csv"});
            QCOMPARE(ended.code, 0);
            QVERIFY(ended.out.contains("\n'=1+1,") && !ended.out.contains(",@") && !ended.out.contains(",+"));
            QVERIFY(!ended.out.contains(u'\x1b') && !ended.err.contains(u'\x1b'));
            QCOMPARE(ended.err.count(u'\n'), 1);
        }
        QVERIFY(!retrylabRun({"lessons", "check", "\x1b[2J"}).err.contains(u'\x1b'));
        QCOMPARE(retrylabRun({"lessons", "collect", zip, "--bom"}).code, 2);
        for (const auto &[flag, start] : {std::pair("--bom", "\xef\xbb\xbflesson,"), std::pair("--hide-names", "lesson,")}) {
            QProcess process;
            process.start(QCoreApplication::applicationDirPath() + "/retrylab",
                          {"lessons", "collect", zip, "--format", "csv", flag});
            QVERIFY(process.waitForFinished(waitLimitMs()));
            QVERIFY(process.readAllStandardOutput().startsWith(start));
        }
    }

    void sheetsKeepTextAsText()
    {
        Sheet sheet;
        sheet.rows = {{" =1", "a;=1", "a\r\n=1", "a\n- b", QString("=1") + QChar(0xd800)}};
        const QVariantList guarded = forSpreadsheet(sheet).rows[0];
        QCOMPARE(guarded.first(4), (QVariantList{"' =1", "a;'=1", "a\n'=1", "a\n- b"}));
        QVERIFY(guarded[4].toString().startsWith("'=1"));
        sheet.notes = {"<blink>\x1b"};
        for (const Format format : {Format::Table, Format::Markdown}) {
            QString text;
            QTextStream out(&text);
            print(sheet, format, out);
            QVERIFY(!text.contains(u'\x1b'));
            QCOMPARE(text.contains("\\<blink>"), format == Format::Markdown);
        }
        QCOMPARE(displayWidth(QString("학생").normalized(QString::NormalizationForm_D)), 4);
    }
};

RETRYLAB_TEST(TestClassDownload)
#include "tst_classdownload.moc"
