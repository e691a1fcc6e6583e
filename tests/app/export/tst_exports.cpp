// An export that cannot be written changes nothing, and names the cause.
#include "course/lessons/lessonreader.h"
#include "export/runfile/runfile.h"
#include "support/disktrouble.h"
#include "support/files/atomicwrite.h"
#include "support/foldercontents.h"
#include "support/labtest.h"
#include "support/ordinaryuser.h"
#include "support/sample.h"

#include <QProcess>
#include <QStringEncoder>

#include <algorithm>
#include <csignal>
#include <sys/resource.h>
#include <sys/stat.h>

using namespace retrylab;

class TestExports : public QObject
{
    Q_OBJECT

    QTemporaryDir m_inputs;
    std::unique_ptr<QTemporaryDir> m_folder;
    Recording m_run;

    QString out(const QString &name) const { return m_folder->filePath(name); }
    FolderContents written() const { return contentsOf(m_folder->path()); }
    QString lectureWith(const QStringList &captions) const
    {
        QList<SavedRun> runs;
        for (const QString &caption : captions)
            runs.append({m_run, caption});
        return stored::write(m_inputs.filePath("lecture.retrylab"), writeRuns(runs));
    }
    static bool hasFileOpenIn(const QProcess &process, const QString &folder)
    {
        const QDir descriptors(QString("/proc/%1/fd").arg(process.processId()));
        return std::ranges::any_of(descriptors.entryInfoList(QDir::Files | QDir::System),
                                   [&](const QFileInfo &file) { return file.symLinkTarget().startsWith(folder + "/#"); });
    }

private Q_SLOTS:
    void initTestCase()
    {
        const Timeline ran = LabTest().run(LabTest::experiment());
        m_run = {ran.experiment(), {}, ran.events()};
    }
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void setReplacesRemovesAndCreates()
    {
        QCOMPARE(chmod(qPrintable(stored::write(out("private"), "old")), 0600), 0);
        QVERIFY(QFile::link(stored::write(out("real"), "old"), out("link")));
        const FileSet set{
            {{out("private"), "1"}, {out("link"), "2"}, {out("a/b"), "3"}}, {stored::write(out("stale"), "old")}, true};
        QVERIFY(writeFiles(set).isEmpty());
        QCOMPARE(written(), (FolderContents{{"private", "1"}, {"link", "2"}, {"real", "2"}, {"a", "folder"}, {"a/b", "3"}}));
        QVERIFY(QFileInfo(out("link")).isSymLink());
        QVERIFY(!QFile::permissions(out("private")).testFlag(QFile::ReadOther));
        QCOMPARE(QFile::permissions(out("a/b")), QFile::permissions(out("real")));
    }

    void setMayHaveMoreFilesThanDescriptors()
    {
        constexpr int kFiles = maxOpenOutputFiles + 40;
        FileSet set;
        for (int i = 0; i < kFiles; ++i)
            set.files.append({out(QString::number(i)), QByteArray::number(i)});
        rlimit usual{};
        getrlimit(RLIMIT_NOFILE, &usual);
        const rlimit few{rlim_t(QDir("/proc/self/fd").count() + maxOpenOutputFiles + 10), usual.rlim_max};
        setrlimit(RLIMIT_NOFILE, &few);
        const QList<Error> errors = writeFiles(set);
        setrlimit(RLIMIT_NOFILE, &usual);
        QVERIFY2(errors.isEmpty(), qPrintable(errors.value(0).text()));
        QCOMPARE(written().size(), kFiles);
        QCOMPARE(written()[QString::number(kFiles - 1)], QByteArray::number(kFiles - 1));
    }

    void failedWriteOfTheLastFileChangesNothing()
    {
        QCOMPARE(chmod(qPrintable(m_folder->path()), 0777), 0);
        const OrdinaryUser user;
        QVERIFY(QDir().mkdir(out("locked")));
        const FileSet set{{{stored::write(out("a"), "old"), "new"}, {out("new/er/b"), "new"}, {out("locked/c"), "new"}},
                          {stored::write(out("stale"), "old")},
                          true};
        const FolderContents before = written();
        QCOMPARE(chmod(qPrintable(out("locked")), 0555), 0);
        const QList<Error> errors = writeFiles(set);
        QCOMPARE(errors.size(), 1);
        QVERIFY2(errors[0].text().contains("locked/c") && errors[0].text().contains("read-only"), qPrintable(errors[0].text()));
        QCOMPARE(written(), before);
    }

