// Retry Lab deletes only folders that it has created, and keeps its data private.
#include "storage/labfile/scratchfolder.h"
#include "support/classfolder.h"
#include "support/files/ownfolder.h"
#include "support/foldercontents.h"
#include "support/ordinaryuser.h"
#include "support/platform/datafolder.h"
#include "support/storedfiles.h"
#include "support/terminal.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

#include <optional>
#include <sys/stat.h>

using namespace retrylab;

class TestOwnFolder : public QObject
{
    Q_OBJECT

    std::optional<QTemporaryDir> m_folder;

    QString path(const QString &name) const { return m_folder->filePath(name); }
    static bool isPrivate(const QString &folder)
    {
        struct stat status = {};
        return stat(qPrintable(folder), &status) == 0 && (status.st_mode & 0777) == 0700;
    }

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        QCOMPARE(chmod(qPrintable(m_folder->path()), 0777), 0);
    }

    void otherFoldersSurvive()
    {
        writeClassFolder(path("theirs"), {{"inner/work", "mine"}});
        QVERIFY(createOwnFolder(path("ours")) && QFile::link(path("theirs"), path("ours/link")));
        QVERIFY(createOwnFolder(path("released")));
        releaseOwnFolder(path("released"));
        QVERIFY(!createOwnFolder(path("theirs")) && !markOwnFolder(path("ours/link")));
        const FolderContents before = contentsOf(path("theirs"));
        for (const char *name :
             {"theirs", "theirs/inner", "ours/link/", "ours/link/inner", "ours/../theirs", "ours/..", "released"})
            QVERIFY2(!removeOwnFolder(path(name)), name);
        QVERIFY(removeOwnFolder(path("ours")) && !QFileInfo::exists(path("ours")));
        QCOMPARE(contentsOf(path("theirs")), before);
    }

    void foldersInsideOursAreDeleted()
    {
        const auto variables = withVariables(
            {{"XDG_DATA_HOME", path("data")}, {"XDG_CACHE_HOME", path("cache")}, {"XDG_CONFIG_HOME", path("config")}});
        QVERIFY(createOwnFolder(path("ours")));
        for (const QString &root : QStringList{path("ours"), dataFolder(), cacheFolder(), recoveryRoots().constLast()}) {
            writeClassFolder(root + "/a/b", {{"file", ""}});
            writeClassFolder(root + "-theirs", {{"file", ""}});
            QVERIFY2(removeOwnFolder(root + "/a/b") && QDir(root + "/a").isEmpty(), qPrintable(root));
            QVERIFY2(!removeOwnFolder(root + "-theirs"), qPrintable(root));
        }
        QVERIFY(!removeOwnFolder(dataFolder()));
    }

    void scratchFolderGoesWhateverAProgramDid_data()
    {
        QTest::addColumn<QString>("script");
        QTest::newRow("no permissions") << "mkdir -p a/b c; touch a/b/x c/x; chmod 0 a/b a; chmod 500 c; chmod 0 . \"$root\"";
        QTest::newRow("odd entries") << R"sh(mkfifo pipe; ln -s missing dangling; touch "$(printf '\377')")sh";
        QTest::newRow("marker deleted") << "rm ../" + QString(ownFolderMarker);
        QTest::newRow("replaced by a link") << R"(cd ..; rmdir "$0"; ln -s ../theirs "$0")";
    }
    void scratchFolderGoesWhateverAProgramDid()
    {
        QFETCH(const QString, script);
        const OrdinaryUser user;
        writeClassFolder(path("theirs"), {{"work", "mine"}});
        const FolderContents before = contentsOf(m_folder->path());
        {
            const ScratchFolder scratch(path("scratch-XXXXXX"));
            QVERIFY(scratch.isValid() && isPrivate(scratch.path()) && contentsOf(scratch.path()).isEmpty());
            const QString prelude = "cd \"$0\" || exit; root=$(dirname \"$0\"); ";
            const Ended ended = runProgram("sh", {"-ec", prelude + script, scratch.path()});
            QVERIFY2(ended.code == 0, qPrintable(ended.err));
        }
        QCOMPARE(contentsOf(m_folder->path()), before);
    }

    void sweepSparesFoldersWithOurName()
    {
        writeClassFolder(path("retrylab-work-week3"), {{"notes", "mine"}});
        const FolderContents before = contentsOf(m_folder->path());
        QVERIFY(createOwnFolder(path("retrylab-work-killed")));
        QCOMPARE(runProgram("touch", {"-d", "1 hour ago", path("retrylab-work-week3"), path("retrylab-work-killed")}).code, 0);
        const auto runWith = [this](const QString &temporary) {
            return runProgram("env", {"-C", m_folder->path(), "TMPDIR=" + temporary,
                                      QCoreApplication::applicationDirPath() + "/retrylab", "run", "submit"});
        };
        QCOMPARE(runWith(path("missing")).code, 0);
        QVERIFY(QFileInfo::exists(path("retrylab-work-killed"))); // The current directory is not a temporary folder.
        QCOMPARE(runWith(m_folder->path()).code, 0);
        QCOMPARE(contentsOf(m_folder->path()), before);
    }

    void dataFolderIsPrivate()
    {
        const auto variables = withVariables({{"XDG_DATA_HOME", path("data")}});
        QVERIFY(isPrivate(dataFolder()));
    }

    void windowProtectsTheFoldersOfAnEarlierVersion()
    {
        const QStringList folders{path("data/retrylab/retrylab"), path("config/retrylab")};
        for (const QString &folder : folders)
            QVERIFY(QDir().mkpath(folder) && chmod(qPrintable(folder), 0755) == 0);
        const Ended ended = retrylabRun(
            {"window", "--picture", path("window.png")},
            {{"XDG_DATA_HOME", path("data")}, {"XDG_CONFIG_HOME", path("config")}, {"QT_QPA_PLATFORM", "offscreen"}});
        QVERIFY2(ended.code == 0, qPrintable(ended.err));
        QVERIFY(QFile::exists(path("config/retrylab/retrylab.conf")));
        for (const QString &folder : folders)
            QVERIFY2(isPrivate(folder), qPrintable(folder));
    }
};

RETRYLAB_TEST(TestOwnFolder)
#include "tst_ownfolder.moc"
