#include "classroom/grading/feedbackfolder.h"
#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/graderecord.h"
#include "classroom/grading/submissionreader.h"
#include "export/zip/zippacking.h"
#include "support/classfolder.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/platformsheets.h"
#include "support/terminal.h"

#include <QDir>
#include <QMap>
#include <QTemporaryDir>

#include <memory>

using namespace retrylab;

/// A feedback folder belongs to one assignment of one class, and grading replaces only its own files there.
class TestFeedbackFolder : public QObject
{
    Q_OBJECT

    using Files = QMap<QString, QByteArray>;

    std::unique_ptr<QTemporaryDir> m_folder;

    QString path(const QString &name) const { return m_folder->filePath(name); }

    /// A download from Moodle. Its programs have a syntax error, so they are graded at once.
    static ZipMembers homework(const QByteArray &ada, const QByteArray &ben)
    {
        return {{"Ada L_7_assignsubmission_file/hw.py", "if " + ada}, {"Ben K_8_assignsubmission_file/hw.py", "if " + ben}};
    }

    /// Every download has the same path, as it does in a browser's folder.
    Ended grade(const ZipMembers &download, const QStringList &options = {}) const
    {
        writeClassFolder(m_folder->path(), {{"submissions.zip", zipOf(download)}});
        return retrylabRun(QStringList{"grade", path("submissions.zip"), "-o", path("feedback")} + options);
    }
    QStringList withGradebook() const { return {"--gradebook", path("sheet.csv")}; }

    Files feedback() const
    {
        Files files;
        for (const QFileInfo &file : QDir(path("feedback")).entryInfoList(QDir::Files | QDir::Hidden))
            files.insert(file.fileName(), bytesOfFile(file.filePath()));
        return files;
    }
    Files zipped() const { return *unpackZip(bytesOfFile(path("feedback/moodle-feedback.zip"))); }

    void verifyRefused(const ZipMembers &download, const QStringList &options, const QString &reason) const
    {
        const Files before = feedback();
        const Ended ended = grade(download, options);
        QVERIFY2(ended.code == 2 && ended.err.contains(reason) && ended.err.contains("--force"), qPrintable(ended.err));
        QCOMPARE(ended.out, ""); // Nobody was graded.
        QCOMPARE(feedback(), before);
    }

    /// The students have no files, so every call is for the same class.
    void writePages(const QList<GradeRecord> &records) const
    {
        FeedbackFolder pages(path("feedback"), {path("class"), &handlerAssignment(), {{"someone"}}});
        QVERIFY(pages.claim());
        for (const GradeRecord &record : records)
            QVERIFY(pages.write(record));
    }

    QString studentsIn(const QString &download) const
    {
        QStringList students;
        const auto found = readSubmissions(download);
        for (const Submission &submission : found->submissions)
            students << submission.student;
        return students.join(' ');
    }

private Q_SLOTS:
    void init()
    {
        Language::use("en");
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", path("data").toUtf8());
        writeClassFolder(m_folder->path(), {{"sheet.csv", sheetWith(kMoodleWorksheet)}});
    }

    void regradingReplacesOwnFiles()
    {
        writeClassFolder(path("feedback"), {{"notes.txt", "Mine."}});
        QCOMPARE(grade(homework("first", "first"), withGradebook()).code, 0);
        QCOMPARE(grade(homework("resubmitted", "first"), withGradebook()).code, 0);
        QVERIFY(feedback()["Ada L.html"].contains("resubmitted"));
        QCOMPARE(grade(homework("resubmitted", "").first(1), withGradebook()).code, 0); // A part of the class.
        QCOMPARE(zipped().values(), (QByteArrayList{feedback()["Ada L.html"], feedback()["Ben K.html"]}));
        QCOMPARE(feedback()["notes.txt"], "Mine.");
    }