    void failedRemovalIsReported()
    {
        QCOMPARE(chmod(qPrintable(m_folder->path()), 0777), 0);
        const OrdinaryUser user;
        QVERIFY(QDir().mkdir(out("locked")));
        const FileSet set{{{out("a"), "new"}}, {stored::write(out("locked/stale"), "old")}};
        QCOMPARE(chmod(qPrintable(out("locked")), 0555), 0);
        const QList<Error> errors = writeFiles(set);
        QCOMPARE(chmod(qPrintable(out("locked")), 0755), 0);
        QCOMPARE(errors.size(), 1);
        QVERIFY2(errors[0].text().contains("locked/stale"), qPrintable(errors[0].text()));
        QCOMPARE(written(), (FolderContents{{"a", "new"}, {"locked", "folder"}, {"locked/stale", "old"}}));
    }

    void everyTargetThatCannotBeReplacedIsReported()
    {
        QCOMPARE(chmod(qPrintable(m_folder->path()), 0777), 0);
        const OrdinaryUser user;
        QVERIFY(QDir().mkdir(out("folder")) && QFile::link(stored::write(out("fine"), "old"), out("link")));
        QCOMPARE(chmod(qPrintable(stored::write(out("protected"), "old")), 0444), 0);
        stored::write(out("runs"), writeRuns({{m_run}}));
        const FolderContents before = written();
        FileSet set;
        for (const char *name : {"fine", "folder", "protected", "runs", "link"})
            set.files.append({out(name), "new"});
        const QList<Error> errors = writeFiles(set);
        const QStringList causes{"a folder", "read-only", "is a run file", "link to another file"};
        QCOMPARE(errors.size(), causes.size());
        for (qsizetype i = 0; i < causes.size(); ++i)
            QVERIFY2(errors[i].text().contains(causes[i]), qPrintable(errors[i].text()));
        QCOMPARE(written(), before);
    }

    void worksheetIsNotWrittenWithoutItsKey()
    {
        stored::write(out("sheet.pdf"), "%PDF-old");
        QVERIFY(QDir().mkdir(out("sheet-answers.pdf")));
        const FolderContents before = written();
        const Ended ended = retrylabRun({"lecture", lectureWith({"a"}), "--as", "worksheet", "-o", out("sheet.pdf")});
        QCOMPARE(ended.code, 3);
        QVERIFY2(ended.err.contains("sheet-answers.pdf"), qPrintable(ended.err));
        QCOMPARE(written(), before);
    }

    void runFileIsNotWrittenWithoutItsPage()
    {
        QVERIFY(QFile::link(out("missing/a.html"), out("a.html")));
        const FolderContents before = written();
        const Ended ended = retrylabRun(
            {"page", "check", "one-commit", "--kill", "0", "--save-run", out("a.retrylab"), "-o", out("a.html")});
        QCOMPARE(ended.code, 3);
        QCOMPARE(written(), before);
    }

    void missingCharactersLeaveNoFolderAndNameEveryRun()
    {
        const Ended ended = retrylabRun({"lecture", lectureWith({"fine", "a \U000F0456", "b \U000F0123"}), "-o", out("figures")});
        QCOMPARE(ended.code, 3);
        QVERIFY2(ended.err.contains("run 2, caption: U+F0456; run 3, caption: U+F0123"), qPrintable(ended.err));
        QCOMPARE(written(), FolderContents());
    }

    void staleFiguresAreNamedAndKept()
    {
        for (const char *name :
             {"run-01.svg", "run-01.png", "run-02.svg", "run-001.svg", "run-100.svg", "run-2024.svg", "run-away.svg"})
            stored::write(out(name), "old");
        FolderContents expected = written();
        const Ended ended = retrylabRun({"lecture", lectureWith({"a"}), "-o", m_folder->path(), "--format", "svg", "--force"});
        QCOMPARE(ended.code, 0);
        QVERIFY2(ended.err.endsWith("kept: run-001.svg, run-01.png, run-02.svg, run-100.svg\n"), qPrintable(ended.err));
        QVERIFY(stored::read(out("run-01.svg")).contains("<svg"));
        expected["run-01.svg"] = stored::read(out("run-01.svg"));
        QCOMPARE(written(), expected);
    }

