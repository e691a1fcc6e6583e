#include "classroom/grading/gradestore.h"
#include "classroom/grading/submissionreader.h"
#include "classroom/results/nameencoding.h"
#include "support/classfolder.h"
#include "support/labtest.h"
#include "support/terminal.h"
#include "support/zipwriter.h"

#include <QTemporaryDir>

#include <algorithm>
#include <memory>

using namespace retrylab;

/// Grading a download whose file names are not UTF-8, and finding the grades that are stored for it.
class TestNameEncoding : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    const QByteArray m_kim = "\xb1\xe8", m_homework = "\xb0\xfa\xc1\xa6"; // 김 and 과제 in CP949.

    QString download(const ZipMembers &members) const
    {
        writeClassFolder(m_folder->path(), {{"class.zip", zipOf(members)}});
        return m_folder->filePath("class.zip");
    }
    GradeStore store() const { return GradeStore(handlerAssignment(), m_folder->filePath("grades")); }
    static QList<Submission> read(const QString &path, NameEncoding encoding)
    {
        return readSubmissions(path, {}, handlerAssignment(), encoding)->submissions;
    }
    /// The scores of the students who have one.
    QList<double> scores(const QList<Submission> &submissions) const
    {
        QList<double> all;
        for (const Submission &submission : submissions) {
            if (const auto score = store().readReview(submission).edit.score)
                all << *score;
        }
        return all;
    }

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void theTerminalAsksForTheEncoding()
    {
        const QString zip = download({{m_kim + "_7_assignsubmission_file/a.txt", "x"}});
        for (const QStringList &command : {QStringList{"grade", zip}, QStringList{"lessons", "collect", zip}}) {
            const Ended asked = retrylabRun(command);
            QCOMPARE(asked.code, 2);
            QVERIFY(asked.out.isEmpty());
            QVERIFY2(
                asked.err.simplified().endsWith("--name-encoding cp949 김 --name-encoding cp437 ▒Φ --name-encoding latin1 ±è"),
                qPrintable(asked.err));
            const Ended named = retrylabRun(command + QStringList{"--name-encoding", "cp949"});
            QCOMPARE(named.code, 1); // There is neither a program nor a hand-in.
            QVERIFY2(QString(named.out + named.err).contains("김"), qPrintable(named.err));
        }
    }

    void namesInAStudentsZipDoNotStopTheGrading()
    {
        const QByteArray own = zipOf({{m_homework + '/' + m_homework + ".py", "if"}});
        const QString zip = download({{"ada.zip", own}, {"ben.py", "if"}});
        const Ended ended = retrylabRun({"grade", zip, "-o", m_folder->filePath("pages"), "--format", "csv"});
        QCOMPARE(ended.code, 0);
        QVERIFY2(bytesOfFile(m_folder->filePath("pages/ada.html")).contains("SyntaxError"), qPrintable(ended.out));
    }

    void gradesOfVersion13AreFoundWithEveryEncoding_data()
    {
        QTest::addColumn<ZipMembers>("members");
        QTest::addColumn<Submission>("stored"); // With the names that 1.3 decoded.
        const auto row = [](const char *title, const ZipMembers &members, const Submission &stored) {
            QTest::newRow(title) << members << stored;
        };
        const auto decomposed = [](const QString &name) { return name.normalized(QString::NormalizationForm_D).toUtf8(); };
        const QList<SubmittedFile> ascii{{"a.py", "x"}}, korean{{"과제.py", "x"}};
        const QByteArray own = zipOf({{m_homework + ".py", "x"}});
        row("CP949", {{m_kim + '/' + m_homework + ".py", "x"}}, {"김", korean});
        row("CP949 that is valid UTF-8", {{"\xc8\xab\xc3\xa2/a.py", "x"}}, {"홍창", ascii});
        row("CP437", {{"Jos\x82/\x9a.py", "x"}}, {"José", {{"Ü.py", "x"}}});
        row("Latin-1", {{"M\xfcller/a.py", "x"}}, {"Müller", ascii});
        row("UTF-8 among others", {{"José/a.py", "x"}, {m_kim + "/a.py", "x"}, {"Ren\x82/a.py", "x"}}, {"José", ascii});
        row("NFD", {{decomposed("김/과제.py"), "x"}}, {"김", korean});
        row("a student's zip", {{"김.zip", own}}, {"김", korean});
        row("a student's UTF-8 zip", {{m_kim + ".zip", zipOf({{decomposed("과제.py"), "x"}})}}, {"김", korean});
        row("empty folder", {{m_kim + '/', ""}, {m_homework + '/', ""}}, {"김"});
        row("Moodle", {{m_kim + "_7_assignsubmission_file/a.zip", own}},
            {.student = "김", .files = korean, .id = "7", .platform = LearningPlatform::Moodle, .platformName = "김"});
    }
    void gradesOfVersion13AreFoundWithEveryEncoding()
    {
        QFETCH(ZipMembers, members);
        QFETCH(Submission, stored);
        GradeRecord record = emptyRecord(stored, handlerAssignment());
        record.stages.fill(CheckResult::Status::Passed, record.maxScore());
        QVERIFY(store().writeResult(stored, record, {}) && store().changeReview(stored, {{}, {2.5, "Good"}}));
        const QString zip = download(members + ZipMembers{{"zoe/a.py", "x"}}); // The same code must not get the same review.
        for (const NameEncoding encoding : kNameEncodings) {
            const QList<Submission> submissions = read(zip, encoding);
            QCOMPARE(scores(submissions), QList{2.5});
            QCOMPARE(std::ranges::count_if(submissions, [this](const auto &one) { return store().readResult(one).has_value(); }),
                     1);
        }
    }

    void aScoreChangedWithTheWrongEncodingIsFoundWithTheRightOne()
    {
        const QString zip = download({{m_kim + "/a.py", "x"}, {"ada/a.py", "x"}});
        QVERIFY(store().changeReview(read(zip, NameEncoding::Latin1).last(), {{}, {1}}));
        QVERIFY(store().changeReview(read(zip, NameEncoding::Cp949).last(), {{1}, {2}}));
        QVERIFY(store().changeReview(read(zip, NameEncoding::Cp437).last(), {{2}, {3}}));
        for (const NameEncoding encoding : kNameEncodings)
            QVERIFY(store().readReview(read(zip, encoding).last()) == (Review{{3}}));
    }

    /// Version 1.3 guessed the encoding of each zip file separately.
    void aScoreStoredWithMixedEncodingsIsOffered()
    {
        QVERIFY(store().changeReview({"김", {{"é.py", "x"}}}, {{}, {4, "Good"}}));
        const QString zip = download({{m_kim + ".zip", zipOf({{"\x82.py", "x"}})}, {"ada.py", "x"}});
        for (const NameEncoding encoding : kNameEncodings)
            QVERIFY(store().readReview(read(zip, encoding).last()) == (Review{.outdatedEdit = {4, "Good"}}));
    }
};

RETRYLAB_TEST(TestNameEncoding)
#include "tst_nameencoding.moc"