    void anOutdatedGradebookCopyIsRemoved()
    {
        QCOMPARE(grade(homework("first", "first"), withGradebook()).code, 0);
        QCOMPARE(grade(homework("first", "first")).code, 0);
        QVERIFY(feedback().contains("gradebook.csv"));
        const Ended ended = grade(homework("resubmitted", "first"));
        QVERIFY2(ended.err.contains("gradebook.csv was removed"), qPrintable(ended.err));
        QVERIFY(!feedback().contains("gradebook.csv"));
    }

    void aSingleProgramCanBeEditedInPlace()
    {
        const auto codeOf = [this](const QByteArray &name, const QByteArray &program) {
            writeClassFolder(m_folder->path(), {{name, program}});
            return retrylabRun({"grade", path(name), "-o", path("feedback")}).code;
        };
        QCOMPARE(codeOf("week1/ada.py", "if first"), 0);
        QCOMPARE(codeOf("week1/ada.py", "if second"), 0);
        QCOMPARE(codeOf("week2/ada.py", "if third"), 2);
        QVERIFY(feedback()["ada.html"].contains("second"));
    }

    void otherWorkIsRefused()
    {
        const QString reason = "feedback for another assignment or class";
        QCOMPARE(grade(homework("first", "first")).code, 0);
        verifyRefused(homework("second", "second"), {}, reason);
        verifyRefused(homework("first", "first"), {"--assignment", "client"}, reason);
        verifyRefused({{"Cho M_9_assignsubmission_file/hw.py", "if"}}, {}, reason);
        QVERIFY(QFile::remove(path("feedback/.retrylab-feedback"))); // What remains is what 1.3 wrote.
        verifyRefused(homework("first", "first"), {}, reason);
    }

    void forceGivesTheFolderToTheNewClass()
    {
        const ZipMembers next{{"Ada L_17_assignsubmission_file/hw.py", "if second"}};
        QCOMPARE(grade(homework("first", "first")).code, 0);
        QCOMPARE(grade(next, {"--force"}).code, 0);
        QVERIFY(feedback()["Ada L.html"].contains("second") && feedback()["Ben K.html"].contains("first"));
        QCOMPARE(zipped().values(), QByteArrayList{feedback()["Ada L.html"]});
        QCOMPARE(grade(next).code, 0);
        verifyRefused(homework("first", "first"), {}, "another assignment");
    }

    void anEmptiedFolderCanBeUsedAgain()
    {
        QCOMPARE(grade(homework("first", "first")).code, 0);
        for (const QFileInfo &file : QDir(path("feedback")).entryInfoList(QDir::Files))
            QVERIFY(QFile::remove(file.filePath()));
        QCOMPARE(grade(homework("second", "second")).code, 0);
    }

    void anEditedFileIsRefused_data()
    {
        QTest::addColumn<QByteArray>("name");
        for (const char *name : {"Ben K.html", "gradebook.csv", "moodle-feedback.zip"})
            QTest::newRow(name) << QByteArray(name);
    }
    void anEditedFileIsRefused()
    {
        QFETCH(const QByteArray, name);
        QCOMPARE(grade(homework("a", "b"), withGradebook()).code, 0);
        writeClassFolder(path("feedback"), {{name, feedback()[name] + "My addition."}});
        verifyRefused(homework("a", "b"), withGradebook(), name + " was not replaced");
        QCOMPARE(grade(homework("a", "b"), withGradebook() << "--force").code, 0);
        QVERIFY(!feedback()[name].contains("My addition."));
    }

    void theTeachersGradebookStays()
    {
        writeClassFolder(path("feedback"), {{"gradebook.csv", "My grades."}});
        verifyRefused(homework("a", "b"), withGradebook(), "gradebook.csv was not replaced");
        QCOMPARE(grade(homework("a", "b")).code, 0);
        QCOMPARE(grade(homework("resubmitted", "b")).code, 0);
        QCOMPARE(feedback()["gradebook.csv"], "My grades.");
    }