    void signalDuringWritingChangesNothing_data()
    {
        QTest::addColumn<int>("number");
        QTest::newRow("SIGINT") << SIGINT;
        QTest::newRow("SIGKILL") << SIGKILL;
    }
    void signalDuringWritingChangesNothing()
    {
        QFETCH(int, number);
        const QString lecture = lectureWith(QStringList(6, "a"));
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        const QHash<QString, QString> slowDisk = preloading(RETRYLAB_SLOWDISK);
        for (auto it = slowDisk.cbegin(); it != slowDisk.cend(); ++it)
            environment.insert(it.key(), it.value());
        for (int attempt = 0; attempt < 10; ++attempt) { // On a busy machine, the signal can come too late.
            m_folder = std::make_unique<QTemporaryDir>();
            stored::write(out("run-01.svg"), "old");
            QProcess process;
            process.setProcessEnvironment(environment);
            process.start(QCoreApplication::applicationDirPath() + "/retrylab",
                          {"lecture", lecture, "-o", m_folder->path(), "--format", "svg", "--force"});
            QVERIFY(process.waitForStarted(waitLimitMs()));
            for (const QDeadlineTimer limit(waitLimitMs());
                 !hasFileOpenIn(process, m_folder->path()) && !process.waitForFinished(1);)
                QVERIFY(!limit.hasExpired());
            if (process.state() == QProcess::Running) {
                ::kill(pid_t(process.processId()), number);
                QVERIFY(process.waitForFinished(waitLimitMs()));
            }
            if (written() == FolderContents{{"run-01.svg", "old"}})
                return;
            for (const QByteArray &figure : written())
                QVERIFY(figure == "old" || figure.trimmed().endsWith("</svg>"));
        }
        QFAIL("the export was never interrupted");
    }

    SAMPLED void failedWriteNamesItsCause()
    {
        struct Failure
        {
            QString command, setup, cause;
        };
        QList<Failure> failures;
        for (const QString command : {"lecture $L --as runs -o $O", "page $L -o $O.html", "code one-commit -o $O.py",
                                      "figure $L -o $O.png", "lecture $L -o $O.pdf", "lecture $L --as worksheet -o $O.pdf",
                                      "attack --new-program python $O.py", "lecture $L -o $O", "lessons new $O"}) {
            failures.append({command, "mount -o remount,bind,ro $D", "read-only"});
            failures.append({command, "cat /dev/zero >$D/filler 2>/dev/null", "the disk is full"});
            failures.append({command, "ulimit -f 1", "larger than the system allows"});
            if (!command.endsWith("-o $O") || command.contains("--as")) // The others create their folder.
                failures.append(
                    {command, command.startsWith("lessons") ? ": >$D/filler; O=$D/filler/x" : "O=$D/none/x", "does not exist"});
        }
        SKIP_WITHOUT_SMALL_DISK();
        const QString lecture = lectureWith({"a", "b"});
        for (const auto &[command, setup, cause] : Sample::everyNth(5).filter(failures)) {
            const Ended ended = onSmallDisk(
                m_folder->path(), "8k",
                QString("L=%1; O=$D/x; %2; $R %3; code=$?; find $D -mindepth 1 ! -name filler; exit $code")
                    .arg(lecture, setup, command));
            QVERIFY2(ended.code >= 2 && ended.out.isEmpty() && ended.err.contains(cause) &&
                         ended.err.contains(m_folder->path()) && !ended.err.contains(".retrylab-"),
                     qPrintable(QStringList({command, setup, ended.out, ended.err}).join(" | ")));
        }
    }

    void pageInAnotherEncodingIsNotReplaced()
    {
        QCOMPARE(retrylabRun({"page", lectureWith({"a"}), "-o", out("a.html")}).code, 0);
        QStringEncoder utf16(QStringEncoder::Utf16, QStringEncoder::Flag::WriteBom);
        stored::write(out("a.html"), utf16(QString::fromUtf8(stored::read(out("a.html")))));
        const FolderContents before = written();
        QCOMPARE(retrylabRun({"figure", out("a.html"), "--format", "svg", "-o", out("a.html")}).code, 2);
        QCOMPARE(written(), before);
    }

    void unreadableRunFileIsNotCalledAnotherKind()
    {
        QCOMPARE(chmod(qPrintable(m_folder->path()), 0755), 0);
        QCOMPARE(chmod(qPrintable(stored::write(out("a"), writeRuns({{m_run}}))), 0), 0);
        const OrdinaryUser user;
        const auto runs = loadRuns(out("a"));
        QVERIFY(!runs && runs.error().code == ErrorCode::FileNotReadable);
    }

    void collectingReportsBrokenLessons()
    {
        QVERIFY(makeLesson(out("own")) && QDir().mkdir(out("class")));
        stored::write(out("own/lesson.json"), "{");
        const Ended ended = retrylabRun({"lessons", "collect", out("class"), "--lessons", out("own")});
        QVERIFY2(ended.err.contains("own/lesson.json"), qPrintable(ended.err));
    }
};

RETRYLAB_TEST(TestExports)
#include "tst_exports.moc"
