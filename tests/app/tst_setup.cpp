#include "support/classfolder.h"
#include "support/files/atomicwrite.h"
#include "support/terminal.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QTemporaryDir>

using namespace retrylab;

/// app/run.sh on other systems. Their package managers and CMake are scripts that log their arguments.
class TestSetup : public QObject
{
    Q_OBJECT

    std::optional<QTemporaryDir> m_folder;

    void stub(const QString &name, const QString &script = {}) const
    {
        const QString path = m_folder->filePath("bin/" + name);
        QVERIFY(writeWhole(path, QString("#!/bin/sh\necho %1 \"$@\" >>\"$HOME/calls\"\n%2\n").arg(name, script).toUtf8()));
        QVERIFY(QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
    }
    void stubSystem(const QString &name) const { stub("uname", "[ $1 = -s ] && echo " + name + " || echo x86_64"); }
    /// No package is installed yet.
    void stubApt(const QString &cmakeVersion) const
    {
        stub("apt-get");
        stub("dpkg-query", "exit 1");
        stub("apt-cache", "[ $2 = cmake ] && echo '  Candidate: " + cmakeVersion + "' || echo '  Candidate: 4:12.2.0-3'");
    }
    Ended runScript(const QStringList &command = {"app/run.sh", "--", "--version"}) const
    {
        return runProgram("env", QStringList{"-i", "HOME=" + m_folder->path(), "PATH=" + m_folder->filePath("bin"), "/bin/sh",
                                             m_folder->filePath(command.first())} +
                                     command.mid(1));
    }
    QString calls() const { return QString::fromUtf8(bytesOfFile(m_folder->filePath("calls"))); }

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        for (const char *file : {"app/run.sh", "app/setup.sh", "app/conda.sh", "app/environment.yml", "tests/run.sh"})
            writeClassFolder(m_folder->path(), {{file, bytesOfFile(QString(RETRYLAB_SOURCE_DIR "/") + file)}});
        QVERIFY(QDir(m_folder->path()).mkdir("bin"));
        for (const char *tool : {"cat", "cp", "dirname", "env", "grep", "head", "mkdir", "mktemp", "rm", "sed", "sort", "tail"})
            QVERIFY(QFile::link(QStandardPaths::findExecutable(tool), m_folder->filePath("bin/") + tool));
        stubSystem("Linux");
        stub("getconf");
        stub("id", "echo 0");
        stub("cmake", "echo cmake version 3.25.1");
    }

    void currentAptIsUsed()
    {
        stubApt("3.25.1-1");
        runScript();
        QVERIFY2(calls().contains(" install -y ") && calls().contains("cmake --preset release"), qPrintable(calls()));
    }

    void postgresqlIsInstalledOnlyOnRequest_data()
    {
        QTest::addColumn<bool>("isInstalled");
        QTest::newRow("app/run.sh") << false;
        QTest::newRow("tests/run.sh") << false;
        QTest::newRow("tests/run.sh --postgresql") << true;
        QTest::newRow("tests/run.sh --full") << true;
    }
    void postgresqlIsInstalledOnlyOnRequest()
    {
        QFETCH(bool, isInstalled);
        stubApt("3.25.1-1");
        stub("sh");
        stub("cmake", "exit 1"); // Ends the script after the installation.
        runScript(words(QTest::currentDataTag()));
        QVERIFY2(calls().contains(" install -y "), qPrintable(calls()));
        QCOMPARE(calls().contains(" postgresql "), isInstalled);
        QCOMPARE(calls().contains("sh tests/nocluster.sh apt-get "), isInstalled);
    }

    void oldAptIsNamedAndCondaIsUsedInstead()
    {
        stubApt("3.22.1-1ubuntu1");
        const Ended withoutConda = runScript();
        QCOMPARE(withoutConda.code, 1);
        QVERIFY2(withoutConda.err.contains("cmake is version 3.22.1, but Retry Lab needs 3.25"), qPrintable(withoutConda.err));
        QVERIFY(withoutConda.err.contains("install Miniforge"));
        stub("micromamba", "mkdir -p \"$4/conda-meta\"");
        runScript();
        QVERIFY2(calls().contains("cmake --preset conda") && !calls().contains("apt-get"), qPrintable(calls()));
    }

    void oldCMakeOnThePathIsNamed()
    {
        stubApt("3.25.1-1");
        stub("cmake", "echo cmake version 3.9.6");
        const Ended ended = runScript();
        QCOMPARE(ended.code, 1);
        QVERIFY2(ended.err.contains("bin/cmake is version 3.9.6"), qPrintable(ended.err));
    }

    void condaIsNotRecommendedWhereItCannotWork_data()
    {
        QTest::addColumn<QString>("message");
        QTest::newRow("Darwin") << "macOS is not supported yet";
        QTest::newRow("MINGW64_NT-10.0") << "retrylab-window.exe";
        QTest::newRow("FreeBSD") << "Install the equivalents";
        QTest::newRow("Linux") << "Install the equivalents";
    }
    void condaIsNotRecommendedWhereItCannotWork()
    {
        QFETCH(QString, message);
        stubSystem(QTest::currentDataTag());
        stub("getconf", "exit 1"); // No glibc, as on Alpine.
        stub("conda");
        const Ended ended = runScript();
        QCOMPARE(ended.code, 1);
        QVERIFY2(ended.err.contains(message) && !ended.err.contains("conda"), qPrintable(ended.err));
        QVERIFY(!calls().contains("conda"));
    }

    void condaUsesOnlyCondaForgeAndReportsItsOwnError()
    {
        stub("conda", "for one; do echo \"<$one>\"; done; echo 'No space left on device'; exit 1");
        const Ended ended = runScript();
        QCOMPARE(ended.code, 1);
        QVERIFY2(calls().contains("--override-channels --channel conda-forge c-compiler cxx-compiler"), qPrintable(calls()));
        QVERIFY(ended.err.contains("<cmake >=3.25>") && ended.err.contains("<python 3.14.*>"));
        QVERIFY2(ended.err.contains("No space left"), qPrintable(ended.err));
    }

    void unavailableMd4cIsReportedAtOnce_data()
    {
        QTest::addColumn<QString>("archive");
        QTest::addColumn<QString>("reason");
        QTest::newRow("download") << "file:///missing/md4c.tar.gz"
                                  << "read";
        QTest::newRow("missing file") << "/missing/md4c.tar.gz"
                                      << "No such file";
        QTest::newRow("wrong file") << RETRYLAB_SOURCE_DIR "/LICENSE"
                                    << "checksum";
    }
    void unavailableMd4cIsReportedAtOnce()
    {
        QFETCH(QString, archive);
        QFETCH(QString, reason);
        const QString script = RETRYLAB_SOURCE_DIR "/resources/cmake/md4carchive.cmake";
        const Ended ended = runProgram(RETRYLAB_CMAKE, {"-E", "chdir", m_folder->path(), RETRYLAB_CMAKE,
                                                        "-DRETRYLAB_MD4C_ARCHIVE=" + archive, "-P", script});
        QCOMPARE(ended.code, 1);
        const QString error = ended.err.simplified();
        QVERIFY2(error.contains(reason) && error.contains("set RETRYLAB_MD4C_ARCHIVE"), qPrintable(error));
        QVERIFY(QDir(m_folder->filePath("_deps")).isEmpty());
    }
};

RETRYLAB_TEST(TestSetup)
#include "tst_setup.moc"