    void aFileThatAppearsDuringGradingStays()
    {
        FeedbackFolder pages(path("feedback"), {path("class"), &handlerAssignment(), {{"ada"}}});
        QVERIFY(pages.check(true) && pages.claim());
        writeClassFolder(path("feedback"), {{"ada.html", "Mine."}, {"gradebook.csv", "Mine."}});
        QVERIFY(!pages.write({.student = "ada"}) && !pages.writeGradebook("Copy"));
        QCOMPARE(feedback()["ada.html"] + feedback()["gradebook.csv"], "Mine.Mine.");
    }

    void onlyItsUserCanReadIt()
    {
        constexpr auto kOthers = QFile::ReadGroup | QFile::ExeGroup | QFile::ReadOther | QFile::ExeOther;
        QCOMPARE(grade(homework("a", "b"), withGradebook()).code, 0);
        QVERIFY(!(QFile::permissions(path("feedback")) & kOthers));
        QVERIFY(QFile::setPermissions(path("feedback/Ada L.html"), QFile::ReadOwner | QFile::WriteOwner | QFile::ReadOther));
        QCOMPARE(grade(homework("a", "b"), withGradebook()).code, 0);
        QCOMPARE(feedback().size(), 5);
        for (const QString &name : feedback().keys())
            QVERIFY2(!(QFile::permissions(path("feedback/" + name)) & kOthers), qPrintable(name));
    }

    void itIsNeverAStudent()
    {
        writeClassFolder(path("class"), homework("a", "b"));
        for (int run = 0; run < 2; ++run) {
            QCOMPARE(retrylabRun(QStringList{"grade", path("class"), "-o", path("class/out/pages")} + withGradebook()).code, 0);
            QCOMPARE(studentsIn(path("class")), "Ada L Ben K");
        }
        QVERIFY(QFile::rename(path("class/out/pages/.retrylab-feedback"), path("manifest"))); // As 1.3 left it.
        QCOMPARE(studentsIn(path("class")), "Ada L Ben K");
        QVERIFY(QFile::rename(path("manifest"), path("class/out/pages/.retrylab-feedback")));
        writeClassFolder(path("class/out/pages"), {{"notes.txt", "Mine."}});
        QCOMPARE(studentsIn(path("class")), "Ada L Ben K");
    }

    void programsBesideFeedbackAreStillGraded()
    {
        writeClassFolder(path("download/class"), {{"ada.py", "if"}, {"ben.py", "else"}});
        QCOMPARE(retrylabRun({"grade", path("download"), "-o", path("download/class")}).code, 0);
        QCOMPARE(studentsIn(path("download")), "ada ben");
        QCOMPARE(studentsIn(path("download/class")), "ada ben");
    }

    void namesakesKeepOnePageEach()
    {
        writePages({{"Kim", "1"}, {"Lee (3)", "3"}, {"Lee (4)", "4"}});
        writePages({{"Kim", "2"}});
        writePages({{"Lee", "4"}});
        writePages({{"Kim (1)", "1"}, {"Kim (2)", "2"}});
        writePages({{"Kim", "2"}});
        QStringList pages;
        for (const QString &name : QDir(path("feedback")).entryList(QDir::Files, QDir::Name))
            pages << name + ':' + studentIdIn(feedback()[name]);
        QCOMPARE(pages.join(' '), "Kim (2).html:2 Kim.html:1 Lee (3).html:3 Lee (4).html:4");
    }

    void pagesReplaceOnlyPages()
    {
        writeClassFolder(path("feedback"), {{"ada.html", "A hand-in."}});
        for (int run = 0; run < 2; ++run)
            writePages({{"ada"}, {"ADA"}, {"../con"}, {"con"}});
        QCOMPARE(QDir(path("feedback")).entryList(QDir::Files, QDir::Name).join(' '),
                 "ADA.html _.._con.html _con.html ada-2.html ada.html");
        QCOMPARE(feedback()["ada.html"], "A hand-in.");
    }
};

RETRYLAB_TEST(TestFeedbackFolder)
#include "tst_feedbackfolder.moc"
