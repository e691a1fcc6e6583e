#include "classroom/grading/gradestore.h"
#include "course/progress/progressfile.h"
#include "storage/labfile/labfile.h"
#include "support/classfolder.h"
#include "support/disktrouble.h"
#include "support/files/atomicwrite.h"
#include "support/files/filelock.h"
#include "support/files/settingsfile.h"
#include "support/labtest.h"
#include "app/support/syncrecorder.h"

#include <QDirIterator>
#include <QLockFile>
#include <QSettings>
#include <QSysInfo>

#include <memory>

using namespace retrylab;

/// The user's work on a file system without file locks, and the syncs that it needs to survive a power cut.
class TestFileSystems : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    const Submission m_ada{"Ada", {{"ada.py", "if"}}};

    QString path(const QString &name) const { return QFileInfo(m_folder->path()).canonicalFilePath() + u'/' + name; }
    GradeStore grades() const { return GradeStore(handlerAssignment(), path("data/grades")); }
    QString reviewFile() const
    {
        QDirIterator files(path("data/grades"), {"*-edit.json"}, QDir::Files, QDirIterator::Subdirectories);
        return files.next();
    }
    static ProgressEdit answer()
    {
        return {[](Progress &saved) { saved.note("a", "q", {"1", "1", true, 0, QDateTime::currentDateTimeUtc()}); }, {}, false};
    }

    /// Runs the current test in a process in which file locks fail. Returns false in that process.
    static bool ranWithoutFileLocks()
    {
        const QString library = RETRYLAB_NOLOCKS;
        if (qEnvironmentVariable("LD_PRELOAD") == library) {
            static const QtMessageHandler next = qInstallMessageHandler(
                [](QtMsgType type, const QMessageLogContext &context, const QString &text) {
                    if (!text.startsWith(u"setNativeLocks failed")) // Qt warns about each lock.
                        next(type, context, text);
                });
            return false;
        }
        QStringList arguments;
        const QHash<QString, QString> environment = preloading(library);
        for (const auto &[name, value] : environment.asKeyValueRange())
            arguments << name + u'=' + value;
        arguments << QCoreApplication::applicationFilePath() << "tst_filesystems" << QTest::currentTestFunction();
        const Ended ended = runProgram("env", arguments);
        [&ended] { QVERIFY2(ended.code == 0, qPrintable(ended.out + ended.err)); }();
        return true;
    }

    /// What a crash can leave in a lock file.
    static QByteArrayList staleLocks()
    {
        constexpr qint64 kUnusedProcessId = 1 << 23; // Above Linux's limit.
        const QByteArray host = QSysInfo::machineHostName().toUtf8();
        const auto lockOf = [](qint64 processId, const QByteArray &computer) {
            return QByteArray(QByteArray::number(processId) + "\nretrylab-window\n" + computer + '\n');
        };
        return {lockOf(kUnusedProcessId, host), lockOf(QCoreApplication::applicationPid(), host), // The ID has been reused.
                lockOf(QCoreApplication::applicationPid(), "another-computer"), QByteArray()};
    }
    static void leaveLock(const QString &lockPath, const QByteArray &content)
    {
        QFile lock(lockPath);
        QVERIFY(lock.open(QIODevice::WriteOnly | QIODevice::Unbuffered) && lock.write(content) == content.size());
        QVERIFY(lock.setFileTime(QDateTime::currentDateTime().addSecs(-3'600), QFile::FileModificationTime));
    }

    /// The files and folders that were synced during the call, in order.
    static QStringList syncsOf(const std::function<bool()> &write)
    {
        QStringList syncs;
        syncedPaths = &syncs;
        const bool isWritten = write();
        syncedPaths = nullptr;
        return isWritten ? syncs : QStringList();
    }
    /// The file's folder is synced last, and so is every folder above it at some point.
    void verifyDurable(const QString &file, const QStringList &syncs) const
    {
        QCOMPARE(syncs.value(syncs.size() - 1), QFileInfo(file).path());
        for (QString folder = QFileInfo(file).path(); QString(folder + u'/').startsWith(path({}));
             folder = QFileInfo(folder).path())
            QVERIFY2(syncs.contains(folder), qPrintable(folder));
    }

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void aDatabaseWithoutLocksNamesTheCause()
    {
        const QStringList run = words("run traffic one-commit --requests 2 --keep-files") << path("kept");
        const Ended ended = retrylabRun(run, preloading(RETRYLAB_NOLOCKS));
        QCOMPARE(ended.code, 3);
        QVERIFY2(ended.err.contains("file locks") && !ended.err.contains("another program"), qPrintable(ended.err));
        QCOMPARE(QDir(path("kept")).entryList(QDir::Files | QDir::Hidden), QStringList());
        QCOMPARE(retrylabRun(run).code, 0);
    }

    void anExistingDatabaseWithoutLocksNamesTheCause()
    {
        if (ranWithoutFileLocks())
            return;
        const QString create = "env -u LD_PRELOAD \"$0\" run traffic one-commit --requests 1 --keep-files \"$1\"";
        QCOMPARE(runProgram("sh", {"-c", create, QCoreApplication::applicationDirPath() + "/retrylab", path({})}).code, 0);
        FileSettings settings;
        settings.lockWaitMs = 0;
        const auto opened = LabFile::open(path("traffic.sqlite"), settings);
        QVERIFY(!opened);
        QCOMPARE(opened.error().code, ErrorCode::NoFileLocks);
    }

    void aStaleLockNeverBlocksGradesOrAnswers()
    {
        if (ranWithoutFileLocks())
            return;
        TeacherEdit edit{1, "Good"};
        QVERIFY(grades().changeReview(m_ada, {{}, edit}));
        for (const QByteArray &lock : staleLocks()) {
            for (const QString &file : {reviewFile(), path("progress.json")}) {
                leaveLock(file + ".lock", lock);
                leaveLock(file + ".lock.rmlock", lock); // A crash while a stale lock was being removed.
            }
            const TeacherEdit before = std::exchange(edit, {1, edit.comment + u'!'});
            QVERIFY2(grades().changeReview(m_ada, {before, edit}), lock);
            QVERIFY(grades().readReview(m_ada).edit == edit);
            QVERIFY2(!ProgressFile(path("progress.json"), 0).sync({answer()}).error, lock);
        }
    }

    void aStaleLockNeverBlocksTheSettings()
    {
        if (ranWithoutFileLocks())
            return;
        QCoreApplication::setOrganizationName("retrylab-test");
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::defaultFormat(), QSettings::UserScope, m_folder->path());
        const QString file = QSettings().fileName();
        QVERIFY(QDir().mkpath(QFileInfo(file).path()));
        for (const QByteArray &lock : staleLocks()) { // The first time, there is no settings file yet.
            leaveLock(file + ".lock", lock);
            QVERIFY(prepareSettings(false, []() -> Result<> { return Done{}; }));
            QVERIFY2(!QFile::exists(file + ".lock"), lock); // QSettings would wait for it forever.
            QSettings().setValue("learner", QString::fromUtf8(lock.toHex()));
            QVERIFY(bytesOfFile(file).contains(lock.toHex()));
        }
    }

    void aLockInUseIsKeptWithoutFileLocks()
    {
        if (ranWithoutFileLocks())
            return;
        QLockFile held(path("lock")), wanted(path("lock"));
        QVERIFY(tryLockFile(held, 0));
        leaveLock(path("lock"), bytesOfFile(path("lock"))); // Its age does not matter.
        QVERIFY(!tryLockFile(wanted, 0));
        QCOMPARE(wanted.error(), QLockFile::LockFailedError);

        writeClassFolder(m_folder->path(), {{"lock", "1\nretrylab-window\nanother-computer\n"}});
        wanted.setStaleLockTime(3'600'000);
        QVERIFY(!tryLockFile(wanted, 0));
    }

    void savedWorkSurvivesAPowerCut()
    {
        QStringList syncs = syncsOf([this] { return bool(grades().changeReview(m_ada, {{}, {1, "Good"}})); });
        verifyDurable(reviewFile(), syncs);

        const QString progress = path("course/progress.json");
        verifyDurable(progress, syncsOf([&] { return !ProgressFile(progress).sync({answer()}).error; }));

        FileSet set;
        set.files = {{path("export/notes/a.md"), "a"}, {path("export/notes/b.md"), "b"}};
        set.createsFolders = true;
        verifyDurable(path("export/notes/a.md"), syncsOf([&set] { return writeFiles(set).isEmpty(); }));

        QVERIFY(QFile::link(path("export/notes/a.md"), path("link.md")));
        syncs = syncsOf([this] { return bool(writeWhole(path("link.md"), "new")); });
        QCOMPARE(syncs.value(syncs.size() - 1), path("export/notes"));
    }
};

RETRYLAB_TEST(TestFileSystems)
#include "tst_filesystems.moc"
